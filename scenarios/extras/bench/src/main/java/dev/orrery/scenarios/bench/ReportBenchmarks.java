package dev.orrery.scenarios.bench;

import dev.orrery.scenarios.output.FolderException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The commands that write reports, as complete processes with a heap of 1 GB. */
final class ReportBenchmarks {
    private static final int MILLION = 1_000_000;
    private static final String NODES =
            IntStream.rangeClosed(1, 12).mapToObj(node -> "cache-" + node).collect(Collectors.joining(","));

    private final Path directory;

    private ReportBenchmarks(Path directory) {
        this.directory = directory;
    }

    static List<BenchmarkCase> all() {
        try {
            return new ReportBenchmarks(ProcessWork.scratch().path()).cases();
        } catch (FolderException failed) {
            throw new UncheckedIOException(new IOException(failed));
        }
    }

    private List<BenchmarkCase> cases() {
        String run = directory.resolve("raft-leader-isolated").resolve("0x2A").toString();
        return List.of(
                new BenchmarkCase(
                        "balance of 10 M lines, vs. place",
                        FigureUnit.MILLISECONDS,
                        () -> orrery("balance", "-n", NODES, "-k", keys(10 * MILLION), "--no-ranking"),
                        () -> orrery("place", "-n", NODES, "-k", keys(10 * MILLION)),
                        new Goal("ratio", 2)),
                new BenchmarkCase(
                        "ranking of 1 M keys, vs. no ranking",
                        FigureUnit.MILLISECONDS,
                        () -> orrery("balance", "-n", NODES, "-k", keys(MILLION)),
                        () -> orrery("balance", "-n", NODES, "-k", keys(MILLION), "--no-ranking"),
                        new Goal("value", 15_000)),
                new BenchmarkCase(
                        "report of a run, vs. the run",
                        FigureUnit.MILLISECONDS,
                        () -> {
                            orrery("run", "raft-leader-isolated", "--seed", "42", "--out", directory.toString());
                            return orrery("report", run);
                        },
                        () -> orrery("run", "raft-leader-isolated", "--seed", "42"),
                        new Goal("value", 4_700)));
    }

    /** Runs a command once, and returns the work of repeating it. */
    private static Work orrery(String... words) {
        List<String> program = Stream.concat(
                        Stream.of("env", "JAVA_TOOL_OPTIONS=-Xmx1g"), ProcessBenchmarks.launcher().stream())
                .toList();
        return new ProcessWork(program, "", 1, words);
    }

    /** Returns a file with a million distinct keys, followed by requests for them that follow Zipf's law. */
    private String keys(int lines) {
        Path file = directory.resolve(lines + ".txt");
        if (Files.notExists(file)) {
            try (Writer out = Files.newBufferedWriter(file)) {
                for (int line = 0; line < lines; line++) {
                    double uniform = line * 0.6180339887498949 % 1;
                    out.write("user:" + (line < MILLION ? line : (int) Math.pow(MILLION, uniform)) + ":profile\n");
                }
            } catch (IOException failed) {
                throw new UncheckedIOException("cannot write " + file, failed);
            }
        }
        return file.toString();
    }
}
