package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SimulationThreadTest {
    @ParameterizedTest
    @CsvSource({
        "java.util.HashMap, com.example.Server",
        "dev.orrery.tcp.Connection, com.example.Server",
        "dev.orrery.supervisor.Preparation, nobody",
        "dev.orrery.supervisor.Supervisor, nobody",
        "dev.orrery.maelstrom.Coroutine, nobody"
    })
    void handlerIsBlamedUnlessItWaitsForAHostedProgram(String called, String blamed) {
        StackTraceElement[] stack = Stream.of(called, "com.example.Server", "dev.orrery.sim.engine.EventLoop")
                .map(type -> new StackTraceElement(type, "run", null, 1))
                .toArray(StackTraceElement[]::new);

        assertEquals(
                blamed,
                SimulationThread.handler(stack)
                        .map(StackTraceElement::getClassName)
                        .orElse("nobody"));
    }
}
