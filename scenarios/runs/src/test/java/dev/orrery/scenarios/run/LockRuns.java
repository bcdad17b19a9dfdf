package dev.orrery.scenarios.run;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Runs of lock scenarios with seed 1. */
final class LockRuns {
    static final double SECOND = 1e9;
    static final long ALWAYS = Long.MAX_VALUE;

    private LockRuns() {}

    static String bundled(String name) {
        try (InputStream in = Library.open("locks/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns each lock with its options and a number of nodes that it accepts. */
    static List<String> systems() {
        return List.of(
                "central-lock, servers: 1, options: {lease: 3s}",
                "lamport-lock, servers: 3, options: {lease: 3s}",
                "ricart-agrawala-lock, servers: 3, options: {lease: 3s}",
                "maekawa-lock, servers: 3, options: {lease: 3s}",
                "suzuki-kasami-lock, servers: 3, options: {lease: 3s}",
                "raft-lock, servers: 3, options: {lease: 3s, poll: 100ms}",
                "raft-lease-lock, servers: 3, options: {lease: 3s, poll: 100ms}",
                "redlock, servers: 3, options: {ttl: 3s, renewal-interval: 1s}");
    }

    static Subject subject(String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("lock", text);
        return Subject.of(Objects.requireNonNull(reading.scenario(), reading.problems()::toString), text);
    }

    static RunResult run(String text) {
        return Runs.run(subject(text), new Seed(1), RunOptions.DEFAULT).result();
    }

    static List<Verdict> thresholds(RunResult result) {
        return result.thresholds().stream().map(Threshold::verdict).toList();
    }
}
