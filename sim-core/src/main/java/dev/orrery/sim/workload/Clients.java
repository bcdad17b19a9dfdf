package dev.orrery.sim.workload;

import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.driver.DriverConfig;
import dev.orrery.sim.history.ClientRecorder;
import dev.orrery.sim.latency.CriticalPaths;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clients of one run, {@code c1}, {@code c2} and so on, and their shared state. */
public final class Clients {
    private final Simulation simulation;
    private final long timeoutNanos;
    private final Cluster cluster;
    private final Map<String, ClientLedger.Account> accounts = new LinkedHashMap<>();
    /** By operation, the name given by the system, or null. */
    private final List<@Nullable Object> names = new ArrayList<>();

    /** A factory that adds clients to a simulation and boots them. */
    @FunctionalInterface
    public interface Arrival {
        /** Adds a client. */
        NodeId add(String name, ProcessFactory client);

        /** Adds a client that sends requests for an initial client of an elastic load. By default it is added like any other client. */
        default NodeId addStandIn(String name, ProcessFactory client, NodeId initial) {
            return add(name, client);
        }

        /** Returns the position of a client in each round of constant arrivals. Both count from 0. */
        default int position(int client) {
            return client;
        }
    }

    private final DriverConfig driver;

    /** By the number of an initial client, the driver of its latest incarnation. */
    private final Map<Integer, Driver> drivers = new TreeMap<>();

    private final RetryLog retries = new RetryLog();
    private final Map<Integer, Long> workStarts = new LinkedHashMap<>();
    private final BitSet followUps = new BitSet();

    /** By operation, the time at which its client crashed. The history has only the time of the restart. */
    final Map<Integer, Long> crashTimes = new TreeMap<>();

    /** By zone, the connections of its clients; clients in no zone share those of the empty one. */
    private final Map<String, ConnectionPool> pools = new TreeMap<>();

    private final Workload workload;
    private final Load load;
    private final Arrival arrival;

    /** By number, the initial clients of an elastic load; empty for other loads. */
    private final List<ElasticClient> elastic = new ArrayList<>();

    /** The number of processes in the history of an elastic load. */
    private int processes;

    private Clients(
            Simulation simulation,
            Cluster cluster,
            Workload workload,
            Load load,
            long timeoutNanos,
            DriverConfig driver,
            Arrival arrival) {
        this.workload = workload;
        this.load = load;
        this.arrival = arrival;
        this.simulation = simulation;
        this.cluster = cluster;
        this.timeoutNanos = timeoutNanos;
        this.driver = driver;
    }

    /**
     * Adds the clients to a simulation that already has the servers. They begin at once, and the history records all their operations.
     *
     * @param timeoutNanos timeout of an operation in nanoseconds by the client's own clock, more than 0
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public static Clients add(Simulation simulation, Cluster cluster, Workload workload, Load load, long timeoutNanos) {
        return add(
                simulation,
                cluster,
                workload,
                load,
                timeoutNanos,
                DriverConfig.DEFAULT,
                List.of(),
                List.of(),
                simulation::add);
    }

    /**
     * Adds clients as {@link #add(Simulation, Cluster, Workload, Load, long)} does, with a choice of driver, operations and clocks.
     *
     * @param driver configuration of each client's driver
     * @param only operations to invoke, while all others are skipped; empty for all
     * @param planned operations that clients invoke at given times, in addition to those of the workload
     * @param arrival adds a client to the simulation
     */
    public static Clients add(
            Simulation simulation,
            Cluster cluster,
            Workload workload,
            Load load,
            long timeoutNanos,
            DriverConfig driver,
            List<OperationId> only,
            List<PlannedOperation> planned,
            Arrival arrival) {
        if (timeoutNanos <= 0) {
            throw new IllegalArgumentException("timeout must be greater than 0, not " + Durations.format(timeoutNanos));
        }
        Clients clients = new Clients(simulation, cluster, workload, load, timeoutNanos, driver, arrival);
        LongSupplier seed = () -> simulation.chance().value();
        List<TimedRequest> log = workload instanceof LogReplay replay ? replay.arrivals() : List.of();
        ArrivalQueue queue = load instanceof Load.Open open && (open.isShared() || !log.isEmpty())
                ? new ArrivalQueue(open, log, seed)
                : null;
        for (int number = 0; number < load.clients(); number++) {
            String name = "c" + (number + 1);
            ClientPace arrivals = new ClientPace(load, number, seed, ClientPace.turns(only, name), queue);
            arrivals.position = arrival.position(number);
            ClientPace pace = load.isElastic() ? arrivals.assigned(workload.finalReads() != null) : arrivals;
            ClientPlan plan = new ClientPlan(planned, name);
            NodeId id = arrival.add(name, clients.generator(name, pace, plan));
            clients.register(new ClientLedger.Account(id, pace, plan, arrivals));
            if (load.isElastic()) {
                clients.elastic.add(
                        new ElasticClient(simulation, workload, arrivals, id, () -> clients.addStandIn(id, arrivals)));
            }
            // Not by a timer of the client, which would be set earlier: a planned operation leaves everything before it
            // as it was.
            planned.stream()
                    .filter(operation -> operation.client().equals(name))
                    .forEach(operation -> simulation.at(operation.at(), () -> clients.plannedIsDue(id)));
        }
        return clients;
    }

    private void addStandIn(NodeId initial, ClientPace arrivals) {
        if (accounts.size() < Load.MAX_ELASTIC_CLIENTS) {
            String name = "c" + (accounts.size() + 1);
            ClientPace pace = arrivals.assigned(/* hasFinalReads= */ false);
            ClientPlan plan = new ClientPlan(List.of(), name);
            NodeId id = arrival.addStandIn(name, generator(name, pace, plan), initial);
            register(new ClientLedger.Account(id, pace, plan, pace));
        }
    }

    private void register(ClientLedger.Account client) {
        accounts.put(client.node().name(), client);
        String zone = simulation.zone(client.node());
        if (zone != null) {
            simulation.history().setZone(client.node().name(), zone);
        }
    }

    private ProcessFactory generator(String name, ClientPace pace, ClientPlan plan) {
        boolean isStandIn = accounts.size() >= load.clients();
        ClientRecorder recorder = load.isElastic()
                ? new ClientRecorder(simulation.history(), name, processes++, previous -> processes++)
                : new ClientRecorder(simulation.history(), name, pace.client(), load.clients());
        return host -> {
            Driver own = new Driver(driver, host, () -> retried(recorder));

            if (isStandIn) {
                own.join(() -> Objects.requireNonNull(drivers.get(pace.client())));
            } else {
                drivers.put(pace.client(), own);
            }
            return new LoadGenerator(
                    host,
                    Objects.requireNonNullElseGet(
                            ClusterHooks.of(cluster).client(host, own), () -> cluster.client(host)),
                    own.connections(),
                    workload,
                    pace,
                    plan,
                    recorder,
                    this,
                    driver.cacheNanos(),
                    pool(host.zone()));
        };
    }

    /** Records that a node can take another request of the initial client with the given number. */
    void becameIdle(int initial, NodeId node) {
        if (initial < elastic.size()) {
            elastic.get(initial).becameIdle(node);
        }
    }

    private @Nullable ConnectionPool pool(String zone) {
        return driver.maxPoolSize() == 0
                ? null
                : pools.computeIfAbsent(zone, first -> new ConnectionPool(driver.maxPoolSize(), this::isRunning));
    }

    private void plannedIsDue(NodeId client) {
        if (simulation.process(client) instanceof LoadGenerator generator) {
            generator.plannedIsDue();
        }
    }

    private boolean isRunning(LoadGenerator generator) {
        return simulation.process(generator.node()) == generator;
    }

    /** Returns the clients, in the order of their numbers. */
    public List<NodeId> ids() {
        return accounts.values().stream().map(ClientLedger.Account::node).toList();
    }

    /** Returns whether any request that was due before a virtual time in nanoseconds has neither ended nor missed its deadline. */
    public boolean areAwaited(long dueBefore) {
        return running().anyMatch(client -> client.isAwaited(dueBefore))
                || (now() - dueBefore <= timeoutNanos
                        && elastic.stream().anyMatch(client -> client.nextDueAt() < dueBefore));
    }

    /** Returns whether the load has ended, so that a longer run would have no further request, even if clients restart. */
    public boolean haveFinished() {
        return running().count() == accounts.size()
                && running().noneMatch(LoadGenerator::isActive)
                && elastic.stream().allMatch(client -> client.nextDueAt() == ClientPace.NEVER);
    }

    private Stream<LoadGenerator> running() {
        return accounts.values().stream()
                .map(client -> simulation.process(client.node()))
                .filter(LoadGenerator.class::isInstance)
                .map(LoadGenerator.class::cast);
    }

    /**
     * Returns every request that was due so far. Call this with the clients' workload and its mix.
     *
     * @param bounds the virtual times at which measured periods start or end, so that their counts are exact in any backlog
     */
    public RequestLedger ledger(Workload workload, OperationMix mix, NavigableSet<Long> bounds) {
        return new ClientLedger(workload, mix, timeoutNanos, now(), load.clients())
                .collect(simulation.history(), accounts, followUps, crashTimes, bounds);
    }

    /** Returns the positions at which operations took effect according to the system. Call this after the run. */
    public Witness witness() {
        return operation -> {
            Object name = operation < names.size() ? names.get(operation) : null;
            return name == null ? Witness.NOWHERE : ClusterHooks.of(cluster).placeOf(name);
        };
    }

    /** Returns the retries of the clients. */
    public RetryLog retries() {
        return retries;
    }

    private void retried(ClientRecorder recorder) {
        // Clients of locks also retry between operations, to keep their leases.
        if (recorder.isOpen()) {
            retries.add(recorder.open(), simulation.now());
            CriticalPaths paths = simulation.criticalPaths();
            if (paths != null) {
                paths.retried();
            }
        }
    }

    /** Returns, by operation, the virtual nanoseconds at which its client reported the start of its work. */
    public Map<Integer, Long> workStarts() {
        return workStarts;
    }

    void named(int operation, Object name) {
        while (names.size() <= operation) {
            names.add(null);
        }
        names.set(operation, name);
    }

    void markFollowUp(int operation) {
        followUps.set(operation);
    }

    void markFinal(int operation) {
        simulation.history().markFinal(operation);
    }

    /** Returns the true virtual time in nanoseconds, which only the history uses. */
    long now() {
        return simulation.now();
    }

    long timeoutNanos() {
        return timeoutNanos;
    }
}
