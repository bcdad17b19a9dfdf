package dev.orrery.scenarios.assess;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.MetricFigures.GaugeFigure;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SetupException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/** What a failure mode costs the clients of a run: the longest outage, and the acknowledged writes that are lost. */
record Impact(long outageMillis, long writesLost) {
    private static final int MODEL_SEEDS = 15;

    static Subject subject(String text, List<String> values) {
        Overrides overrides = new Overrides(values);
        ScenarioReader.Reading reading = ScenarioReader.read("test", text, overrides, Catalog.onClassPath());
        return Subject.of(
                Objects.requireNonNull(
                        reading.scenario(), () -> reading.errors().toString()),
                text,
                overrides);
    }

    /** Runs a cluster to its end. Skips the test if this machine cannot run native programs. */
    static FinishedRun run(Subject cluster, long seed) {
        try {
            return Runs.run(cluster, new Seed(seed), RunOptions.DEFAULT.keepGoing(true));
        } catch (SetupException failure) {
            assumeFalse(failure.isUnsupported(), failure.getMessage());
            throw failure;
        }
    }

    static OptionalLong writesLost(FinishedRun run) {
        return run.result().metrics().gauges().stream()
                .filter(gauge -> gauge.name().equals("writes-lost"))
                .mapToLong(GaugeFigure::last)
                .findFirst();
    }

    /** Measures a run. Raft reports no lost writes, because its checks exclude them. */
    static Impact of(FinishedRun run) {
        boolean isCorrectRaft = run.result().system().name().equals("raft-kv")
                && run.result().checks().stream().noneMatch(check -> check.verdict() == Verdict.FAIL);
        return new Impact(
                run.longestOutage(operation -> true, run.warmUp()) / 1_000_000,
                isCorrectRaft ? 0 : writesLost(run).orElseThrow());
    }

    /** Measures the medians of several runs. In a model, the seed determines how long before a fault each timer was last reset. */
    static Impact median(Subject model) {
        List<Impact> impacts = LongStream.rangeClosed(1, MODEL_SEEDS)
                .mapToObj(seed -> of(run(model, seed)))
                .toList();
        return new Impact(median(impacts, Impact::outageMillis), median(impacts, Impact::writesLost));
    }

    private static long median(List<Impact> impacts, ToLongFunction<Impact> metric) {
        return impacts.stream().mapToLong(metric).sorted().toArray()[impacts.size() / 2];
    }

    /** Requires agreement within 30%, or for the outage within one second. A model must lose writes exactly if the product does. */
    static void assertAgree(Impact real, Impact model) {
        String results = "real " + real + ", simulated " + model;
        System.out.println(results);
        assertTrue(
                Math.abs(real.outageMillis - model.outageMillis) <= Math.max(1000, real.outageMillis * 3 / 10)
                        && Math.abs(real.writesLost - model.writesLost) <= real.writesLost * 3 / 10,
                results);
    }
}
