package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.ProjectDirectory;
import dev.orrery.scenarios.language.SourceText;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.form.Scope;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The text of a scenario as a run stores it, which means the same in any directory. */
final class StoredText {
    private StoredText() {}

    /**
     * Returns the text to store; null if that is the file as it is.
     *
     * @param resolved the text with the contents of its data files; null if it has none
     */
    static @Nullable String of(
            @Nullable String resolved, SourceText source, @Nullable Scenario scenario, Overrides overrides) {
        if (scenario == null || scenario.system().hooks().projectDirectory().isEmpty()) {
            return resolved;
        }
        String text = resolved == null ? String.join("\n", source.lines()).stripTrailing() + "\n" : resolved;
        String edited = ProjectDirectory.set(
                text, Flow.text(scenario.system().hooks().projectDirectory().orElseThrow()));
        // The edit keeps the user's comments, but a line cannot be added to every style of YAML, such as JSON.
        return scenario.equals(ScenarioReader.read("stored", edited, overrides, Catalog.onClassPath())
                        .scenario())
                ? edited
                : ScenarioWriter.write(scenario);
    }

    /** Returns whether such a text is short enough to be read again, and reports a problem if it is not. */
    static boolean fits(@Nullable String text, YamlNode root, Scope scope) {
        if (text == null || text.getBytes(StandardCharsets.UTF_8).length <= YamlReader.MAX_BYTES) {
            return true;
        }
        scope.problem(
                ProblemCode.TOO_LARGE,
                root,
                "with the contents of its data files, the scenario is larger than 1 MiB and could not be replayed");
        return false;
    }
}
