package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Nemesis.Profile.MEMBERSHIP;
import static dev.orrery.sim.fault.Parameters.notNegative;
import static dev.orrery.sim.fault.Parameters.require;
import static dev.orrery.sim.fault.RandomFault.ofOne;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.PermanentDamage.Degree;
import dev.orrery.sim.fault.Resolution.Resolved;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A change of the membership by an operator during the run. Each is a command to the system, given to one server after the other, those
 * with the role {@code leader} first, until one of them acts on it.
 */
public sealed interface MembershipFault extends FaultAction {

    /** The faults of this family that a nemesis generates. */
    List<RandomFault> RANDOM = List.of(
            RandomFault.of("ADD_NODE", MEMBERSHIP, (random, length) -> new AddNode(null, null).on(Target.all())),
            ofOne("REMOVE_NODE", MEMBERSHIP, (random, length) -> new RemoveNode(RemoveNode.LEAVE_AFTER)),
            ofOne("REPLACE_NODE", MEMBERSHIP, (random, length) -> new ReplaceNode(null)),
            ofOne("TRANSFER_LEADERSHIP", MEMBERSHIP, (random, length) -> new TransferLeadership()));

    /**
     * Starts a new server, and requests that the system add it. Its target has no meaning, since the new node does not exist yet.
     *
     * @param name name of the new node; null for the first free one of {@code n1}, {@code n2}, …
     * @param zone zone of the new node; null for none
     */
    record AddNode(@Nullable String name, @Nullable String zone) implements MembershipFault {
        /** Creates a fault after checking the name. */
        public AddNode {
            checkName(name);
        }

        @Override
        public Behaviour behaviour() {
            return new Behaviour(
                    "add-node",
                    false,
                    none -> name + " joins" + (zone == null ? "" : " in zone " + zone),
                    fault -> {
                        Operator.Command command = join(String.valueOf(name), zone, fault);
                        // Some systems integrate a new server without the command.
                        fault.ineffectiveIf(() ->
                                hasTraffic(fault.simulation, String.valueOf(name)) ? null : command.whyNotCarriedOut());
                        return Effect.DONE;
                    },
                    Degree.NONE);
        }

        @Override
        public @Nullable Resolved resolve(Target target, Resolution choices) {
            String free = choices.newName(name);
            return free == null ? null : new Resolved(new AddNode(free, zone).on(Target.all()), List.of());
        }
    }

    /**
     * Requests that the system remove servers, and later removes their machines permanently.
     *
     * @param leaveAfter time from the command to the removal of the machine, in nanoseconds; at least 0, by default 2s
     * @param waits whether the machine also stays until the system has completed the removal
     */
    record RemoveNode(long leaveAfter, boolean waits) implements MembershipFault {
        /** The default time to the removal of the machine, in nanoseconds. */
        public static final long LEAVE_AFTER = 2_000_000_000L;

        /** Creates a fault after checking the time. */
        public RemoveNode {
            notNegative("the time until a node leaves", leaveAfter);
        }

        /** Creates a fault that does not wait for the system. */
        public RemoveNode(long leaveAfter) {
            this(leaveAfter, /* waits= */ false);
        }

        private void leave(Occurrence fault, NodeId node) {
            if (fault.context.isHealed() || fault.simulation.isRemoved(node)) {
                return;
            }
            if (!waits || (fault.context.roster.isUp(node) && fault.context.isReleased(node))) {
                fault.simulation.remove(node);
            } else {
                fault.later(Operator.RETRY_NANOS, () -> leave(fault, node));
            }
        }

        @Override
        public Behaviour behaviour() {
            List<Operator.Command> commands = new ArrayList<>();
            return Behaviour.once("remove-node", nodes -> nodes.are() + " taken out", (fault, node) -> {
                        if (waits) {
                            // A repeated request to add the server would undo its removal.
                            fault.context.operator.withdraw("add-node", node);
                        }
                        commands.add(fault.command("remove-node", node));
                        fault.later(leaveAfter, () -> leave(fault, node));
                    })
                    .watched(fault ->
                            fault.ineffectiveIf(() -> fault.nodes.stream().anyMatch(fault.simulation::isRemoved)
                                            || commands.stream().anyMatch(command -> command.whyNotCarriedOut() == null)
                                    ? null
                                    : commands.get(0).whyNotCarriedOut()))
                    .damaging(Degree.LOST);
        }
    }

    /**
     * Kills a server permanently, starts a new one, and requests that the system add the new one and remove the old one. Of several
     * targets, the first is replaced.
     *
     * @param name name of the new node; null for the first free one of {@code n1}, {@code n2}, …
     */
    record ReplaceNode(@Nullable String name) implements MembershipFault {
        /** Creates a fault after checking the name. */
        public ReplaceNode {
            checkName(name);
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.once("replace-node", nodes -> nodes.are() + " replaced by " + name, (fault, old) -> {
                        fault.simulation.kill(old, CrashPolicy.LOSE_UNSYNCED);
                        fault.simulation.remove(old);
                        join(String.valueOf(name), fault.simulation.zone(old), fault);
                        fault.command("remove-node", old);
                    })
                    .damaging(Degree.LOST);
        }

        @Override
        public @Nullable Resolved resolve(Target target, Resolution choices) {
            String free = choices.newName(name);
            return free == null ? null : choices.aimAtOne(new ReplaceNode(free), target, node -> true);
        }
    }

    /** Requests that the system make another server its leader; of several targets, the first. */
    record TransferLeadership() implements MembershipFault {
        @Override
        public Behaviour behaviour() {
            return Behaviour.once("transfer-leadership", nodes -> nodes + " shall lead", (fault, node) -> {
                boolean leads = fault.context.operator.isOnlyLeader(node);
                Operator.Command command = fault.command("transfer-leadership", node);
                fault.ineffectiveIf(command::whyNotCarriedOut);
                fault.ignoredIf(() -> leads ? node + " was already the leader" : null);
            });
        }

        @Override
        public @Nullable Resolved resolve(Target target, Resolution choices) {
            return choices.aimAtOne(this, target, choices::isUp);
        }
    }

    private static Operator.Command join(String name, @Nullable String zone, Occurrence fault) {
        NodeId newcomer = fault.context.newcomers.add(name, zone);
        fault.context.roster.addServer(newcomer);
        return fault.command("add-node", newcomer);
    }

    private static boolean hasTraffic(Simulation simulation, String node) {
        Set<String> names = new TreeSet<>();
        simulation.nodes().forEach(each -> names.add(each.name()));
        long all = simulation.messagesAmong(names);
        names.remove(node);
        return all > simulation.messagesAmong(names);
    }

    private static void checkName(@Nullable String name) {
        require(name == null || !name.isBlank(), "a node name must not be empty");
    }
}
