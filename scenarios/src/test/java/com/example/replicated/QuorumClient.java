package com.example.replicated;

import com.example.replicated.Protocol.Found;
import com.example.replicated.Protocol.Query;
import com.example.replicated.Protocol.Store;
import com.example.replicated.Protocol.Stored;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A client that runs each operation in two phases, and resends a request until a majority of the replicas has responded. */
final class QuorumClient implements Client {
    private static final Duration RESEND_INTERVAL = Duration.ofMillis(25);

    private final Host host;
    private final List<NodeId> replicas;
    private final List<Operation> pending = new ArrayList<>();

    QuorumClient(Host host, List<NodeId> replicas) {
        this.host = host;
        this.replicas = replicas;
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        Operation operation = new Operation(String.valueOf(invocation.key()), (Long) invocation.value(), completion);
        pending.add(operation);
        operation.deadline.set(timeoutNanos);
        operation.broadcast();
    }

    @Override
    public void receive(NodeId from, Message message) {
        for (Operation operation : List.copyOf(pending)) {
            switch (message) {
                case Found found when found.id() == operation.id -> operation.found(from, found.version());
                case Stored stored when stored.id() == operation.id -> operation.stored(from);
                default -> {}
            }
        }
    }

    /** A read or a write that has not completed. */
    private final class Operation {
        /** The ID is random, because a counter would start again when the client restarts. */
        private final long id = host.random().next();

        private final Timer resend = host.timer("resend", this::broadcast);
        private final Timer deadline = host.timer("deadline", this::timeOut);
        /** The replicas that have responded in the current phase. */
        private final Set<NodeId> responded = new TreeSet<>();

        private final String key;
        /** The value to write, or null for a read. */
        private final @Nullable Long value;

        private final Completion completion;
        private Version latest = Version.INITIAL;
        private boolean unanimous = true;
        private boolean storing;

        Operation(String key, @Nullable Long value, Completion completion) {
            this.key = key;
            this.value = value;
            this.completion = completion;
        }

        void broadcast() {
            Message request = storing ? new Store(id, key, latest) : new Query(id, key);
            for (NodeId replica : replicas) {
                if (!responded.contains(replica)) {
                    host.send(replica, request);
                }
            }
            resend.set(RESEND_INTERVAL);
        }

        void found(NodeId replica, Version version) {
            if (storing) {
                return;
            }
            if (!responded.isEmpty() && !version.equals(latest)) {
                unanimous = false;
            }
            latest = latest.max(version);
            responded.add(replica);
            if (hasMajority()) {
                finishQuery();
            }
        }

        private void finishQuery() {
            if (value != null) {
                latest = new Version(latest.counter() + 1, id, value);
            } else if (unanimous) {
                // A majority already has this version, so the read needs no write-back.
                succeed();
                return;
            }
            storing = true;
            responded.clear();
            broadcast();
        }

        void stored(NodeId replica) {
            responded.add(replica);
            if (hasMajority()) {
                succeed();
            }
        }

        private boolean hasMajority() {
            return responded.size() > replicas.size() / 2;
        }

        private void succeed() {
            close();
            completion.ok(latest.value());
        }

        private void timeOut() {
            close();
            if (value != null && storing) {
                completion.info("too few replicas acknowledged the write before the timeout");
            } else {
                completion.fail("too few replicas responded before the timeout");
            }
        }

        private void close() {
            resend.cancel();
            deadline.cancel();
            pending.remove(this);
        }
    }
}
