package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code --open} passes the report to the desktop. A script replaces the desktop's opener, and records its argument.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the browser that opens is a shell script")
@Tag("slow")
final class BrowserIT {
    private static final int PATIENCE_MILLIS = 20_000;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void reportIsOpenedInTheDesktopBrowser() throws Exception {
        Path shown = folder.resolve("shown");
        opener("echo \"$1\" > shown.part && mv shown.part shown");
        Program.Outcome outcome = run(folder + ":" + System.getenv("PATH"));
        assertEquals(0, outcome.exitCode(), outcome::toString);
        for (int waited = 0; Files.notExists(shown) && waited < PATIENCE_MILLIS; waited += 20) {
            Thread.sleep(20);
        }
        assertEquals(
                folder.resolve("runs/raft-steady/0x1/report.html").toRealPath().toString(),
                Path.of(Files.readString(shown).strip()).toRealPath().toString());
    }

    @Test
    void pathOfTheReportIsPrintedWithoutABrowser() throws Exception {
        Program.Outcome outcome = run(folder.toString());
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains("no browser found; the report is at "), outcome::err);
    }

    @Test
    void pathOfTheReportIsPrintedIfTheBrowserFails() throws Exception {
        opener("exit 3");
        Program.Outcome outcome = run(folder.toString());
        assertTrue(outcome.err().contains("no browser found; the report is at "), outcome::err);
    }

    private void opener(String command) throws Exception {
        Path opener = Files.writeString(
                folder.resolve(OS.current() == OS.MAC ? "open" : "xdg-open"), "#!/bin/sh\n" + command + "\n");
        assertTrue(opener.toFile().setExecutable(true));
    }

    private Program.Outcome run(String path) throws Exception {
        return new Program(
                        List.of(
                                ProjectFiles.java().toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Dos.name=" + System.getProperty("os.name"),
                                "-jar",
                                ProjectFiles.jar().toString(),
                                "run",
                                "raft-steady",
                                "--seed",
                                "1",
                                "--open"),
                        folder,
                        Map.of("PATH", path))
                .run();
    }
}
