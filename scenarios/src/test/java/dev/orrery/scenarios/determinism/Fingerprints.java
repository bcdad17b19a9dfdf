package dev.orrery.scenarios.determinism;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/**
 * Runs bundled scenarios with a few seeds, and returns one line per run, with its digest and a checksum of its trace.
 * As a program, it prints these lines, so that runs on other virtual machines can be compared.
 */
public final class Fingerprints {
    /** The duration of a run, in nanoseconds of virtual time. */
    private static final long DURATION = 700_000_000L;

    /** Only the last seed continues after the duration, up to this number of events, because few verdicts fit into so short a run. */
    private static final long MAX_EVENTS = 20_000;

    private static final List<Seed> SEEDS = List.of(new Seed(1), new Seed(0x5EED), new Seed(-1));

    private Fingerprints() {}

    /** Runs the given scenarios from last to first, and prints their lines in the given order. */
    public static void main(String[] scenarios) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        out.println(String.join("\n", of(List.of(scenarios), true)));
    }

    /**
     * Returns one line for each scenario and seed.
     *
     * @param backwards whether to execute the runs from last to first
     */
    static List<String> of(List<String> scenarios, boolean backwards) {
        List<String> names = new ArrayList<>(scenarios);
        if (backwards) {
            Collections.reverse(names);
        }
        List<String> lines = new ArrayList<>();
        for (String name : names) {
            Subject subject = subject(name);
            List<Seed> seeds = new ArrayList<>(SEEDS);
            if (backwards) {
                Collections.reverse(seeds);
            }
            seeds.forEach(seed -> lines.add(name + " " + seed.brief() + " " + fingerprint(subject, seed)));
        }
        if (backwards) {
            Collections.reverse(lines);
        }
        return lines;
    }

    /** Reads a bundled scenario, and shortens it. */
    static Subject subject(String name) {
        try (InputStream in = Library.open(name)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Scenario scenario =
                    Objects.requireNonNull(ScenarioReader.read(name, text).scenario());
            return Subject.of(Compressed.of(scenario, DURATION), text);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static String fingerprint(Subject subject, Seed seed) {
        CRC32 checksum = new CRC32();
        OutputStream trace = new CheckedOutputStream(OutputStream.nullOutputStream(), checksum);
        RunOptions options = seed.equals(SEEDS.getLast())
                ? RunOptions.DEFAULT.maxEvents(MAX_EVENTS)
                : RunOptions.DEFAULT.runsOn(false);
        long digest = Runs.run(subject, seed, options.recording(new Recording.Stream(trace)))
                .result()
                .extent()
                .digest();
        return String.format(Locale.ROOT, "%016X %08X", digest, checksum.getValue());
    }
}
