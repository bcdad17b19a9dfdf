package dev.orrery.scenarios.sweep;

import dev.orrery.reports.Report;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.regression.Corpus;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.replay.TracedRun;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * Writes folders for the failures of a sweep: a few runs of each of the most frequent signatures are repeated, this time with
 * all files of a run.
 *
 * @param argument the scenario
 * @param base the folder of all runs
 * @param progress cancelled when the command is interrupted; no folder is replaced after that
 */
public record FailureFolders(ScenarioArgument argument, Path base, Progress progress) {
    /** The maximum number of signatures with folders. */
    private static final int MAX_SIGNATURES = 10;

    /**
     * Writes the folders.
     *
     * @return the paths of the folders
     * @throws FolderException if a folder cannot be written
     * @throws NotDeterministicException if a repeated run differs from that of the sweep
     */
    public List<Path> write(Summary summary) throws FolderException, NotDeterministicException {
        List<Path> written = new ArrayList<>();
        for (Group group : stored(summary)) {
            for (long seed : group.examples()) {
                if (!progress.isCancelled()) {
                    write(new Seed(seed), group).ifPresent(written::add);
                }
            }
        }
        return written;
    }

    /** Returns the groups whose examples get a run directory. */
    public static List<Group> stored(Summary summary) {
        return summary.failures().stream()
                .limit(summary.ending() == Ending.INTERRUPTED ? 0 : MAX_SIGNATURES)
                .filter(group -> !group.signature().isCrash())
                .toList();
    }

    /** Writes the folder of a seed; returns empty if the command is interrupted before the run has failed again. */
    private Optional<Path> write(Seed seed, Group group) throws FolderException, NotDeterministicException {
        Signature signature = group.signature();
        try (RunFolder folder = RunFolder.begin(
                base, argument.folder(), seed, argument.subject().text())) {
            RunOptions options = RunOptions.DEFAULT.progress(progress);
            FinishedRun run = repeat(new TracedRun(argument.subject(), seed, options, folder), seed);
            boolean same = Signature.of(run.result()).filter(signature::matches).isPresent();
            if (progress.isCancelled()) {
                return Optional.empty();
            }
            if (!same) {
                throw new NotDeterministicException("seed " + seed.brief() + " failed in the sweep with " + signature
                        + ", but not when it was replayed");
            }
            if (seed.value() == group.shortest()
                    && run.brokenChecks().isEmpty()
                    && run.result().extent().events() != group.events()) {
                throw new NotDeterministicException("seed " + seed.brief() + " had " + group.events()
                        + " events in the sweep, but " + run.result().extent().events() + " when it was replayed");
            }
            save(run, folder, seed);
            folder.link();
            return Optional.of(folder.path());
        }
    }

    /** Writes the runs of the worst seeds into the directory of the sweep, where they replace none of the user's runs. */
    public void writeWorst(Summary summary, SweepFolder sweep) throws FolderException, NotDeterministicException {
        Path directory = sweep.path();
        for (long worst : summary.worstSeeds()) {
            Seed seed = new Seed(worst);
            try (RunFolder folder = RunFolder.begin(
                    directory.resolveSibling(""),
                    String.valueOf(directory.getFileName()),
                    seed,
                    argument.subject().text())) {
                RunOptions options = RunOptions.DEFAULT.progress(progress);
                FinishedRun run = new TracedRun(argument.subject(), seed, options, folder).ifItFails();
                if (!progress.isCancelled()) {
                    save(run, folder, seed);
                }
            }
        }
    }

    private void save(FinishedRun run, RunFolder folder, Seed seed) throws FolderException {
        Reproduction command = argument.reproduction(folder.path(), seed, List.of());
        Report.writePage(
                folder, SavedRun.save(folder, argument.subject(), run, command.anywhere(), command.arguments()));
        folder.finish();
    }

    private static FinishedRun repeat(TracedRun run, Seed seed) throws FolderException, NotDeterministicException {
        try {
            return run.againIfItFails();
        } catch (NotDeterministicException different) {
            throw new NotDeterministicException("seed " + seed.brief() + ": " + different.getMessage());
        }
    }

    /**
     * Shrinks the shortest run of each failure, and saves it as a case unless the directory has a case that fails in the same way.
     * If the shrinking of that case stopped early, it continues.
     *
     * @param saved receives each new or changed file
     * @param notes receives a sentence for each failure that already has a case
     */
    public void saveCases(Summary summary, Path directory, Consumer<Path> saved, Consumer<String> notes)
            throws FolderException {
        Corpus cases = new Corpus(directory);
        try {
            for (Group failure : summary.failures()) {
                if (progress.isCancelled() || failure.signature().isCrash()) {
                    continue;
                }
                Optional<Path> known = cases.find(failure.signature());
                if (known.isEmpty()) {
                    cases.save(argument.subject(), new Seed(failure.shortest()), Shrinker.DEFAULT_MAX_RUNS, progress)
                            .ifPresent(saved);
                } else if (Corpus.finish(known.get(), Shrinker.DEFAULT_MAX_RUNS, progress)) {
                    saved.accept(known.get());
                } else {
                    notes.accept("no case was saved for " + failure.signature().check() + ", because " + directory
                            + " has one that fails in the same way");
                }
            }
        } catch (CancellationException interrupted) {
            // The cases so far are saved, and the sweep reports the interruption.
        } catch (IOException failed) {
            throw FolderException.of("save a failure in", directory, failed);
        }
    }
}
