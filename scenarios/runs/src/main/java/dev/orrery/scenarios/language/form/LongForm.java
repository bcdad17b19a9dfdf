package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.ShortForms;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A suggestion for a value that was written instead of a mapping: {@code delay: 50ms} should be {@code delay: {by: 50ms}}. */
final class LongForm {
    /** A key that accepts this word accepts any word, so it says nothing about what was meant. */
    private static final Scalar NONSENSE = new Scalar("no-such-word", true, 1, 1, 1);

    private LongForm() {}

    /** Returns the mapping that a {@linkplain Shape#shortForm short form} stands for, or the value itself if it is none or is ambiguous. */
    static YamlNode expand(Shape<?> shape, YamlNode value, Scope scope) {
        if (value instanceof YamlNode.Mapping || shape.shortKeys().isEmpty()) {
            return value;
        }
        List<YamlNode> meanings = new ArrayList<>();
        for (Key<?, ?> key : shape.shortKeys()) {
            YamlNode written = key.form() instanceof ListForm<?> && value instanceof Scalar item ? listOf(item) : value;
            if (accepts(key.form(), written, scope)) {
                meanings.add(ShortForms.under(key.name(), written));
            }
        }
        Key<?, ?> first = shape.shortKeys().get(0);
        if (meanings.isEmpty()
                && (first.form() instanceof ListForm<?> || first.form() instanceof Shape<?>)
                && of(shape, value, scope).isEmpty()) {
            // Without a suggestion, the list's own error says which names exist.
            return ShortForms.under(
                    first.name(),
                    first.form() instanceof ListForm<?> && value instanceof Scalar item ? listOf(item) : value);
        }
        // After an error, names may be unknown and then match every key. That is no reason for a second error.
        return meanings.size() == 1 || (meanings.size() > 1 && scope.errors() > 0) ? meanings.get(0) : value;
    }

    /** Returns a mapping in one line of YAML for each key that accepts the value, joined by "or"; empty if no key does. */
    static Optional<String> of(Shape<?> shape, YamlNode value, Scope scope) {
        List<? extends Key<?, ?>> required =
                shape.keys().stream().filter(Key::isRequired).toList();
        if (value instanceof Scalar scalar && scalar.text().isEmpty()) {
            return accepts(shape, new YamlNode.Mapping(List.of(), 1, 1, 1), scope)
                    ? Optional.of("{}")
                    : Optional.empty();
        }
        if (required.size() > 1) {
            return Optional.empty();
        }
        List<String> meanings = new ArrayList<>();
        for (Key<?, ?> key : required.isEmpty() ? shape.keys() : required) {
            Optional<String> written = key.form() instanceof Shape<?> inner
                    ? of(inner, value, scope)
                    : asValueOf(key.form(), value, scope);
            written.ifPresent(text -> meanings.add("{" + key.name() + ": " + text + "}"));
        }
        return meanings.stream().reduce((first, second) -> first + " or " + second);
    }

    private static Optional<String> asValueOf(Form<?> form, YamlNode value, Scope scope) {
        if (accepts(form, NONSENSE, scope) || accepts(form, listOf(NONSENSE), scope)) {
            return Optional.empty();
        }
        if (accepts(form, value, scope)) {
            return Optional.of(flow(value));
        }
        if (value instanceof Scalar scalar) {
            if (form instanceof ListForm<?> && accepts(form, listOf(scalar), scope)) {
                return Optional.of(flow(listOf(scalar)));
            }
            return form instanceof Vocabulary names
                    ? Scope.meant(scalar.text(), names.known().apply(scope).orElse(List.of()))
                    : ForeignWords.replacement(scalar.text(), form.choices().keySet());
        }
        return Optional.empty();
    }

    private static boolean accepts(Form<?> form, YamlNode value, Scope scope) {
        return form.read(value, scope.silent()) != null;
    }

    private static Sequence listOf(Scalar item) {
        return item.listHere(List.of(item));
    }

    private static String flow(YamlNode node) {
        if (node instanceof Sequence list) {
            return list.items().stream().map(LongForm::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        return node instanceof Scalar scalar ? Flow.text(scalar.text()) : "{…}";
    }
}
