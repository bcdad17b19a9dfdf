package dev.orrery.scenarios.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CheckBenchmarksTest {

    @Test
    void checksOfSmallHistoriesGiveCorrectVerdicts() {
        for (BenchmarkCase benchmark : CheckBenchmarks.all()) {
            if (List.of("cas-register 80 with crashes", "text 50 clients, 1700 on 10 keys")
                    .contains(benchmark.name())) {
                assertEquals(20, benchmark.subject().get().run(20), benchmark.name());
                assertEquals(20, benchmark.baseline().get().run(20), benchmark.name());
            }
        }
    }

    @Test
    void figureOfACheckIsTheTimePerHistory() {
        long[] sum = {0};
        Work pass = events -> {
            for (long i = 0; i < events * 1_000; i++) {
                sum[0] += i * i;
            }
            return events;
        };
        Measurement measured = new BenchmarkRunner(3, 1_000_000)
                .measure(new BenchmarkCase("x", FigureUnit.MILLISECONDS, () -> pass, () -> pass));

        assertEquals("ms", measured.unit());
        // A thousand additions take far less than a millisecond.
        assertTrue(measured.value() < 1, measured::toString);
    }
}
