package dev.orrery.scenarios.gallery;

import dev.orrery.scenarios.project.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Takes pictures of pages with a headless browser. */
final class BrowserScreenshot {
    /** Hides everything but the viewer. */
    private static final String ONLY_VIEWER =
            "<style>main > *:not(#viewer) { display: none } main { padding: 8px 0 0 !important }</style></head>";

    private static final int TIMEOUT_SECONDS = 60;

    private BrowserScreenshot() {}

    /** Takes a picture of the viewer in a run's page, as it is when the page opens. */
    static void takeViewer(Path page, boolean dark, Path target) throws IOException {
        String browser = Chromium.find()
                .orElseThrow(() -> new IOException("install Chromium to redraw " + target))
                .toString();
        Path profile = Files.createTempDirectory(page.toAbsolutePath().getParent(), "browser");
        Path copy = Files.writeString(
                profile.resolve("viewer.html"), Files.readString(page).replace("</head>", ONLY_VIEWER));
        ProcessBuilder command = new ProcessBuilder(
                browser,
                "--headless",
                "--disable-gpu",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars",
                "--run-all-compositor-stages-before-draw",
                "--virtual-time-budget=20000",
                "--force-device-scale-factor=2",
                "--window-size=1180,920",
                "--blink-settings=preferredColorScheme=" + (dark ? 0 : 1),
                "--user-data-dir=" + profile,
                "--screenshot=" + target.toAbsolutePath(),
                copy.toUri().toString());
        if ("root".equals(System.getProperty("user.name"))) {
            // Chromium does not start as root with its sandbox.
            command.command().add(1, "--no-sandbox");
        }
        Process process = command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(browser + " did not exit within " + TIMEOUT_SECONDS + " seconds");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + browser + " took a screenshot", stopped);
        } finally {
            process.destroyForcibly();
        }
    }
}
