package dev.orrery.scenarios.bench;

import dev.orrery.sim.engine.Event;
import dev.orrery.sim.engine.EventKind;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.RandomStream;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The fastest other implementation of Raft for the JVM, MicroRaft, in a bare event loop: servers and clients as in {@link RaftContests},
 * with the same latencies, but without disks, faults, trace, digest, history and invariants.
 */
final class MicroRaftGroup {
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final RandomStream random = new RandomStream(42);
    private final Distribution latency;
    private final List<RaftNode> nodes = new ArrayList<>();
    private long now;
    private long scheduled;
    private long answered;

    MicroRaftGroup(int servers, int clients, Distribution latency) {
        this.latency = latency;
        List<RaftEndpoint> endpoints = new ArrayList<>();
        for (int i = 0; i < servers; i++) {
            endpoints.add(new Endpoint(i));
        }
        for (RaftEndpoint endpoint : endpoints) {
            nodes.add(RaftNode.newBuilder()
                    .setGroupId("bench")
                    .setLocalEndpoint(endpoint)
                    .setInitialGroupMembers(endpoints)
                    .setExecutor(new Executor())
                    .setTransport(new Links())
                    .setStateMachine(new Register())
                    .setRandom(new Random(endpoints.indexOf(endpoint)))
                    .setClock(new VirtualClock())
                    .build());
        }
        for (RaftNode node : nodes) {
            CompletableFuture<?> unused = node.start();
        }
        while (leader() == null) {
            step();
        }
        for (int i = 0; i < clients; i++) {
            ask();
        }
    }

    /** Runs until so many more operations are answered. */
    long run(long operations) {
        long before = answered;
        while (answered - before < operations) {
            step();
        }
        return answered - before;
    }

    private void step() {
        Event event = events.remove();
        now = event.at();
        ((Runnable) event.payload()).run();
    }

    private void later(long delayNanos, Runnable action) {
        events.add(new Event(now + delayNanos, scheduled++, EventKind.TIMER, 0, 0, 0, action));
    }

    private long latency() {
        return latency.sample(random);
    }

    private @Nullable RaftNode leader() {
        RaftEndpoint leader = nodes.get(0).getTerm().getLeaderEndpoint();
        return leader == null ? null : nodes.get(((Endpoint) leader).number());
    }

    /** Sends the next operation of a client to the leader, and another one when it is answered. */
    private void ask() {
        RaftNode leader = Objects.requireNonNull(leader());
        later(latency(), () -> {
            CompletableFuture<?> unused =
                    leader.replicate(answered).thenRun(() -> later(latency(), this::receiveAnswer));
        });
    }

    private void receiveAnswer() {
        answered++;
        ask();
    }

    private record Endpoint(int number) implements RaftEndpoint {
        @Override
        public Object getId() {
            return number;
        }
    }

    private final class Links implements Transport {
        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            later(latency(), () -> nodes.get(((Endpoint) target).number()).handle(message));
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return true;
        }
    }

    private final class Executor implements RaftNodeExecutor {
        @Override
        public void execute(Runnable task) {
            later(0, task);
        }

        @Override
        public void submit(Runnable task) {
            later(0, task);
        }

        @Override
        public void schedule(Runnable task, long delay, TimeUnit unit) {
            later(unit.toNanos(delay), task);
        }
    }

    private final class VirtualClock extends Clock {
        @Override
        public long millis() {
            return now / 1_000_000;
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(millis());
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    /** A state machine with one value. */
    private static final class Register implements StateMachine {
        private static final Object NEW_TERM = -1L;

        private Object value = 0L;

        @Override
        public Object runOperation(long commitIndex, @Nullable Object operation) {
            value = Objects.requireNonNull(operation);
            return value;
        }

        @Override
        public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
            chunks.accept(value);
        }

        @Override
        public void installSnapshot(long commitIndex, List<Object> chunks) {
            value = chunks.get(0);
        }

        @Override
        public Object getNewTermOperation() {
            return NEW_TERM;
        }
    }
}
