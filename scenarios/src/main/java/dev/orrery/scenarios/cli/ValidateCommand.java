package dev.orrery.scenarios.cli;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.cli.options.ScenarioSource;
import dev.orrery.scenarios.cli.options.VersionProvider;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.document.JsonText;
import dev.orrery.scenarios.input.TextDecoder;
import dev.orrery.scenarios.language.InputNotes;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.SourceText;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code orrery validate FILE…}: reports all errors in scenarios, without running them. */
@Command(
        name = "validate",
        description = {
            "Checks scenario files for errors without running them.",
            "",
            "Reports every error with its line and column. Warnings are also shown, but do not prevent a run."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:no file has an error", " 2:a file has an error or cannot be read"},
        footer = {
            "%nExamples:%n",
            "  orrery validate my-scenario.yaml",
            "  orrery validate scenarios/*.yaml --json | jq '.[].code'",
            "  cat my-scenario.yaml | orrery validate -"
        })
final class ValidateCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "A scenario file, the name of a bundled scenario, or - for standard input.")
    private List<String> files = List.of();

    @Option(
            names = "--json",
            description =
                    "Print the problems as JSON instead of text: [{file, line, column, code, message, suggestion}].")
    private boolean json;

    @Mixin
    private OverrideOption override = new OverrideOption();

    @Override
    public Integer call() {
        List<SourceText> sources = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        List<String> good = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        for (String file : new LinkedHashSet<>(files)) {
            try {
                ScenarioReader.Reading reading = read(file);
                sources.addAll(reading.sources());
                problems.addAll(reading.problems());
                if (reading.errors().isEmpty()) {
                    good.add(reading.source().name() + ": valid");
                    InputNotes.in(Objects.requireNonNullElse(reading.resolved(), ""))
                            .forEach(note -> good.add("  " + note));
                }
            } catch (ParameterException none) {
                unread.add(String.valueOf(none.getMessage()));
            }
        }
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.print(JsonText.of(problems.stream().map(ValidateCommand::json).toList()));
        } else {
            good.forEach(out::println);
            Terminal.printFitted(new ProblemReport(sources, problems).text(), out);
        }
        out.flush();
        if (!unread.isEmpty()) {
            throw new ParameterException(spec.commandLine(), String.join("\nerror: ", unread));
        }
        return problems.stream().allMatch(problem -> problem.code().isWarning()) ? ExitCode.OK : ExitCode.USAGE;
    }

    private ScenarioReader.Reading read(String file) {
        try (InputStream in = ScenarioSource.open(spec.commandLine(), file)) {
            byte[] bytes = TextFile.bytes(in, YamlReader.MAX_BYTES);
            Overrides values = override.values(spec.commandLine(), TextDecoder.decodeLeniently(bytes));
            override.warnOfUnusedFiles(spec.commandLine());
            return ScenarioReader.read(
                    ScenarioSource.name(file),
                    new ByteArrayInputStream(bytes),
                    values,
                    Catalog.onClassPath(),
                    ScenarioSource.directory(file));
        } catch (IOException broken) {
            throw new ParameterException(
                    spec.commandLine(), "cannot read '" + file + "': " + broken.getMessage(), broken);
        }
    }

    private static Map<String, Object> json(Problem problem) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("file", problem.file());
        object.put("line", problem.line());
        object.put("column", problem.column());
        object.put("code", problem.code().id());
        object.put("message", problem.message());
        object.put("suggestion", problem.suggestion());
        return object;
    }
}
