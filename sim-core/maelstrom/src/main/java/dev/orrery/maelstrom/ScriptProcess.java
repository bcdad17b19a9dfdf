package dev.orrery.maelstrom;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process of this machine. A preloaded library reports on one pipe that the program waits, and reads from another pipe when it may continue;
 * see {@code src/main/native/clock.c}. Its standard output and its standard error are files, so that it never waits for them.
 */
final class ScriptProcess implements AutoCloseable {
    /** The word of {@link #listen} for a process that has ended. */
    static final String ENDED = "ended";

    /** The word of {@link #listen} for a process that computes or writes without end. */
    static final String ENDLESS = "endless";

    /** The word of {@link #listen} for a process that waits for something that the library does not know. */
    static final String STUCK = "stuck";

    /** The real time after which a process that hardly computes is stuck. */
    static final Duration STUCK_AFTER = Duration.ofSeconds(15);

    private static final Duration HARDLY_ANY = Duration.ofMillis(500);

    private static final long WATCH_MILLIS = 250;

    private static final ScheduledExecutorService WATCH = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "orrery-script-watch");
        thread.setDaemon(true);
        return thread;
    });

    private final Path pipes;
    private final RandomAccessFile waits;
    private final RandomAccessFile continues;
    private final Process process;
    private final InputStream output;
    private final InputStream log;
    private final Future<?> watch;

    /** The number of times that {@link #listen} has begun or ended: odd while the program runs. */
    private volatile long turn;

    // Only for the thread that watches.
    private long watchedTurn;
    private long watchedSince;
    private Duration usedBefore = Duration.ZERO;

    /**
     * Starts a process.
     *
     * @param folder the working directory
     * @param clocks the times in nanoseconds, as {@link #resume} takes them
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The pipe tells of the end.
    ScriptProcess(Sandbox sandbox, Path folder, long seed, String clocks) throws IOException {
        pipes = Folders.createIn(folder.resolveSibling("."), "pipes");
        File waitsFile = pipes.resolve("waits").toFile();
        File continuesFile = pipes.resolve("continues").toFile();
        File outputFile = pipes.resolve("output").toFile();
        File logFile = pipes.resolve("log").toFile();
        if (await(new ProcessBuilder("mkfifo", waitsFile.getPath(), continuesFile.getPath()).start()) != 0) {
            throw new IOException("mkfifo cannot create pipes in " + pipes);
        }
        ProcessBuilder builder = sandbox.builder(List.of(folder, pipes))
                .directory(folder.toFile())
                .redirectOutput(outputFile)
                .redirectError(logFile);
        Map<String, String> environment = builder.environment();
        environment.put("TMPDIR", folder.toString());
        environment.put("LANG", "C.UTF-8");
        environment.put("TZ", "UTC");
        // A run must not leave files that change the next one.
        environment.put("PYTHONDONTWRITEBYTECODE", "1");
        environment.put("ORRERY_SEED", Long.toUnsignedString(seed));
        environment.put("ORRERY_NOW", clocks);
        environment.put("ORRERY_WAITS", waitsFile.getPath());
        environment.put("ORRERY_CONTINUES", continuesFile.getPath());
        // Open in both directions, so that nothing waits for the other side here.
        waits = new RandomAccessFile(waitsFile, "rw");
        continues = new RandomAccessFile(continuesFile, "rw");
        process = builder.start();
        output = new FileInputStream(outputFile);
        log = new FileInputStream(logFile);
        process.onExit().thenRun(() -> interrupt(ENDED));
        watch = WATCH.scheduleWithFixedDelay(this::watch, WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void watch() {
        long present = turn;
        if (present % 2 == 0) {
            return;
        }
        if (present != watchedTurn) {
            watchedTurn = present;
            watchedSince = System.nanoTime();
            usedBefore = Duration.ZERO;
            return;
        }
        Duration used = family().map(each -> each.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
        usedBefore = usedBefore.isZero() ? used : usedBefore;
        if (used.minus(usedBefore).compareTo(ProgramServer.PATIENCE) >= 0 || floods()) {
            interrupt(ENDLESS);
        } else if (System.nanoTime() - watchedSince >= STUCK_AFTER.toNanos()
                && used.minus(usedBefore).compareTo(HARDLY_ANY) < 0) {
            interrupt(STUCK);
        }
    }

    private boolean floods() {
        try {
            return (long) output.available() + log.available() > ProgramServer.MAX_WRITTEN_BYTES;
        } catch (IOException closed) {
            return false;
        }
    }

    private Stream<ProcessHandle> family() {
        return Stream.concat(process.descendants(), Stream.of(process.toHandle()));
    }

    private void interrupt(String word) {
        try {
            waits.write((word + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException closed) {
            // The run is over.
        }
    }

    /** Waits until the program waits, and returns its line; or one of the words of this class. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes it.
    String listen() throws IOException {
        turn++;
        byte[] line = new byte[64];
        int length = waits.read(line);
        turn++;
        return new String(line, 0, length, StandardCharsets.US_ASCII)
                .lines()
                .findFirst()
                .orElse(ENDED);
    }

    /** Lets the program continue, with the times of its monotonic clock and its wall clock, separated by a space. */
    void resume(String clocks) throws IOException {
        continues.write((clocks + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Writes to the standard input. */
    void give(byte[] bytes, int count) throws IOException {
        process.getOutputStream().write(bytes, 0, count);
        process.getOutputStream().flush();
    }

    /** Returns the new bytes of the standard output. */
    byte[] output() throws IOException {
        return unread(output);
    }

    /** Returns the new bytes of the standard error. */
    byte[] log() throws IOException {
        return unread(log);
    }

    private static byte[] unread(InputStream file) throws IOException {
        return file.readNBytes(Math.min(file.available(), 2 * ProgramServer.MAX_WRITTEN_BYTES));
    }

    int exitStatus() {
        return await(process);
    }

    private static int await(Process process) {
        return process.onExit().join().exitValue();
    }

    @Override
    public void close() throws IOException {
        watch.cancel(false);
        family().toList().forEach(ProcessHandle::destroyForcibly);
        await(process.destroyForcibly());
        try (waits;
                continues;
                output;
                log) {
            Folders.delete(pipes);
        }
    }
}
