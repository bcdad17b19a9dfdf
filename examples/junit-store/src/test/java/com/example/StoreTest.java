package com.example;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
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

/** A store with one server, whose writes must survive crashes. */
class StoreTest {
    @SimulationTest(seeds = 20)
    void aWriteSurvivesACrash(Trial trial) {
        trial.servers(1, Store::new).clients(4, StoreClient::new).run();
    }

    record Read(long key) implements Message {}

    record Write(long key, long value) implements Message {}

    record Value(Long value) implements Message {}

    /** Answers a write when it is on the disk. */
    static class Store implements Server {
        private final Host host;
        private final Map<Long, Long> values = new HashMap<>();
        private WriteAheadLog log;

        Store(Host host) {
            this.host = host;
        }

        @Override
        public void start() {
            WriteAheadLog.open(host.disk(), "values", this::recovered);
        }

        private void recovered(Recovery recovery, DiskError error) {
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
                log.sync(failure -> {
                    if (failure == null) {
                        values.put(write.key(), write.value());
                        reply.with(new Value(write.value()));
                    }
                });
            } else if (log != null && request instanceof Read read) {
                reply.with(new Value(values.get(read.key())));
            }
        }
    }

    record StoreClient(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            if (operation.key() instanceof Long key) {
                Message request = operation.value() instanceof Long value ? new Write(key, value) : new Read(key);
                host.request(
                        servers.get(0),
                        request,
                        timeoutNanos,
                        completion.fromAnswer(answer -> ((Value) answer).value()));
            }
        }
    }
}
