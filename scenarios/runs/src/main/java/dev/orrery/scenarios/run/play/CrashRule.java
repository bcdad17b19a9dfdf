package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.SystemSpec;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rule for the exits of hosted programs, in scenarios and in JUnit tests: a crash needs a fault that explains it, and crashes must stop. */
public final class CrashRule {
    /** The time after a fault in which it still explains a crash, because a program may detect it late. */
    public static final long GRACE_NANOS = 3_000_000_000L;

    public static final int LOOP_CRASHES = 3;

    /** The maximum time between the crashes of a loop, including the second before each restart. */
    private static final long LOOP_NANOS = 3_000_000_000L;

    /** The statuses that show a bug in the program, whatever happened around it. */
    private static final Map<Integer, String> FATAL = Map.of(
            127,
            "command not found",
            132,
            "illegal instruction",
            135,
            "bus error",
            136,
            "arithmetic exception",
            139,
            "segmentation fault");

    /** A crash that breaks the rule. */
    public record Breach(ProcessExit exit, boolean isLoop) {
        /** Describes the crash, without the program's output. */
        public String describe() {
            return isLoop
                    ? exit.node() + (exit.status() == 0 ? " keeps exiting with " : " keeps crashing with ")
                            + status(exit) + ", although no fault is active"
                    : exit.node() + " crashed with " + status(exit)
                            + (FATAL.containsKey(exit.status())
                                    ? ", which no fault explains"
                                    : ", and no fault affected it in the " + Durations.format(GRACE_NANOS) + " before");
        }

        /** Describes the crash, with the program's last lines. */
        public String describeWithOutput() {
            return describe() + exit.lastLines();
        }
    }

    private final Simulation simulation;
    private final FaultInjector faults;

    public CrashRule(Simulation simulation, FaultInjector faults) {
        this.simulation = simulation;
        this.faults = faults;
    }

    public static String status(ProcessExit exit) {
        String meaning = FATAL.get(exit.status());
        return "status " + exit.status() + (meaning == null ? "" : " (" + meaning + ")");
    }

    /** Returns the exits with an error so far. */
    public List<ProcessExit> crashes() {
        return simulation.exits().stream().filter(exit -> exit.status() != 0).toList();
    }

    /** Returns the first breach of a run that has ended. */
    public Optional<Breach> breach() {
        return crashes().stream()
                .filter(this::isUnexplained)
                .findFirst()
                .map(exit -> new Breach(exit, false))
                .or(this::loop);
    }

    public boolean isUnexplained(ProcessExit crash) {
        List<ExecutedFault> earlier = faults.effective().stream()
                .filter(fault -> fault.at() <= crash.at())
                .toList();
        if (earlier.stream().anyMatch(fault -> fault.corrupts() && fault.nodes().contains(crash.node()))) {
            return false;
        }
        return FATAL.containsKey(crash.status()) || (!crash.isByDesign() && !isAffected(crash, GRACE_NANOS));
    }

    /** Returns whether a fault that concerns the node was active at an exit, or at most some nanoseconds earlier. */
    public boolean isAffected(ProcessExit crash, long graceNanos) {
        List<NodeId> peers = peers(crash.node());
        return faults.effective().stream()
                .anyMatch(fault -> fault.at() <= crash.at()
                        && crash.at() - graceNanos <= fault.activeUntil()
                        && !Collections.disjoint(fault.nodes(), peers));
    }

    /** Returns a node and the nodes that it communicates with, directly or through others. A test does not pass faults on. */
    private List<NodeId> peers(NodeId node) {
        List<NodeId> peers = new ArrayList<>(List.of(node));
        for (int next = 0; next < peers.size(); next++) {
            NodeId peer = peers.get(next);
            if (next == 0 || !peer.name().equals(SystemSpec.TEST_NODE)) {
                peers.addAll(simulation.nodes().stream()
                        .filter(other -> !peers.contains(other) && simulation.haveCommunicated(peer, other))
                        .toList());
            }
        }
        return peers;
    }

    /** Returns the last crash of a program that is in a crash loop now, although no fault affects it. */
    public Optional<Breach> loop() {
        List<ProcessExit> crashes = crashes();
        return crashes.stream()
                .map(ProcessExit::node)
                .distinct()
                .map(node -> crashes.stream()
                        .filter(crash -> crash.node().equals(node))
                        .toList())
                .filter(this::endsInLoop)
                .findFirst()
                .map(own -> new Breach(own.get(own.size() - 1), true));
    }

    private boolean endsInLoop(List<ProcessExit> crashes) {
        if (crashes.size() < LOOP_CRASHES) {
            return false;
        }
        long next = simulation.now();
        for (int back = 1; back <= LOOP_CRASHES; back++) {
            ProcessExit crash = crashes.get(crashes.size() - back);
            if (next - crash.at() > LOOP_NANOS || isAffected(crash, 0)) {
                return false;
            }
            next = crash.at();
        }
        return true;
    }
}
