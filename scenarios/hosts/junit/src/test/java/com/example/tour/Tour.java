package com.example.tour;

import dev.orrery.junit.ScenarioTest;
import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The code of the page {@code java.md}, which shows parts of this file. {@link TourTest} runs its tests, some of which must fail. */
final class Tour {
    record Read(long key) implements Message {}

    record Write(long key, long value) implements Message {}

    record Value(@Nullable Long value) implements Message {}

    static class Store implements Server {
        final Map<Long, Long> values = new HashMap<>();

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            if (request instanceof Write write) {
                values.put(write.key(), write.value());
                reply.with(new Value(write.value()));
            } else if (request instanceof Read read) {
                reply.with(new Value(values.get(read.key())));
            }
        }
    }

    record StoreClient(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            if (operation.key() instanceof Long key) {
                Message request = operation.value() instanceof Long value ? new Write(key, value) : new Read(key);
                NodeId server = host.random().pick(servers);
                host.request(server, request, timeoutNanos, completion.fromAnswer(answer -> ((Value) answer).value()));
            }
        }
    }

    @SimulationTest
    void aReadSeesTheLastWrite(Trial trial) {
        trial.servers(1, host -> new Store()).clients(4, StoreClient::new).run();
    }

    static final class DurableStore extends Store {
        private final Host host;
        private @Nullable WriteAheadLog log;

        DurableStore(Host host) {
            this.host = host;
        }

        @Override
        public void start() {
            WriteAheadLog.open(host.disk(), "values", this::recovered);
        }

        private void recovered(@Nullable Recovery recovery, @Nullable DiskError error) {
            if (recovery == null) {
                host.after("retry", Duration.ofSeconds(1), this::start);
                return;
            }
            for (byte[] each : recovery.records()) {
                ByteBuffer bytes = ByteBuffer.wrap(each);
                values.put(bytes.getLong(), bytes.getLong());
            }
            log = recovery.log();
        }

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            if (log != null && request instanceof Write write) {
                log.append(ByteBuffer.allocate(16)
                        .putLong(write.key())
                        .putLong(write.value())
                        .array());
                log.sync(error -> {
                    if (error == null) {
                        super.receive(from, write, reply);
                    } else {
                        host.sometimes("a write is not answered, since its sync failed");
                    }
                });
            } else if (log != null) {
                super.receive(from, request, reply);
            }
        }
    }

    @SimulationTest(seeds = 200)
    void aWriteSurvivesACrash(Trial trial) {
        trial.servers(1, DurableStore::new).clients(4, StoreClient::new).run();
    }

    /** A client that asks the only server that has the key. */
    record ShardClient(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            if (operation.key() instanceof Long key) {
                NodeId shard = servers.get((int) (key % servers.size()));
                new StoreClient(host, List.of(shard)).invoke(operation, timeoutNanos, completion);
            }
        }
    }

    @SimulationTest(seeds = 20)
    void aShardSurvivesCrashes(Trial trial) {
        trial.servers(3, DurableStore::new)
                .clients(4, ShardClient::new)
                .set("nemesis", "{budget: {damaged: 0}}")
                .run();
    }

    static final class Replica extends Store {
        private final Host host;
        private final List<NodeId> servers;

        Replica(Host host, List<NodeId> servers) {
            this.host = host;
            this.servers = servers;
        }

        @Override
        public void receive(NodeId from, Message message) {
            if (message instanceof Write write) {
                values.put(write.key(), write.value());
            }
        }

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            super.receive(from, request, reply);
            if (request instanceof Write) {
                servers.stream()
                        .filter(server -> !server.equals(host.self()))
                        .forEach(server -> host.send(server, request));
            }
        }
    }

    /** Fails even without faults, because a client can read from a replica that has not received the write yet. */
    @SimulationTest
    void replicasAgree(Trial trial) {
        trial.servers(3, Replica::new)
                .clients(4, StoreClient::new)
                .withoutFaults()
                .run();
    }

    @SimulationTest(seeds = 20)
    void crashesAreShort(Trial trial) {
        trial.servers(1, DurableStore::new)
                .clients(8, StoreClient::new)
                .mix("read", 90, "write", 10)
                .latency(Duration.ofMillis(1), Duration.ofMillis(30))
                .yaml("""
                        faults:
                          - kill: {restart-after: 100ms..2s}
                            every: 5s
                        thresholds: {unavailable: "< 4s"}
                        """)
                .run(Duration.ofSeconds(30));
    }

    record Increment() implements Message {}

    record GetCount() implements Message {}

    record Count(long count) implements Message {}

    static final class Counter implements Server {
        private long count;

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            count += request instanceof Increment ? 1 : 0;
            reply.with(new Count(count));
        }
    }

    record CounterClient(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            Message request = operation.f().equals("read") ? new GetCount() : new Increment();
            host.request(
                    servers.get(0), request, timeoutNanos, completion.fromAnswer(answer -> ((Count) answer).count()));
        }
    }

    /** Fails because the network can deliver a request twice, and the counter does not detect duplicates. */
    @SimulationTest
    void everyVisitCountsOnce(Trial trial) {
        trial.servers(1, host -> new Counter())
                .clients(4, CounterClient::new)
                .workload(
                        (client, ordinal, random) ->
                                new Invocation(random.below(2) == 0 ? "read" : "increment", "visits", null),
                        new CounterModel())
                .faults(Nemesis.Profile.NETWORK)
                .run();
    }

    static final class NeverBackwards implements Invariant {
        private long highest;

        @Override
        public String name() {
            return "never-backwards";
        }

        @Override
        public @Nullable String afterEvent(NodeId node, Process process) {
            if (!(process instanceof Counter counter)) {
                return null;
            }
            long before = highest;
            highest = Math.max(highest, counter.count);
            return counter.count < before ? node + " went back from " + before + " to " + counter.count : null;
        }
    }

    @SimulationTest
    void theCountNeverGoesBack(Trial trial) {
        trial.servers(1, host -> new Counter())
                .clients(4, CounterClient::new)
                .workload((client, ordinal, random) -> new Invocation("increment", "visits", null), new CounterModel())
                .invariant(NeverBackwards::new)
                .faults(Nemesis.Profile.CRASHES)
                .run();
    }

    @ScenarioTest("tour")
    void bugsStayFixed(Trial trial) {
        trial.servers(1, DurableStore::new).clients(4, StoreClient::new);
    }
}
