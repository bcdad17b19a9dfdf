package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.FaultReport;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.network.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The faults, checks and thresholds that the scenario's author wrote, but that did not take place in a run. */
final class Omissions {
    private Omissions() {}

    /** Returns the planned faults that never fired, and the named messages that no node sent. */
    static List<FaultWarning> ofFaults(PlayedRun played) {
        List<FaultWarning> omitted = new ArrayList<>();
        played.faults().ineffective().stream()
                .filter(fault -> !fault.fired())
                .forEach(fault -> omitted.add(FaultWarning.of(fault)));
        if (played.end() != RunEnd.REACHED) {
            return omitted;
        }
        Nemesis nemesis = played.scenario().faults().nemesis();
        if (nemesis != null && played.faults().random().isEmpty()) {
            omitted.add(FaultWarning.ofFault(
                    FaultWarning.NO_FAULT,
                    "the random faults",
                    /* fired= */ false,
                    "none was possible"
                            + (nemesis.targets().isEmpty()
                                    ? ""
                                    : "; make sure that a node matches 'nemesis.targets'")));
        }
        List<Delivery> all = played.scenario().network().deliveries();
        List<Delivery> unsent = played.events().unsent();
        // The unsent deliveries have the order of the scenario.
        for (int i = 0, next = 0; i < all.size() && next < unsent.size(); i++) {
            if (all.get(i).equals(unsent.get(next))) {
                omitted.add(FaultWarning.ofFault(
                        "network.deliveries." + i,
                        "delivery",
                        /* fired= */ false,
                        FaultReport.neverSent(unsent.get(next++), played)));
            }
        }
        return omitted;
    }

    /** Returns the verdict of {@link StandingCheck#FAULTS_FIRE}; empty if no fault was omitted. */
    static Optional<CheckVerdict> doubt(List<FaultWarning> omitted) {
        return omitted.stream()
                .map(FaultWarning::text)
                .reduce((lines, line) -> lines + "\n" + line)
                .map(lines -> Verdicts.omitted(StandingCheck.FAULTS_FIRE.text(), lines));
    }

    /** Returns the verdict of a check, which is inconclusive if the scenario lists it and it examined nothing. */
    static CheckVerdict ofCheck(CheckVerdict check, Scenario scenario) {
        String reason = check.notExercised();
        return reason != null && scenario.listedChecks().contains(check.name())
                ? new CheckVerdict(
                        check.name(),
                        Verdict.INCONCLUSIVE,
                        "not exercised: " + reason + "\nchange the scenario so that it is, or remove it from 'checks'",
                        null,
                        null,
                        List.of(),
                        null,
                        reason)
                : check;
    }
}
