package dev.orrery.scenarios.cli.options;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.input.TextDecoder;
import dev.orrery.scenarios.language.InputNotes;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Subject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The text of a scenario that is named on the command line, from which variants can be made. */
public final class ScenarioText {
    private final String word;
    private final byte[] bytes;

    /** The problems that were reported, so that variants do not repeat them. */
    private final Set<String> reported = new HashSet<>();

    private ScenarioText(String word, byte[] bytes) {
        this.word = word;
        this.bytes = bytes;
    }

    /**
     * Reads the text.
     *
     * @param word the name of a file or a bundled scenario, or {@value ScenarioSource#STANDARD_INPUT}
     * @throws ParameterException if it does not exist or cannot be read
     */
    public static ScenarioText read(CommandLine command, String word) {
        try (InputStream in = ScenarioSource.open(command, word)) {
            return new ScenarioText(word, TextFile.bytes(in, YamlReader.MAX_BYTES));
        } catch (IOException failed) {
            throw new ParameterException(command, "cannot read " + word + ": " + failed.getMessage(), failed);
        }
    }

    /** Returns the text as it was written. */
    public String text() {
        return TextDecoder.decodeLeniently(bytes);
    }

    /** Parses a scenario, as {@link #parse(CommandLine, String, Overrides, Consumer)} does. A study is an error. */
    public @Nullable ScenarioArgument parse(CommandLine command, @Nullable String system, Overrides overrides) {
        return parse(command, system, overrides, study -> {
            throw new ParameterException(command, "'" + word + "' is a study, which only `orrery run` accepts");
        });
    }

    /**
     * Parses a scenario or a study.
     *
     * @param system the name of the system on which to run the scenario; null for its own
     * @param overrides values that are set in the scenario
     * @param studies receives a study; the result is then null
     * @return null if the scenario is invalid, which has been reported
     */
    public @Nullable ScenarioArgument parse(
            CommandLine command, @Nullable String system, Overrides overrides, Consumer<StudySpec> studies) {
        String name = ScenarioSource.name(word);
        byte[] own = bytes;
        List<String> options = new ArrayList<>();
        if (system != null) {
            String text = text();
            String moved = OtherSystem.replace(system, text);
            if (!moved.equals(text)) {
                own = moved.getBytes(StandardCharsets.UTF_8);
                options.addAll(List.of(ScenarioArgument.SYSTEM, system));
                name += " " + String.join(" ", options);
            }
        }
        overrides.arguments().forEach(argument -> options.addAll(List.of(Overrides.OPTION, argument)));
        Subject subject = parse(command, name, own, ScenarioSource.directory(word), overrides, studies, reported);
        return subject == null ? null : new ScenarioArgument(word, options, subject);
    }

    /**
     * Parses the text of a scenario from another source.
     *
     * @param name the name of the text in error messages
     * @return null if the scenario is invalid, which has been reported
     */
    public static @Nullable Subject parse(CommandLine command, String name, String text) {
        Consumer<StudySpec> studies = study -> {
            throw new IllegalArgumentException(name + " is a study");
        };
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return parse(command, name, bytes, Path.of(""), Overrides.NONE, studies, new HashSet<>());
    }

    private static @Nullable Subject parse(
            CommandLine command,
            String name,
            byte[] bytes,
            Path directory,
            Overrides overrides,
            Consumer<StudySpec> studies,
            Set<String> reported) {
        ScenarioReader.Reading reading;
        try {
            reading = ScenarioReader.read(
                    name, new ByteArrayInputStream(bytes), overrides, Catalog.onClassPath(), directory);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        String report = new ProblemReport(reading.sources(), reading.problems()).text();
        if (reported.add(report)) {
            Terminal.printFitted(report, command.getErr());
        }
        if (reading.study() != null) {
            studies.accept(reading.study());
        }
        Scenario scenario = reading.scenario();
        if (scenario == null) {
            return null;
        }
        String resolved = reading.resolved();
        String text = resolved != null
                ? resolved
                : InputNotes.withoutOverridden(TextDecoder.decodeLeniently(bytes), overrides);
        return Subject.of(scenario, text, overrides);
    }
}
