package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.NodeLog;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The outage after a fault of the leader is as long in {@code raft-kv} as in three processes of the installed etcd. Those processes run
 * in virtual time, so the load of the machine does not change the result.
 */
@Tag("long")
@Tag("servers")
@EnabledOnOs(value = OS.LINUX, disabledReason = "native programs need Linux")
final class RealEtcdTest {
    private static final int SEEDS = 20;
    private static final Path DIRECTORY = Path.of("src/test/resources/dev/orrery/scenarios/nodes/etcd");
    private static final String SLOWEST = "slowest ";

    private static final String MODEL = """
            name: etcd
            system: {name: raft-kv, nodes: 3, options: {election-timeout: 1s..2s, heartbeat: 100ms, pre-vote: true, hand-over: stop}}
            duration: 12s
            warm-up: 5s
            network: {latency: 100us..500us}
            workload: {name: register, mix: {write: 1}, clients: 1, think: 10ms, timeout: 10s}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"stop: leader", "kill: {target: leader, disk: keep}", "pause: leader"})
    void medianOutageAgrees(String fault) throws IOException {
        Program.require("etcd");
        Subject etcd = subject(Files.readString(DIRECTORY.resolve("failover.yaml")), fault, "2s");
        Subject model = subject(MODEL, fault, "6s");

        long[] real = sorted(seed -> slowestWriteMillis(run(etcd, seed)));
        long[] simulated = sorted(seed -> run(model, seed).requests().outages().longest() / 1_000_000);
        String figures =
                fault + ", seeds 0..19: etcd " + Arrays.toString(real) + ", raft-kv " + Arrays.toString(simulated);
        System.out.println(figures);

        double median = (double) real[SEEDS / 2];
        assertEquals(median, (double) simulated[SEEDS / 2], Math.max(100, median / 4), figures);
    }

    private static Subject subject(String scenario, String fault, String at) {
        String text = scenario + "faults: [{" + fault + ", at: " + at + "}]\n";
        ScenarioReader.Reading reading = ScenarioReader.read(
                "etcd", text.getBytes(StandardCharsets.UTF_8), Overrides.NONE, Catalog.onClassPath(), DIRECTORY);
        return Subject.of(Objects.requireNonNull(reading.scenario(), reading.problems()::toString), text);
    }

    private static long[] sorted(LongUnaryOperator outageOfSeed) {
        return LongStream.range(0, SEEDS).map(outageOfSeed).sorted().toArray();
    }

    private static FinishedRun run(Subject subject, long seed) {
        FinishedRun run = Runs.run(subject, new Seed(seed), RunOptions.LEAN);
        assertEquals(
                Verdict.PASS,
                run.result().outcome().verdict(),
                () -> "seed " + seed + ": " + run.result().checks());
        assertEquals(1, run.effectiveFaults().size(), "seed " + seed);
        return run;
    }

    private static long slowestWriteMillis(FinishedRun run) {
        return run.log().stream()
                .map(NodeLog.Line::text)
                .filter(text -> text.startsWith(SLOWEST))
                .mapToLong(text -> Long.parseLong(text.substring(SLOWEST.length())))
                .findFirst()
                .orElseThrow();
    }
}
