package dev.orrery.scenarios.cli;

import dev.orrery.reports.Report;
import dev.orrery.reports.index.IndexPage;
import dev.orrery.reports.index.RunCollection;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.source.InvalidScenarioException;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioSource;
import dev.orrery.scenarios.sweep.JUnitReport;
import dev.orrery.scenarios.sweep.JUnitReport.TestCase;
import dev.orrery.sim.history.ControlCharacters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code orrery run} or {@code orrery sweep} with several scenarios. It goes on after a failure, and has one verdict.
 *
 * @param command the name of the command
 * @param out the directory of all runs
 * @param junit the JUnit report to write; null for none
 */
record Suite(
        String command,
        CommandOutput output,
        Path out,
        @Nullable Path junit) {
    /** The end of one scenario, with the command and the directory of a failed run if there is one, and its HTML report. */
    record Ended(
            int exitCode,
            TestCase test,
            @Nullable Reproduction reproduction,
            @Nullable Path run,
            @Nullable Path report) {
        static Ended withError(int exitCode, ScenarioArgument scenario, String message) {
            return new Ended(
                    exitCode, new TestCase(scenario.folder(), Verdict.INCONCLUSIVE, message), null, null, null);
        }
    }

    /** The command for one scenario. */
    interface Step {
        Ended run(ScenarioArgument scenario, CommandOutput output) throws FolderException;
    }

    /** Reads all scenarios, runs them, and returns the worst exit code. A single scenario has its usual output. */
    int run(List<String> words, Function<String, ScenarioArgument> reader, Step step)
            throws FolderException, IOException {
        if (junit != null) {
            OutputFile.check(junit, OutputKind.JUNIT);
        }
        List<ScenarioArgument> scenarios;
        try {
            scenarios = read(words, reader);
        } catch (InvalidScenarioException | UsageException invalid) {
            // Otherwise, CI would publish the report of an earlier command.
            writeJUnit(List.of(new TestCase("validation", Verdict.INCONCLUSIVE, String.valueOf(invalid.getMessage()))));
            throw invalid;
        }
        boolean isAlone = !ScenarioSource.areSeveral(words);
        if (!isAlone && output.json()) {
            throw new UsageException("--json takes one scenario. For the results of several, use --junit");
        }
        int width = scenarios.stream()
                .mapToInt(each -> each.folder().length())
                .max()
                .orElse(0);
        List<Ended> all = new ArrayList<>();
        try (Interruption interruption = Interruption.watch()) {
            for (ScenarioArgument scenario : scenarios) {
                Ended ended = interruption.isRequested()
                        ? Ended.withError(ExitCode.INTERRUPTED, scenario, "not run: the command was interrupted")
                        : attempt(step, scenario, isAlone || output.verbose() ? output : output.silent());
                all.add(ended);
                if (!isAlone) {
                    output.printDetail(TextLayout.INDENT
                            + output.symbols().of(ended.test().verdict()) + " "
                            + TextLayout.padded(scenario.folder(), width) + "  "
                            + ControlCharacters.escapeInLines(ended.test().message()));
                }
            }
            writeJUnit(all.stream().map(Ended::test).toList());
            if (!isAlone) {
                printVerdict(all);
                List<Path> reports = all.stream()
                        .flatMap(each -> Stream.ofNullable(each.report()))
                        .toList();
                String index = IndexPage.ofSuite(out, RunCollection.in(out), reports);
                OutputFile.write(out.resolve(Report.INDEX), OutputKind.SUMMARY, index);
                output.printPath("report", out.resolve(Report.INDEX));
            }
            return all.stream()
                    .map(Ended::exitCode)
                    .max(Comparator.comparing(ExitCode::severity))
                    .orElseThrow();
        }
    }

    private void writeJUnit(List<TestCase> tests) throws FolderException {
        if (junit != null) {
            OutputFile.write(junit, OutputKind.JUNIT, JUnitReport.of("orrery " + command, tests));
        }
    }

    private static List<ScenarioArgument> read(List<String> words, Function<String, ScenarioArgument> reader) {
        Map<String, ScenarioArgument> byFolder = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        for (String word : words.stream()
                .flatMap(each -> ScenarioSource.expand(each).stream())
                .distinct()
                .toList()) {
            try {
                ScenarioArgument scenario = reader.apply(word);
                ScenarioArgument same = byFolder.putIfAbsent(scenario.folder(), scenario);
                if (same != null) {
                    errors.add("error: " + same.word() + " and " + word + " have the same 'name': rename one");
                }
            } catch (InvalidScenarioException invalid) {
                errors.add(String.valueOf(invalid.getMessage()));
            }
        }
        if (!errors.isEmpty()) {
            throw new InvalidScenarioException(String.join("\n", errors));
        }
        return List.copyOf(byFolder.values());
    }

    private static Ended attempt(Step step, ScenarioArgument scenario, CommandOutput output) {
        try {
            return step.run(scenario, output);
        } catch (FolderException | RuntimeException | LinkageError failed) {
            int exitCode = ExecutionErrorHandler.report(failed, output.err());
            return Ended.withError(exitCode, scenario, "ended with an error, which is on standard error");
        }
    }

    private void printVerdict(List<Ended> all) {
        Verdict verdict = Verdict.worst(all.stream().map(each -> each.test().verdict()));
        List<Ended> deciding =
                all.stream().filter(each -> each.test().verdict() == verdict).toList();
        Ended worst = deciding.getFirst();
        int count = deciding.size();
        output.printDetail("");
        output.print(List.of(
                output.symbols().verdict(verdict) + "  " + count + " of " + Format.count(all.size(), "scenario")));
        if (verdict != Verdict.PASS && worst.reproduction() != null) {
            output.printField("reproduce", worst.reproduction().typed());
        }
        if (verdict == Verdict.FAIL && worst.run() != null) {
            output.printPath("run", worst.run());
        }
    }
}
