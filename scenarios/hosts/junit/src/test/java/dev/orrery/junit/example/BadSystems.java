package dev.orrery.junit.example;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tests that must fail, because each has a typical mistake, except for one that is allowed. BadSystemsTest runs them. */
public final class BadSystems {
    record Ask(String f) implements Message {}

    record Answer(Object value) implements Message {}

    /** A server that answers everything with nothing. */
    static class Silent implements Server {
        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            reply.with(new Answer("nothing"));
        }
    }

    record Asker(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            host.request(servers.get(0), new Ask(operation.f()), timeoutNanos, completion.fromAnswer(answer -> null));
        }
    }

    private static void run(Trial trial, Trial.ServerFactory server) {
        trial.servers(1, server)
                .clients(1, Asker::new)
                .mix("write", 1)
                .set("thresholds", "{answered: '> 0%'}")
                .withoutFaults()
                .run(Duration.ofSeconds(1));
    }

    static final class Thrower extends Silent {
        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            throw new IllegalStateException("the disk is on fire");
        }
    }

    @SimulationTest(seeds = 2)
    void throwing(Trial trial) {
        run(trial, (host, servers) -> new Thrower());
    }

    static final class Looper extends Silent {
        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            long turns = 0;
            while (turns >= 0) {
                turns = (turns + 1) % 1000;
            }
        }
    }

    @SimulationTest(seeds = 2)
    void looping(Trial trial) {
        run(trial, (host, servers) -> new Looper());
    }

    static final class Blocker extends Silent {
        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException abandoned) {
                throw new IllegalStateException(abandoned);
            }
        }
    }

    @SimulationTest(seeds = 2)
    void blocking(Trial trial) {
        run(trial, (host, servers) -> new Blocker());
    }

    static final class Leaker extends Silent {
        static final CountDownLatch NEVER = new CountDownLatch(1);

        @Override
        public void start() {
            Thread thread = new Thread(
                    () -> {
                        try {
                            NEVER.await();
                        } catch (InterruptedException end) {
                            Thread.currentThread().interrupt();
                        }
                    },
                    "leaked");
            thread.setDaemon(true);
            thread.start();
        }
    }

    @SimulationTest(seeds = 2)
    void leakingAThread(Trial trial) {
        run(trial, (host, servers) -> new Leaker());
    }

    static final class Scheduler extends Silent {
        @Override
        public void start() {
            new ForkJoinPool(1).execute(() -> {});
        }
    }

    @SimulationTest(seeds = 2)
    void schedulingOnAnotherThread(Trial trial) {
        run(trial, (host, servers) -> new Scheduler());
    }

    static final class Unlucky extends Silent {
        private static final AtomicBoolean FAILED = new AtomicBoolean();
        private final boolean canFail;

        Unlucky(boolean canFail) {
            this.canFail = canFail;
        }

        @Override
        public void start() {
            if (canFail && FAILED.compareAndSet(false, true)) {
                throw new IllegalStateException("only once");
            }
        }
    }

    @SimulationTest(seeds = 4)
    void failingOnlyOnce(Trial trial) {
        run(trial, (host, servers) -> new Unlucky(trial.seed().value() == 3));
    }

    record Gossip(List<Integer> numbers) implements Message {}

    static final class Mutator extends Silent {
        private final Host host;
        private final List<Integer> numbers = new ArrayList<>();

        Mutator(Host host) {
            this.host = host;
        }

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            numbers.add(numbers.size());
            host.send(host.self(), new Gossip(numbers));
            super.receive(from, request, reply);
        }
    }

    @SimulationTest(seeds = 2)
    void mutatingAMessage(Trial trial) {
        run(trial, (host, servers) -> new Mutator(host));
    }

    static final class ClockReader extends Silent {
        private final long born = System.currentTimeMillis();

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            if (System.nanoTime() != born) {
                super.receive(from, request, reply);
            }
        }
    }

    @SimulationTest(seeds = 2)
    void readingTheWallClock(Trial trial) {
        run(trial, (host, servers) -> new ClockReader());
    }

    static final class Logger extends Silent {
        private final long began = System.nanoTime();

        /** Returns the real time since the beginning, on which nothing depends. */
        long nanos() {
            return System.nanoTime() - began;
        }
    }

    @SimulationTest(seeds = 2, allowedCalls = "java.lang.System.nanoTime")
    void readingTheWallClockForALog(Trial trial) {
        run(trial, (host, servers) -> new Logger());
    }

    static final class Gambler extends Silent {
        private final Random random = new Random();

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            if (random.nextBoolean()) {
                super.receive(from, request, reply);
            }
        }
    }

    @SimulationTest(seeds = 2)
    void drawingWithoutASeed(Trial trial) {
        run(trial, (host, servers) -> new Gambler());
    }

    static final class Counter extends Silent {
        private static int lives;

        Counter(Host host) {
            lives++;
            host.after("count", lives * 1_000_000L, () -> {});
        }
    }

    @SimulationTest(seeds = 2)
    void sharingAStaticField(Trial trial) {
        run(trial, (host, servers) -> new Counter(host));
    }

    record Chatterbox(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            completion.ok(null);
            completion.ok(null);
        }
    }

    @SimulationTest(seeds = 2)
    void answeringTwice(Trial trial) {
        trial.servers(1, host -> new Silent()).clients(1, Chatterbox::new).run();
    }

    record Forgetter(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {}
    }

    @SimulationTest(seeds = 2)
    void neverAnswering(Trial trial) {
        trial.servers(1, host -> new Silent()).clients(1, Forgetter::new).run();
    }

    @SimulationTest(seeds = 2)
    void answeringACompareAndSetWithNothing(Trial trial) {
        trial.servers(1, host -> new Silent())
                .clients(1, Asker::new)
                .mix("cas", 1)
                .withoutFaults()
                .run();
    }

    @SimulationTest(seeds = 2)
    void withoutClients(Trial trial) {
        trial.servers(1, host -> new Silent()).run();
    }

    @SimulationTest(seeds = 2)
    void withAMistypedKey(Trial trial) {
        trial.servers(1, host -> new Silent())
                .clients(1, Asker::new)
                .set("network.los", "1%")
                .run();
    }

    @SimulationTest(seeds = 2)
    void withAnUndeclaredRole(Trial trial) {
        trial.servers(1, host -> new Silent()).clients(1, Asker::new).yaml("""
                        faults:
                          - kill: {target: {role: leader}, restart-after: 1s}
                            at: 1s
                        """).run();
    }

    @SimulationTest(seeds = 2)
    void withoutARun(Trial trial) {
        trial.servers(1, host -> new Silent()).clients(1, Asker::new);
    }
}
