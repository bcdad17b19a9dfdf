package dev.orrery.scenarios.bench;

import dev.orrery.algorithms.raft.kv.RaftKv;
import dev.orrery.scenarios.run.TraceThreads;
import dev.orrery.sim.Scrutiny;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.KeyDistribution;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.trace.TraceHeader;
import dev.orrery.sim.workload.Clients;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.register.Register;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Five Raft servers and eight clients in a closed loop, without faults, with all cheap invariants checked: the cost of an event
 * in a complete simulation, and the additional cost of traces and of an online check of the history.
 */
final class RaftBenchmarks {
    private static final int SERVERS = 5;
    private static final int CLIENTS = 8;
    private static final long SECOND = 1_000_000_000;

    /** The number of events after which a new run begins, as in a sweep. */
    private static final long EVENTS_PER_RUN = 500_000;

    private RaftBenchmarks() {}

    static List<BenchmarkCase> all() {
        return List.of(
                new BenchmarkCase(
                        "raft",
                        FigureUnit.EVENTS_PER_SECOND,
                        () -> runs(Extra.NONE),
                        () -> MessageRing.minimal(SERVERS),
                        new Goal("ratio", 12)),
                new BenchmarkCase(
                        "raft operations, against MicroRaft",
                        FigureUnit.OPERATIONS_PER_SECOND,
                        RaftBenchmarks::operations,
                        () -> new MicroRaftGroup(SERVERS, CLIENTS, MessageRing.LATENCY)::run,
                        new Goal("ratio", 1)),
                new BenchmarkCase("raft invariants", () -> runs(Extra.NONE), () -> runs(Extra.NO_INVARIANTS)),
                new BenchmarkCase("raft trace in memory", () -> runs(Extra.TRACE_IN_MEMORY), () -> runs(Extra.NONE)),
                new BenchmarkCase("raft trace.jsonl on disk", () -> runs(Extra.TRACE_ON_DISK), () -> runs(Extra.NONE)),
                new BenchmarkCase("raft linearizable, online", () -> runs(Extra.ONLINE_CHECK), () -> runs(Extra.NONE)),
                new BenchmarkCase("raft set-up", RaftBenchmarks::setUps, () -> runs(Extra.NONE)));
    }

    /** Additional work during a run, or less of it. */
    private enum Extra {
        NONE(0),
        NO_INVARIANTS(0),
        TRACE_IN_MEMORY(1 << 20),
        /** Keeps few events in memory, so that they are written during the run and not at its end. */
        TRACE_ON_DISK(1 << 12),
        /** Checks the history during the run. */
        ONLINE_CHECK(0);

        private final int inMemory;

        Extra(int inMemory) {
            this.inMemory = inMemory;
        }
    }

    /** Returns work that consists of one run after the other, measured in events. */
    private static Work runs(Extra extra) {
        return runs(
                seed -> Run.begin(seed, extra),
                EVENTS_PER_RUN,
                simulation -> simulation.digest().events());
    }

    /** Returns work that consists of one run after the other, measured in operations of the clients. */
    private static Work operations() {
        return runs(
                seed -> Run.begin(seed, Extra.NONE),
                EVENTS_PER_RUN,
                simulation -> simulation.history().size());
    }

    static Work runs(LongFunction<Run> bySeed, long eventsPerRun, ToLongFunction<Simulation> count) {
        List<Run> current = new ArrayList<>(List.of(bySeed.apply(1)));
        return amount -> {
            long done = 0;
            while (done < amount) {
                Run run = current.get(0);
                Simulation simulation = run.simulation();
                long before = count.applyAsLong(simulation);
                simulation.runUntil(simulation.now() + SECOND / 10);
                done += count.applyAsLong(simulation) - before;
                if (simulation.digest().events() > eventsPerRun) {
                    run.end();
                    current.set(0, bySeed.apply(simulation.seed().value() + 1));
                }
            }
            return done;
        };
    }

    /**
     * A simulation in progress.
     *
     * @param trace the file of its trace; null if none is written
     * @param writing the threads that write the trace; null if none is written
     */
    record Run(
            Simulation simulation,
            @Nullable OutputStream trace,
            @Nullable TraceThreads writing) {
        static Run begin(long seed, Extra extra) {
            Scrutiny scrutiny = Scrutiny.DEFAULT.tracing(extra.inMemory);
            Simulation simulation = new Simulation(new Seed(seed), MessageRing.CONFIG, scrutiny);
            OutputStream trace = extra == Extra.TRACE_ON_DISK ? unnamedFile() : null;
            TraceThreads writing = trace == null ? null : new TraceThreads();
            if (trace != null && writing != null) {
                simulation.streamTrace(header(seed), trace, writing);
            }
            if (extra == Extra.ONLINE_CHECK) {
                simulation.watch(Objects.requireNonNull(new LinearizabilityCheck(new KeyValueModel(), 1).watch()));
            }
            populate(simulation, extra != Extra.NO_INVARIANTS);
            return new Run(simulation, trace, writing);
        }

        void end() {
            if (trace != null && writing != null) {
                simulation.endTrace();
                writing.close();
                try {
                    trace.close();
                } catch (IOException failed) {
                    throw new UncheckedIOException("cannot write the trace", failed);
                }
            }
        }
    }

    /** Returns work whose events are whole simulations: each is created, booted and discarded. */
    private static Work setUps() {
        return SweepBenchmarks.bySeed(seed -> {
            Run.begin(seed, Extra.NONE).simulation().runUntil(0);
            return 1;
        });
    }

    private static void populate(Simulation simulation, boolean invariants) {
        Cluster cluster = BareCluster.start(simulation, new RaftKv(), SERVERS, Map.of(), name -> invariants);
        Register register = new Register();
        WorkloadConfig workload = new WorkloadConfig(
                Options.initial(register.options()), CLIENTS, KeyDistribution.zipfian(16), register.mix());
        Load load = new Load.Closed(CLIENTS, Distribution.constant(0));
        Clients.add(simulation, cluster, register.workload(workload), load, SECOND);
    }

    private static TraceHeader header(long seed) {
        return new TraceHeader("bench", "bench", "", new Seed(seed), List.of(), new LinkedHashMap<>(), "");
    }

    /** Creates a file that is deleted when the stream is closed. */
    private static OutputStream unnamedFile() {
        try {
            Path file = Files.createTempFile("orrery-bench", ".jsonl");
            return Files.newOutputStream(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot create a temporary file for the trace", failed);
        }
    }
}
