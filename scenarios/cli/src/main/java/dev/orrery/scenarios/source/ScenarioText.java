package dev.orrery.scenarios.source;

import dev.orrery.reports.input.TextDecoder;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.InputNotes;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.ProjectDirectory;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.migration.Migration;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.RunProject;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.regression.TestNote;
import dev.orrery.scenarios.run.Subject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The text of a scenario that is named on the command line, from which variants can be made. */
public final class ScenarioText {
    private final String word;
    private final byte[] bytes;
    private final Path directory;

    private ScenarioText(String word, byte[] bytes, Path directory) {
        this.word = word;
        this.bytes = bytes;
        this.directory = directory;
    }

    /**
     * Reads the text.
     *
     * @param word the name of a file or a bundled scenario, or {@value ScenarioSource#STANDARD_INPUT}
     * @throws UsageException if it does not exist or cannot be read
     */
    public static ScenarioText read(String word) {
        try (InputStream in = ScenarioSource.open(word)) {
            return new ScenarioText(
                    word, asInItsRun(word, TextFile.bytes(in, YamlReader.MAX_BYTES)), ScenarioSource.directory(word));
        } catch (IOException failed) {
            throw new UsageException("cannot read " + word + ": " + failed.getMessage(), failed);
        }
    }

    /** Gives the scenario or the plan in a run directory its project, and the defaults of the version that stored it. */
    private static byte[] asInItsRun(String word, byte[] bytes) {
        if (!ScenarioSource.isFile(word)
                || !(Path.of(word).endsWith(RunFolder.SCENARIO) || Path.of(word).endsWith(RunFolder.PLAN))) {
            return bytes;
        }
        try {
            String version =
                    SavedRun.result(ScenarioSource.directory(word)).source().version();
            return restored(Path.of(word), TextDecoder.decodeLeniently(bytes), version);
        } catch (IOException | RunFolderException noRun) {
            return bytes;
        }
    }

    /** Parses a bundled scenario or study, even if a file has the same name. */
    public static ScenarioReader.Reading bundled(String name) {
        ScenarioReader.Reading reading = ScenarioReader.read(name, Library.text(name));
        if (!reading.errors().isEmpty()) {
            throw new IllegalStateException("the bundled file " + name + " has errors: orrery validate " + name);
        }
        return reading;
    }

    /** Returns the text as it was written. */
    public String text() {
        return TextDecoder.decodeLeniently(bytes);
    }

    /**
     * Parses a scenario. A study is an error.
     *
     * @param system the name of the system on which to run the scenario; null for its own
     * @param overrides values that are set in the scenario
     * @throws InvalidScenarioException if the text has errors
     */
    public ScenarioArgument parse(@Nullable String system, Overrides overrides) {
        return variant(system, overrides).scenario();
    }

    /** Parses a scenario that a run of some version has stored in a file. */
    public static Subject parseStored(Path file, String stored, String version) {
        String name = file + (file.endsWith(RunFolder.SCENARIO) ? "" : " (scenario)");
        return new ScenarioText(name, restored(file, stored, version), Path.of(""))
                .parse(null, Overrides.NONE)
                .subject();
    }

    private static byte[] restored(Path file, String stored, String version) {
        String text = stored;
        Optional<String> directory = Optional.ofNullable(
                        ScenarioReader.read(file.toString(), stored).scenario())
                .flatMap(scenario -> scenario.system().hooks().projectDirectory());
        if (directory.isPresent()) {
            Path recorded = Path.of(directory.get());
            Path project = project(file, recorded);
            Invocation.report("using the project in " + project
                    + (project.equals(recorded)
                            ? ""
                            : ". The run was recorded in " + recorded
                                    + ", so programs that depend on this path run differently"));
            text = ProjectDirectory.set(stored, Flow.text(project.toString()));
        }
        return Migration.mark(text, version).getBytes(StandardCharsets.UTF_8);
    }

    /** Parses a scenario or a study, as {@link #parse} does. Reports the warnings to the user. */
    public Parsed variant(@Nullable String system, Overrides overrides) {
        String text = system == null ? text() : OtherSystem.replace(system, text());
        List<String> options = new ArrayList<>();
        ScenarioReader.Reading reading;
        if (system == null || text.equals(text())) {
            reading = reading(overrides);
        } else {
            options.addAll(List.of(ScenarioArgument.SYSTEM, system));
            reading = reading(
                    ScenarioSource.name(word) + " " + String.join(" ", options),
                    text.getBytes(StandardCharsets.UTF_8),
                    overrides);
        }
        options.addAll(ScenarioArgument.options(overrides));
        String report = new ProblemReport(reading.sources(), reading.problems()).text();
        Scenario scenario = reading.scenario();
        if (scenario == null && reading.study() == null) {
            Optional<String> advice = TestNote.adviceIn(text, reading.errors());
            throw advice.isPresent() ? new UsageException(advice.get()) : new InvalidScenarioException(report);
        }
        Invocation.report(report);
        if (scenario == null) {
            return new Parsed(word, null, reading.study());
        }
        String resolved =
                reading.resolved() != null ? reading.resolved() : InputNotes.withoutOverridden(text, overrides);
        return new Parsed(word, new ScenarioArgument(word, options, Subject.of(scenario, resolved, overrides)), null);
    }

    /** A valid text, which is either a scenario or a study. */
    public record Parsed(
            String word,
            @Nullable ScenarioArgument argument,
            @Nullable StudySpec study) {
        /** Returns the scenario, and rejects a study. */
        public ScenarioArgument scenario() {
            if (argument == null) {
                throw new UsageException(
                        "'" + word + "' is a study, which only `orrery run` accepts, and only by itself");
            }
            return argument;
        }
    }

    /** Parses the text, and returns its problems without reporting them. */
    public ScenarioReader.Reading reading(Overrides overrides) {
        return reading(ScenarioSource.name(word), bytes, overrides);
    }

    private ScenarioReader.Reading reading(String name, byte[] content, Overrides overrides) {
        return ScenarioReader.read(name, content, overrides, Catalog.onClassPath(), directory);
    }

    private static Path project(Path file, Path recorded) {
        try {
            return RunProject.find(file.resolveSibling("."), recorded);
        } catch (IOException failed) {
            throw new UsageException("cannot read the directory of " + file + ": " + failed.getMessage(), failed);
        }
    }
}
