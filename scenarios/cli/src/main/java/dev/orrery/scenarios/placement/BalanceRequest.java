package dev.orrery.scenarios.placement;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.BalanceAnalysis;
import dev.orrery.reports.balance.BalanceReport;
import dev.orrery.reports.balance.CacheReplay;
import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.balance.HitRates;
import dev.orrery.reports.balance.LoadLimit;
import dev.orrery.reports.balance.ObservedLoad;
import dev.orrery.reports.balance.PolicyComparison;
import dev.orrery.reports.balance.ReplayWindow;
import dev.orrery.reports.balance.Replication;
import dev.orrery.reports.balance.SimulationInput;
import dev.orrery.reports.balance.SimulationReport;
import dev.orrery.reports.balance.TrafficReader;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.keys.KeyFields;
import dev.orrery.reports.keys.KeyReader;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.nodes.Caveat;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.sim.Progress;
import dev.orrery.sim.history.ControlCharacters;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request for a load-balance report. Invalid input causes an {@link IllegalArgumentException}.
 *
 * @param simulated the simulation to run; null for none
 * @param caches the caches to replay the keys through; null to omit the hit rate
 */
public record BalanceRequest(
        ChosenPlacement chosen,
        Replication replication,
        List<LoadLimit> limits,
        @Nullable SimulationInput simulated,
        @Nullable CacheReplay caches) {
    /** Smaller inputs are done before a progress bar would help. */
    private static final int MIN_KEYS_FOR_PROGRESS = 200_000;

    private static final int GENERATED_PER_NODE = 20_000;
    private static final int MIN_GENERATED = 100_000;
    private static final int MAX_GENERATED = 1_000_000;

    private static final int MAX_MALFORMED_PERCENT = 10;

    /** Rejects what cannot be reported, before any key is read. */
    public BalanceRequest {
        checkSize(chosen.placement());
        checkSize(chosen.then());
        if (caches != null && replication.count() > 1) {
            throw new IllegalArgumentException("--cache-size does not work with --replicas");
        }

        if (chosen.then() != null && !chosen.hashesThroughout() && caches == null && simulated == null) {
            throw new IllegalArgumentException(
                    "a policy that does not hash gives a key no server, so no keys move. To see how the change affects"
                            + " the hit rate, add --cache-size. To see the load and the latency, add --simulate");
        }
    }

    private static void checkSize(@Nullable Placement placement) {
        if (placement != null && placement.members().size() > BalanceAnalysis.MAX_NODES) {
            throw new IllegalArgumentException("a report supports at most " + Format.count(BalanceAnalysis.MAX_NODES)
                    + " nodes, not " + Format.count(placement.members().size()) + "; orrery place has no such limit");
        }
    }

    /**
     * Reads the requests that went to the nodes, or all requests if none did.
     *
     * @param watcher wraps the stream of a file with the given size in bytes, to show progress
     */
    public TrafficReader.Traffic read(
            KeyFile keys, KeyFields fields, LogOptions log, BiFunction<InputStream, Long, InputStream> watcher)
            throws FolderException, UnreadableFileException {
        ReplayWindow window = simulated == null ? null : simulated.window();
        Path path = keys.path();
        for (boolean anyBackend = false; ; anyBackend = true) {
            TrafficReader reader = new TrafficReader(chosen, fields, log, anyBackend, window, caches);
            try (InputStream file = keys.open()) {
                long size = path == null ? 0 : Files.size(path);
                return reader.read(watcher.apply(file, size));
            } catch (IOException failed) {
                if (!(failed instanceof InvalidLineException) || !reader.rejectedAll()) {
                    throw keys.unreadable(failed);
                }
                if (path == null || !Files.isRegularFile(path)) {
                    throw new IllegalArgumentException(
                            "no request in the log went to " + chosen.group().title()
                                    + ": choose another with --backend, or save the log to a file to use all its requests",
                            failed);
                }
            }
        }
    }

    /** Returns keys that stand for the hash space. They are IP addresses, because every algorithm can hash those. */
    public TrafficReader.Traffic generated() {
        int count = Math.max(
                MIN_GENERATED,
                Math.min(
                        MAX_GENERATED,
                        GENERATED_PER_NODE * chosen.placement().members().size()));
        StringBuilder text = new StringBuilder();
        for (int key = 0; key < count; key++) {
            // Both steps are reversible, so the addresses are distinct.
            int product = key * 0x9E3779B1;
            int address = product ^ product >>> 15;
            text.append(address >>> 24)
                    .append('.')
                    .append(address >> 16 & 255)
                    .append('.')
                    .append(address >> 8 & 255)
                    .append('.')
                    .append(address & 255)
                    .append('\n');
        }
        try {
            byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
            KeyCounts keys = KeyCounts.read(KeyReader.wholeLines(new ByteArrayInputStream(bytes), ""));
            return new TrafficReader.Traffic(chosen, keys, List.of(), List.of(), List.of(), 0, false, Map.of(), false);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /**
     * Analyses the traffic from the named file. The name is empty for {@linkplain #generated generated keys}.
     *
     * @param ranks whether all algorithms are ranked
     * @param activities returns the progress for an activity, such as {@code placing keys}
     */
    public BalanceReport report(
            String name,
            TrafficReader.Traffic traffic,
            boolean ranks,
            String command,
            Function<String, Progress> activities) {
        KeyCounts keys = traffic.keys();
        if (!limits.isEmpty() && 100 * traffic.malformedFraction() > MAX_MALFORMED_PERCENT) {
            throw new IllegalArgumentException("a threshold cannot be checked, because over " + MAX_MALFORMED_PERCENT
                    + "% of the requests in " + name
                    + " are unreadable; run without --threshold to see the first such line, and check --log-format");
        }

        ChosenPlacement resolved = traffic.chosen();
        ObservedLoad observed = ObservedLoad.of(resolved, traffic.served());
        List<String> warnings = new ArrayList<>(chosen.warnings());

        if (chosen.assumed() && observed == null && simulated == null && caches == null) {
            throw new IllegalArgumentException(chosen.group().otherBalancing()
                    + ". To see the real load, use a log that names its servers ($upstream_addr), or add"
                    + " --simulate. For the hit rate, add --cache-size. To see what hashing would do, add --algorithm "
                    + chosen.group().product());
        }
        Progress progress = keys.size() < MIN_KEYS_FOR_PROGRESS ? Progress.NONE : activities.apply("placing keys");
        BalanceAnalysis analysis = new BalanceAnalysis(
                resolved, keys, name.isEmpty(), traffic.hasPrivateKeys(), replication, ranks, progress);
        BalanceReport.Origin origin = origin(name, command, traffic, warnings, observed);
        HitRates hitRates = caches == null || !origin.uncertainties().isEmpty() ? null : new HitRates(analysis, caches);
        if (simulated == null) {
            if (caches != null && hitRates == null) {
                throw new IllegalArgumentException("the hit rate is unknown: "
                        + origin.uncertainties().getFirst().text());
            }
            return new BalanceReport(analysis, limits, origin, null, observed, hitRates);
        }
        // The logged load shows where the requests went, but not where a setting such as a cookie would send them after
        // a change.
        List<String> uncertainties = Stream.concat(
                        origin.uncertainties().stream(), observed == null ? Stream.empty() : chosen.caveats().stream())
                .filter(reason -> !reason.isSimulated())
                .map(Caveat::text)
                .distinct()
                .toList();
        SimulationReport simulation = new SimulationReport(
                new PolicyComparison(resolved, keys, simulated, caches, activities.apply("simulating")), uncertainties);
        return new BalanceReport(
                analysis, limits, origin.warning(simulation.text().warnings()), simulation, observed, hitRates);
    }

    private BalanceReport.Origin origin(
            String name,
            String command,
            TrafficReader.Traffic traffic,
            List<String> warnings,
            @Nullable ObservedLoad observed) {
        List<String> notes = new ArrayList<>(chosen.notes());
        traffic.notes().forEach(note -> notes.add(name + ": " + ControlCharacters.escape(note)));
        traffic.warnings().forEach(warning -> warnings.add(name + ": " + ControlCharacters.escape(warning)));
        // A log can confirm only the configuration that wrote it.
        Set<Caveat> caveats = new LinkedHashSet<>(
                (observed != null && caches == null) || traffic.confirmsPlacement() ? List.of() : chosen.caveats());
        caveats.addAll(chosen.thenCaveats());
        Placement then = chosen.then();
        if (then != null && then.members().size() < replication.count()) {
            String text =
                    "--then has fewer nodes than --replicas, so every key loses a replica: add nodes, or lower --replicas";
            warnings.add(text);
            caveats.add(new Caveat(text, false));
        }
        List<String> unmatched = observed == null ? List.of() : observed.doubts();
        warnings.addAll(unmatched);
        List<Caveat> doubts = Stream.concat(
                        unmatched.stream().map(text -> new Caveat(text, false)),
                        traffic.doubts().stream()
                                .map(doubt -> new Caveat(ControlCharacters.escape(doubt.text()), doubt.isSimulated())))
                .toList();
        return new BalanceReport.Origin(command, notes, warnings, doubts, List.copyOf(caveats));
    }
}
