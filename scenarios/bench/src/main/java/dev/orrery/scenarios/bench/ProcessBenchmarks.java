package dev.orrery.scenarios.bench;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    /** The output of the shell's command {@code times}: first its own processor time, then that of its children. */
    private static final Pattern TIMES = Pattern.compile("(\\d+)m([\\d.]+)s\\s+(\\d+)m([\\d.]+)s");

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
    private static List<String> launcher() {
        Path launcher = Path.of(System.getProperty("orrery.command", "")).toAbsolutePath();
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
                "dev.orrery.scenarios.start.Start");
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

    /** One process after the other. */
    private static final class ProcessWork implements Work {
        private final List<String> program;
        private final String scenario;
        private final long size;
        private final List<String> words;
        private long cpuNanos;

        /**
         * Creates the work.
         *
         * @param program the words that start the program
         * @param scenario the text of the scenario that the program reads; empty if it reads none
         * @param size the number of events that one process counts for
         */
        ProcessWork(List<String> program, String scenario, long size, String... words) {
            this.program = program;
            this.scenario = scenario;
            this.size = size;
            this.words = List.of(words);
            runOne();
            awaitArchive();
        }

        /** Waits for the archive of classes, which the first start of a program creates in the background. */
        private static void awaitArchive() {
            ProcessHandle.allProcesses()
                    .filter(process -> process.info().commandLine().orElse("").contains("start.ClassArchive"))
                    .forEach(process -> process.onExit().join());
        }

        @Override
        public long run(long events) {
            long done = 0;
            while (done < events) {
                runOne();
                done += size;
            }
            return done;
        }

        @Override
        public long cpuNanos() {
            return cpuNanos;
        }

        private void runOne() {
            try {
                Path folder = Files.createTempDirectory("orrery-bench");
                try {
                    start(folder);
                } finally {
                    delete(folder);
                }
            } catch (IOException failed) {
                throw new UncheckedIOException("cannot run the program", failed);
            }
        }

        private void start(Path folder) throws IOException {
            List<String> command = new ArrayList<>(
                    List.of("sh", "-c", "\"$@\" >/dev/null 2>errors; code=$?; times; exit $code", "sh"));
            command.addAll(program);
            command.addAll(words);
            if (!scenario.isEmpty()) {
                Files.writeString(folder.resolve("scenario.yaml"), scenario);
                command.add("scenario.yaml");
            }
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            String times = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int exitCode = waitFor(process);
            Matcher children = TIMES.matcher(times);
            if (exitCode != 0 || !children.find() || !children.find()) {
                throw new IOException(String.join(" ", command.subList(4, command.size())) + " ended with exit code "
                        + exitCode + ":\n" + Files.readString(folder.resolve("errors")));
            }
            cpuNanos += nanos(children.group(1), children.group(2)) + nanos(children.group(3), children.group(4));
        }

        private static int waitFor(Process process) {
            try {
                return process.waitFor();
            } catch (InterruptedException interrupted) {
                process.destroy();
                Thread.currentThread().interrupt();
                return 130;
            }
        }

        private static long nanos(String minutes, String seconds) {
            return (long) ((60 * Long.parseLong(minutes) + Double.parseDouble(seconds)) * 1e9);
        }

        private static void delete(Path folder) throws IOException {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
