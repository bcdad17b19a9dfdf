package dev.orrery.scenarios.cli;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.SweepOutput;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.source.InputFile;
import dev.orrery.scenarios.sweep.Merge;
import dev.orrery.scenarios.sweep.Part;
import dev.orrery.scenarios.sweep.PartFile;
import dev.orrery.scenarios.sweep.Summary;
import dev.orrery.scenarios.sweep.SweepFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery sweep merge PART…}: merges the parts of a sweep. */
@Command(
        name = "merge",
        description = {
            "Merges the parts of a sweep that was run with --shard.",
            "",
            "The parts may come from different machines. The summary is the same as for an unsharded sweep."
                    + " Duplicate parts count once, and missing seeds are reported."
        },
        exitCodeList = {
            " 0, 1, 3:as for the whole sweep",
            " 2:parts are missing or do not match, or a file cannot be read or written"
        },
        footer = {
            "%nExamples:%n",
            "  orrery sweep merge runs/raft-nemesis/sweep/0x0..0x270F/part-*.json",
            "  orrery sweep merge machine1/part-1-of-2.json machine2/part-2-of-2.json --json"
        })
final class SweepMergeCommand extends Subcommand {

    @Parameters(
            paramLabel = "PART",
            arity = "1..*",
            description = "The part files: runs/<scenario>/sweep/<seeds>/part-<i>-of-<n>.json.")
    private List<Path> files = new ArrayList<>();

    @Option(names = "--json", description = "Print the summary as JSON instead of text.")
    private boolean json;

    @Option(
            names = "--coverage",
            description = "Also list the faults and events that no run exercised, with YAML lines that you can add"
                    + " to the scenario.")
    private boolean coverage;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory for the summary. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs");

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws FolderException {
        List<Part> parts = new ArrayList<>();
        for (Path file : files) {
            parts.add(read(file));
        }
        Summary summary = new Summary(Merge.of(parts));
        SweepFolder folder = SweepFolder.of(out, summary.plan());
        folder.keep(summary, List.of(), /* storesWorst= */ false);
        CommandOutput output = outputOptions.of(json);
        output.printDetail(summary.plan().scenario() + "  seeds "
                + summary.plan().seeds() + ", merged from " + Format.count(parts.size(), "part"));
        new SweepOutput(output).end(summary, null, coverage, /* acceptsHunt= */ false);
        output.printPath("report", folder.report());
        output.printPath("summary", folder.summary());
        return ExitCode.of(summary.verdict());
    }

    private Part read(Path file) throws FolderException {
        try {
            return PartFile.read(InputFile.read(file));
        } catch (IllegalArgumentException noPart) {
            throw new UsageException("cannot merge " + file + ": " + noPart.getMessage(), noPart);
        }
    }
}
