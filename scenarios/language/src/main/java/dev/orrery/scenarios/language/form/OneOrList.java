package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.YamlNode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A list inside another list, whose only item needs no brackets. */
public record OneOrList<T>(ListForm<T> list) implements Form<List<T>> {
    @Override
    public String expected() {
        return list.expected();
    }

    @Override
    public @Nullable List<T> read(YamlNode node, Scope scope) {
        return list.read(node instanceof YamlNode.Scalar ? node.listHere(List.of(node)) : node, scope);
    }

    @Override
    public String write(List<T> value) {
        return value.size() == 1 ? list.item().write(value.get(0)) : list.write(value);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return JsonText.object("anyOf", List.of(list.item().schema(definitions), list.schema(definitions)));
    }
}
