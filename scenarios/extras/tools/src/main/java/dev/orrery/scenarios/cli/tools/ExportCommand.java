package dev.orrery.scenarios.cli.tools;

import dev.orrery.reports.export.Window;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.scenarios.cli.ExitCode;
import dev.orrery.scenarios.cli.Subcommand;
import dev.orrery.scenarios.cli.output.ConsoleWriter.Content;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.export.ExportedRun;
import dev.orrery.scenarios.export.HistoryKeys;
import dev.orrery.scenarios.export.RunFormat;
import dev.orrery.scenarios.history.format.HistoryFormat;
import dev.orrery.scenarios.history.format.UnwritableHistoryException;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.source.HistorySource;
import dev.orrery.scenarios.source.RunArgument;
import dev.orrery.scenarios.source.ScenarioSource;
import dev.orrery.sim.Progress;
import dev.orrery.sim.history.History;
import dev.orrery.sim.random.Seed;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orrery export RUN --to FORMAT}: writes a run or a history in the format of another tool. */
@Command(
        name = "export",
        description = {
            "Exports a run or a history in another tool's format.",
            "",
            "If the format cannot express something, such as an unknown outcome, nothing is written. For a run"
                    + " format, the run is replayed, so its directory does not need a trace."
        },
        exitCodeList = {
            " 0:written",
            " 2:the run or history does not exist, the format cannot express it, or a file cannot be written",
            " 4:not deterministic: the replayed run differs"
        },
        footer = {
            "%nExamples:%n",
            "  orrery export runs/latest --to mermaid",
            "  orrery export runs/latest --to perfetto -o trace.json",
            "  orrery export runs/latest --to tla -o RaftTrace.tla",
            "  orrery export runs/latest --to elle-json -o history.json",
            "  orrery export etcd_002.log --to porcupine-json | gzip > etcd_002.json.gz"
        })
final class ExportCommand extends Subcommand {

    @Mixin
    private HistoryArgument argument = new HistoryArgument();

    @Option(
            names = {"-t", "--to"},
            paramLabel = "FORMAT",
            required = true,
            description = "The output format (see below).")
    private String to = "";

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "The output file, or - for standard output (the default).")
    private String target = ScenarioSource.STANDARD_INPUT;

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description =
                    "For a history format: export only the operations on this key, as the history of a single object.")
    private @Nullable String key;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "For a run format: run a scenario with this seed and export it. No run directory is needed.")
    private @Nullable Seed seed;

    @Option(
            names = "--around",
            paramLabel = "PLACE",
            description =
                    "For a format that shows events: the last event to show, such as violation:1, step:803 or event:4812."
                            + " Default: the first violation, or else the end of the run.")
    private Window.@Nullable Place around;

    /** Writes the complete document. */
    @FunctionalInterface
    private interface Document {
        void writeTo(Writer out) throws IOException, NotDeterministicException;
    }

    @Override
    protected Content content() {
        return Content.FILE;
    }

    @Override
    protected int execute() throws FolderException, UnreadableFileException {
        Optional<RunFormat> ofRuns = RunFormat.named(to);
        try {
            if (ofRuns.isPresent()) {
                return exportRun(ofRuns.get());
            }
            write(history());
            return ExitCode.OK;
        } catch (NotDeterministicException different) {
            report("error: " + different.getMessage());
            return ExitCode.NOT_DETERMINISTIC;
        }
    }

    private int exportRun(RunFormat format) throws FolderException, NotDeterministicException {
        if (key != null) {
            throw new UsageException("--key works only with history formats, but " + to + " is a run format");
        }
        HistorySource source = argument.source();
        if (source.count() > 1) {
            throw new UsageException("several files can only be a history, but " + to + " is a run format");
        }
        if (source.isHistory()) {
            throw new UsageException(source.name() + " is a history, but " + to
                    + " is a run format; the history formats are " + String.join(", ", HistoryFormat.writable()));
        }
        ProgressDisplay display = new ProgressDisplay(spec.commandLine().getErr(), false, Terminal.isError());
        ExportedRun exported = exported(source.word(), display.ofRun());
        write(out -> {
            format.exporter().write(exported, out);
            display.end();
        });
        return ExitCode.OK;
    }

    private ExportedRun exported(String word, Progress progress) {
        if (seed == null && ScenarioSource.isFolder(word)) {
            RunResult recorded = RunArgument.resultIn(Path.of(word));
            return new ExportedRun(
                    Path.of(word),
                    () -> RunArgument.read(word, null).subject(),
                    recorded.source().seed(),
                    recorded,
                    around,
                    progress);
        }
        RunArgument run = RunArgument.read(word, seed);
        return new ExportedRun(null, run::subject, run.seed(), null, around, progress);
    }

    /** Prepares the whole document before the first byte is written, so that no partial file remains after an error. */
    private Document history() throws FolderException, UnreadableFileException {
        HistoryFormat format = HistoryFormat.named(to)
                .filter(HistoryFormat::isWritable)
                .orElseThrow(() -> new UsageException(UnknownWord.message("cannot write the format", to, formats())
                        + " (" + String.join(", ", formats()) + ")"));
        History history = ofKey(argument.source().read().history());
        StringBuilder text = new StringBuilder();
        try {
            format.write(history, text);
        } catch (UnwritableHistoryException noForm) {
            throw new UsageException(noForm);
        } catch (IOException impossible) {
            throw FolderException.of("write", Path.of(target), impossible);
        }
        if (format.losesKeys() && !HistoryKeys.of(history).isEmpty()) {
            report("warning: each value includes its key, which Knossos and elle-cli would treat as part of the"
                    + " value; for these tools, export one key with --key");
        }
        if (!format.hasRealTime() && history.isTimed()) {
            report("warning: " + format.text() + " has no times, so a checker can pass a history with stale reads;"
                    + " to keep them, use jepsen-edn");
        }
        return out -> out.append(text);
    }

    private History ofKey(History history) {
        try {
            return key == null ? history : HistoryKeys.select(history, key);
        } catch (IllegalArgumentException none) {
            throw new UsageException(none);
        }
    }

    private static List<String> formats() {
        List<String> formats = new ArrayList<>(RunFormat.names());
        formats.addAll(HistoryFormat.writable());
        return formats;
    }

    /** Writes to standard output, or to a file that exists only when it is complete. */
    private void write(Document document) throws FolderException, NotDeterministicException {
        try {
            if (target.equals(ScenarioSource.STANDARD_INPUT)) {
                document.writeTo(out());
                return;
            }

            try (OutputFile file = OutputFile.begin(Path.of(target), OutputKind.EXPORT)) {
                Writer text = new BufferedWriter(new OutputStreamWriter(file.out(), StandardCharsets.UTF_8));
                document.writeTo(text);
                text.flush();
                file.commit();
            }
        } catch (IOException failed) {
            throw FolderException.of("write", Path.of(target), failed);
        }
    }
}
