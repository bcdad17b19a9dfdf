package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.form.Definitions;
import java.util.List;
import java.util.Map;

/**
 * The table of keys as a JSON Schema (draft 7), with which editors complete keys and words, show their descriptions, and
 * mark errors. Constraints that only the validator can check, such as the names of a scenario's own nodes, are not part of
 * it.
 */
public final class ScenarioSchema {

    private ScenarioSchema() {}

    /** Returns the schema as a text, with the systems and workloads on the class path. */
    public static String text() {
        return JsonText.of(schema());
    }

    static Map<String, Object> schema() {
        Definitions definitions = new Definitions();
        Map<String, Object> schema = JsonText.object(
                "$schema", "http://json-schema.org/draft-07/schema#", "title", "An Orrery scenario or study");
        schema.put("if", JsonText.object("type", "object", "required", List.of(StudyKeys.STUDY)));
        schema.put("then", StudyKeys.SHAPE.object(definitions));
        Map<String, Object> scenario = ScenarioKeys.SHAPE.object(definitions);
        for (ScenarioKind kind : Catalog.onClassPath().kinds()) {
            scenario = JsonText.object(
                    "if",
                    JsonText.object("type", "object", "required", List.of(kind.key())),
                    "else",
                    scenario,
                    "then",
                    kind.shape().object(definitions));
        }
        schema.put("else", scenario);
        schema.put("definitions", definitions.all());
        return schema;
    }
}
