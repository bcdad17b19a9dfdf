package dev.orrery.play.site;

import dev.orrery.play.engine.PlayEngine;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The run that the first figure of a page begins with. It is part of the page, so that the figure moves while the simulator is loaded. */
final class FirstRun {
    private FirstRun() {}

    /** Returns the figure's scenario for the first position of each knob, with the simulator's answer and trace. */
    static JsonNode of(JsonNode figure) {
        String scenario = figure.required("scenario").asString();
        for (Map.Entry<String, JsonNode> variable : variables(figure).entrySet()) {
            scenario = scenario.replace(
                    "${" + variable.getKey() + "}", variable.getValue().asString());
        }
        // Without what depends on the machine, so that the same sources give the same page.
        String result = PlayEngine.run(scenario, "")
                .replaceFirst("\"wallNanos\": *\\d+", "\"wallNanos\": 0")
                .replaceAll("\"(java|os)\": *\"[^\"]*\"", "\"$1\": null");
        return JsonNodeFactory.instance
                .objectNode()
                .put("scenario", scenario)
                .put("result", result)
                .put("trace", PlayEngine.wholeTrace());
    }

    private static Map<String, JsonNode> variables(JsonNode figure) {
        Map<String, JsonNode> variables = new LinkedHashMap<>();
        for (JsonNode knob : figure.path("knobs")) {
            JsonNode first = knob.has("choices") ? knob.at("/choices/0/value") : knob.path("min");
            JsonNode value = knob.has("value") ? knob.get("value") : first;
            variables.put(knob.required("name").asString(), value);
            for (JsonNode choice : knob.path("choices")) {
                if (choice.path("value").equals(value)) {
                    choice.path("with").properties().forEach(text -> variables.put(text.getKey(), text.getValue()));
                }
            }
        }
        return variables;
    }
}
