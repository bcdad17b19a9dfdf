package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A suggestion for a value that was written instead of a mapping: {@code disk: 2ms} could be {@code disk: {sync: 2ms}}. */
final class LongForm {
    /** A key that accepts this word takes free text. It would fit every value, so it is never suggested. */
    private static final Scalar ANY_WORD = new Scalar("no-such-word", true, 1, 1, 1);

    private LongForm() {}

    /** Returns a mapping in one line of YAML for each key that accepts the value, joined by "or"; empty if no key does. */
    static Optional<String> of(Shape<?> shape, YamlNode value, Scope scope) {
        List<? extends Key<?, ?>> required =
                shape.keys().stream().filter(Key::isRequired).toList();
        if (value instanceof Scalar scalar && scalar.text().isEmpty()) {
            return shape.accepts(new YamlNode.Mapping(List.of(), 1, 1, 1), scope)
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
        if (form.accepts(ANY_WORD, scope) || form.accepts(listOf(ANY_WORD), scope)) {
            return Optional.empty();
        }
        if (form.accepts(value, scope)) {
            return Optional.of(flow(value));
        }
        if (value instanceof Scalar scalar) {
            if (form instanceof ListForm<?> && form.accepts(listOf(scalar), scope)) {
                return Optional.of(flow(listOf(scalar)));
            }
            return form instanceof Vocabulary names
                    ? Scope.meant(scalar.text(), names.known().apply(scope).orElse(List.of()))
                    : ForeignWords.replacement(scalar.text(), form.choices().keySet());
        }
        return Optional.empty();
    }

    private static Sequence listOf(Scalar item) {
        return item.listHere(List.of(item));
    }

    private static String flow(YamlNode node) {
        return switch (node) {
            case Sequence list -> list.items().stream().map(LongForm::flow).collect(Collectors.joining(", ", "[", "]"));
            case Scalar scalar -> Flow.text(scalar.text());
            case YamlNode.Mapping _ -> "{…}";
        };
    }
}
