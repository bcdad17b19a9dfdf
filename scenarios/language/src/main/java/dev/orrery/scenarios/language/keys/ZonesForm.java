package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.ClientZones;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The zones of the clients or the servers: a list of zones that take turns, or a mapping of zones to counts.
 *
 * @param noun {@code client} or {@code server}
 * @param max their maximum number
 */
record ZonesForm(String noun, int max) implements Form<ClientZones> {
    private static final Form<List<String>> NAMES = new ListForm<>("a list of zones", Scalars.NAME, 1, true);

    @Override
    public String expected() {
        return "a list of zones such as [a, b], or a mapping of zones to " + noun + " counts such as {a: 4, b: 2}";
    }

    @Override
    public @Nullable ClientZones read(YamlNode node, Scope scope) {
        if (node instanceof YamlNode.Sequence) {
            List<String> names = NAMES.read(node, scope);
            return names == null ? null : new ClientZones(names, List.of());
        }
        if (!(node instanceof YamlNode.Mapping mapping) || mapping.entries().isEmpty()) {
            scope.wrongKind(node, expected());
            return null;
        }
        List<String> names = new ArrayList<>();
        List<Integer> counts = new ArrayList<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String name = Scalars.NAME.read(entry.key(), scope);
            Integer count = Scalars.count(1, max).read(entry.value(), scope);
            if (name != null && count != null) {
                names.add(name);
                counts.add(count);
            }
        }
        ClientZones zones = new ClientZones(names, counts);
        if (zones.total() > max) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    node,
                    "the zones have " + zones.total() + " " + noun + "s in total, but the maximum is " + max);
            return null;
        }
        return names.size() == mapping.entries().size() ? zones : null;
    }

    @Override
    public String write(ClientZones zones) {
        if (zones.counts().isEmpty()) {
            return NAMES.write(zones.names());
        }
        StringJoiner entries = new StringJoiner(", ", "{", "}");
        for (int i = 0; i < zones.names().size(); i++) {
            entries.add(Scalars.NAME.write(zones.names().get(i)) + ": "
                    + zones.counts().get(i));
        }
        return entries.toString();
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return JsonText.object(
                "anyOf",
                List.of(
                        NAMES.schema(definitions),
                        JsonText.object(
                                "type",
                                "object",
                                "minProperties",
                                1,
                                "additionalProperties",
                                Scalars.count(1, max).schema(definitions))));
    }
}
