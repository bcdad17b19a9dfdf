package dev.orrery.scenarios.regression;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A folder of saved cases, with one scenario per {@code .yaml} file. */
public final class Corpus {
    private static final String YAML = ".yaml";

    private final Path folder;

    /**
     * Creates a corpus.
     *
     * @param folder the folder; created when the first case is saved
     */
    public Corpus(Path folder) {
        this.folder = folder;
    }

    /**
     * Shrinks a failing run and saves its minimal case. This replaces a case with the same scenario, signature and
     * seed; a case with another seed is kept.
     *
     * @param maxRuns the maximum number of runs
     * @param progress receives the number of runs; if it cancels, the smallest case so far is saved
     * @return the file; empty if the run does not fail
     * @throws java.util.concurrent.CancellationException if the progress cancels before there is a case
     * @throws FolderException if the file cannot be written
     */
    public Optional<Path> save(Subject subject, Seed seed, int maxRuns, Progress progress) throws FolderException {
        Optional<ShrinkResult> shrunk = Shrinker.shrink(subject, seed, maxRuns, progress);
        if (shrunk.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(save(shrunk.get(), subject.scenario().name()));
    }

    /**
     * Saves a minimal case.
     *
     * @param scenario the name of the original scenario
     * @throws FolderException if the file cannot be written
     */
    public Path save(ShrinkResult shrunk, String scenario) throws FolderException {
        String name = String.join(
                "-", scenario, shrunk.signature().check(), shrunk.originalSeed().brief(), hash(shrunk.signature()));
        // A threshold such as messages/op must not become a subdirectory.
        Path file = folder.resolve(name.replaceAll("[/ ]", "-") + YAML);
        OutputFile.write(file, OutputKind.CORPUS, SavedCase.text(shrunk, file));
        return file;
    }

    /** Returns six digits that distinguish failures of the same check and seed. */
    private static String hash(Signature signature) {
        return String.format(Locale.ROOT, "%06x", Mix.hash(signature.shape()) >>> 40);
    }

    /** Returns the file of a case with a signature, so that the failure need not be shrunk and saved again. */
    public Optional<Path> find(Signature signature) throws IOException {
        for (Path file : files()) {
            if (savedIn(file)
                    .filter(saved -> saved.signature().matches(signature) || isReworded(saved, signature))
                    .isPresent()) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    /**
     * Continues to shrink a case whose shrinking stopped early, and replaces its file.
     *
     * @return false if the case is minimal already, no longer fails in the same way, or was copied or edited, so that it is the user's file
     * @throws java.util.concurrent.CancellationException if the progress cancels the first run
     */
    public static boolean finish(Path file, int maxRuns, Progress progress) throws IOException, FolderException {
        SavedCase saved = savedIn(file).orElse(null);
        Subject subject = saved == null ? null : saved.subject();
        if (saved == null || subject == null || SavedCase.isMinimal(subject.text())) {
            return false;
        }
        try {
            OutputFile.check(file, OutputKind.CORPUS);
        } catch (FolderException ofTheUser) {
            return false;
        }
        Optional<ShrinkResult> shrunk = Shrinker.shrink(subject, saved.seed(), maxRuns, progress)
                .filter(result -> result.signature().matches(saved.signature()));
        if (shrunk.isPresent()) {
            OutputFile.write(file, OutputKind.CORPUS, SavedCase.text(shrunk.get(), file));
        }
        return shrunk.isPresent();
    }

    private static Optional<SavedCase> savedIn(Path file) throws IOException {
        try {
            return Optional.of(read(file));
        } catch (InvalidCaseException otherFile) {
            return Optional.empty();
        }
    }

    /** Returns whether a case from another version now fails with a signature. That version may have worded the failure differently. */
    private static boolean isReworded(SavedCase saved, Signature signature) {
        Subject subject = saved.subject();
        return subject != null
                && saved.signature().check().equals(signature.check())
                && !saved.version().equals(Version.current().stamp())
                && Signature.all(
                                Runs.run(subject, saved.seed(), RunOptions.LEAN).result())
                        .anyMatch(signature::matches);
    }

    /** Returns whether a file has the name of a scenario. */
    public static boolean isYaml(Path file) {
        return file.toString().matches("(?is).*\\.ya?ml");
    }

    /** Returns the files of the cases, ordered by name. */
    public List<Path> files() throws IOException {
        return entries(Corpus::isYaml);
    }

    private List<Path> entries(Predicate<Path> isWanted) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> {
                        String name = String.valueOf(file.getFileName());
                        return isWanted.test(file) && !name.startsWith(".");
                    })
                    .sorted()
                    .toList();
        }
    }

    /** Returns the {@link #files}, and the saved cases in all subdirectories that are not hidden. A run directory has no such files. */
    public List<Path> filesAtAnyDepth() throws IOException {
        if (!Files.isDirectory(folder)
                || Files.exists(folder.resolve(RunFolder.RESULT))
                || Files.exists(folder.resolve(RunFolder.TRACE))) {
            return List.of();
        }
        List<Path> found = new ArrayList<>(files());
        for (Path directory : entries(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))) {
            for (Path file : new Corpus(directory).filesAtAnyDepth()) {
                if (SavedCase.isMeantAsCase(TextFile.read(file))) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    /**
     * Reads a case.
     *
     * @throws InvalidCaseException if the file is not a saved case
     * @throws IOException if the file cannot be read
     */
    public static SavedCase read(Path file) throws IOException, InvalidCaseException {
        return SavedCase.read(file.toString(), TextFile.read(file));
    }
}
