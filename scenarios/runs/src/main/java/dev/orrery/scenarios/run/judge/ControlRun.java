package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.random.Seed;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The same scenario and seed without faults, which shows whether the failure of a program needs them.
 *
 * @param isDifferent whether the run had any fault, so that its control run is another run
 */
public record ControlRun(Scenario scenario, Seed seed, boolean isDifferent, Rerun rerun) {
    /** The start of the message about a failure that needs no fault. */
    public static final String WITHOUT_FAULTS = "even without faults, ";

    private static final int MAX_KNOWN = 1_000;

    /** Shrinking and explaining vary only the faults, and a sweep repeats its examples, so they ask for the same control run again. */
    private static final Map<Seed, Known> KNOWN = Collections.synchronizedMap(new LinkedHashMap<>());

    private record Known(Scenario scenario, List<CheckVerdict> checks, List<ProcessExit> exits) {}

    public ControlRun(PlayedRun played, Rerun rerun) {
        this(played.scenario(), played.seed(), !played.faults().executed().isEmpty(), rerun);
    }

    /** Returns the control run's first failed check, or else its first inconclusive check; empty if it passes. */
    public Optional<CheckVerdict> objection() {
        List<CheckVerdict> checks = run().checks();
        return Stream.of(Verdict.FAIL, Verdict.INCONCLUSIVE)
                .flatMap(verdict -> checks.stream().filter(check -> check.verdict() == verdict))
                .findFirst();
    }

    /** Returns the control run's verdict on a check. */
    public Verdict verdictOn(String name) {
        return run().checks().stream()
                .filter(check -> check.name().equals(name))
                .map(CheckVerdict::verdict)
                .findFirst()
                .orElse(Verdict.INCONCLUSIVE);
    }

    /** Returns that check only if it says that the programs do not work. */
    public Optional<CheckVerdict> programFailure() {
        return objection().filter(check -> check.name().equals(StandingCheck.PROGRAMS_RUN.text()));
    }

    /** Returns how often the same node exits with the same status in the control run, from a time in nanoseconds on. */
    public long exitsLike(ProcessExit exit, long from) {
        return run().exits().stream()
                .filter(other ->
                        other.at() >= from && other.node().equals(exit.node()) && other.status() == exit.status())
                .count();
    }

    // An equal system that was read again may have other mounted files.
    @SuppressWarnings("ReferenceEquality")
    private Known run() {
        Scenario control =
                scenario.withFaults(FaultPlan.NONE).withName("control").withSeed(seed);
        Known known = KNOWN.get(seed);
        if (known != null
                && known.scenario().system() == control.system()
                && known.scenario().equals(control)) {
            return known;
        }
        Rerun.Result run = rerun.run(control, Long.MAX_VALUE);
        known = new Known(control, run.result().checks(), run.exits());
        if (!run.result().outcome().interrupted()) {
            if (KNOWN.size() >= MAX_KNOWN) {
                KNOWN.clear();
            }
            KNOWN.put(seed, known);
        }
        return known;
    }
}
