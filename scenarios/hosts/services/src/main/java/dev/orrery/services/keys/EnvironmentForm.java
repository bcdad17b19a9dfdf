package dev.orrery.services.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Scope;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Environment variables, in either of Docker Compose's forms: {@code {PORT: 80}} or {@code [PORT=80]}. */
final class EnvironmentForm implements Form<Map<String, String>> {
    @Override
    public String expected() {
        return "a mapping such as {PORT: 80}, or a list such as [PORT=80]";
    }

    @Override
    public @Nullable Map<String, String> read(YamlNode node, Scope scope) {
        int earlier = scope.errors();
        Map<String, String> variables = new LinkedHashMap<>();
        switch (node) {
            case YamlNode.Mapping mapping -> {
                for (YamlNode.Entry entry : mapping.entries()) {
                    String value = entry.value() instanceof YamlNode.Scalar text
                                    && !(text.plain() && text.text().matches("~?|null"))
                            ? "=" + text.text()
                            : "";
                    add(entry.key().text() + value, entry.key(), variables, scope);
                }
            }
            case YamlNode.Sequence list ->
                list.items()
                        .forEach(item ->
                                add(item instanceof YamlNode.Scalar text ? text.text() : "", item, variables, scope));
            case YamlNode.Scalar _ -> scope.wrongKind(node, expected());
        }
        return scope.errors() == earlier ? Collections.unmodifiableMap(variables) : null;
    }

    private static void add(String assignment, YamlNode at, Map<String, String> variables, Scope scope) {
        String[] parts = assignment.split("=", 2);
        if (parts.length < 2 || !parts[0].matches("[\\w.-]+") || assignment.indexOf(0) >= 0) {
            scope.problem(
                    ProblemCode.WRONG_KIND,
                    at,
                    "a variable needs a name and a string as its value, because programs do not inherit your environment: write {PORT: 80} or [PORT=80]");
        } else if (variables.put(parts[0], parts[1]) != null) {
            scope.problem(ProblemCode.GIVEN_TWICE, at, "the variable '" + parts[0] + "' is given twice");
        } else if (parts[1].contains("${")) {
            scope.problem(
                    ProblemCode.ODD_OPTIONS,
                    at,
                    "${…} is not expanded, so the program gets it as written: write the value, or use --set");
        }
    }

    @Override
    public String write(Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(each -> Flow.text(each.getKey()) + ": " + Flow.quoted(each.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return JsonText.object("type", List.of("object", "array"));
    }
}
