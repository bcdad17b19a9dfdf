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
        assertEquals(40, measured.ratio(), 1e-9);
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

    /** Returns work with its own clock, because Windows measures CPU time in steps of 16 ms. */
    private static Work work(int nanosPerEvent) {
        return new Work() {
            private long nanos;

            @Override
            public long run(long events) {
                nanos += events * nanosPerEvent;
                return events;
            }

            @Override
            public long cpuNanos() {
                return nanos;
            }
        };
    }
}
