package dev.orrery.scenarios.study.capacity;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.result.CapacityFigures.ServerLoad;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.Rate;
import java.util.List;

/**
 * Measures a cluster under different loads with one seed. Each run begins without load, until the cluster has found its first leaders and
 * answers as quickly as later on.
 *
 * @param scenario the cluster and its workload, with the least duration of a measurement
 * @param seed the seed of all runs
 * @param limit the limit for the 99th percentile of the latency, in nanoseconds
 * @param clients the number of clients; 0 for as many as each load needs
 * @param warmUp the virtual time without load before each measurement, in nanoseconds; {@link #NEVER} if the cluster never answers
 */
record LoadTest(Scenario scenario, Seed seed, long limit, int clients, long warmUp) {
    static final long NEVER = Long.MAX_VALUE;

    private static final long SECOND = 1_000_000_000;

    /** The rate without load: it shows whether the cluster answers, and lets no queue grow before it does. */
    private static final Rate IDLE = new Rate(10, SECOND);

    /** The first and the maximum virtual time in nanoseconds in which the cluster has to begin to answer. */
    private static final long FIRST_PROBE = 20 * SECOND;

    private static final long MAX_PROBE = 640 * SECOND;

    /** The number of requests from which a 99th percentile hardly varies. */
    private static final long MIN_REQUESTS = 10_000;

    /** The maximum number of events of a run, so that an absurd load ends soon. */
    private static final long MAX_EVENTS = 20_000_000;

    private static final int MIN_CLIENTS = 500;

    /** Prepares the measurement of a cluster: finds out how long it needs before it answers as quickly as later on. */
    static LoadTest of(Scenario scenario, Seed seed, long limit, int clients) {
        LoadTest idle = new LoadTest(scenario, seed, limit, clients, 0);
        long warmUp = NEVER;
        for (long probe = FIRST_PROBE; probe <= MAX_PROBE && warmUp == NEVER; probe *= 2) {
            warmUp = idle.settledAt(probe);
        }
        return new LoadTest(scenario, seed, limit, clients, warmUp);
    }

    /** Returns when the last unusual operation of the first half ended, rounded up to seconds; {@link #NEVER} if there are only such. */
    private long settledAt(long probe) {
        List<Operation> operations = run(List.of(new Load.Stage(IDLE, probe)), clients(1), probe)
                .history()
                .operations();
        List<Operation> late = operations.stream()
                .filter(operation -> operation.intendedAt() >= probe / 2 && operation.completedAt() != Operation.NEVER)
                .toList();
        long usual = late.stream()
                .filter(operation -> operation.outcome() == Operation.Outcome.OK)
                .mapToLong(operation -> operation.completedAt() - operation.intendedAt())
                .max()
                .orElse(NEVER);
        if (usual == NEVER) {
            return NEVER;
        }
        boolean allSucceed = late.stream().allMatch(operation -> operation.outcome() == Operation.Outcome.OK);
        long settled = operations.stream()
                .filter(operation -> operation.intendedAt() < probe / 2)
                .filter(operation -> operation.completedAt() - operation.intendedAt() > 2 * usual
                        || (allSucceed && operation.outcome() != Operation.Outcome.OK))
                .mapToLong(operation -> Math.max(operation.intendedAt(), operation.completedAt()))
                .max()
                .orElse(0);
        return (settled / SECOND + 1) * SECOND;
    }

    /** Returns the number of clients for a rate: twice as many as wait for an answer if each takes as long as the limit allows. */
    private int clients(long rate) {
        double waiting = (double) rate * limit / SECOND;
        return clients > 0 ? clients : (int) Math.min(Load.MAX_CLIENTS, Math.max(MIN_CLIENTS, 2 * waiting));
    }

    private FinishedRun run(List<Load.Stage> stages, int withClients, long duration) {
        WorkloadSpec workload = scenario.workload();
        boolean isShared = workload.load() instanceof Load.Open open && open.isShared();
        Load load = new Load.Open(
                withClients, Load.Arrival.POISSON, stages, /* inPairs= */ false, isShared, /* isElastic= */ false);
        Scenario loaded = scenario.withWorkload(
                        workload.withLoad(load).withZones(workload.zones().withClients(withClients)))
                .withDuration(duration);
        return Runs.run(Subject.of(loaded, ""), seed, RunOptions.LEAN.maxEvents(MAX_EVENTS));
    }

    /** Measures a load, in requests per second; a low one for longer. */
    LoadPoint measure(long rate) {
        if (warmUp == NEVER) {
            return new LoadPoint(rate, 0, LoadPoint.NEVER, LoadPoint.NEVER, "", 0);
        }
        long length = Math.max(scenario.duration(), MIN_REQUESTS * SECOND / rate);
        long end = warmUp + length;
        long lastAnswers = Math.max(SECOND, 2 * limit);
        FinishedRun run = run(
                List.of(
                        new Load.Stage(IDLE, warmUp),
                        new Load.Stage(new Rate(rate, SECOND), length),
                        new Load.Stage(IDLE, lastAnswers)),
                clients(rate),
                end + lastAnswers);
        RequestLedger ledger = run.measured().requests().ledger().between(warmUp, end);
        // A request without success misses every limit.
        LatencyDistribution latencies = LatencyDistribution.of(ledger.due().stream()
                .map(request ->
                        request.succeeded() ? request : request.from(0).ending(LoadPoint.NEVER, request.outcome(), 0))
                .toList());
        long answered = ledger.only(Request::succeeded).due().size();
        List<ServerLoad> servers = run.capacity().servers();
        return new LoadPoint(
                rate,
                answered * SECOND / length,
                latencies.count() == 0 ? LoadPoint.NEVER : latencies.quantile(0.5),
                latencies.count() == 0 ? LoadPoint.NEVER : latencies.quantile(0.99),
                servers.isEmpty() ? "" : servers.get(0).node(),
                servers.isEmpty() ? 0 : Math.min(100, servers.get(0).busyPercent() * (end + lastAnswers) / length));
    }

    /** Returns whether the latency under a load is within the limit. */
    boolean isGood(LoadPoint point) {
        return point.p99() <= limit;
    }
}
