package dev.orrery.scenarios.bench;

import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A series of complete processes, whose CPU time the shell measures. */
final class ProcessWork implements Work {
    /** The output of the shell's command {@code times}: first its own processor time, then that of its children. */
    private static final Pattern TIMES = Pattern.compile("(\\d+)m([\\d.]+)s\\s+(\\d+)m([\\d.]+)s");

    /** The file to which a process can log its garbage collections. */
    static final String GC_LOG = "gc.log";

    private static final Pattern HEAP_AFTER_COLLECTION = Pattern.compile("->(\\d+)M");

    private final List<String> program;
    private final String scenario;
    private final long size;
    private final List<String> words;
    private long cpuNanos;
    private int peakMegabytes;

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

    /** Returns the largest heap that a collection in {@link #GC_LOG} left behind. */
    int peakMegabytes() {
        return peakMegabytes;
    }

    private void runOne() {
        try (Draft scratch = scratch()) {
            start(scratch.path());
        } catch (FolderException failed) {
            throw new UncheckedIOException(new IOException(failed));
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot run the program", failed);
        }
    }

    /** Returns a temporary directory that is also deleted after Ctrl-C, and deletes the directories of killed benchmarks. */
    static Draft scratch() throws FolderException {
        Draft draft = Draft.begin(Path.of(System.getProperty("java.io.tmpdir"), "orrery-bench"), OutputKind.RUN);
        draft.check(List.of());
        return draft;
    }

    private void start(Path folder) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "\"$@\" >/dev/null 2>errors; code=$?; times; exit $code", "sh"));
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
        if (Files.exists(folder.resolve(GC_LOG))) {
            Matcher heap = HEAP_AFTER_COLLECTION.matcher(Files.readString(folder.resolve(GC_LOG)));
            while (heap.find()) {
                peakMegabytes = Math.max(peakMegabytes, Integer.parseInt(heap.group(1)));
            }
        }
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
}
