package dev.orrery.scenarios.gallery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.reports.chart.ChartMode;
import dev.orrery.scenarios.cli.CommandLineRun;
import dev.orrery.scenarios.output.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A picture of the gallery, and the command that creates it.
 *
 * @param name the name of its files: {@code latency.png} and {@code latency-dark.png}
 * @param scenario the scenario or study to run
 * @param file the picture in the run's folder, without its extension; empty for a screenshot of the viewer
 */
record GalleryItem(String name, String scenario, String seed, String file) {

    /** All pictures. */
    static final List<GalleryItem> ALL = List.of(
            new GalleryItem("viewer", "bugs/raft-vote-without-log-check-shrunk", "0x1", ""),
            new GalleryItem("timeline", "raft-leader-isolated", "0x2A", "charts/timeline"),
            new GalleryItem("latency", "raft-leader-isolated", "0x2A", "charts/latency"),
            new GalleryItem("lease", "locks/kubernetes-lease", "0x1", "charts/timeline"),
            new GalleryItem("vnodes", "vnode-sweep", "0x1", "shares"),
            new GalleryItem("dilemma", "vnode-dilemma", "0x1", "risks"));

    /** Runs the scenario as a user would, with its charts, and returns its directory. */
    Path run(Path runs) {
        Path folder = runs.resolve(scenario).resolve(seed);
        succeed("run", scenario, "--seed", seed, "--quiet", "--out", runs.toString());
        if (file.startsWith(RunFolder.CHARTS)) {
            succeed("report", folder.toString());
        }
        return folder;
    }

    /** Writes the light and the dark version of the picture, from the directory of its run. */
    void draw(Path folder, Path gallery) throws IOException {
        for (ChartMode mode : ChartMode.values()) {
            Path target = gallery.resolve(mode.file(name));
            if (file.isEmpty()) {
                BrowserScreenshot.takeViewer(folder.resolve(RunFolder.REPORT), mode == ChartMode.DARK, target);
            } else {
                Files.write(target, Files.readAllBytes(folder.resolve(mode.file(file))));
            }
        }
    }

    private static void succeed(String... words) {
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(words);
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }
}
