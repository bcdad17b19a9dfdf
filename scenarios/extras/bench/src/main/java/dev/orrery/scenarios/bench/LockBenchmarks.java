package dev.orrery.scenarios.bench;

import dev.orrery.algorithms.lock.central.CentralLock;
import dev.orrery.algorithms.lock.lamport.LamportLock;
import dev.orrery.algorithms.lock.lease.RaftLeaseLock;
import dev.orrery.algorithms.lock.maekawa.MaekawaLock;
import dev.orrery.algorithms.lock.raft.RaftLock;
import dev.orrery.algorithms.lock.redlock.Redlock;
import dev.orrery.algorithms.lock.ricartagrawala.RicartAgrawalaLock;
import dev.orrery.algorithms.lock.section.CriticalSection;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiLock;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.KeyDistribution;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.Clients;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.List;
import java.util.Map;

/** Each lock with eight clients in critical sections, without faults, with all its invariants checked. */
final class LockBenchmarks {
    private static final int CLIENTS = 8;
    private static final long MS = 1_000_000;
    private static final long TIMEOUT = 10_000 * MS;

    /** The number of events after which a new run begins, as in a sweep. */
    private static final long EVENTS_PER_RUN = 200_000;

    private LockBenchmarks() {}

    static List<BenchmarkCase> all() {
        return List.of(
                of(new CentralLock(), 1),
                of(new LamportLock(), CLIENTS),
                of(new RicartAgrawalaLock(), CLIENTS),
                of(new MaekawaLock(), CLIENTS),
                of(new SuzukiKasamiLock(), CLIENTS),
                of(new Redlock(), 5),
                of(new RaftLock(), 5),
                of(new RaftLeaseLock(), 5));
    }

    private static BenchmarkCase of(SystemProvider lock, int locking) {
        return new BenchmarkCase(lock.name(), () -> runs(lock, locking + 1), () -> MessageRing.minimal(locking + 1));
    }

    /** Returns work that consists of one run after the other. */
    private static Work runs(SystemProvider lock, int nodes) {
        return RaftBenchmarks.runs(
                seed -> new RaftBenchmarks.Run(begin(lock, nodes, seed), null, null),
                EVENTS_PER_RUN,
                simulation -> simulation.digest().events());
    }

    private static Simulation begin(SystemProvider lock, int nodes, long seed) {
        Simulation simulation = new Simulation(new Seed(seed), MessageRing.CONFIG);
        Cluster cluster = BareCluster.start(simulation, lock, nodes, Map.of(), name -> true);
        CriticalSection sections = new CriticalSection();
        WorkloadConfig workload = new WorkloadConfig(
                Options.initial(sections.options()), CLIENTS, KeyDistribution.uniform(1), sections.mix());
        Load load = new Load.Closed(CLIENTS, Distribution.constant(0));
        Clients.add(simulation, cluster, sections.workload(workload), load, TIMEOUT);
        return simulation;
    }
}
