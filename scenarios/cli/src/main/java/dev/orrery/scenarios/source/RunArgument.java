package dev.orrery.scenarios.source;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A run that is named on the command line: by its folder, or by a scenario and a seed.
 *
 * @param subject the scenario with its text
 * @param seed the seed of the run
 * @param folder the folder of the run; null if the command line names a scenario
 * @param recorded the result in that folder; null if there is no folder
 * @param name the name of the run's folder in the folder of all runs: the name of the scenario, with its folder if it is bundled
 */
public record RunArgument(
        Subject subject,
        Seed seed,
        @Nullable Path folder,
        @Nullable RunResult recorded,
        String name) {

    /**
     * Reads a run directory or a scenario.
     *
     * @param seed replaces the seed of the run or the scenario; null to keep it
     * @throws UsageException if there is no such run or scenario, or the seed is missing
     */
    public static RunArgument read(String word, @Nullable Seed seed) {
        return ScenarioSource.isFolder(word)
                ? ofFolder(Path.of(word), seed)
                : of(ScenarioText.read(word).parse(null, Overrides.NONE), seed);
    }

    /** Returns the run of a scenario with the chosen seed, or else with the scenario's seed. */
    public static RunArgument of(ScenarioArgument argument, @Nullable Seed chosen) {
        Seed seed = Optional.ofNullable(chosen)
                .or(argument.subject().scenario()::seed)
                .orElseThrow(() -> new UsageException(
                        "missing seed for " + argument.word() + ": add --seed N, or specify a run directory"));
        return new RunArgument(argument.subject(), seed, null, null, argument.folder());
    }

    /** Reads the result in a run directory, which needs no system. */
    public static RunResult resultIn(Path folder) {
        if (!Files.isRegularFile(folder.resolve(RunFolder.SCENARIO))
                || !Files.isRegularFile(folder.resolve(RunFolder.RESULT))) {
            throw new UsageException(folder + " is not a complete run: result.json or scenario.yaml is missing");
        }
        try {
            RunResult recorded = SavedRun.result(folder);
            if (recorded.scheduler().schedule().equals(Schedule.EXHAUSTIVE)) {
                throw new UsageException(
                        folder + " contains the counterexample of an exhaustive search, not a run; see: orrery explain "
                                + folder);
            }
            return recorded;
        } catch (IOException failed) {
            throw new UsageException("cannot read " + folder + ": " + failed.getMessage(), failed);
        } catch (RunFolderException none) {
            throw new UsageException(none);
        }
    }

    private static RunArgument ofFolder(Path folder, @Nullable Seed chosen) {
        RunResult recorded = resultIn(folder);
        Path scenario = folder.resolve(RunFolder.SCENARIO);
        try {
            String text = TextFile.read(scenario);
            Subject subject =
                    ScenarioText.parseStored(scenario, text, recorded.source().version());
            Seed seed = chosen == null ? recorded.source().seed() : chosen;
            Fingerprint stored = Fingerprint.read(
                    folder, recorded.source().version(), recorded.source().sha256());
            stored.changes(Fingerprint.of(Subject.of(subject.scenario(), text)).limitedTo(stored))
                    .forEach(change -> Invocation.report("warning: since the run, " + change));
            return new RunArgument(
                    subject, seed, folder, recorded, subject.scenario().name());
        } catch (IOException failed) {
            throw new UsageException("cannot read " + folder + ": " + failed.getMessage(), failed);
        }
    }

    /** Returns whether this is the run that its directory stores, and not another seed or a changed scenario. */
    public boolean isStored() {
        return recorded != null
                && recorded.source().seed().equals(seed)
                && recorded.source().sha256().equals(subject.sha256());
    }

    /** Returns the same run of a changed scenario. */
    public RunArgument with(Subject other) {
        return new RunArgument(other, seed, folder, recorded, name);
    }
}
