package dev.orrery.supervisor;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SetupException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A simulation of nodes that run Bash scripts, and the lines that they print. */
final class Machines implements AutoCloseable {
    final Simulation simulation;
    private final List<NodeId> nodes = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    Machines(long seed) {
        simulation = new Simulation(new Seed(seed), SimulationConfig.DEFAULT);
        simulation.observe(new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                if (event.startsWith("prints \"")) {
                    lines.add(event.substring("prints \"".length(), event.length() - 1));
                }
            }
        });
    }

    /** Returns a program that runs a script and then stays up. Skips the test if this machine cannot run it. */
    static NativeProgram bash(String script) {
        return command("/bin/bash", "-c", script + "\nsleep 1000000");
    }

    static NativeProgram command(String program, String... arguments) {
        assumeTrue(Files.isExecutable(Path.of(program)), "this test needs " + program);
        try {
            return NativeProgram.command(program, arguments);
        } catch (SetupException unavailable) {
            assertTrue(unavailable.isUnsupported(), unavailable::getMessage);
            return abort(unavailable.getMessage());
        }
    }

    /** Returns what a program prints in an hour, with seed 0. */
    static List<String> output(NativeProgram program) {
        try (Machines machines = new Machines(0)) {
            machines.add("n1", program);
            return machines.run(Duration.ofHours(1));
        }
    }

    /** Leaves a program running, so that a test can kill this JVM. */
    public static void main(String[] arguments) throws InterruptedException {
        try (Machines machines = new Machines(0)) {
            machines.add("n1", bash("sleep 100 & sleep 100"));
            machines.run(Duration.ofSeconds(1));
            System.out.println("running");
            Thread.sleep(60_000);
        }
    }

    NodeId add(String name, NativeProgram program) {
        nodes.add(new NodeId(nodes.size(), name));
        return simulation.add(name, host -> program.create(host, nodes));
    }

    /** Runs for a duration, and returns the new lines. */
    List<String> run(Duration duration) {
        lines.clear();
        simulation.runUntil(simulation.now() + duration.toNanos());
        return List.copyOf(lines);
    }

    @Override
    public void close() {
        simulation.end();
    }
}
