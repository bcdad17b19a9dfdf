package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.InputNotes;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.SourceText;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.source.ProblemsJson;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.history.ControlCharacters;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery validate FILE…}: reports all errors in scenarios, without running them. */
@Command(
        name = "validate",
        description = {
            "Checks scenario files for errors without running them.",
            "",
            "Reports every error with its line and column. Warnings are also shown, but do not prevent a run."
        },
        exitCodeList = {" 0:no file has an error", " 2:a file has an error or cannot be read"},
        footer = {
            "%nExamples:%n",
            "  orrery validate my-scenario.yaml",
            "  orrery validate scenarios/*.yaml --json | jq \".[].code\"",
            "  cat my-scenario.yaml | orrery validate -"
        })
final class ValidateCommand extends Subcommand {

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
    protected int execute() {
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
            } catch (UsageException none) {
                unread.add(String.valueOf(none.getMessage()));
            }
        }
        PrintWriter out = out();
        if (json) {
            out.print(ProblemsJson.of(problems));
        } else {
            good.stream().map(ControlCharacters::escapeInLines).forEach(out::println);
            Terminal.printFitted(new ProblemReport(sources, problems).text(), out);
        }

        if (!unread.isEmpty()) {
            throw new UsageException(String.join("\nerror: ", unread));
        }
        return problems.stream().allMatch(problem -> problem.code().isWarning()) ? ExitCode.OK : ExitCode.USAGE;
    }

    private ScenarioReader.Reading read(String file) {
        ScenarioText text = ScenarioText.read(file);
        Overrides values = override.values(text.text());
        override.warn(List.copyOf(override.configuration().voids().values()));
        override.warnOfUnusedFiles();
        return text.reading(values);
    }
}
