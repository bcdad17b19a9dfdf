package dev.orrery.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.connection.Connection;
import dev.orrery.sim.connection.Connections;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Exploration;
import dev.orrery.sim.explore.Exploration.Ending;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.explore.Fingerprinted;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.explore.Search;
import dev.orrery.sim.explore.Search.Order;
import dev.orrery.sim.fault.Budget;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.fault.Nemesis.Profile;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.NetworkFault.Partition.Shape;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.history.ClientRecorder;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.DurationRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The code of the tour in this module's README, which shows parts of this file. */
final class ReadmeTourTest {
    record Write(long value) implements Message {}

    record Read() implements Message {}

    record Value(long value) implements Message {}

    static final class Register implements Process {
        private final Host host;
        private long value;

        Register(Host host) {
            this.host = host;
        }

        @Override
        public void start() {
            host.disk().read("value", 0, Long.BYTES, (bytes, error) -> {
                value = bytes.length < Long.BYTES ? 0 : ByteBuffer.wrap(bytes).getLong();
            });
        }

        @Override
        public void receive(NodeId from, Message message) {
            if (message instanceof Write write) {
                value = write.value();
                byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
                host.disk().write("value", 0, bytes, error -> {});
            }
        }

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            receive(from, request);
            reply.with(new Value(value)); // A bug: the write is not synced to disk yet.
        }
    }

    static final class Ledger implements Process {
        private final Host host;
        private final Connections connections;

        Ledger(Host host) {
            this.host = host;
            this.connections = new Connections(host, client -> entry -> write((Write) entry, client));
        }

        private void write(Write entry, Connection client) {
            host.disk().append("ledger", new byte[] {(byte) entry.value()}, error -> {});
            host.block(done -> host.disk().sync("ledger", done));
            client.send(new Value(entry.value()));
        }

        @Override
        public void start() {}

        @Override
        public void receive(NodeId from, Message message) {
            connections.receive(from, message);
        }
    }

    static final class Caller implements Process {
        private static final long TIMEOUT_NANOS = 100_000_000;

        private final Host host;
        private final NodeId server;
        private final ClientRecorder recorder;
        private final LongSupplier now;
        private long latest;

        Caller(Host host, NodeId server, ClientRecorder recorder, LongSupplier now) {
            this.host = host;
            this.server = server;
            this.recorder = recorder;
            this.now = now;
        }

        @Override
        public void start() {
            boolean writes = latest == 0 || host.random().below(2) == 0;
            latest += writes ? 1 : 0;
            long time = now.getAsLong();
            recorder.invoke(writes ? "write" : "read", null, writes ? latest : null, time, time);
            host.request(server, writes ? new Write(latest) : new Read(), TIMEOUT_NANOS, new Response() {
                @Override
                public void answered(Message answer) {
                    recorder.ok(writes ? null : ((Value) answer).value(), now.getAsLong());
                    start();
                }

                @Override
                public void failed(Failure failure) {
                    recorder.info("no answer", now.getAsLong());
                    start();
                }
            });
        }

        @Override
        public void receive(NodeId from, Message message) {}
    }

    static final class NeverBackwards implements Invariant, Fingerprinted {
        private final Map<NodeId, Long> latest = new TreeMap<>();

        @Override
        public String name() {
            return "never-backwards";
        }

        @Override
        public boolean concerns(Process process) {
            return process instanceof Register;
        }

        @Override
        public @Nullable String afterEvent(NodeId node, Process process) {
            long value = ((Register) process).value;
            Long before = latest.put(node, value);
            return before != null && value < before ? node + " went back from " + before + " to " + value : null;
        }

        @Override
        public void fingerprint(Fingerprint into) {
            into.map(latest);
        }
    }

    @Test
    void crashLosesAnAnsweredWrite() {
        Simulation simulation = new Simulation(new Seed(7), SimulationConfig.DEFAULT);
        NodeId server = simulation.add("n1", Register::new);
        ClientRecorder recorder = new ClientRecorder(simulation.history(), "c1", 0, 1);
        simulation.add("c1", host -> new Caller(host, server, recorder, simulation::now));
        simulation.at(Duration.ofSeconds(1), () -> simulation.kill(server, CrashPolicy.LOSE_UNSYNCED));
        simulation.at(Duration.ofMillis(1500), () -> simulation.restart(server));
        simulation.runUntil(Duration.ofSeconds(2));

        LinearizabilityCheck check = new LinearizabilityCheck(new Models().named("register"), 2_000_000);
        CheckResult result = check.check(simulation.history());

        assertEquals(CheckResult.Outcome.FAIL, result.outcome(), result.message());
    }

    /** Sends three entries to a ledger, and keeps the answers. */
    static final class Bookkeeper implements Process {
        private final Connections connections;
        private final NodeId ledger;
        private final List<Message> answers;

        Bookkeeper(Host host, NodeId ledger, List<Message> answers) {
            this.connections = new Connections(host, other -> answers::add);
            this.ledger = ledger;
            this.answers = answers;
        }

        @Override
        public void start() {
            Connection connection = connections.connect(ledger, answers::add);
            for (long value = 1; value <= 3; value++) {
                connection.send(new Write(value));
            }
        }

        @Override
        public void receive(NodeId from, Message message) {
            connections.receive(from, message);
        }
    }

    @Test
    void connectionAnswersWhatIsOnTheDisk() {
        Simulation simulation = new Simulation(new Seed(7), SimulationConfig.DEFAULT);
        NodeId ledger = simulation.add("n1", Ledger::new);
        List<Message> answers = new ArrayList<>();
        simulation.add("c1", host -> new Bookkeeper(host, ledger, answers));
        simulation.runUntil(Duration.ofSeconds(1));

        assertEquals(List.of(new Value(1), new Value(2), new Value(3)), answers);
    }

    @Test
    void plannedAndRandomFaultsAreExecuted() {
        Simulation simulation = new Simulation(new Seed(42), SimulationConfig.DEFAULT);
        FaultPlan plan = new FaultPlan(
                List.of(new PlannedFault(
                        new Partition(Shape.ISOLATE, Target.nodes("n1")),
                        new Timing.At(2_000_000_000L),
                        DurationRange.parse("1s..4s"))),
                new Nemesis(Profile.CRASHES, true, Nemesis.INTENSITY, Budget.MINORITY),
                new Heal(50_000_000_000L, Heal.ALL, 5_000_000_000L));
        FaultInjector faults =
                new FaultInjector(plan, simulation, (name, zone) -> simulation.add(name, Register::new, 0, 0, zone));
        for (String name : List.of("n1", "n2", "n3")) {
            faults.server(simulation.add(name, Register::new));
        }
        simulation.runUntil(Duration.ofSeconds(60));
        FaultPlan executed = faults.executedPlan();

        assertTrue(executed.faults().size() > 1, executed::toString);
    }

    @Test
    void invariantEndsTheRun() {
        Scrutiny monitoring = Scrutiny.DEFAULT.tracing(1_000_000);
        Simulation simulation = new Simulation(new Seed(42), SimulationConfig.DEFAULT, monitoring);
        simulation.watch(new NeverBackwards());
        NodeId server = simulation.add("n1", Register::new);
        simulation.add("c1", host -> new Writer(host, server));
        simulation.at(Duration.ofSeconds(1), () -> simulation.kill(server, CrashPolicy.WIPE));
        simulation.at(Duration.ofMillis(1500), () -> simulation.restart(server));
        simulation.runUntil(Duration.ofSeconds(2));

        assertEquals(1, simulation.violations().size());
    }

    record Writer(Host host, NodeId server) implements Process {
        @Override
        public void start() {
            host.send(server, new Write(1));
        }

        @Override
        public void receive(NodeId from, Message message) {}
    }

    @Test
    void searchFindsTheShortestCounterexample() {
        List<NodeId> nodes = List.of(new NodeId(0, "n1"), new NodeId(1, "c1"));
        Model model = new Model(
                nodes,
                1,
                () -> List.of(Register::new, host -> new Writer(host, nodes.get(0))),
                List.of(NeverBackwards::new),
                List.of());
        Exploration found = new Search(model, Bounds.DEFAULT.crashes(1), Order.BREADTH_FIRST).run(Progress.NONE);

        assertEquals(Ending.VIOLATED, found.ending());
    }

    @Test
    void readmeShowsThisCode() throws IOException {
        String source =
                withoutIndentation(Files.readString(Path.of("src/test/java/dev/orrery/sim/ReadmeTourTest.java")));
        String[] parts = Files.readString(Path.of("README.md")).split("```java\n", -1);

        assertTrue(parts.length > 1, "the README shows no Java code");
        for (int i = 1; i < parts.length; i++) {
            String block = parts[i].substring(0, parts[i].indexOf("```"));
            assertTrue(source.contains(withoutIndentation(block)), () -> "not in this file: " + block);
        }
    }

    private static String withoutIndentation(String code) {
        return code.lines().map(String::strip).filter(line -> !line.isEmpty()).collect(Collectors.joining("\n"));
    }
}
