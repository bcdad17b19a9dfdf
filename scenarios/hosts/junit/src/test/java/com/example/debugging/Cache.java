package com.example.debugging;

import dev.orrery.junit.ScenarioTest;
import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A store that forgets all keys at its third write. The property {@code edit} stands for later edits of its code. */
final class Cache implements Server {
    private final Host host;
    private final Map<Long, Long> values = new TreeMap<>();
    private int writes;

    record Ask(long key, @Nullable Long value) implements Message {}

    record Value(@Nullable Long value) implements Message {}

    Cache(Host host) {
        this.host = host;
    }

    @Override
    public void receive(NodeId from, Message request, Reply reply) {
        String edit = System.getProperty("edit", "");
        Ask ask = (Ask) request;
        if ((edit.equals("no-reads") && ask.value() == null)
                || (edit.equals("no-writes") && ask.value() != null)
                || (edit.equals("hangs") && writes == 2)) {
            return;
        }
        if (ask.value() != null) {
            values.put(ask.key(), ask.value());
            if (++writes == (edit.equals("rarer") ? 60 : 3) && !edit.equals("fix")) {
                evict();
            }
        }
        Value value = new Value(values.get(ask.key()));
        host.after("respond", edit.equals("slow") ? 20_000_000 : 0, () -> reply.with(value));
    }

    private void evict() {
        values.clear();
    }

    record User(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation invocation, long timeout, Completion done) {
            Ask ask = new Ask((Long) Objects.requireNonNull(invocation.key()), (Long) invocation.value());
            host.request(servers.get(0), ask, timeout, done.fromAnswer(answer -> ((Value) answer).value()));
        }
    }

    /** The tests that {@link DebuggingTest} launches. */
    static final class Trials {
        static final String CASE = "target/orrery/Trials/search-shrunk.yaml";

        @SimulationTest(allowedCalls = "java.lang.System.getProperty")
        void search(Trial trial) {
            trial.servers(1, Cache::new).clients(1, User::new).withoutFaults().run(Duration.ofSeconds(2));
        }

        @ScenarioTest(CASE)
        void regression(Trial trial) {
            trial.servers(1, Cache::new).clients(1, User::new);
        }
    }
}
