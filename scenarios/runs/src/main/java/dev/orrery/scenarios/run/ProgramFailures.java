package dev.orrery.scenarios.run;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The check {@link StandingCheck#PROGRAMS_RUN}, which keeps a misconfigured or crash-looping native program from passing unnoticed. */
record ProgramFailures(Simulation simulation, List<ExecutedFault> faults) {
    private static final int MIN_REPEATED_EXITS = 3;

    /** A program that keeps failing exits in each period of this length, because it restarts after one second. */
    private static final long RECENT_NANOS = 2_000_000_000;

    /** Returns the inconclusive verdict; empty if the programs work. */
    Optional<CheckVerdict> verdict() {
        return simulation.nodes().stream()
                .flatMap(node -> failureOf(node).stream())
                .findFirst()
                .or(this::rejection)
                .map(message -> new CheckVerdict(
                        StandingCheck.PROGRAMS_RUN.text(), Verdict.INCONCLUSIVE, message, null, null, List.of()));
    }

    private Optional<String> failureOf(NodeId node) {
        List<ProcessExit> exits = simulation.exits().stream()
                .filter(exit -> exit.node().equals(node))
                .toList();
        if (exits.isEmpty() || exits.get(exits.size() - 1).reason().startsWith("with status 0")) {
            return Optional.empty();
        }
        ProcessExit last = exits.get(exits.size() - 1);
        ProcessExit first = exits.get(0);
        if (!isDuringAFault(first)
                && faults.stream()
                        .noneMatch(fault ->
                                fault.at() <= first.at() && fault.nodes().contains(node))) {
            return Optional.of(node + " exited, without any fault, " + first.reason());
        }
        long unprovoked = exits.stream().filter(exit -> !isDuringAFault(exit)).count();
        return unprovoked >= MIN_REPEATED_EXITS && simulation.now() - last.at() < RECENT_NANOS
                ? Optional.of(node + " has not recovered: it exited " + Counted.times(exits.size()) + ", last "
                        + last.reason())
                : Optional.empty();
    }

    private boolean isDuringAFault(ProcessExit exit) {
        return faults.stream()
                .anyMatch(fault -> fault.at() <= exit.at()
                        && (fault.until() == ExecutedFault.NEVER || exit.at() <= fault.until()));
    }

    private Optional<String> rejection() {
        if (simulation.history().count(Operation.Outcome.OK) > 0) {
            return Optional.empty();
        }
        return simulation.history().operations().stream()
                .filter(operation -> operation.error() != null)
                .collect(Collectors.groupingBy(
                        operation -> String.valueOf(operation.error()), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> "no operation succeeded, and the most frequent error was: " + most.getKey());
    }
}
