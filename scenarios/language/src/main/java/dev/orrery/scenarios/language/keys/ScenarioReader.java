package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.Problems;
import dev.orrery.scenarios.language.SourceText;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.migration.Migration;
import dev.orrery.sim.system.SystemProvider;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reader of scenarios and studies. It collects all problems of a file instead of stopping at the first. */
public final class ScenarioReader {

    private ScenarioReader() {}

    /**
     * Reads a file.
     *
     * @param name the name of the file in reports
     * @param overrides the values that {@code --set} changes
     * @param catalog the systems and workloads that the file may name
     * @param directory the directory against which the paths of data files are resolved
     */
    public static Reading read(String name, byte[] bytes, Overrides overrides, Catalog catalog, Path directory) {
        return parse(name, bytes, overrides, catalog, new InputFiles(directory));
    }

    // The browser build must not reach the constructor of InputFiles, whose readers need classes that it lacks.
    private static Reading parse(
            String name, byte[] bytes, Overrides overrides, Catalog catalog, @Nullable InputFiles files) {
        YamlReader.Reading file = YamlReader.read(name, bytes, overrides);
        YamlNode root = file.root();
        if (root == null) {
            return new Reading(file.source(), overrides, null, null, located(file, List.of(), overrides), null);
        }

        Problems found = new Problems(name);
        Scope scope = new Scope(found);
        scope.provide(Facts.CATALOG, catalog);

        if (files != null) {
            scope.provide(Facts.FILES, files);
        }
        boolean isStudy = root.at(StudyKeys.STUDY) != null;
        StudySpec study = isStudy ? StudyKeys.SHAPE.read(root, scope) : null;
        Scenario scenario = isStudy ? null : scenario(root, file.source(), scope);
        if (files != null && scenario != null) {
            files.checkSample(scenario);
        }

        String stored = files == null
                ? null
                : StoredText.of(files.resolvedText(root, file.source(), overrides), file.source(), scenario, overrides);
        boolean isValid =
                StoredText.fits(stored, root, scope) && file.problems().isEmpty() && scope.errors() == 0;
        if (isValid && stored != null && files != null && files.hasOmissions()) {
            scenario = read(name, stored, Overrides.NONE, catalog).scenario();
        }
        return new Reading(
                file.source(),
                overrides,
                isValid ? scenario : null,
                isValid ? study : null,
                located(file, found.sorted(), overrides),
                stored);
    }

    /** Reads a text that names no data files. */
    public static Reading read(String name, String text, Overrides overrides, Catalog catalog) {
        return parse(name, text.getBytes(StandardCharsets.UTF_8), overrides, catalog, null);
    }

    /** Reads such a text without overrides, for the systems on the class path. */
    public static Reading read(String name, String text) {
        return read(name, text, Overrides.NONE, Catalog.onClassPath());
    }

    /** Reads such a text from a stream, which stays open. */
    public static Reading read(String name, InputStream stream) throws IOException {
        return parse(name, TextFile.bytes(stream, YamlReader.MAX_BYTES), Overrides.NONE, Catalog.onClassPath(), null);
    }

    private static @Nullable Scenario scenario(YamlNode root, SourceText source, Scope scope) {
        String text = String.join("\n", source.lines());
        ReleaseDefaults defaults = ReleaseDefaults.in(text);
        Optional<ScenarioKind> kind = Catalog.in(scope).kinds().stream()
                .filter(each -> root.at(each.key()) != null)
                .findFirst();
        Scenario scenario = kind.isPresent()
                ? kind.get().read((YamlNode.Mapping) Migration.scenario(root, defaults), scope)
                : Migration.read(root, text, new Keys(scope, defaults));
        return scenario == null ? null : scenario.withDefaults(defaults);
    }

    /** The keys of a scenario with a system and a workload. */
    private record Keys(Scope scope, ReleaseDefaults defaults) implements Migration.Language {
        @Override
        public Map<String, SystemProvider> systems() {
            return Catalog.in(scope).systems();
        }

        @Override
        public YamlNode complete(YamlNode root) {
            return Migration.scenario(new ProfileMerge(scope, defaults).applyTo(root), defaults);
        }

        @Override
        public @Nullable Scenario read(YamlNode root) {
            return ScenarioKeys.SHAPE.read(root, scope);
        }

        @Override
        public @Nullable Scenario tryToRead(YamlNode root, Problems problems) {
            Scope trial = new Scope(problems);
            trial.provide(Facts.CATALOG, Catalog.in(scope));
            return ScenarioKeys.SHAPE.read(root, trial);
        }
    }

    /** Returns the problems of the YAML and of its keys, each at its place in the file or in an override. */
    private static List<Problem> located(YamlReader.Reading file, List<Problem> ofKeys, Overrides overrides) {
        return Stream.concat(file.problems().stream(), ofKeys.stream())
                .map(problem -> overrides.locate(problem, file.source()))
                .map(problem -> problem.withMessage(file.source().withoutSecrets(problem.line(), problem.message())))
                .sorted(Problem.BY_PLACE)
                .toList();
    }

    /**
     * The result of reading a file.
     *
     * @param source the text, for excerpts in reports
     * @param overrides the values that were set in it
     * @param scenario the scenario; null if there is an error, or if the file is a study
     * @param study the study; null if there is an error, or if the file is a scenario
     * @param problems errors and warnings, from the top of the file to its bottom
     * @param resolved the text with the contents of data files in place of their paths; null if it refers to no files
     */
    public record Reading(
            SourceText source,
            Overrides overrides,
            @Nullable Scenario scenario,
            @Nullable StudySpec study,
            List<Problem> problems,
            @Nullable String resolved) {
        /** Copies the list. */
        public Reading {
            problems = List.copyOf(problems);
        }

        /** Returns all texts in which there may be problems. */
        public List<SourceText> sources() {
            return List.of(source, overrides.source());
        }

        /** Returns the problems that prevent a run. */
        public List<Problem> errors() {
            return problems.stream()
                    .filter(problem -> !problem.code().isWarning())
                    .toList();
        }

        /** Returns the problems that do not prevent a run. */
        public List<Problem> warnings() {
            return problems.stream()
                    .filter(problem -> problem.code().isWarning())
                    .toList();
        }

        /** Returns whether a problem was found. */
        public boolean has(ProblemCode code) {
            return problems().stream().anyMatch(problem -> problem.code() == code);
        }
    }
}
