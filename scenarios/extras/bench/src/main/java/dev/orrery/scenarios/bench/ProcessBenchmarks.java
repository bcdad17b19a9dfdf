package dev.orrery.scenarios.bench;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Complete processes of the program, as users start them: the start of Java, the compiler and the garbage collector included. The shell
 * measures their processor time.
 */
final class ProcessBenchmarks {
    private static final long SWEPT_SEEDS = 600;
    private static final String ONE_SECOND = """
        name: one-second
        system: {name: raft-kv, nodes: 3}
        duration: 1s
        workload: {name: register, clients: 3, rate: 50/s}
        """;

    private ProcessBenchmarks() {}

    static List<BenchmarkCase> all() {
        return List.of(
                new BenchmarkCase(
                        "process: run of one second",
                        FigureUnit.MILLISECONDS,
                        () -> new ProcessWork(launcher(), ONE_SECOND, 1, "run", "--seed", "1"),
                        () -> new ProcessWork(launcher(), "", 1, "--version"),
                        new Goal("value", 500)),
                new BenchmarkCase(
                        "process: the same with java -jar",
                        FigureUnit.MILLISECONDS,
                        () -> new ProcessWork(plainJava(), ONE_SECOND, 1, "run", "--seed", "1"),
                        () -> new ProcessWork(launcher(), ONE_SECOND, 1, "run", "--seed", "1")),
                new BenchmarkCase(
                        "process: run with 15000 faults, vs. 1500",
                        FigureUnit.MILLISECONDS,
                        () -> new ProcessWork(launcher(), withFaults(15_000), 1, "run", "--seed", "1"),
                        () -> new ProcessWork(launcher(), withFaults(1_500), 1, "run", "--seed", "1")),
                new BenchmarkCase(
                        "process: sweep of 600 seeds, per run",
                        FigureUnit.MILLISECONDS,
                        () -> new ProcessWork(
                                launcher(),
                                SweepBenchmarks.SCENARIO,
                                SWEPT_SEEDS,
                                "sweep",
                                "--seeds",
                                String.valueOf(SWEPT_SEEDS)),
                        () -> SweepBenchmarks.runs(SweepBenchmarks.SCENARIO)));
    }

    /** Returns the words that start the program with the launcher, if this process was started with it. */
    static List<String> launcher() {
        Path launcher = Path.of(System.getProperty("orrery.launcher", "")).toAbsolutePath();
        return Files.isRegularFile(launcher) && Files.isExecutable(launcher)
                ? List.of(launcher.toString())
                : plainJava();
    }

    /** Returns the words that start the jar's main class without options, which is what {@code java -jar} does. */
    private static List<String> plainJava() {
        String path = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                path,
                "dev.orrery.scenarios.cli.Orrery");
    }

    /** Returns a scenario with a list of faults, as the plan of a long run has it: one begins every 4 ms. */
    private static String withFaults(int count) {
        List<String> kinds = List.of("pause: {}", "delay: {by: 1ms}", "partition: {}");
        StringBuilder text = new StringBuilder(ONE_SECOND.replace("1s", 4 * count + "ms")).append("faults:\n");
        for (int i = 0; i < count; i++) {
            text.append("  - {" + kinds.get(i % kinds.size()) + ", at: " + 4 * i + "ms, for: 2ms}\n");
        }
        return text.toString();
    }
}
