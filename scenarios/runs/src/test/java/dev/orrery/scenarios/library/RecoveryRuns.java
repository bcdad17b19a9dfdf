package dev.orrery.scenarios.library;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.MessageTraffic;
import dev.orrery.sim.random.Seed;
import java.util.Objects;

/** Runs of the short scenarios that test how a system recovers from a fault. */
final class RecoveryRuns {
    private RecoveryRuns() {}

    static FinishedRun run(long seed, String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("test.yaml", "name: test\n" + text);
        return Runs.run(
                Subject.of(Objects.requireNonNull(reading.scenario(), reading.problems()::toString), text),
                new Seed(seed),
                RunOptions.LEAN);
    }

    static long sent(FinishedRun run, String kind) {
        return run.traffic().stream()
                .filter(each -> each.kind().equals(kind))
                .mapToLong(MessageTraffic::sent)
                .sum();
    }
}
