package dev.orrery.play.site;

import dev.orrery.reports.figure.StyleSheet;
import dev.orrery.scenarios.play.PlayPage;
import dev.orrery.scenarios.version.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The workbench: scripts, styles, lessons and the compiled program in one HTML file. The program's JavaScript form gets a file of its own, which
 * only browsers without WebAssembly GC load.
 */
public final class PagePacker {
    private static final String PAGE = "play/page/";

    private PagePacker() {}

    /** Writes the page, and the script for old browsers. The page has one place left, {@code {{page}}}, for the scenario to begin with. */
    public static void pack(CompiledEngine engine, Path folder) throws IOException {
        String script = Bundle.scripts(PAGE + "scripts.txt");
        String hash =
                Base64.getEncoder().encodeToString(Bundle.sha256().digest(script.getBytes(StandardCharsets.UTF_8)));
        Map<String, String> parts = Map.of(
                "policy", CompiledEngine.policy() + " 'sha256-" + hash + "'",
                "style", StyleSheet.text() + Bundle.text("reports/page/page.css") + Bundle.text(PAGE + "play.css"),
                "version", Version.current().stamp(),
                "lessons", lessons(),
                "engine-scripts", engine.workerScripts(),
                "engine-module", engine.module(),
                "old-browsers", engine.addressForOldBrowsers(),
                "script", script);
        Files.writeString(folder.resolve(PlayPage.OLD_BROWSERS), engine.forOldBrowsers());
        Files.writeString(folder.resolve("play.html"), Bundle.fill(PAGE + "play.html", parts));
    }

    static List<String> lessonNames() {
        return Bundle.text(PAGE + "lessons/index.txt").lines().toList();
    }

    static String lesson(String name) {
        return Bundle.text(PAGE + "lessons/" + name + ".yaml");
    }

    /** Returns the lessons as one text, each after a line with its name. */
    private static String lessons() {
        return lessonNames().stream()
                .map(name -> "=== " + name + "\n" + lesson(name))
                .collect(Collectors.joining());
    }
}
