package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.statemachine.AgreedOrder.CommandId;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The writes that clients saw succeed. Those that the latest primary does not have are lost. If its log is gone, any remaining log may keep them. */
final class ConfirmedWrites implements Observer {
    private final Map<CommandId, Invocation> acknowledged = new LinkedHashMap<>();
    private @Nullable Simulation simulation;
    /** The logs on the disks that were neither wiped nor removed. */
    private final Map<NodeId, CopyLog> logs = new TreeMap<>();

    private @Nullable CopyLog latest;
    private @Nullable NodeId primary;
    private long term;
    private boolean hasRestarted;
    private boolean hasChanged;

    /** Returns a client that records the writes that succeed. */
    Client watching(Client client) {
        return new Client() {
            @Override
            public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
                client.invoke(
                        invocation,
                        timeoutNanos,
                        KeyValueStore.isRead(invocation.f()) ? completion : new Write(invocation, completion));
            }

            @Override
            public void receive(NodeId from, Message message) {
                client.receive(from, message);
            }

            @Override
            public void refused(NodeId to, Message message) {
                client.refused(to, message);
            }
        };
    }

    private final class Write implements Completion {
        private final Invocation invocation;
        private final Completion completion;
        private @Nullable CommandId id;

        Write(Invocation invocation, Completion completion) {
            this.invocation = invocation;
            this.completion = completion;
        }

        @Override
        public void goesBy(Object name) {
            id = (CommandId) name;
            completion.goesBy(name);
        }

        @Override
        public void ok(@Nullable Object answer) {
            // A compare-and-set that found another value has written nothing.
            if (id != null && !Boolean.FALSE.equals(answer)) {
                acknowledged.put(id, invocation);
            }
            completion.ok(answer);
        }

        @Override
        public void fail(String why) {
            completion.fail(why);
        }

        @Override
        public void info(String why) {
            completion.info(why);
        }
    }

    void opened(NodeId server, CopyLog log) {
        logs.put(server, log);
    }

    @Override
    public void storageLost(NodeId server) {
        logs.remove(server);
        if (server.equals(primary)) {
            // Servers with empty disks count their terms from the start.
            term = 0;
            latest = null;
            hasChanged = true;
        }
    }

    /** Records that a server has become the primary. */
    void promoted(NodeId server, long newTerm, CopyLog log) {
        if (newTerm >= term) {
            hasRestarted = server.equals(primary);
            hasChanged |= !acknowledged.isEmpty();
            term = newTerm;
            primary = server;
            latest = log;
        }
    }

    /** Returns whether a server became the primary after a write was acknowledged. */
    boolean wereAtRisk() {
        return hasChanged;
    }

    int count() {
        return acknowledged.size();
    }

    /** A write survives if it is on some disk, and if the latest primary has not discarded it. */
    private Map<CommandId, Invocation> lost() {
        Set<CommandId> kept = new LinkedHashSet<>();
        logs.values().forEach(log -> kept.addAll(ids(log.from(1, Integer.MAX_VALUE))));
        if (latest != null) {
            kept.retainAll(new LinkedHashSet<>(ids(latest.from(1, Integer.MAX_VALUE))));
        }
        Map<CommandId, Invocation> lost = new LinkedHashMap<>(acknowledged);
        lost.keySet().removeAll(kept);
        return lost;
    }

    private static List<CommandId> ids(List<Entry> entries) {
        return entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.command()))
                .map(command -> new CommandId(command.clientId(), command.sequenceNum()))
                .toList();
    }

    /** Describes the lost writes; empty if there are none. */
    String describeLost() {
        return describe(List.copyOf(lost().values()));
    }

    /** Describes the lost writes among some entries; empty if there are none. */
    String describeLost(List<Entry> entries) {
        Map<CommandId, Invocation> lost = lost();
        return describe(ids(entries).stream()
                .distinct()
                .filter(lost::containsKey)
                .map(lost::get)
                .toList());
    }

    private String describe(List<Invocation> lost) {
        if (lost.isEmpty()) {
            return "";
        }
        Invocation first = lost.get(0);
        // A sweep groups failures by their wording, so every kind of write has the same words.
        Object written = first.value() instanceof CompareAndSet change ? change.to() : first.value();
        boolean isMissingOnPrimary = latest != null
                && !new LinkedHashSet<>(ids(latest.from(1, Integer.MAX_VALUE))).containsAll(acknowledged.keySet());
        return lost.size() + (lost.size() == 1 ? " acknowledged write that " : " acknowledged writes that ")
                + (isMissingOnPrimary
                        ? primary + (hasRestarted ? " lost when it restarted" : " never received")
                        : "no remaining disk has")
                + ", starting with a write of " + written + " to " + first.key();
    }

    @Override
    public void enters(Simulation entered) {
        simulation = entered;
    }

    @Override
    public void runEnded() {
        if (simulation != null) {
            simulation.metrics().gauge("writes-lost", "").set(lost().size(), simulation.now());
        }
    }
}
