package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.ShortForms;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import java.util.List;

/** A value that stands for a mapping with one key, as {@code delay: 50ms} stands for {@code delay: {by: 50ms}}. */
final class ShortValue {
    private ShortValue() {}

    /** Returns the mapping that a {@linkplain Shape#shortForm short form} stands for, or the value itself if it is none or is ambiguous. */
    static YamlNode expand(Shape<?> shape, YamlNode value, Scope scope) {
        if (value instanceof YamlNode.Mapping || shape.shortKeys().isEmpty()) {
            return value;
        }
        List<? extends Key<?, ?>> meanings = shape.shortKeys().stream()
                .filter(key -> key.form().accepts(asValueOf(key, value), scope))
                .toList();
        // After an error, names may be unknown and then match every key. That is no reason for a second error.
        if (meanings.size() == 1 || (meanings.size() > 1 && scope.errors() > 0)) {
            return under(meanings.get(0), value);
        }
        // Without a suggestion, the first key's own error is the most useful, because it says which names exist.
        Key<?, ?> first = shape.shortKeys().get(0);
        boolean hasNames = first.form() instanceof ListForm<?> || first.form() instanceof Shape<?>;
        return meanings.isEmpty()
                        && hasNames
                        && LongForm.of(shape, value, scope).isEmpty()
                ? under(first, value)
                : value;
    }

    private static YamlNode under(Key<?, ?> key, YamlNode value) {
        return ShortForms.under(key.name(), asValueOf(key, value));
    }

    private static YamlNode asValueOf(Key<?, ?> key, YamlNode value) {
        return key.form() instanceof ListForm<?> && value instanceof Scalar item ? item.listHere(List.of(item)) : value;
    }
}
