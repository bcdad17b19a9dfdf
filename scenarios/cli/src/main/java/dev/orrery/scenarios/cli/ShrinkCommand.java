package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.cli.options.SchedulerOptions;
import dev.orrery.scenarios.cli.options.ShrinkBudget;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.ShrinkSummary;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.regression.ShrunkCase;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.scenarios.source.RunArgument;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery shrink RUN}: finds the smallest scenario that fails in the same way. */
@Command(
        name = "shrink",
        description = {
            "Shrinks a failing run to a minimal case.",
            "",
            "Reduces the duration, servers, clients, operations, faults and their targets, network randomness, keys"
                    + " and options, as long as the same check fails in the same way.",
            "Writes a scenario that fails with a fixed seed and an explicit fault plan. If the failure depends on a"
                    + " large number of random choices, shorter runs with other seeds are tried. The result depends"
                    + " only on the scenario, the seed and the run budget. Shrinking it again changes nothing."
        },
        exitCodeList = {
            " 0:shrunk, or already minimal",
            " 2:the command line or the scenario is invalid, or a file cannot be written",
            " 3:the run does not fail, so there is nothing to shrink",
            "130:interrupted; the smallest case so far is written, unless its run takes too long"
        },
        footer = {
            "%nExamples:%n",
            "  orrery shrink runs/latest",
            "  orrery shrink bugs/raft-vote-without-log-check --seed 1 --out small.yaml",
            "  orrery shrink my-scenario.yaml --seed 0x5EED --budget 60s"
        })
final class ShrinkCommand extends Subcommand {

    @Parameters(
            paramLabel = "RUN|SCENARIO",
            description = "A run directory, a scenario file, or the name of a bundled scenario.")
    private String word = "";

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of the run. Default: the seed in the run directory or the scenario.")
    private @Nullable Seed seed;

    @Option(
            names = "--budget",
            paramLabel = "RUNS|TIME",
            description = "The budget: a number of runs, such as 500, or a time, such as 60s. With a time, the result"
                    + " depends on the machine. Default: 5000 runs. Most failures need a few hundred.")
    private ShrinkBudget budget = ShrinkBudget.USUAL;

    @Option(
            names = "--out",
            paramLabel = "FILE|DIR",
            description = "The output file. Default: shrunk.yaml in the run directory.")
    private @Nullable Path out;

    @Option(names = "--json", description = "Print the result as JSON instead of text.")
    private boolean json;

    @Mixin
    private OverrideOption override = new OverrideOption();

    @Mixin
    private SchedulerOptions scheduler = new SchedulerOptions();

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws FolderException {
        RunArgument argument = scheduler.apply(override.run(word, seed));
        Path file = target(argument);
        OutputFile.check(file, OutputKind.CASE);
        CommandOutput output = outputOptions.of(json);
        try (Interruption interruption = Interruption.watch()) {
            ProgressDisplay display = new ProgressDisplay(output.err(), !output.isDetailed(), Terminal.isError());
            Progress progress = interruption.cancelling(display.ofSearch("runs"));
            Optional<ShrinkResult> shrunk;
            try (display) {
                shrunk = Shrinker.shrink(
                        argument.subject(),
                        argument.seed(),
                        budget.runs(),
                        progress,
                        budget.begin(),
                        display::showReduction);
            } catch (CancellationException interrupted) {
                report("interrupted before a smaller case was confirmed, so nothing was written");
                return ExitCode.INTERRUPTED;
            }
            String name = argument.subject().scenario().name();
            if (shrunk.isEmpty()) {
                report("nothing to shrink: " + name + " with seed "
                        + argument.seed().brief() + " does not fail");
                return ExitCode.INCONCLUSIVE;
            }

            ShrunkCase found = new ShrunkCase(name, shrunk.get(), file);
            boolean isSaved = found.save(/* inRun= */ out == null);
            ShrinkSummary summary = new ShrinkSummary(name, shrunk.get(), file);
            output.print(
                    json ? List.of(found.json()) : summary.lines(argument.seed(), output.symbols(), output.quiet()));
            if (!isSaved) {
                output.report("this search stopped early, so " + file
                        + " still contains the smaller case from an earlier" + " search");
            }
            return ExitCode.of(Verdict.PASS, interruption.isRequested());
        }
    }

    private Path target(RunArgument argument) {
        if (out != null) {
            return Files.isDirectory(out) ? out.resolve(argument.name().replace('/', '-') + ".yaml") : out;
        }
        Path folder = argument.folder() == null
                ? RunFolder.path(Path.of("runs"), argument.name(), argument.seed())
                : argument.folder();
        return folder.resolve(RunFolder.SHRUNK);
    }
}
