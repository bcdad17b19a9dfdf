package dev.orrery.scenarios.bench;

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
                        () -> new ProcessWork(ONE_SECOND, 1, "run", "--seed", "1"),
                        () -> new ProcessWork("", 1, "--version"),
                        new Goal("value", 500)),
                new BenchmarkCase(
                        "process: run with 15000 faults, vs. 1500",
                        FigureUnit.MILLISECONDS,
                        () -> new ProcessWork(withFaults(15_000), 1, "run", "--seed", "1"),
                        () -> new ProcessWork(withFaults(1_500), 1, "run", "--seed", "1")),
                new BenchmarkCase(
                        "process: sweep of 600 seeds, per run",
                        FigureUnit.MILLISECONDS,
                        () -> new ProcessWork(
                                SweepBenchmarks.SCENARIO, SWEPT_SEEDS, "sweep", "--seeds", String.valueOf(SWEPT_SEEDS)),
                        () -> SweepBenchmarks.runs(SweepBenchmarks.SCENARIO)));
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
        private final String scenario;
        private final long size;
        private final List<String> words;
        private long cpuNanos;

        /**
         * Creates the work.
         *
         * @param scenario the text of the scenario that the program reads; empty if it reads none
         * @param size the number of events that one process counts for
         */
        ProcessWork(String scenario, long size, String... words) {
            this.scenario = scenario;
            this.size = size;
            this.words = List.of(words);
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
            command.addAll(program());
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

        /** Returns the words that start the program in the way in which it was started itself. */
        private static List<String> program() {
            Path launcher = Path.of(System.getProperty("orrery.command", "")).toAbsolutePath();
            if (Files.isRegularFile(launcher) && Files.isExecutable(launcher)) {
                return List.of(launcher.toString());
            }
            return List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    "dev.orrery.scenarios.cli.Orrery");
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
