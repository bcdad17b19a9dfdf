package dev.orrery.sim.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.driver.DriverConfig;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.KeyDistribution;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.Load.Arrival;
import dev.orrery.sim.workload.Load.Stage;
import dev.orrery.sim.workload.register.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ClientsTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1_000 * MS;
    private static final NodeId SERVER = new NodeId(0, "n1");

    private record Ask(Object key, Optional<Object> value) implements Message {}

    private record Answer(Optional<Object> value) implements Message {}

    /** One server that remembers the latest value of each key, and clients that send each request once. */
    private static final class OneServer implements Cluster {
        @Override
        public Process server(Host host) {
            TreeMap<Object, Object> values = new TreeMap<>();
            return new Process() {
                @Override
                public void start() {}

                @Override
                public void receive(NodeId from, Message message) {}

                @Override
                public void receive(NodeId from, Message request, Reply reply) {
                    Ask ask = (Ask) request;
                    ask.value().ifPresent(value -> values.put(ask.key(), value));
                    reply.with(new Answer(Optional.ofNullable(values.get(ask.key()))));
                }
            };
        }

        @Override
        public Client client(Host host) {
            return (invocation, timeoutNanos, completion) -> ask(host, invocation, timeoutNanos, completion);
        }

        private static void ask(Host host, Invocation invocation, long timeoutNanos, Completion completion) {
            Message ask = new Ask(
                    Optional.ofNullable(invocation.key()).orElseThrow(), Optional.ofNullable(invocation.value()));
            host.request(SERVER, ask, timeoutNanos, new Response() {
                @Override
                public void answered(Message answer) {
                    completion.ok(
                            invocation.value() == null
                                    ? ((Answer) answer).value().orElse(null)
                                    : null);
                }

                @Override
                public void failed(Failure failure) {
                    completion.info("timed out");
                }
            });
        }
    }

    private final Simulation simulation = new Simulation(new Seed(7), SimulationConfig.DEFAULT);
    private final History history = simulation.history();
    private DriverConfig driver = DriverConfig.DEFAULT;

    private Clients clients(Load load, String... mix) {
        return clients(load, List.of(), mix);
    }

    private Clients clients(Load load, List<OperationId> only, String... mix) {
        return clients(load, only, List.of(), mix);
    }

    private Clients clients(Load load, List<OperationId> only, List<PlannedOperation> planned, String... mix) {
        return clients(simulation, load, only, planned, mix);
    }

    private Clients clients(
            Simulation simulated, Load load, List<OperationId> only, List<PlannedOperation> planned, String... mix) {
        TreeMap<String, Long> parts = new TreeMap<>();
        for (String f : mix) {
            parts.put(f, 1L);
        }
        Register register = new Register();
        OneServer cluster = new OneServer();
        simulated.add("n1", cluster::server);
        WorkloadConfig config = new WorkloadConfig(
                Options.initial(register.options()),
                load.clients(),
                KeyDistribution.uniform(4),
                new OperationMix(parts));
        return Clients.add(
                simulated, cluster, register.workload(config), load, 100 * MS, driver, only, planned, simulated::add);
    }

    private static Load closed(int clients, long think) {
        return new Load.Closed(clients, Distribution.constant(think));
    }

    private static Load open(int clients, Arrival arrival, Stage... stages) {
        return new Load.Open(clients, arrival, List.of(stages), false, false, false);
    }

    /** Returns the maximum number of operations in progress at the same time. */
    private int mostAtOnce() {
        int open = 0;
        int most = 0;
        for (History.Event event : history.events()) {
            open += event.invocation() ? 1 : -1;
            most = Math.max(most, open);
        }
        return most;
    }

    private static PlannedOperation planned(long value, long at) {
        return new PlannedOperation("c1", new Invocation("write", 3L, value), at);
    }

    @Test
    void stepThatIsRejectedInstantlyIsRetriedEveryMillisecond() {
        Workload releasing = new Workload() {
            @Override
            public Invocation next(int client, long ordinal, RandomStream random) {
                return new Invocation("release", null, null);
            }

            @Override
            public boolean invokesNextAtOnce(int client) {
                return true;
            }
        };
        Cluster rejecting = new Cluster() {
            @Override
            public Process server(Host host) {
                return new OneServer().server(host);
            }

            @Override
            public Client client(Host host) {
                return (invocation, timeoutNanos, completion) -> completion.fail("refused");
            }
        };
        Clients.add(
                simulation,
                rejecting,
                releasing,
                closed(1, 0),
                100 * MS,
                driver,
                List.of(),
                List.of(),
                simulation::add);
        simulation.runUntil(3 * MS + 1);

        assertEquals(List.of(0L, 0L, MS, 2 * MS, 3 * MS), times(history.operations(), "release"));
    }

    @Test
    void plannedOperationLeavesThoseOfTheLoadAsTheyWere() {
        Load load = open(1, Arrival.CONSTANT, new Stage(new Rate(10, SECOND), SECOND));
        clients(load, List.of(), List.of(planned(7, 250 * MS)), "read");
        simulation.runUntil(SECOND - MS);
        List<Operation> all = history.operations();
        assertEquals(List.of(250 * MS), times(all, "write"));
        assertEquals(10, times(all, "read").size());
        assertTrue(times(all, "read").stream().allMatch(time -> time % (100 * MS) == 0));
    }

    @Test
    void eventsBeforeAPlannedOperationStayAsTheyAre() {
        List<Long> digests = new ArrayList<>();
        for (List<PlannedOperation> plan : List.of(List.<PlannedOperation>of(), List.of(planned(7, 550 * MS)))) {
            Simulation simulated = new Simulation(new Seed(7), SimulationConfig.DEFAULT);
            clients(simulated, closed(1, 400 * MS), List.of(), plan, "read");
            simulated.runUntil(549 * MS);
            digests.add(simulated.digest().value());
        }
        assertEquals(digests.get(0), digests.get(1));
    }

    @Test
    void busyClientInvokesPlannedOperationsAfterItsOwn() {
        // An operation takes 2 ms.
        clients(closed(1, 100 * MS), List.of(), List.of(planned(8, 101 * MS), planned(7, 100 * MS)), "read");
        simulation.runUntil(SECOND);
        assertEquals(List.of(100 * MS, 102 * MS), times(history.operations(), "write"));
        assertEquals(104 * MS, times(history.operations(), "read").get(0));
    }

    private static List<Long> times(List<Operation> operations, String f) {
        return operations.stream()
                .filter(operation -> operation.f().equals(f))
                .map(Operation::invokedAt)
                .toList();
    }

    @Test
    void clientsShareTheConnectionsOfAPool() {
        driver = new DriverConfig(null, 0, 2, DriverConfig.Retry.UNLIMITED, null, null, 0, 0);
        clients(closed(5, 1), "read");
        simulation.runUntil(SECOND);
        assertEquals(2, mostAtOnce());
        // An operation takes 2 ms, so both connections are always in use, by all clients in turn.
        assertTrue(history.size() > 990, history.size() + " operations");
        assertTrue(operationsOf("c5") > 195, operationsOf("c5") + " operations");
    }

    @Test
    void connectionOfACrashedClientIsFreeAgain() {
        driver = new DriverConfig(null, 0, 1, DriverConfig.Retry.UNLIMITED, null, null, 0, 0);
        Clients clients = clients(closed(2, 1), "read");
        simulation.at(100 * MS, () -> simulation.kill(clients.ids().get(0), CrashPolicy.KEEP));
        simulation.runUntil(SECOND);
        assertTrue(operationsOf("c2") > 300, history.size() + " operations");
    }

    @Test
    void restartsOfAClientDoNotDelayItsArrivals() {
        Clients clients = clients(
                new Load.Open(1, Arrival.CONSTANT, List.of(new Stage(Rate.parse("1/s"), SECOND)), false, false, false),
                "read");
        for (long at = 100 * MS; at < 600 * MS; at += 10 * MS) {
            simulation.at(at, () -> {
                simulation.kill(clients.ids().get(0), CrashPolicy.KEEP);
                simulation.restart(clients.ids().get(0));
            });
        }
        simulation.runUntil(3_500 * MS);
        assertEquals(4, history.size());
    }

    private long operationsOf(String client) {
        return history.operations().stream()
                .filter(operation -> operation.client().equals(client))
                .count();
    }

    @Test
    void closedLoopWaitsForTheAnswerAndPauses() {
        clients(closed(1, 8 * MS), "read");
        simulation.runUntil(SECOND);
        // There and back take 1 ms each, so an operation and the thought before it take 10 ms.
        assertEquals(100, history.size());
        assertEquals(8 * MS, history.get(0).invokedAt());
        assertEquals(18 * MS, history.get(1).invokedAt());
    }

    @Test
    void openLoopInvokesOperationsAtItsRate() {
        clients(open(4, Arrival.CONSTANT, new Stage(new Rate(200, SECOND), SECOND)), "read");
        simulation.runUntil(SECOND - 1);
        assertEquals(200, history.size());
        for (int i = 0; i < 200; i++) {
            assertEquals(5 * MS * i, history.get(i).invokedAt());
            assertEquals("c" + (i % 4 + 1), history.get(i).client());
        }
    }

    @Test
    void poissonArrivalsHaveTheGivenMeanRate() {
        clients(open(10, Arrival.POISSON, new Stage(new Rate(1000, SECOND), SECOND)), "read");
        simulation.runUntil(10 * SECOND);
        // 10,000 are expected; five standard deviations of a Poisson count are 500.
        assertTrue(Math.abs(history.size() - 10_000) < 500, () -> history.size() + " operations");
    }

    @Test
    void stagesHaveTheirOwnRates() {
        clients(
                open(
                        1,
                        Arrival.CONSTANT,
                        new Stage(new Rate(10, SECOND), SECOND),
                        new Stage(new Rate(100, SECOND), SECOND)),
                "read");
        simulation.runUntil(2 * SECOND - 1);
        assertEquals(10 + 100, history.size());
    }

    @Test
    void fastStageAfterASlowOneBeginsOnTime() {
        Stage slow = new Stage(new Rate(1, 60 * SECOND), 5 * SECOND);
        clients(open(4, Arrival.CONSTANT, slow, new Stage(new Rate(50, SECOND), SECOND)), "read");
        simulation.runUntil(5 * SECOND);
        int before = history.size();
        simulation.runUntil(7 * SECOND);
        assertEquals(2 * 50, history.size() - before, 1);
    }

    @Test
    void fastStageAfterASlowOneBeginsOnTimeWithPoissonArrivals() {
        Stage slow = new Stage(new Rate(1, SECOND), 5 * SECOND);
        clients(open(8, Arrival.POISSON, slow, new Stage(new Rate(1000, SECOND), SECOND)), "read");
        simulation.runUntil(5 * SECOND);
        int before = history.size();
        simulation.runUntil(6 * SECOND);
        // Five standard deviations of a Poisson count of 1,000 are 158.
        assertEquals(1000, history.size() - before, 158);
    }

    @Test
    void operationDelayedByABusyClientKeepsItsIntendedTime() {
        clients(open(1, Arrival.CONSTANT, new Stage(new Rate(1000, SECOND), SECOND)), "read");
        simulation.runUntil(10 * MS);
        // A round trip takes 2 ms and questions come each ms, so the client falls behind by 1 ms with each of them.
        Operation fourth = history.get(3);
        assertEquals(3 * MS, fourth.intendedAt());
        assertEquals(6 * MS, fourth.invokedAt());
    }

    @Test
    void eachValueIsWrittenOnce() {
        clients(closed(5, MS), "write");
        simulation.runUntil(SECOND);
        long values =
                history.operations().stream().map(Operation::input).distinct().count();
        assertEquals(history.size(), values);
    }

    @Test
    void crashOfAClientLeavesItsOperationUnknown() {
        Clients clients = clients(closed(2, 9 * MS), "write");
        NodeId first = clients.ids().get(0);
        simulation.at(10 * MS, () -> simulation.kill(first, CrashPolicy.KEEP));
        simulation.at(50 * MS, () -> simulation.restart(first));
        simulation.runUntil(100 * MS);
        Operation interrupted = history.get(0);
        assertEquals(Operation.Outcome.INFO, interrupted.outcome());
        assertEquals("the client crashed", interrupted.error());
        Operation later = history.operations().stream()
                .filter(operation -> operation.client().equals("c1") && operation.index() > 0)
                .findFirst()
                .orElseThrow();
        assertEquals(2, later.process());
        assertEquals(59 * MS, later.invokedAt());
    }

    @Test
    void removingAClientDoesNotChangeTheOperationsOfOthers() {
        clients(closed(3, MS), "read", "write");
        simulation.runUntil(SECOND);
        ClientsTest fewer = new ClientsTest();
        fewer.clients(closed(2, MS), "read", "write");
        fewer.simulation.runUntil(SECOND);
        List<String> asked = questions(history, "c2");
        assertEquals(asked, questions(fewer.history, "c2"));
        assertNotEquals(asked, questions(history, "c1"));
    }

    private static List<String> questions(History history, String client) {
        return history.operations().stream()
                .filter(operation -> operation.client().equals(client))
                .map(operation -> operation.f() + " of key " + operation.key() + " at " + operation.intendedAt())
                .toList();
    }

    /** Returns the client, key and intended time of each operation. */
    private List<String> turns() {
        return history.operations().stream()
                .map(operation -> operation.client() + " " + operation.f() + " " + operation.key() + " at "
                        + operation.intendedAt())
                .toList();
    }

    @Test
    void selectedOperationsAreTheSameAsInTheWholeRun() {
        Load load = open(4, Arrival.POISSON, new Stage(new Rate(200, SECOND), SECOND));
        ClientsTest all = new ClientsTest();
        all.clients(load, "read", "write");
        all.simulation.runUntil(SECOND);
        clients(
                load,
                List.of(new OperationId("c2", 3), new OperationId("c2", 9), new OperationId("c4", 1)),
                "read",
                "write");
        simulation.runUntil(SECOND);
        assertEquals(3, history.size());
        assertTrue(all.turns().containsAll(turns()), () -> turns() + " are not among " + all.turns());
    }

    @Test
    void closedLoopSkipsOperationsThatAreNotSelected() {
        clients(closed(2, 8 * MS), List.of(new OperationId("c1", 3)), "read");
        simulation.runUntil(SECOND);
        assertEquals(List.of("c1 read " + history.get(0).key() + " at " + 24 * MS), turns());
    }

    @Test
    void reseedingChangesTheOperations() {
        Load load = open(4, Arrival.CONSTANT, new Stage(new Rate(200, SECOND), SECOND));
        ClientsTest other = new ClientsTest();
        other.clients(load, "read");
        clients(load, "read");
        other.simulation.runUntil(SECOND / 2);
        other.simulation.reseed(new Seed(8));
        other.simulation.runUntil(SECOND);
        simulation.runUntil(SECOND);
        assertEquals(turns().subList(0, 100), other.turns().subList(0, 100));
        assertNotEquals(turns().subList(102, 200), other.turns().subList(102, 200));
    }

    @Test
    void turnParsesItsOwnText() {
        assertEquals(new OperationId("c12", 3), OperationId.parse("c12/3"));
        assertEquals("c12/3", new OperationId("c12", 3).toString());
        for (String none : List.of("c1", "n1/1", "c1/0", "c0/1", "c1/", "c1/1/1")) {
            assertThrows(IllegalArgumentException.class, () -> OperationId.parse(none), none);
        }
    }
}
