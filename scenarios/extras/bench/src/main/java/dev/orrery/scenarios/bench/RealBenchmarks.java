package dev.orrery.scenarios.bench;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.language.ProjectDirectory;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SetupException;
import dev.orrery.supervisor.NativeProcess;
import dev.orrery.supervisor.NativeProgram;
import dev.orrery.supervisor.RealServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs of the installed etcd, Redis and PostgreSQL. The time includes the supervisors and the servers. */
final class RealBenchmarks {
    private static final String ETCD = """
            name: etcd
            system: {name: real-etcd, nodes: 3}
            duration: 20s
            workload: {name: register, clients: 3, rate: 10/s}
            """;

    private static final String FAILOVER = """
            name: failover
            system:
              name: real-redis-lock
              servers: [r1, r2, r3, s1, s2, s3]
              resource: store
              options: {topology: sentinel, ttl: 5s, sentinel-config: sentinel down-after-milliseconds main 2000}
            duration: 20s
            workload: {name: critical-section, clients: 2, timeout: 5s, think: 100ms}
            faults: [{kill: {target: {nodes: [r1]}}, at: 12s, for: 6s}]
            checks: [mutual-exclusion]
            """;

    private static final String UPDATES = """
            sleep 2
            { echo 'create table t as select 0 n;'; yes 'update t set n = n + 1; select pg_sleep(0.1);' | head -n 200; } | psql -q -h db -U postgres > /dev/null
            """;

    private static final Goal TWO_SECONDS = new Goal("value", 2000);

    /** The position of cutime after the command's name in /proc/self/stat. It is followed by cstime. */
    private static final int CHILDREN_FIELD = 13;

    private static final long TICK_NANOS = 10_000_000;

    private RealBenchmarks() {}

    static List<BenchmarkCase> all() {
        return List.of(
                row("real: three etcd, 20 s", () -> served(ETCD), TWO_SECONDS),
                row("real: Sentinel failover, 20 s", () -> served(FAILOVER), null),
                row("real: PostgreSQL, 20 s", () -> postgres(Duration.ofSeconds(22)), TWO_SECONDS),
                row(
                        "real: boot of a fresh PostgreSQL",
                        () -> postgres(Duration.ofMillis(1500)),
                        new Goal("value", 200)),
                row("real: examples/services, a later seed", RealBenchmarks::services, new Goal("value", 3000)));
    }

    private static BenchmarkCase row(String name, Supplier<Work> work, @Nullable Goal goal) {
        return new BenchmarkCase(
                name,
                FigureUnit.MILLISECONDS,
                () -> withChildren(work.get()),
                () -> SweepBenchmarks.runs(ETCD.replace("real-etcd", "raft-kv")),
                goal);
    }

    /** Returns runs of a scenario that stop the benchmark if its servers do not work, because such runs would look fast. */
    static Work served(String scenario) {
        Subject subject = SweepBenchmarks.subject(scenario);
        return SweepBenchmarks.bySeed(seed -> {
            RunResult result =
                    Runs.run(subject, new Seed(seed), RunOptions.LEAN).result();
            for (CheckVerdict check : result.checks()) {
                if (check.name().equals(StandingCheck.PROGRAMS_RUN.text()) && check.verdict() != Verdict.PASS) {
                    throw notWorking(result.system().name(), check.message());
                }
            }
            if (result.operations().ok() == 0) {
                throw notWorking(result.system().name(), "no request succeeded");
            }
            return 1;
        });
    }

    private static SetupException notWorking(String system, String reason) {
        return new SetupException(
                "cannot measure " + system + ", so check its installation: " + reason, /* isUnsupported= */ false);
    }

    /** Runs the fixed example from a draft, which is deleted when the program exits. */
    private static Work services() {
        try {
            Draft project = ProcessWork.scratch();
            for (String name :
                    List.of("shop.py", "schema.sql", "pytest.ini", "tests/place_orders.py", "tests/invariants.py")) {
                project.write(name, example(name));
            }
            String fixed = example("checkout.yaml").replace("DEDUPLICATE_IN: cache", "DEDUPLICATE_IN: database");
            Subject subject = SweepBenchmarks.subject(
                    ProjectDirectory.set(fixed, Flow.text(project.path().toString())));
            // The first seed also prepares the database.
            if (!Runs.run(subject, new Seed(0), RunOptions.LEAN)
                    .result()
                    .outcome()
                    .expected()) {
                throw new SetupException(
                        "examples/services does not pass: install python3-psycopg2, python3-redis and python3-pytest",
                        /* isUnsupported= */ false);
            }
            return SweepBenchmarks.runs(subject.text());
        } catch (FolderException failed) {
            throw new SetupException(
                    "cannot unpack examples/services: " + failed.getMessage(), /* isUnsupported= */ false);
        }
    }

    private static String example(String name) {
        return TextFile.resource(RealBenchmarks.class, "services/" + name);
    }

    private static Work postgres(Duration duration) {
        NativeProgram server = RealServers.postgres();
        NativeProgram client = NativeProgram.shell(UPDATES);
        List<NodeId> nodes = List.of(new NodeId(0, "db"), new NodeId(1, "client"));
        return runs -> {
            for (long seed = 0; seed < runs; seed++) {
                Simulation simulation = new Simulation(new Seed(seed), SimulationConfig.DEFAULT);
                NodeId db = simulation.add("db", host -> server.create(host, nodes));
                simulation.add("client", host -> client.create(host, nodes));
                simulation.runUntil(duration);
                boolean listens = simulation.process(db) instanceof NativeProcess process
                        && !process.listeners().isEmpty();
                simulation.end();
                for (ProcessExit exit : simulation.exits()) {
                    if (exit.status() != 0 || exit.node().name().equals("db")) {
                        throw notWorking("PostgreSQL", exit.node().name() + " exited " + exit.reason());
                    }
                }
                if (!listens) {
                    throw notWorking("PostgreSQL", "it does not listen on its port");
                }
            }
            return runs;
        };
    }

    private static Work withChildren(Work work) {
        return new Work() {
            @Override
            public long run(long events) {
                return work.run(events);
            }

            @Override
            public long cpuNanos() {
                try {
                    String status = Files.readString(Path.of("/proc/self/stat"));
                    String[] fields =
                            status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
                    return work.cpuNanos()
                            + TICK_NANOS
                                    * (Long.parseLong(fields[CHILDREN_FIELD])
                                            + Long.parseLong(fields[CHILDREN_FIELD + 1]));
                } catch (IOException unreadable) {
                    throw new UncheckedIOException(unreadable);
                }
            }
        };
    }
}
