package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import java.util.List;

/**
 * The result of a run, as text: the scenario, each check with its evidence, figures, and the verdict.
 *
 * <pre>
 * raft-leader-isolated  raft-kv, 5 nodes, 8 clients, 60s virtual, seed 0x2A
 *   ✗ leader-completeness  at 12.25ms, step 4812
 *       n4 leads term 3 without entry 7, which was committed in term 2
 *   ✓ 12 other checks passed, 3 not exercised (-v lists them)
 *   requests    4,000 due: 3,871 ok (96.78%), 52 failed, 77 unknown
 *   latency     p50 8.6ms  p99 1s  p99.9 1.02s  max 1.02s
 *   faults      3 partition, 5 kill
 *   60s virtual in 0.42s (143x), 184,211 events, digest 0x9F3C21AA00000000
 * FAILED  leader-completeness failed
 * </pre>
 */
final class RunSummary {

    private RunSummary() {}

    /** Returns the first line, which is known before the run. */
    static String heading(Subject subject, String seeds, StatusSymbols symbols) {
        Scenario scenario = subject.scenario();
        Overrides overrides = subject.overrides();
        List<String> profiles = Profile.namedIn(subject.text());
        return symbols.strong(scenario.name())
                + (overrides.isEmpty() ? "" : " with " + String.join(", ", overrides.arguments())) + "  "
                + scenario.system().provider().name()
                + (profiles.isEmpty() ? "" : " like " + String.join(", ", profiles)) + ", "
                + scenario.system().describeNodes() + ", "
                + (scenario.system().hasServices()
                        ? ""
                        : clients(scenario.workload().load())
                                + pairedRate(scenario.workload().load()) + ", ")
                + Durations.format(scenario.duration()) + " virtual, " + seeds;
    }

    static String clients(Load load) {
        return load.isElastic() ? "clients as needed" : Format.count(load.clients(), "client");
    }

    /** Returns a line if the scenario has thresholds and the run stopped before they were evaluated. */
    static List<String> skippedThresholds(Scenario scenario, RunResult result) {
        if (scenario.thresholds().isEmpty() || !result.thresholds().isEmpty()) {
            return List.of();
        }
        return List.of(TextLayout.field("thresholds", RunWording.skippedThresholds(result)));
    }

    /** Returns the last line: the verdict. */
    static String verdict(RunResult result, List<CheckVerdict> checks, StatusSymbols symbols) {
        RunOutcome outcome = result.outcome();
        if (outcome.interrupted()) {
            return symbols.uncertain("INTERRUPTED") + "  at "
                    + Durations.brief(result.extent().virtualNanos())
                    + (outcome.verdict() == Verdict.FAIL ? ", after " + outcome.reason() : "");
        }
        if (outcome.expected()) {
            return outcome.expect().equals(RunOutcome.PASS)
                    ? symbols.success("PASSED") + "  " + RunWording.passedChecks(checks)
                            + RunWording.longestOutage(result)
                    : symbols.expectedFailure(outcome.expect() + " failed");
        }
        if (outcome.verdict() == Verdict.INCONCLUSIVE) {
            return symbols.uncertain("INCONCLUSIVE") + "  " + result.outcome().reason();
        }
        return symbols.failure("FAILED") + "  " + result.outcome().reason();
    }

    /** Returns the rate of a lock's default load, which the scenario does not state; otherwise an empty string. */
    private static String pairedRate(Load load) {
        return load instanceof Load.Open open && open.inPairs() && open.stages().size() == 1
                ? " at " + open.stages().get(0).rate()
                : "";
    }
}
