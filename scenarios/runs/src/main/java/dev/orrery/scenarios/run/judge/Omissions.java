package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.FaultReport;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.FaultRecord;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.network.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The rule that says whether the test took place, for every kind of run.
 *
 * <p>Each written fault must take place, and so must one of the random faults. Each listed check must examine something, and so must one check
 * or threshold of the run. Otherwise the run is inconclusive, but another seed of a sweep can make up for it.
 */
final class Omissions {
    private Omissions() {}

    /**
     * Returns the faults that did not take place, and the named messages that no node sent.
     *
     * @param isVariation whether a hunt chose all faults at random
     */
    static List<FaultWarning> ofFaults(PlayedRun played, boolean isVariation) {
        FaultRecord faults = played.faults();
        List<FaultWarning> omitted = new ArrayList<>();
        if (!isVariation) {
            boolean mayIgnore = played.scenario().system().hooks().mayIgnorePartitions();
            faults.ineffective().stream()
                    .filter(fault ->
                            !(mayIgnore && fault.fired() && fault.planned().fault() instanceof Partition))
                    .forEach(fault -> omitted.add(FaultWarning.of(fault)));
        }
        if (played.end() != RunEnd.REACHED) {
            return omitted;
        }
        Nemesis nemesis = played.scenario().faults().nemesis();
        if (played.course() instanceof Course.OfScript script) {
            Map<Boolean, List<ExecutedFault>> isWritten = faults.executed().stream()
                    .collect(Collectors.partitioningBy(fault -> script.written().contains(fault.id())));
            // The calls for one kind of fault are like the repetitions of a written fault.
            isWritten.getOrDefault(true, List.of()).stream()
                    .collect(Collectors.groupingBy(
                            fault -> fault.planned().fault().kind(), TreeMap::new, Collectors.toList()))
                    .forEach((kind, calls) -> whyNone(calls, faults, "")
                            .ifPresent(why -> omitted.add(FaultWarning.ofFault("faults." + kind, kind, why))));
            if (script.asksForRandomFaults()) {
                whyNone(
                                isWritten.getOrDefault(false, List.of()),
                                faults,
                                "they ended before the first was due: let more virtual time pass, or start them more often with every(...)")
                        .ifPresent(why -> omitted.add(FaultWarning.ofRandomFaults(why)));
            }
        } else if (isVariation ? played.scenario().faults().hasFaults() : nemesis != null) {
            boolean hasTargets = nemesis != null && !nemesis.targets().isEmpty();
            whyNone(
                            isVariation ? faults.executed() : faults.random(),
                            faults,
                            "none was possible"
                                    + (hasTargets ? "; make sure that a node matches 'nemesis.targets'" : ""))
                    .ifPresent(why -> omitted.add(FaultWarning.ofRandomFaults(why)));
        }
        if (!isVariation) {
            omitted.addAll(ofDeliveries(played));
        }
        return omitted;
    }

    /** Returns why none of some executed faults took place; empty if one did. */
    private static Optional<String> whyNone(List<ExecutedFault> executed, FaultRecord faults, String ifNoneStarted) {
        return executed.stream().allMatch(fault -> faults.omitted().containsKey(fault.id()))
                ? Optional.of(executed.stream()
                        .findFirst()
                        .map(fault -> faults.omitted().get(fault.id()))
                        .orElse(ifNoneStarted))
                : Optional.empty();
    }

    private static List<FaultWarning> ofDeliveries(PlayedRun played) {
        List<FaultWarning> omitted = new ArrayList<>();
        List<Delivery> all = played.scenario().network().deliveries();
        List<Delivery> unsent = played.events().unsent();
        // The unsent deliveries have the order of the scenario.
        for (int i = 0, next = 0; i < all.size() && next < unsent.size(); i++) {
            if (all.get(i).equals(unsent.get(next))) {
                omitted.add(FaultWarning.ofFault(
                        "network.deliveries." + i, "delivery", FaultReport.neverSent(unsent.get(next++), played)));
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

    /** Returns the verdicts of a run's checks, of which those that had to examine something, but did not, are inconclusive. */
    static List<CheckVerdict> ofChecks(List<CheckVerdict> checks, List<Threshold> thresholds, Scenario scenario) {
        boolean isEmpty = checks.stream().allMatch(check -> check.notExercised() != null)
                && thresholds.stream().allMatch(limit -> limit.notExercised() != null);
        return checks.stream()
                .map(check -> scenario.listedChecks().contains(check.name())
                        ? required(check, "change the scenario so that it is, or remove it from 'checks'")
                        : isEmpty ? required(check, "change the scenario so that some check is") : check)
                .toList();
    }

    private static CheckVerdict required(CheckVerdict check, String fix) {
        String reason = check.notExercised();
        return reason == null
                ? check
                : new CheckVerdict(
                        check.name(),
                        Verdict.INCONCLUSIVE,
                        "not exercised: " + reason + "\n" + fix,
                        null,
                        null,
                        List.of(),
                        null,
                        reason);
    }
}
