package dev.orrery.supervisor;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/** The files of a project that count as its content. Orrery's output and Git's directory do not, because they change between a run and its replay. */
final class MountedFiles {
    /** The list of the files that Orrery wrote in a directory. Each line ends with a tab and a name. */
    private static final String MANIFEST = ".orrery-files";

    /** The files that a manifest may lack: the pointer to the newest run, and a copied JUnit report or state for {@code --resume}. */
    private static final Pattern SINGLE_FILE = Pattern.compile("latest|part.*\\.json|.*\\.xml");

    private static final Pattern HEADER =
            Pattern.compile("orrery-latest: |\\{\\s*\"format\": ?\"orrery-|<\\?xml.*\\R<testsuite name=\"orrery ");
    private static final int HEADER_BYTES = 80;

    private static final Pattern BOOKKEEPING = Pattern.compile("\\.orrery-.*|\\..+\\.draft-\\d+-\\d+");
    private static final String GIT = ".git";

    /** Directories below this depth have one checksum for all their files, so that the list stays short. */
    private static final int LISTED_DEPTH = 3;

    private MountedFiles() {}

    /** Returns the entries of a mounted directory that programs must not see. */
    static List<Path> hiddenIn(Path mount) {
        List<Path> hidden = new ArrayList<>(entries(mount));
        hidden.removeAll(content(mount));
        // A sweep may create this directory while a program runs.
        Path runs = Path.of("runs").toAbsolutePath();
        if (runs.startsWith(mount) && content(runs).isEmpty() && !Files.isRegularFile(runs)) {
            hidden.add(runs);
        }
        return hidden;
    }

    /** Returns the entries of a directory that are not output, and do not consist of output. */
    private static List<Path> content(Path directory) {
        String manifest = manifest(directory);
        return entries(directory).stream()
                .filter(entry -> !entry.endsWith(GIT) && !isOutput(entry, manifest))
                .toList();
    }

    private static boolean isOutput(Path entry, String manifest) {
        String name = String.valueOf(entry.getFileName());
        if (BOOKKEEPING.matcher(name).matches()
                || manifest.contains("\t" + name + "\n")
                || manifest.contains("\t" + name + "/")) {
            return true;
        }
        if (Files.isSymbolicLink(entry)) {
            return name.equals("latest") && (Files.notExists(entry) || Files.exists(entry.resolve(MANIFEST)));
        }
        if (SINGLE_FILE.matcher(name).matches() && Files.isRegularFile(entry)) {
            return hasHeader(entry);
        }
        List<Path> inner = entries(entry);
        String own = inner.isEmpty() ? "" : manifest(entry);
        return !inner.isEmpty() && inner.stream().allMatch(each -> isOutput(each, own));
    }

    private static boolean hasHeader(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return HEADER.matcher(new String(in.readNBytes(HEADER_BYTES), StandardCharsets.UTF_8))
                    .lookingAt();
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static String manifest(Path directory) {
        try {
            return Files.readString(directory.resolve(MANIFEST));
        } catch (IOException none) {
            return "";
        }
    }

    /** Returns the sorted entries of a directory; empty for anything that cannot be listed. */
    static List<Path> entries(Path directory) {
        String[] names = directory.toFile().list();
        return names == null
                ? List.of()
                : Stream.of(names).sorted().map(directory::resolve).toList();
    }

    /** Returns the checksums of files and directories, by their paths relative to the project directory. */
    static SortedMap<String, String> checksums(List<Path> mounts, Path project) {
        SortedMap<String, String> checksums = new TreeMap<>();
        mounts.stream().flatMap(mount -> listed(mount, 0)).forEach(path -> {
            CRC32 checksum = new CRC32();
            add(path, checksum);
            checksums.put(project.relativize(path).toString(), Long.toHexString(checksum.getValue()));
        });
        return checksums;
    }

    private static Stream<Path> listed(Path path, int depth) {
        if (depth < LISTED_DEPTH && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return content(path).stream().flatMap(entry -> listed(entry, depth + 1));
        }
        return isRedirection(path) ? Stream.empty() : Stream.of(path);
    }

    /** Returns whether this process writes its standard output or its standard error to a file. */
    private static boolean isRedirection(Path file) {
        try {
            return Files.isSameFile(file, Path.of("/proc/self/fd/1"))
                    || Files.isSameFile(file, Path.of("/proc/self/fd/2"));
        } catch (IOException closed) {
            return false;
        }
    }

    private static void add(Path path, CRC32 checksum) {
        checksum.update((path.getFileName() + "/").getBytes(StandardCharsets.UTF_8));
        try {
            if (Files.isSymbolicLink(path)) {
                checksum.update(Files.readSymbolicLink(path).toString().getBytes(StandardCharsets.UTF_8));
            } else if (Files.isRegularFile(path)) {
                Files.copy(path, new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
            } else {
                content(path).forEach(entry -> add(entry, checksum));
            }
        } catch (IOException unreadable) {
            // A program cannot read the file either, so only its name counts.
        }
    }
}
