package dev.orrery.scenarios.folder;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.sim.random.Seed;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;
import tools.jackson.core.JacksonException;

/**
 * The output directory of one run. Files are written to a temporary directory, which is moved to its final path when it is complete. Until
 * then, the directory of a previous run with the same scenario and seed stays intact. The previous run's shrunk case and your own files are
 * preserved.
 *
 * <pre>{@code
 * try (RunFolder folder = RunFolder.begin(Path.of("runs"), "raft-leader-isolated", new Seed(42))) {
 *     folder.write(RunFolder.SCENARIO, out -> out.write(text));
 *     folder.write(RunFolder.RESULT, out -> ...);
 *     folder.finish();
 *     folder.link();
 * }
 * }</pre>
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class RunFolder implements AutoCloseable {
    /** The verdict and the measurements. Of the files from which the HTML report is generated, this one is written last. */
    public static final String RESULT = "result.json";

    /** The history of the clients' operations. */
    public static final String HISTORY = "history.edn";

    /** The output of the programs that the nodes ran. */
    public static final String LOG = "nodes.log";

    /** The text of the scenario. */
    public static final String SCENARIO = "scenario.yaml";

    /** The hash of the servers' program, if the scenario specifies one. */
    public static final String PROGRAM_HASH = "program.sha256";

    /** The scenario with the executed faults instead of the planned faults. */
    public static final String PLAN = "plan.yaml";

    /** The trace of all events, if it was recorded. */
    public static final String TRACE = "trace.jsonl";

    /** The HTML report. */
    public static final String REPORT = "report.html";

    /** The smallest scenario that fails in the same way, written by {@code orrery shrink}. */
    public static final String SHRUNK = "shrunk.yaml";

    /** The sizes of the run before and after shrinking. */
    public static final String SHRINKING = "shrunk.json";

    /** The explanation of the failure, written by {@code orrery explain}. */
    public static final String EXPLANATION = "explanation.json";

    /** The results of a study. */
    public static final String STUDY = "study.json";

    /** The results of a comparison. */
    public static final String COMPARISON = "comparison.json";

    /** The directory that contains the charts. */
    public static final String CHARTS = "charts";

    /** The name of the links to the newest run. */
    public static final String LATEST = "latest";

    /** The files of an earlier run that are deleted even if the later run has no file of the same name. */
    static final Set<String> REPLACED =
            Set.of(RESULT, HISTORY, LOG, SCENARIO, PROGRAM_HASH, PLAN, TRACE, REPORT, EXPLANATION, STUDY, CHARTS);

    private final Path base;
    private final String scenario;
    private final Path path;
    private final Draft draft;
    private final Set<String> replaced = new HashSet<>(REPLACED);
    private final List<String> notices = new ArrayList<>();
    private boolean replacesAnother;
    private boolean finished;

    private RunFolder(Path base, String scenario, Path path, Draft draft) {
        this.base = base;
        this.scenario = scenario;
        this.path = path;
        this.draft = draft;
    }

    /** The content of a text file, in UTF-8. */
    @FunctionalInterface
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Text {
        /** Writes the whole content; the caller closes the writer. */
        void writeTo(Writer out) throws IOException;
    }

    /** The content of a binary file. */
    @FunctionalInterface
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Bytes {
        /** Writes the whole content; the caller closes the stream. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Returns the path of a run directory, which need not exist. */
    public static Path path(Path base, String scenario, Seed seed) {
        return base.resolve(scenario).resolve(seed.brief());
    }

    /**
     * Creates a run directory. A previous run's shrunk case is preserved. If that case belongs to a different scenario with the same name,
     * it is renamed and a notice is added.
     *
     * @param text the text of the scenario
     * @throws FolderException if the directory cannot be created
     */
    public static RunFolder begin(Path base, String scenario, Seed seed, String text) throws FolderException {
        Path earlier = path(base, scenario, seed);
        boolean isOfAnother = holdsAnother(earlier.resolve(SCENARIO), text);
        RunFolder folder = begin(base, scenario, seed);
        folder.replacesAnother = isOfAnother;
        try {
            if (Files.exists(earlier.resolve(SHRUNK))) {
                folder.keepShrunk(earlier, isOfAnother);
            }
        } catch (IOException failed) {
            folder.close();
            throw FolderException.of("keep", earlier.resolve(SHRUNK), failed);
        }
        return folder;
    }

    private static boolean holdsAnother(Path file, String text) throws FolderException {
        try {
            return Files.exists(file)
                    && !Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failed) {
            throw FolderException.of("read", file, failed);
        }
    }

    private void keepShrunk(Path earlier, boolean isOfAnother) throws IOException {
        String name = SHRUNK;
        if (isOfAnother) {
            int number = 1;
            while (Files.exists(earlier.resolve(aside(number)))) {
                number++;
            }
            name = aside(number);
            replaced.addAll(List.of(SHRUNK, SHRINKING));
            notices.add(
                    "the shrunk case of a different scenario with the same name was renamed to " + path.resolve(name));
        } else if (Files.exists(earlier.resolve(SHRINKING))) {
            Files.copy(earlier.resolve(SHRINKING), file(SHRINKING));
        }
        Files.copy(earlier.resolve(SHRUNK), file(name));
    }

    private static String aside(int number) {
        return "shrunk-" + number + ".yaml";
    }

    /**
     * Creates a run directory.
     *
     * @param base the directory that contains all runs
     * @param scenario the name of the scenario; each slash in it creates a subdirectory
     * @throws FolderException if the directory cannot be created
     */
    public static RunFolder begin(Path base, String scenario, Seed seed) throws FolderException {
        Path path = path(base, scenario, seed);
        try {
            if (Files.exists(path) && !Files.isDirectory(path)) {
                throw new FileAlreadyExistsException(path.toString());
            }
            Files.createDirectories(path.toAbsolutePath().getParent());
            return new RunFolder(base, scenario, path, Draft.begin(path));
        } catch (IOException failed) {
            throw FolderException.of("create the directory", path, failed);
        }
    }

    /** Returns the final path of the directory. */
    public Path path() {
        return path;
    }

    /** Returns whether the directory has been moved to its final path. */
    public boolean isFinished() {
        return finished;
    }

    /** Returns the path of the temporary directory. */
    public Path unfinished() {
        return draft.path();
    }

    private Path file(String name) {
        return draft.path().resolve(name);
    }

    void note(String notice) {
        notices.add(notice);
    }

    /** Returns notices for the user about the directory. */
    public List<String> notices() {
        return Collections.unmodifiableList(notices);
    }

    /**
     * Writes a file atomically, so that an error never leaves a partial file.
     *
     * @throws FolderException if a file cannot be written
     */
    public void write(String name, Text text) throws FolderException {
        writeBytes(name, out -> {
            Writer writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
            text.writeTo(writer);
            writer.flush();
        });
    }

    /**
     * Writes a file atomically, so that an error never leaves a partial file.
     *
     * @throws FolderException if a file cannot be written
     */
    public void writeBytes(String name, Bytes bytes) throws FolderException {
        try (NewFile file = open(name)) {
            bytes.writeTo(file.out());
            file.keep();
        } catch (UncheckedIOException | JacksonException failed) {
            throw FolderException.of("write", path.resolve(name), failed);
        } catch (IOException failed) {
            throw FolderException.of("write", path.resolve(name), failed);
        }
    }

    /**
     * Opens a file that is written incrementally.
     *
     * @throws FolderException if the file cannot be created
     */
    public NewFile open(String name) throws FolderException {
        return NewFile.begin(file(name), path.resolve(name));
    }

    /**
     * Moves the directory to its final path and updates the links to it. If this run was interrupted and the previous run was not, the
     * previous run is kept instead and a notice is added.
     *
     * @throws FolderException if the previous run's directory cannot be replaced, in which case it is unchanged
     */
    public void finish(boolean interrupted) throws FolderException {
        if (interrupted && isWhole(path)) {
            notices.add("this run was interrupted, so " + path + " still contains the previous run");
        } else {
            finish();
            link();
        }
    }

    private static boolean isWhole(Path folder) {
        try {
            return !SavedRun.result(folder).outcome().interrupted();
        } catch (RunFolderException | IOException none) {
            return false;
        }
    }

    /**
     * Moves the directory to its final path.
     *
     * @throws FolderException if the previous run's directory cannot be replaced, in which case it is unchanged
     */
    public void finish() throws FolderException {
        try {
            draft.exchange(replaced);
            finished = true;
            if (replacesAnother) {
                notices.add("replaced a run of a different scenario with the same name; use --set to keep both");
            }
        } catch (IOException failed) {
            throw FolderException.of("replace", path, failed);
        }
    }

    /** Points the links named {@value #LATEST} to the finished directory, or adds a notice if that fails. */
    public void link() {
        link(base.resolve(scenario));
        link(base);
    }

    private void link(Path parent) {
        Path link = parent.resolve(LATEST);
        try {
            if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
                notices.add(link + " is not a link, and was not changed");
                return;
            }
            Path fresh = createPart(
                    link,
                    part -> Files.createSymbolicLink(part, absolute(parent).relativize(absolute(path))));
            Files.move(fresh, link, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | UnsupportedOperationException failed) {
            notices.add(link + " does not point here, because this file system does not support links");
        }
    }

    /** An action that creates a file, and fails if the file exists. */
    private interface Creation<T> {
        T create(Path file) throws IOException;
    }

    /** Creates a temporary file next to a target. Threads share a process ID, and so can containers, so the first free name is used. */
    private static <T> T createPart(Path target, Creation<T> creation) throws IOException {
        String prefix =
                "." + target.getFileName() + "." + ProcessHandle.current().pid() + "-";
        for (int number = 0; ; number++) {
            try {
                return creation.create(target.resolveSibling(prefix + number + ".part"));
            } catch (FileAlreadyExistsException takenByAnother) {
                // The next number may be free.
            }
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** Deletes the temporary directory, unless it has been moved to its final path. */
    @Override
    public void close() {
        try {
            draft.close();
        } catch (IOException left) {
            notices.add("cannot delete " + draft.path() + ": " + left.getMessage());
        }
    }

    /** A file that appears under its final name only when it is complete. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public static final class NewFile implements AutoCloseable {
        private final OutputStream out;
        private final Path part;
        private final Path target;
        private boolean isKept;

        private NewFile(OutputStream out, Path part, Path target) {
            this.out = out;
            this.part = part;
            this.target = target;
        }

        /**
         * Creates a temporary file next to the target, whose directory must exist.
         *
         * @throws FolderException if the file cannot be created
         */
        public static NewFile begin(Path target) throws FolderException {
            return begin(target, target);
        }

        /** Creates a temporary file; errors name the path {@code shown}. */
        private static NewFile begin(Path target, Path shown) throws FolderException {
            try {
                return createPart(
                        target,
                        part -> new NewFile(Files.newOutputStream(part, StandardOpenOption.CREATE_NEW), part, target));
            } catch (IOException failed) {
                throw FolderException.of("write", shown, failed);
            }
        }

        /**
         * Writes a text file in UTF-8, and creates its parent directories.
         *
         * @throws FolderException if the file cannot be written; an existing file is left unchanged
         */
        public static void write(Path target, String text) throws FolderException {
            Path folder = target.toAbsolutePath().getParent();
            try {
                // A link to a folder is fine too, but createDirectories would refuse it.
                if (folder != null && Files.notExists(folder)) {
                    Files.createDirectories(folder);
                }
                try (NewFile file = begin(target)) {
                    file.out().write(text.getBytes(StandardCharsets.UTF_8));
                    file.keep();
                }
            } catch (IOException failed) {
                throw FolderException.of("write", target, failed);
            }
        }

        /** Returns the stream to write to. */
        public OutputStream out() {
            return out;
        }

        /** Closes the file and moves it to its final name. */
        public void keep() throws IOException {
            out.close();
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
            isKept = true;
        }

        /** Deletes the temporary file, unless {@link #keep} has moved it. */
        @Override
        public void close() throws IOException {
            try (out) {
                // After the move, another writer may use the temporary name.
                if (!isKept) {
                    Files.deleteIfExists(part);
                }
            }
        }
    }
}
