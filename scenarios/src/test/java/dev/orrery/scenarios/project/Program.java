package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program to run in its own process.
 *
 * @param words the program and its arguments
 * @param folder the working folder
 * @param environment additional environment variables
 */
public record Program(List<String> words, Path folder, Map<String, String> environment) {

    /** The time after which a program is killed, longer than any test needs. */
    private static final long LIMIT_MINUTES = 10;

    /**
     * The result of a finished process.
     *
     * @param exitCode the exit code
     * @param out the standard output, read as UTF-8
     * @param err the standard error, read as UTF-8
     */
    public record Outcome(int exitCode, String out, String err) {}

    public Program {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
    }

    /** Returns the file of an installed program. Debian installs servers outside of an ordinary user's PATH. */
    public static Optional<Path> find(String name) {
        return Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Returns the path of an installed program, or skips the calling test. */
    public static String require(String name) {
        return find(name).map(Path::toString).orElseGet(() -> abort("this test needs " + name));
    }

    /**
     * Returns whether programs can be interrupted. A shell starts its background processes with interrupts ignored, and
     * child processes inherit that.
     */
    public static boolean canBeInterrupted() throws IOException, InterruptedException {
        return new Program(List.of("sh", "-c", "kill -INT $$; echo ignored"), ProjectFiles.target(), Map.of())
                .run()
                .out()
                .isEmpty();
    }

    /** Runs the program to its end, with empty input. */
    public Outcome run() throws IOException, InterruptedException {
        return start().end();
    }

    /** Starts the program, and returns at once. */
    public Started start() throws IOException {
        Path out = Files.createTempFile(ProjectFiles.target(), "program", ".out");
        Path err = Files.createTempFile(ProjectFiles.target(), "program", ".err");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        return new Started(this, process, out, err);
    }

    /** A running process. Its output goes to files, so that it never waits for a reader. */
    public record Started(Program program, Process process, Path out, Path err) {

        /** Interrupts the process, like Ctrl-C. */
        public void interrupt() throws IOException, InterruptedException {
            // Minimal systems have kill only as a command of the shell.
            new ProcessBuilder("sh", "-c", "kill -INT " + process.pid()).start().waitFor();
        }

        /** Waits for the end of the process. */
        public Outcome end() throws IOException, InterruptedException {
            if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new IllegalStateException(
                        program.words() + " did not end within " + LIMIT_MINUTES + " minutes; see " + out + ", " + err);
            }
            return new Outcome(process.exitValue(), take(out), take(err));
        }

        private static String take(Path file) throws IOException {
            String text = Files.readString(file, StandardCharsets.UTF_8);
            // On Windows, the file can stay open for a moment after the process has ended.
            file.toFile().deleteOnExit();
            return text;
        }
    }
}
