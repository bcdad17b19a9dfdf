package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.maelstrom.MaelstromOptions;
import dev.orrery.scenarios.cli.maelstrom.MaelstromScenario;
import dev.orrery.scenarios.cli.options.VersionProvider;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.RunFolder.NewFile;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code orrery maelstrom -w WORKLOAD --bin FILE}: tests a program with the options of Maelstrom. It writes a scenario, and runs that as {@code
 * orrery run} or {@code orrery sweep} do.
 */
@Command(
        name = "maelstrom",
        description = {
            "Tests a server in any language, with Maelstrom's options.",
            "",
            "Your program reads and writes messages as JSON lines, as it does under Maelstrom. It can be a script"
                    + " (for example in Python), a native executable, or a WebAssembly module. For Go, build with"
                    + " 'GOOS=wasip1 GOARCH=wasm go build -o node.wasm .'. The seed reproduces a run, and all other"
                    + " commands accept the scenario that this command writes."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:all checks passed",
            " 1:a check failed, a threshold was missed, or the program violated the protocol",
            " 2:the command line or the program is invalid",
            " 3:inconclusive: no check failed, but one had no verdict",
            " 4:not deterministic: the second run of a script differs"
        },
        footer = {
            "%nExamples:%n",
            "  orrery maelstrom -w echo --bin node.wasm --time-limit 10",
            "  orrery maelstrom -w broadcast --bin node.wasm --node-count 5 --time-limit 20 --rate 10 --nemesis partition",
            "  orrery maelstrom -w broadcast --bin node.py --nemesis partition --seeds 200",
            "  orrery maelstrom -w broadcast --bin node.wasm --latency 100 --threshold 'messages/op < 30'"
        })
final class MaelstromCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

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
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "runs",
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

    @Override
    public Integer call() throws FolderException {
        MaelstromScenario scenario = new MaelstromScenario(test);
        if (seeds != null && (seed != null || open)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--seeds runs many seeds, but " + (open ? "--open" : "--seed")
                            + " is for a single run; remove one of them");
        }
        Path file = out.resolve(scenario.name() + ".yaml");
        NewFile.write(file, scenario.text());
        String[] arguments = command(scenario, file).toArray(String[]::new);
        PrintWriter printed = spec.commandLine().getOut();
        int exitCode = Orrery.commandLine(arguments)
                .setOut(printed)
                .setErr(spec.commandLine().getErr())
                .execute(arguments);
        if (test.isScript()
                && seeds == null
                && !json
                && !quiet
                && (exitCode == ExitCode.OK || exitCode == ExitCode.FAILED)) {
            printed.println(
                    "  replayed    the program is a real process, so it was run twice, and both runs had the same"
                            + " events");
            printed.flush();
        }
        return exitCode;
    }

    /** Returns the command line that runs the scenario. */
    private List<String> command(MaelstromScenario scenario, Path file) {
        List<String> command = new ArrayList<>(List.of(seeds == null ? "run" : "sweep", file.toString()));
        command.addAll(List.of("--out", out.toString()));
        if (json) {
            command.add("--json");
        }
        if (quiet) {
            command.add("--quiet");
        }
        if (seeds != null) {
            command.addAll(List.of("--seeds", seeds));
            return command;
        }
        command.add(test.isScript() ? "--paranoid" : "--trace");
        if (seed != null) {
            command.addAll(List.of("--seed", seed));
        }
        if (scenario.isMeasured() && !quiet) {
            // For the note with messages and latencies.
            command.add("--verbose");
        }
        if (open) {
            command.add("--open");
        }
        return command;
    }
}
