package dev.orrery.algorithms.file.tree;

import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The paths of the files of descriptors, found in a history. */
final class DescriptorPaths {
    /** The number of paths above which the file of a descriptor counts as unknown. */
    private static final int MAX_PATHS = 16;

    private DescriptorPaths() {}

    /** Returns by descriptor the paths with which it was opened, and those to which its file may have been renamed, each with a slash at its end. */
    static Map<Object, List<String>> of(List<Operation> history) {
        Map<Object, List<String>> files = new LinkedHashMap<>();
        List<Operation> renames = new ArrayList<>();
        for (Operation operation : history) {
            boolean isOpened = operation.f().equals("open") && operation.outcome() == Outcome.OK;
            if (isOpened && operation.output() != null && !(operation.output() instanceof Keyword)) {
                files.computeIfAbsent(operation.output(), descriptor -> new ArrayList<>())
                        .add(FilesModel.plain(FilesModel.target(operation)));
            } else if (operation.f().equals("rename") && !(operation.output() instanceof Keyword)) {
                renames.add(operation);
            }
        }
        files.values().forEach(paths -> addRenamed(paths, renames));
        files.values().removeIf(paths -> paths.size() > MAX_PATHS);
        return files;
    }

    private static void addRenamed(List<String> paths, List<Operation> renames) {
        for (int i = 0; i < paths.size() && paths.size() <= MAX_PATHS; i++) {
            for (Operation rename : renames) {
                String from = FilesModel.plain(FilesModel.part(rename, 0));
                String renamed = paths.get(i).startsWith(from)
                        ? FilesModel.plain(FilesModel.part(rename, 1))
                                + paths.get(i).substring(from.length())
                        : paths.get(i);
                if (!paths.contains(renamed)) {
                    paths.add(renamed);
                }
            }
        }
    }
}
