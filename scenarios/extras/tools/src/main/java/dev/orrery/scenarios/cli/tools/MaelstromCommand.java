package dev.orrery.scenarios.cli.tools;

import dev.orrery.scenarios.cli.ExitCode;
import dev.orrery.scenarios.cli.Orrery;
import dev.orrery.scenarios.cli.Subcommand;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.maelstrom.MaelstromScenario;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.source.ScenarioSource;
import java.io.PrintWriter;
import java.io.Writer;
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
            "  orrery maelstrom -w broadcast --bin node.wasm --latency 100 --threshold \"msgs-per-op < 30\""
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
                    "Record all messages and log lines. This is the default for a run that fails or has at most 1,000 requests. With --seeds, each seed runs again after the sweep, to write its run directory.")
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
    protected int execute() throws FolderException, ClassNotFoundException {
        // The library's systems are found as services, so nothing else would notice that it is missing.
        Class.forName("dev.orrery.maelstrom.package-info");
        MaelstromScenario scenario = test.scenario();
        if (seeds != null && (seed != null || open || paranoid)) {
            throw new UsageException(
                    "--seeds runs many seeds, but " + (open ? "--open" : paranoid ? "--paranoid" : "--seed")
                            + " is for a single run; remove one of them");
        }
        if (resume && seeds == null) {
            throw new UsageException("--resume continues a sweep; add the same --seeds as before");
        }
        Path file = out.resolve(scenario.name() + ".yaml");
        OutputFile.write(file, OutputKind.CASE, scenario.text());
        return ScenarioSource.withText(file, scenario.text(), () -> run(file));
    }

    private int run(Path file) {
        int result = orrery(out(), command(file).toArray(String[]::new));
        if (!trace || seeds == null || !isVerdict(result)) {
            return result;
        }
        SeedRange range = SeedRange.parse(seeds);
        if (!quiet) {
            report("tracing the seeds " + range + " into " + out);
        }
        PrintWriter hidden = new PrintWriter(Writer.nullWriter());
        for (long i = 0; i < range.count(); i++) {
            String each = "0x" + Long.toHexString(range.first() + i);
            int traced = orrery(
                    hidden, "run", file.toString(), "--seed", each, "--out", out.toString(), "--trace", "--quiet");
            if (!isVerdict(traced)) {
                return traced;
            }
        }
        return result;
    }

    private static boolean isVerdict(int exitCode) {
        return exitCode == ExitCode.OK || exitCode == ExitCode.FAILED || exitCode == ExitCode.INCONCLUSIVE;
    }

    private int orrery(PrintWriter output, String... arguments) {
        return Orrery.execute(arguments, output, spec.commandLine().getErr());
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
