package dev.orrery.scenarios.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The project directory of a stored run with services. The run records an absolute path, but may since have moved to another checkout. */
public final class RunProject {
    private RunProject() {}

    /**
     * Returns the project that a run lies in: the nearest directory around it that has most of the mounted files. The end of the recorded
     * path may lead from there to the project, as in a repository with several projects. Without a match, the recorded path stays.
     */
    public static Path find(Path run, Path recorded) throws IOException {
        List<String> files = Fingerprint.readList(run.resolve(Fingerprint.MOUNTS)).keySet().stream()
                .filter(file -> !file.startsWith(".."))
                .toList();
        if (files.isEmpty()) {
            return Files.isDirectory(recorded) ? recorded : run.toRealPath();
        }
        for (Path around = run.toRealPath().getParent(); around != null; around = around.getParent()) {
            for (int skipped = 0; skipped <= recorded.getNameCount(); skipped++) {
                Path project = skipped == recorded.getNameCount()
                        ? around
                        : around.resolve(recorded.subpath(skipped, recorded.getNameCount()));
                if ((project.equals(recorded) && Files.isDirectory(project))
                        || 2
                                        * files.stream()
                                                .map(project::resolve)
                                                .filter(Files::exists)
                                                .count()
                                > files.size()) {
                    return project;
                }
            }
        }
        return recorded;
    }
}
