package dev.orrery.scenarios.output;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The output directory of one run. Files are written to a temporary directory, and are moved into place when all are complete. Until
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

    /** The names of a run's files, without its charts and its shrunk case. */
    static final List<String> FILES = List.of(
            RESULT,
            EXPLANATION,
            STUDY,
            HISTORY,
            LOG,
            SCENARIO,
            PLAN,
            PROGRAM_HASH,
            TRACE,
            KeyStepsFile.NAME,
            REPORT,
            Fingerprint.MOUNTS,
            Fingerprint.CLASSES);

    private final Path base;
    private final String scenario;
    private final Path path;
    private final Draft draft;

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
    public interface Text {
        /** Writes the whole content; the caller closes the writer. */
        void writeTo(Writer out) throws IOException;
    }

    /** The content of a binary file. */
    @FunctionalInterface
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
            if (isOfAnother) {
                folder.draft.check(List.of(SCENARIO));
                folder.setShrunkAside();
            }
        } catch (FolderException failed) {
            folder.close();
            throw failed;
        }
        return folder;
    }

    private static boolean holdsAnother(Path file, String text) throws FolderException {
        try {
            return Files.exists(file)
                    && !Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchFileException beingReplaced) {
            return false;
        } catch (IOException failed) {
            throw FolderException.of("read", file, failed);
        }
    }

    private void setShrunkAside() throws FolderException {
        if (Files.notExists(path.resolve(SHRUNK))) {
            return;
        }
        int number = 1;
        while (Files.exists(path.resolve(aside(number)))) {
            number++;
        }
        draft.writeBytes(aside(number), out -> out.write(Files.readAllBytes(path.resolve(SHRUNK))));
        draft.remove(SHRUNK);
        draft.remove(SHRINKING);
        notices.add("the shrunk case of a different scenario with the same name was renamed to "
                + path.resolve(aside(number)));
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
        Draft draft = Draft.begin(path, OutputKind.RUN);
        try {
            draft.check(List.of(RESULT, STUDY, HISTORY, TRACE, REPORT));
        } catch (FolderException rejected) {
            draft.close();
            throw rejected;
        }
        return new RunFolder(base, scenario, path, draft);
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

    /** Returns the directory that contains this run's shrunk case, if there is one. */
    Path shrunkDirectory() {
        return replacesAnother || Files.notExists(path.resolve(SHRUNK)) ? unfinished() : path;
    }

    public void note(String notice) {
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
        draft.writeText(name, text);
    }

    /**
     * Writes a file atomically, so that an error never leaves a partial file.
     *
     * @throws FolderException if a file cannot be written
     */
    public void writeBytes(String name, Bytes bytes) throws FolderException {
        draft.writeBytes(name, bytes);
    }

    /**
     * Opens a file that is written incrementally.
     *
     * @throws FolderException if the file cannot be created
     */
    public NewFile open(String name) throws FolderException {
        return NewFile.begin(unfinished().resolve(name), path.resolve(name));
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
        draft.replaceResult();
        finished = true;
        if (replacesAnother) {
            notices.add("replaced a run of a different scenario with the same name; use --set to keep both");
        }
    }

    /** Points the links named {@value #LATEST} to the finished directory, or adds a notice if that fails. */
    public void link() {
        link(base.resolve(scenario));
        link(base);
    }

    private void link(Path parent) {
        try {
            LatestRun.point(parent, path);
        } catch (FolderException failed) {
            notices.add(String.valueOf(failed.getMessage()));
        }
    }

    /** Deletes the temporary directory, unless it has been moved to its final path. */
    @Override
    public void close() {
        draft.close();
    }

    /** A file that appears under its final name only when it is complete. It replaces any file with that name. */
    public static final class NewFile implements AutoCloseable {
        private final OutputFile file;

        private NewFile(OutputFile file) {
            this.file = file;
        }

        /**
         * Creates a temporary file next to the target.
         *
         * @throws FolderException if the file cannot be created
         */
        public static NewFile begin(Path target) throws FolderException {
            return begin(target, target);
        }

        /** Creates a temporary file; errors name the path {@code shown}. */
        private static NewFile begin(Path target, Path shown) throws FolderException {
            try {
                return new NewFile(OutputFile.begin(target, OutputKind.FORCED));
            } catch (IOException failed) {
                throw FolderException.of("write", shown, failed);
            }
        }

        /** Returns the stream to write to. */
        public OutputStream out() {
            return file.out();
        }

        /** Closes the file and moves it to its final name. */
        public void keep() throws IOException {
            try {
                file.commit();
            } catch (FolderException failed) {
                throw new IOException(failed.getMessage(), failed);
            }
        }

        /** Deletes the temporary file, unless {@link #keep} has moved it. */
        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
