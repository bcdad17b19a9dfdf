package dev.orrery.scenarios.cli;

import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.latency.ChangeLimit;
import dev.orrery.reports.latency.LogComparison;
import dev.orrery.reports.latency.LogReport;
import dev.orrery.reports.latency.LogThresholds;
import dev.orrery.reports.latency.RequestTable;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.cli.options.OpenOption;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.LogSummary;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.FolderName;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code orrery compare BEFORE AFTER} for two request logs. */
record LogComparisonRun(
        ParseResult parsed,
        List<String> words,
        LogOptions options,
        @Nullable String chosenRun,
        CommandOutput output) {
    private static final List<String> OPTIONS = List.of(
            "--log-format",
            "--time-unit",
            "--from",
            "--until",
            "--run",
            "--threshold",
            "--junit",
            "--out",
            "--json",
            "--open",
            "--color",
            "--quiet",
            "--verbose");

    /** Returns whether the arguments are logs rather than scenarios. */
    boolean applies() throws FolderException, UnreadableFileException {
        for (String word : words) {
            if (!word.matches(".*\\.ya?ml") && new File(word).isFile()) {
                try (LogFile file = new LogFile(word, options, output)) {
                    if (word.matches(".*\\.(log|csv|jtl)(\\.\\d+)?(\\.gz)?") || file.isLog()) {
                        return true;
                    }
                }
            }
        }
        return options.format() != null || options.timeUnit() != null || options.hasPeriod() || chosenRun != null;
    }

    /** Prints and writes the comparison, and shows its HTML report if that was asked for. */
    LogReport run(Path out, String command, List<String> thresholds, OpenOption open)
            throws FolderException, UnreadableFileException {
        if (words.size() != 2) {
            throw new UsageException("to compare request logs, specify two files: before and after");
        }
        for (OptionSpec option : parsed.matchedOptions()) {
            if (!OPTIONS.contains(option.longestName())) {
                throw new UsageException(
                        option.longestName() + " applies to scenarios, not to request logs; remove it");
            }
        }
        Path directory = out.resolve("history")
                .resolve(
                        FolderName.of(LogFile.directoryName(words.get(0)) + "+" + LogFile.directoryName(words.get(1))));
        Draft.check(directory, OutputKind.LATENCY, RunFolder.REPORT);
        List<ChangeLimit> changes = new ArrayList<>();
        List<Threshold> limits = new ArrayList<>();
        try {
            thresholds.forEach(text ->
                    ChangeLimit.parse(text).ifPresentOrElse(changes::add, () -> limits.add(LogThresholds.parse(text))));
        } catch (IllegalArgumentException invalid) {
            throw new UsageException(invalid);
        }
        List<Threshold> all = Stream.concat(changes.stream().map(ChangeLimit::limit), limits.stream())
                .toList();
        RequestTable before = read(words.get(0), all);
        RequestTable after = read(words.get(1), all);
        before.shareNamesWith(after);
        LogReport report = new LogComparison(
                        LogFile.analysis(before, all, chosenRun), LogFile.analysis(after, all, chosenRun))
                .report(changes, limits);
        Path page = report.write(directory, command, false);
        LogSummary.print(report, page, output);
        open.show(page);
        return report;
    }

    private RequestTable read(String word, List<Threshold> limits) throws FolderException, UnreadableFileException {
        RequestTable table = new RequestTable(limits);
        try (LogFile file = new LogFile(word, options, output)) {
            file.readInto(table);
        }
        if (!table.hasTimes()) {
            throw new UsageException(
                    word + " has no exact timestamps, which a comparison needs; use orrery report on each file");
        }
        return table;
    }
}
