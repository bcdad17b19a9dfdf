package dev.orrery.scenarios.study.consensus;

import dev.orrery.algorithms.transaction.commit.CommitGroup;
import dev.orrery.algorithms.transaction.commit.PaxosCommit;
import dev.orrery.sim.MessageTraffic;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;

/** One transaction by itself, committed without failures. Counts its messages, and the delays until all managers know the outcome. */
final class CommitTrial {
    private static final long NEVER = 1_000 * OperationCostTrial.SECOND;

    /**
     * A way to commit.
     *
     * @param failures the number F of failures that it survives
     */
    record Protocol(String name, int failures, boolean isFaster) {
        /** Returns the number of messages according to Gray and Lamport (2006, Fig. 5). */
        int messages(int managers, boolean sharesNodes) {
            int f = failures;
            if (isFaster) {
                return sharesNodes ? (managers - 1) * (2 * f + 3) : managers * (2 * f + 3) - 1;
            }
            return sharesNodes ? managers * (f + 3) - 3 : (managers + 1) * (f + 3) - 4;
        }

        /** Returns the number of message delays; the first message is not sent if the first manager's node also leads. */
        int delays(boolean sharesNodes) {
            return (failures > 0 && !isFaster ? 5 : 4) - (sharesNodes ? 1 : 0);
        }
    }

    /** The measured cost of a transaction. */
    record Cost(long messages, long delays) {}

    private CommitTrial() {}

    /** @param sharesNodes whether acceptors run on the nodes of managers */
    static Cost measure(Protocol protocol, int managers, boolean sharesNodes) {
        int acceptors = 2 * protocol.failures() + 1;
        List<String> names = new ArrayList<>();
        for (int i = 0; i < (sharesNodes ? Math.max(managers, acceptors) : managers + acceptors); i++) {
            names.add("n" + (i + 1));
        }
        Simulation simulation = new Simulation(new Seed(1), OperationCostTrial.WORLD);
        long[] lastOutcome = new long[1];
        simulation.observe(new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                if (node.index() < managers) {
                    lastOutcome[0] = at;
                }
            }
        });
        simulation.add(names, (host, all) -> {
            int first = sharesNodes ? 0 : managers;
            CommitGroup group = new CommitGroup(
                    all.subList(0, managers), all.subList(first, first + acceptors), protocol.isFaster());
            return new PaxosCommit(host, group, true, NEVER);
        });
        simulation.runUntil(OperationCostTrial.SECOND);
        long messages =
                simulation.traffic().stream().mapToLong(MessageTraffic::sent).sum();
        return new Cost(messages, lastOutcome[0] / OperationCostTrial.LATENCY);
    }
}
