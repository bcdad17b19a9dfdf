package dev.orrery.sim.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OutsideTheClockwork("it tests real processes")
final class TemporaryFilesTest {

    @Test
    void onlyRunningProcessesKeepTheirFiles(@TempDir Path directory) throws IOException, InterruptedException {
        Process running = start(directory);
        Path inUse = fileOf(running);
        Process killed = start(directory);
        Path abandoned = fileOf(killed);
        killed.toHandle().destroyForcibly();
        killed.waitFor();
        assertTrue(Files.exists(abandoned));

        Process next = start(directory);
        assertTrue(Files.exists(fileOf(next)));
        assertFalse(Files.exists(abandoned));
        assertTrue(Files.exists(inUse));

        for (Process each : List.of(running, next)) {
            each.getOutputStream().close();
            assertEquals(0, each.waitFor());
        }
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }

    private static Process start(Path directory) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:disable",
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        TemporaryFilesTest.class.getName())
                .start();
    }

    private static Path fileOf(Process process) throws IOException {
        return Path.of(process.inputReader(StandardCharsets.UTF_8).readLine());
    }

    /** Prints the path of a temporary file, and waits for the end of the input. */
    public static void main(String[] arguments) throws IOException {
        System.out.println(TemporaryFiles.create("test", ""));
        System.in.transferTo(System.out);
    }
}
