package dev.orrery.scenarios.cli.options;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.folder.MountChecksums;
import dev.orrery.scenarios.folder.ProgramHash;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * A run that is named on the command line: by its folder, or by a scenario and a seed.
 *
 * @param subject the scenario with its text
 * @param seed the seed of the run
 * @param folder the folder of the run; null if the command line names a scenario
 * @param name the name of the run's folder in the folder of all runs: the name of the scenario, with its folder if it is bundled
 */
public record RunArgument(
        Subject subject, Seed seed, @Nullable Path folder, String name) {

    /**
     * Reads the run.
     *
     * @param seed replaces the seed of the run or the scenario; null to keep it
     * @param overrides values that are set in the scenario
     * @return null if the scenario is invalid, which has been reported
     * @throws ParameterException if there is no such run or scenario, the seed is missing, or values of a run are to be changed
     */
    public static @Nullable RunArgument read(
            CommandLine command, String word, @Nullable Seed seed, OverrideOption overrides) {
        Path folder = folder(word);
        if (folder != null && !overrides.isEmpty()) {
            throw new ParameterException(
                    command,
                    Overrides.OPTION + " changes a scenario, but " + word + " is a run: specify "
                            + folder.resolve(RunFolder.SCENARIO) + " and --seed N instead");
        }
        return folder == null ? ofScenario(command, word, seed, overrides) : ofFolder(command, folder, seed);
    }

    private static @Nullable RunArgument ofScenario(
            CommandLine command, String word, @Nullable Seed chosen, OverrideOption overrides) {
        ScenarioArgument argument = ScenarioArgument.read(command, word, overrides);
        if (argument == null) {
            return null;
        }
        Seed seed = Optional.ofNullable(chosen)
                .or(argument.subject().scenario()::seed)
                .orElseThrow(() -> new ParameterException(
                        command, "missing seed for " + word + ": add --seed N, or specify a run directory"));
        return new RunArgument(argument.subject(), seed, null, argument.folder());
    }

    private static @Nullable RunArgument ofFolder(CommandLine command, Path folder, @Nullable Seed chosen) {
        Path scenario = folder.resolve(RunFolder.SCENARIO);
        Path result = folder.resolve(RunFolder.RESULT);
        if (!Files.isRegularFile(scenario) || !Files.isRegularFile(result)) {
            throw new ParameterException(
                    command, folder + " is not a complete run: result.json or scenario.yaml is missing");
        }
        try {
            Subject subject = ScenarioText.parse(command, scenario.toString(), TextFile.read(scenario));
            RunResult recorded = SavedRun.result(folder);
            if (recorded.scheduler().schedule().equals(Schedule.EXHAUSTIVE)) {
                throw new ParameterException(
                        command,
                        folder + " contains the counterexample of an exhaustive search, not a run; see: orrery explain "
                                + folder);
            }
            Seed seed = chosen == null ? recorded.source().seed() : chosen;
            if (subject == null) {
                return null;
            }
            ProgramHash.change(folder, subject.scenario())
                    .ifPresent(change -> command.getErr().println("warning: " + change));
            MountChecksums.change(folder, subject.scenario(), /* withNewFiles= */ false)
                    .ifPresent(change -> command.getErr().println("warning: " + change));
            return new RunArgument(subject, seed, folder, subject.scenario().name());
        } catch (IOException failed) {
            throw new ParameterException(command, "cannot read " + folder + ": " + failed.getMessage(), failed);
        } catch (RunFolderException none) {
            throw new ParameterException(command, String.valueOf(none.getMessage()), none);
        }
    }

    /** Returns the same run with the scheduler of the command line. */
    public RunArgument in(SchedulerOptions scheduler) {
        Subject ordered = scheduler.apply(
                subject,
                inTime -> Runs.run(inTime, seed, RunOptions.LEAN)
                        .result()
                        .extent()
                        .events());
        return new RunArgument(ordered, seed, folder, name);
    }

    private static @Nullable Path folder(String word) {
        try {
            Path path = Path.of(word);
            return Files.isDirectory(path) ? path : null;
        } catch (InvalidPathException none) {
            return null;
        }
    }
}
