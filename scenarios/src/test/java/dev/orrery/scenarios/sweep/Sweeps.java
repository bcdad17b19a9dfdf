package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Short scenarios for tests of sweeps, and methods to run them. */
final class Sweeps {
    /** The server replies before the page is on disk, and is killed once: some runs lose a page. */
    static final String FORGETFUL = """
            name: forgetful
            system: {name: notebook, nodes: 3, options: {durable: false}}
            duration: 1s
            workload: {name: register, clients: 2, rate: 50/s, keys: {count: 64}, mix: {read: 98, write: 2}}
            faults:
              - kill: {target: {nodes: [n1]}, restart-after: 50ms}
                every: 600ms..900ms
              - clock-skew: {by: 5ms}
                every: 700ms..990ms
                for: 100ms
            goals: [opened]
            """;

    /** The same scenario, but the server waits for its disk. */
    static final String CAREFUL = FORGETFUL.replace("durable: false", "durable: true");

    private Sweeps() {}

    static Subject subject(String yaml) {
        try {
            byte[] bytes = yaml.getBytes(StandardCharsets.UTF_8);
            ScenarioReader.Reading reading = ScenarioReader.read("test", new ByteArrayInputStream(bytes));
            return Subject.of(
                    Objects.requireNonNull(
                            reading.scenario(), () -> reading.problems().toString()),
                    yaml);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    static SweepPlan plan(Subject subject, String seeds) {
        return new SweepPlan(
                subject.scenario().name(),
                List.of(),
                new Fingerprint("test", subject.sha256(), Map.of()),
                subject.scenario().expectedFailure().orElse(RunOutcome.PASS),
                subject.scenario().goals(),
                SeedRange.parse(seeds),
                1,
                1);
    }

    static Part sweep(String yaml, String seeds, int jobs) throws FolderException {
        return sweep(yaml, seeds, new Sweep.Limits(jobs, false, Long.MAX_VALUE));
    }

    static Part sweep(String yaml, String seeds, Sweep.Limits limits) throws FolderException {
        Subject subject = subject(yaml);
        return Sweep.run(subject, plan(subject, seeds), limits, Sweep.Listener.NONE);
    }

    static String json(Part part) {
        StringWriter text = new StringWriter();
        SummaryJson.write(new Summary(part), null, text);
        return text.toString();
    }
}
