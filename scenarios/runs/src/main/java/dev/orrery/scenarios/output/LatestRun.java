package dev.orrery.scenarios.output;

import dev.orrery.reports.text.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** The pointer {@code latest} to the newest run: a symbolic link, or a one-line text file where links cannot be created. */
public final class LatestRun {
    private static final String PREFIX = "orrery-latest: ";
    private static final int MAX_BYTES = 4096;

    private LatestRun() {}

    /** Points {@code latest} in a directory to a run below it. */
    static void point(Path parent, Path run) throws FolderException {
        Path link = parent.resolve(RunFolder.LATEST);
        if (Files.exists(link, LinkOption.NOFOLLOW_LINKS)
                && !Files.isSymbolicLink(link)
                && follow(link).equals(link)) {
            throw new FolderException(link + " is not a link, and was not changed");
        }
        Path relative = parent.toAbsolutePath()
                .normalize()
                .relativize(run.toAbsolutePath().normalize());
        try (Draft draft = Draft.begin(parent, OutputKind.FORCED)) {
            if (!link(draft.path().resolve(RunFolder.LATEST), relative)) {
                draft.write(RunFolder.LATEST, PREFIX + relative.toString().replace(File.separatorChar, '/') + "\n");
            }
            draft.commit();
        }
    }

    private static boolean link(Path link, Path target) {
        try {
            // Windows needs a privilege for links, and cannot atomically replace a link to a directory.
            return File.separatorChar == '/' && Files.isSymbolicLink(Files.createSymbolicLink(link, target));
        } catch (IOException | UnsupportedOperationException noLinks) {
            return false;
        }
    }

    /** Follows the text files in a path such as {@code runs/latest/history.edn}. Any other path is returned unchanged. */
    public static Path resolve(Path path) {
        Path parent = path.getParent();
        return follow(parent == null ? path : resolve(parent).resolve(path.getName(path.getNameCount() - 1)));
    }

    private static Path follow(Path file) {
        try {
            if (!file.endsWith(RunFolder.LATEST) || !Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
                return file;
            }
            String text = TextFile.read(file);
            return text.startsWith(PREFIX)
                    ? file.resolveSibling(text.substring(PREFIX.length()).strip())
                    : file;
        } catch (IOException | InvalidPathException otherFile) {
            return file;
        }
    }
}
