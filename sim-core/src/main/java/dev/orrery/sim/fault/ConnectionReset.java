package dev.orrery.sim.fault;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.Links.Direction;
import dev.orrery.sim.fault.Links.Peers;
import dev.orrery.sim.node.NodeId;
import java.util.List;

/** A reset of the open TCP connections between the targets and other nodes, as by a load balancer or a NAT gateway. */
public record ConnectionReset() implements FaultAction {
    /** The name of the fault, and of the operator command that makes a process reset its connections to a node. */
    public static final String KIND = "reset";

    private static final long MAX_HELD_NANOS = 500 * RandomFault.MS;

    /** A request is rarely in progress at a random moment. Half of the resets therefore first hold back one node's responses. */
    static final RandomFault RANDOM = new RandomFault("RESET", Nemesis.Profile.NETWORK, (random, at, length) -> {
        if (random.below(2) == 0) {
            return List.of(RandomFault.planned(new ConnectionReset().on(RandomFault.anyTarget(random)), at, length));
        }
        long held = Math.min(length, MAX_HELD_NANOS);
        return List.of(
                RandomFault.planned(
                        new LinkFault.Clog(new Links(Direction.FROM, Peers.ALL)).on(Target.one()), at, held),
                RandomFault.planned(new ConnectionReset().on(Target.all()), at + held - 1, length));
    });

    @Override
    public Behaviour behaviour() {
        return new Behaviour(
                KIND,
                false,
                nodes -> "the connections of " + nodes + " are reset",
                ConnectionReset::apply,
                PermanentDamage.Degree.NONE);
    }

    private static Effect apply(Occurrence fault) {
        int ends = 0;
        for (NodeId node : fault.nodes) {
            for (NodeId peer : fault.simulation.nodes()) {
                if (!peer.equals(node)) {
                    ends += fault.simulation.operate(node, KIND, peer) ? 1 : 0;
                    ends += fault.simulation.operate(peer, KIND, node) ? 1 : 0;
                }
            }
        }
        String whyIneffective = ends == 0 ? Counted.listed(fault.nodes) + " had no open connection" : null;
        fault.ineffectiveIf(() -> whyIneffective);
        return Effect.DONE;
    }
}
