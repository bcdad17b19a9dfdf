package dev.orrery.scenarios.browser;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Opens pages in the desktop's browser. */
public final class Browser {
    /** A program that finds no browser ends sooner; one that is itself the browser does not end. */
    private static final long WAIT_SECONDS = 2;

    private Browser() {}

    /** Opens a page; returns false if no browser was found. */
    public static boolean open(Path page) {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        List<String> command = new ArrayList<>();
        if (system.startsWith("windows")) {
            // Not "cmd /c start", which ends a path at an ampersand.
            command.addAll(List.of("rundll32", "url.dll,FileProtocolHandler"));
        } else if (isOnPath(system.startsWith("mac") ? "open" : "xdg-open")) {
            command.add(system.startsWith("mac") ? "open" : "xdg-open");
        } else {
            return false;
        }
        command.add(page.toAbsolutePath().toString());
        try {
            Process opener = new ProcessBuilder(command)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            return !opener.waitFor(WAIT_SECONDS, TimeUnit.SECONDS) || opener.exitValue() == 0;
        } catch (IOException unable) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Returns whether a program of that name is on the path. */
    private static boolean isOnPath(String program) {
        String path = System.getenv("PATH");
        if (path == null) {
            return false;
        }
        for (String folder : path.split(File.pathSeparator, -1)) {
            if (Files.isExecutable(Path.of(folder, program))) {
                return true;
            }
        }
        return false;
    }
}
