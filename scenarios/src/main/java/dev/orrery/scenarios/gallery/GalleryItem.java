package dev.orrery.scenarios.gallery;

import java.util.List;

/**
 * A picture of the gallery, and the command that creates it.
 *
 * @param name the name of its files: {@code latency.png} and {@code latency-dark.png}
 * @param scenario the scenario or study to run
 * @param file the picture in the run's folder, without its extension; empty for a screenshot of the viewer
 */
public record GalleryItem(String name, String scenario, String seed, String file) {

    /** All pictures. */
    public static final List<GalleryItem> ALL = List.of(
            new GalleryItem("viewer", "bugs/raft-vote-without-log-check-shrunk", "0x1", ""),
            new GalleryItem("timeline", "raft-leader-isolated", "0x2A", "charts/timeline"),
            new GalleryItem("latency", "raft-leader-isolated", "0x2A", "charts/latency"),
            new GalleryItem("lease", "locks/kubernetes-lease", "0x1", "charts/timeline"),
            new GalleryItem("vnodes", "vnode-sweep", "0x1", "shares"),
            new GalleryItem("dilemma", "vnode-dilemma", "0x1", "risks"));

    /** Returns the arguments of the command. */
    List<String> words() {
        return List.of("run", scenario, "--seed", seed);
    }

    boolean isViewer() {
        return file.isEmpty();
    }
}
