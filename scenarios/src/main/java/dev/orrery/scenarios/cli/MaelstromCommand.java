package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.options.MaelstromOptions;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.OutputFile;
import dev.orrery.scenarios.folder.OutputKind;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.maelstrom.MaelstromScenario;
import dev.orrery.scenarios.source.ScenarioSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code orrery maelstrom -w WORKLOAD --bin FILE}: tests a program with the options of Maelstrom. It writes a scenario, and runs that as {@code
 * orrery run} or {@code orrery sweep} do.
 */
@Command(
        name = "maelstrom",
        description = {
            "Tests a server in any language, with Maelstrom's options.",
            "",
            "Your program reads and writes messages as JSON lines, as it does under Maelstrom. On Linux it can be a native"
                    + " executable, for example from 'go build', or a script. Elsewhere, compile it to WebAssembly. The seed reproduces a run, and all other"
                    + " commands accept the scenario that this command writes."
        },
        exitCodeList = {
            " 0:all checks passed",
            " 1:a check failed, a threshold was missed, or the program violated the protocol",
            " 2:the command line or the program is invalid",
            " 3:inconclusive: no check failed, but one had no verdict",
            " 4:not deterministic: with --paranoid, the second run differs"
        },
        footer = {
            "%nExamples:%n",
            "  orrery maelstrom -w echo --bin ~/go/bin/maelstrom-echo --time-limit 10",
            "  orrery maelstrom -w broadcast --bin node --node-count 5 --time-limit 20 --rate 10 --nemesis partition",
            "  orrery maelstrom -w broadcast --bin node.py --nemesis partition --seeds 200",
            "  orrery maelstrom -w broadcast --bin node.wasm --latency 100 --threshold 'msgs-per-op < 30'"
        })
final class MaelstromCommand extends Subcommand {

    @Mixin
    private MaelstromOptions test = new MaelstromOptions();

    @Option(names = "--seed", paramLabel = "SEED", description = "The seed of the run. Default: a random seed.")
    private @Nullable String seed;

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            description = "Run many seeds, such as 200, as 'orrery sweep' does.")
    private @Nullable String seeds;

    @Option(
            names = "--trace",
            description =
                    "Record all messages and log lines. This is the default for a run that fails or has at most 1,000 requests. With --seeds, only the saved failures are recorded.")
    private boolean trace;

    @Option(names = "--resume", description = "With --seeds, resume an interrupted sweep.")
    private boolean resume;

    @Option(
            names = "--paranoid",
            description = "Run twice and compare all events, to check that the seed reproduces your program's run.")
    private boolean paranoid;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory for the scenario and its runs. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs");

    @Option(names = "--open", description = "Open the HTML report in your browser.")
    private boolean open;

    @Option(names = "--json", description = "Print the result as JSON instead of text.")
    private boolean json;

    @Option(
            names = {"-q", "--quiet"},
            description = "Print only the verdict, without progress.")
    private boolean quiet;

    @Option(
            names = {"-v", "--verbose"},
            description = "Print more details, such as each check.")
    private boolean verbose;

    @Override
    int execute() throws FolderException {
        MaelstromScenario scenario = test.scenario();
        if (seeds != null && (seed != null || open || paranoid)) {
            throw new UsageException(
                    "--seeds runs many seeds, but " + (open ? "--open" : paranoid ? "--paranoid" : "--seed")
                            + " is for a single run; remove one of them");
        }
        if (resume && seeds == null) {
            throw new UsageException("--resume continues a sweep; add the same --seeds as before");
        }
        if (trace && seeds != null) {
            report(
                    "warning: with --seeds, only the saved failures have a trace. To trace another run, use --seed SEED --trace.");
        }
        Path file = out.resolve(scenario.name() + ".yaml");
        OutputFile.write(file, OutputKind.CASE, scenario.text());
        String[] arguments = command(file).toArray(String[]::new);
        return ScenarioSource.withText(
                file,
                scenario.text(),
                () -> Orrery.commandLine(arguments)
                        .setOut(out())
                        .setErr(spec.commandLine().getErr())
                        .execute(arguments));
    }

    /** Returns the command line that runs the scenario. */
    private List<String> command(Path file) {
        List<String> command = new ArrayList<>(List.of(seeds == null ? "run" : "sweep", file.toString()));
        command.addAll(List.of("--out", out.toString()));
        if (json) {
            command.add("--json");
        }
        if (quiet) {
            command.add("--quiet");
        }
        if (verbose) {
            command.add("--verbose");
        }
        if (seeds != null) {
            command.addAll(List.of("--seeds", seeds));
            if (resume) {
                command.add("--resume");
            }
            return command;
        }
        if (paranoid) {
            command.add("--paranoid");
        } else if (trace || test.isShort()) {
            command.add("--trace");
        }
        if (seed != null) {
            command.addAll(List.of("--seed", seed));
        }
        if (open) {
            command.add("--open");
        }
        return command;
    }
}
