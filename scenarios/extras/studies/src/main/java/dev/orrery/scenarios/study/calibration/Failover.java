package dev.orrery.scenarios.study.calibration;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/**
 * A fault that was measured with a real product.
 *
 * @param outage the measured outage in nanoseconds
 * @param lost the measured number of lost writes, or {@code all}
 * @param scenario the same experiment with the product's profile
 */
record Failover(String product, String name, String source, long outage, String lost, String scenario) {
    /** The number of seeds whose median is compared. */
    static final int RUNS = 7;

    private static final long FAULT_AT = 25_000_000_000L;
    private static final long TOLERANCE_NANOS = 1_000_000_000L;
    private static final double TOLERANCE = 0.3;
    private static final String ALL = "all";

    /**
     * The results of a simulated run.
     *
     * @param outage nanoseconds
     * @param before the number of writes that were acknowledged before the fault
     */
    record Result(long outage, long lost, long before) {
        static Result median(List<Result> runs) {
            return new Result(median(runs, Result::outage), median(runs, Result::lost), median(runs, Result::before));
        }

        private static long median(List<Result> runs, ToLongFunction<Result> metric) {
            return runs.stream().mapToLong(metric).sorted().toArray()[runs.size() / 2];
        }
    }

    static List<Failover> all() {
        List<Failover> all = new ArrayList<>();
        for (Entry product :
                ((Mapping) YamlReader.parse(TextFile.resource(Failover.class, "failovers.yaml"))).entries()) {
            Mapping shared = (Mapping) product.value();
            for (Entry row : ((Mapping) Objects.requireNonNull(shared.find("rows"))).entries()) {
                all.add(of(product.key().text(), shared, row.key().text(), (Mapping) row.value()));
            }
        }
        return all;
    }

    private static Failover of(String product, Mapping shared, String name, Mapping row) {
        String scenario = "name: calibration\nsystem: {like: " + product + ", nodes: "
                + CalibrationStudy.text(row, "nodes", "3") + ", options: " + CalibrationStudy.text(row, "options", "{}")
                + "}\nprofile: lan\nduration: 2m\nworkload: {name: register, clients: 10, mix: {write: 1}, rate: "
                + CalibrationStudy.text(shared, "rate", "") + "}\nfaults: [{" + CalibrationStudy.text(row, "fault", "")
                + ", at: " + Durations.format(FAULT_AT) + "}]\n";
        return new Failover(
                product,
                name,
                CalibrationStudy.text(shared, "source", ""),
                Durations.parse(CalibrationStudy.text(row, "outage", "")),
                CalibrationStudy.text(row, "lost", "0"),
                scenario);
    }

    Result simulate(Seed seed) {
        Subject subject = Subject.of(
                Objects.requireNonNull(ScenarioReader.read(name, scenario).scenario(), scenario), scenario);
        FinishedRun run = Runs.run(subject, seed, RunOptions.LEAN.keepGoing(true));
        return new Result(
                run.longestOutage(operation -> true, run.warmUp()),
                // A system that does not count lost writes has a check that fails for one.
                run.writesLost().orElse(run.result().outcome().verdict() == Verdict.FAIL ? 1L : 0L),
                run.history().operations().stream()
                        .filter(operation -> operation.outcome() == Outcome.OK && operation.completedAt() < FAULT_AT)
                        .count());
    }

    /** Returns whether the outage differs by at most 30% or one second, and the number of lost writes by at most 30%. */
    boolean agreesWith(Result simulated) {
        long expected = lost.equals(ALL) ? simulated.before() : Long.parseLong(lost);
        return Math.abs(simulated.outage() - outage) <= Math.max(TOLERANCE_NANOS, TOLERANCE * outage)
                && Math.abs(simulated.lost() - expected) <= TOLERANCE * expected;
    }

    /** Returns the cells of a table row. */
    List<String> row(Result simulated) {
        return List.of(
                product + ": " + name,
                outage == 0 ? "none" : Durations.brief(outage),
                Durations.brief(simulated.outage()),
                lost + " / " + (lost.equals(ALL) && simulated.lost() >= simulated.before() ? ALL : simulated.lost()),
                agreesWith(simulated) ? "agrees" : "differs");
    }

    @Override
    public String toString() {
        return product + ": " + name;
    }
}
