package dev.orrery.scenarios.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

final class BenchmarkRunnerTest {
    private static final BenchmarkRunner QUICK = new BenchmarkRunner(3, 1_000_000);

    @Test
    void moreWorkPerEventGivesAHigherRatio() {
        Measurement measured = QUICK.measure(new BenchmarkCase("work", () -> work(400), () -> work(10)));
        assertEquals("work", measured.name());
        // Forty times the work; half of that leaves room for other load on the machine.
        assertTrue(measured.ratio() > 2, measured::toString);
        assertTrue(measured.value() < measured.baseline(), measured::toString);
    }

    @Test
    @Tag("slow")
    void subjectAndBaselineProcessEvents() {
        List<BenchmarkCase> benchmarks = new ArrayList<>(EngineBenchmarks.all());
        benchmarks.addAll(RaftBenchmarks.all());
        benchmarks.addAll(HashingBenchmarks.of(10));
        for (BenchmarkCase benchmark : benchmarks) {
            for (Work side :
                    List.of(benchmark.subject().get(), benchmark.baseline().get())) {
                assertTrue(side.run(2_000) > 0, benchmark.name());
            }
        }
    }

    @Test
    void measurementHasTheDocumentedJsonFields() {
        assertEquals(
                "{\"name\":\"ping 5\",\"value\":2.0,\"unit\":\"events/s\",\"baseline\":3.0,\"ratio\":1.5,"
                        + "\"goal\":{\"figure\":\"ratio\",\"most\":2.0}}",
                JsonMapper.shared()
                        .writeValueAsString(new Measurement("ping 5", 2, "events/s", 3, 1.5, new Goal("ratio", 2))));
    }

    private static Work work(int times) {
        long[] state = {1};
        return events -> {
            for (long i = 0; i < events * times; i++) {
                state[0] = Long.rotateLeft(state[0] * 0x9E3779B97F4A7C15L + i, 7);
            }
            return events;
        };
    }
}
