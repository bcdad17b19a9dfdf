package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.options.SchedulerOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.RunOutput;
import dev.orrery.scenarios.compare.SystemComparison;
import dev.orrery.scenarios.compare.SystemResult;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.PctEstimates;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.random.Seed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code orrery run --system A,B}: the same scenario with the same seed on several systems, and a page that compares them.
 *
 * @param run the way in which each of them runs
 * @param systems the names of the systems
 * @param text the text of the scenario
 * @param overrides values that are set in it
 */
record SystemComparisonRun(
        SingleRun run, SchedulerOptions scheduler, List<String> systems, ScenarioText text, Overrides overrides) {

    /** Runs the scenario on each system; returns the first exit code other than 0. */
    int run(ScenarioArgument argument, Seed seed) throws FolderException {
        List<ScenarioArgument> arguments =
                systems.stream().map(system -> text.parse(system, overrides)).toList();
        List<SystemResult> results = new ArrayList<>();
        int exitCode = ExitCode.OK;
        try (Interruption interruption = Interruption.watch()) {
            for (ScenarioArgument onSystem : arguments) {
                ScenarioArgument ordered = scheduler.apply(
                        onSystem, subject -> PctEstimates.events(subject, seed, interruption.progress()));
                if (interruption.isRequested()) {
                    break;
                }
                FinishedRun finished = runOnSystem(ordered, seed, interruption);
                if (finished == null) {
                    return ExitCode.NOT_DETERMINISTIC;
                }
                results.add(SystemResult.of(finished));
                exitCode =
                        exitCode == ExitCode.OK ? ExitCode.of(finished.result().outcome()) : exitCode;
            }
            if (interruption.isRequested()) {
                return ExitCode.INTERRUPTED;
            }
        }
        compare(argument, seed, new SystemComparison(argument.subject().scenario(), seed, results));
        return exitCode;
    }

    /** Runs the scenario on one system; returns null if it is not deterministic, which has been reported. */
    private @Nullable FinishedRun runOnSystem(ScenarioArgument argument, Seed seed, Interruption interruption)
            throws FolderException {
        RunOutput output = new RunOutput(run.output());
        Path path = RunFolder.path(run.base(), argument.folder(), seed);
        Reproduction reproduction = argument.reproduction(path, seed, run.options());
        output.begin(argument.subject(), seed);
        try (RunFolder folder = run.begin(argument, seed)) {
            FinishedRun finished = run.run(argument.subject(), seed, folder, reproduction, interruption);
            if (!run.output().json()) {
                output.end(argument.subject(), finished, folder, reproduction);
            }
            return finished;
        } catch (NotDeterministicException different) {
            output.notDeterministic(different, reproduction);
            return null;
        }
    }

    private void compare(ScenarioArgument argument, Seed seed, SystemComparison comparison) throws FolderException {
        List<String> options = new ArrayList<>(List.of(ScenarioArgument.SYSTEM, String.join(",", systems)));
        options.addAll(run.options());
        String reproduce =
                argument.reproductions(run.base(), options).apply(seed).anywhere();
        String name = argument.folder() + "-on-" + String.join("-and-", systems);
        Path page = comparison.write(run.base(), name, reproduce);
        CommandOutput output = run.output();
        if (output.json()) {
            output.printDocument(comparison.json());
        } else {
            output.print(comparison.table());
            output.printField("report", page.toString());
        }
    }
}
