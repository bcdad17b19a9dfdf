package dev.orrery.programs;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs each program of the package {@code comparison} twice with one seed, and writes down what it prints. */
final class SimulatedPrograms {
    private static final int MAX_SECONDS = 60;
    private static final String HANGS = "HANGS in real time at ";

    /** The maximum time in milliseconds for which a run may compute, or be blocked. Waiting for a processor does not count. */
    private static final long MAX_MILLIS = 10_000;

    private SimulatedPrograms() {}

    /** Runs the programs that are named, or all, from a folder of classes. */
    public static void main(String[] arguments) throws Exception {
        List<String> names = List.of(arguments).subList(2, arguments.length);
        StringBuilder report = new StringBuilder();
        for (String name : names.isEmpty() ? programs(Path.of(arguments[0])) : names) {
            List<String> lines = run(name);
            report.append(name).append('\n');
            lines.forEach(line -> report.append("  ").append(line).append('\n'));
            List<String> again = lines.toString().contains(HANGS) ? lines : run(name);
            if (!again.equals(lines)) {
                report.append("  SECOND RUN: ").append(again).append('\n');
            }
        }
        Files.writeString(Path.of(arguments[1]), report);
        // Threads that hang do not keep the process.
        Runtime.getRuntime().halt(0);
    }

    private static List<String> programs(Path classes) throws IOException, ClassNotFoundException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(classes.resolve("comparison"))) {
            for (String file : files.map(each -> each.getFileName().toString())
                    .filter(each -> !each.contains("$") && !each.startsWith("Steps"))
                    .sorted()
                    .toList()) {
                String topic = file.replace(".class", "");
                Arrays.stream(Class.forName("comparison." + topic).getDeclaredMethods())
                        .filter(method -> method.getParameterCount() == 0
                                && method.getReturnType() == void.class
                                && !method.isSynthetic())
                        .map(method -> topic + "." + method.getName())
                        .sorted()
                        .forEach(names::add);
            }
        }
        return names;
    }

    /** Returns the lines of a program, and the digest of its run if the program names no values that differ between versions of the JDK. */
    private static List<String> run(String name) throws InterruptedException {
        List<String> lines = Collections.synchronizedList(new ArrayList<>());
        Thread running = new Thread(() -> simulate(name, lines), name);
        running.setDaemon(true);
        running.start();
        long start = cpuMillis();
        long before;
        do {
            before = cpuMillis();
            running.join(MAX_MILLIS);
        } while (running.isAlive() && cpuMillis() - before > MAX_MILLIS / 50 && cpuMillis() - start < MAX_MILLIS);
        if (running.isAlive()) {
            lines.add(HANGS
                    + Arrays.stream(running.getStackTrace())
                            .limit(6)
                            .map(String::valueOf)
                            .collect(Collectors.joining(" < ")));
        }
        return List.copyOf(lines);
    }

    private static long cpuMillis() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
    }

    private static void simulate(String name, List<String> lines) {
        Simulation simulation = new Simulation(new Seed(7), SimulationConfig.DEFAULT);
        int[] lives = {0};
        simulation.observe(new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                // A program that has ended begins again.
                if (lives[0] == 1) {
                    lines.add(event.replaceFirst("^prints \"(.*)\"$", "$1"));
                }
            }
        });
        Program program = Program.server((self, all) -> main(name));
        try {
            simulation.add("n1", host -> {
                lives[0]++;
                return program.create(host, List.of(host.self()));
            });
            for (int seconds = 1; seconds <= MAX_SECONDS && lives[0] == 1; seconds++) {
                simulation.runUntil(Duration.ofSeconds(seconds));
            }
        } catch (RuntimeException failed) {
            Throwable cause = failed.getCause() == null ? failed : failed.getCause();
            lines.add("RUN ENDS by " + cause);
        }
    }

    private static void main(String name) throws Exception {
        int dot = name.indexOf('.');
        Method main = Class.forName(
                        "comparison." + name.substring(0, dot),
                        true,
                        Thread.currentThread().getContextClassLoader())
                .getMethod("main", String[].class);
        try {
            main.invoke(null, (Object) new String[] {name.substring(dot + 1)});
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause() instanceof Exception cause ? cause : thrown;
        }
    }
}
