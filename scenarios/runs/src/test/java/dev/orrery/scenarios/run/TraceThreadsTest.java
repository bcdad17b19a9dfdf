package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TraceThreadsTest {
    /** A run whose trace is long enough for several parts. */
    private static final String SCENARIO = """
        name: trace-threads
        system: {name: raft-kv, nodes: 3}
        duration: 20s
        workload: {name: register, clients: 3, rate: 100/s}
        """;

    private static byte[] trace(boolean threaded) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        run(new Recording.Stream(out, threaded));
        return out.toByteArray();
    }

    private static FinishedRun run(Recording recording) throws IOException {
        Scenario scenario = Objects.requireNonNull(
                ScenarioReader.read("trace-threads", SCENARIO).scenario());
        return Runs.run(Subject.of(scenario, SCENARIO), new Seed(1), RunOptions.DEFAULT.recording(recording));
    }

    @Test
    void traceHasTheSameBytesFromOtherThreads() throws IOException {
        assertArrayEquals(trace(false), trace(true));
    }

    @Test
    void failureToWriteEndsTheRun() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("no space left");
            }
        };
        UncheckedIOException failed =
                assertThrows(UncheckedIOException.class, () -> run(new Recording.Stream(full, true)));
        assertEquals("cannot write the trace", failed.getMessage());
    }
}
