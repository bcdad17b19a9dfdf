package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value that is one word or text, such as a duration.
 *
 * @param expected a description of valid values, for messages and the reference page
 * @param code the error of an invalid text
 * @param parser reads a text; throws an {@link IllegalArgumentException} that says why a text is invalid
 * @param writer the inverse of the parser
 * @param allowed the JSON Schema
 * @param meant returns a suggestion for an invalid text
 */
public record TextForm<T>(
        String expected,
        ProblemCode code,
        Function<String, T> parser,
        Function<T, String> writer,
        Map<String, Object> allowed,
        Function<String, Optional<String>> meant)
        implements Form<T> {

    /** Creates a form that makes no suggestions. */
    public TextForm(
            String expected,
            ProblemCode code,
            Function<String, T> parser,
            Function<T, String> writer,
            Map<String, Object> allowed) {
        this(expected, code, parser, writer, allowed, text -> Optional.empty());
    }

    @Override
    public @Nullable T read(YamlNode node, Scope scope) {
        if (!(node instanceof YamlNode.Scalar scalar) || scalar.text().isEmpty()) {
            scope.wrongKind(node, expected);
            return null;
        }
        try {
            return parser.apply(scalar.text());
        } catch (IllegalArgumentException wrong) {
            scope.problem(
                    code,
                    node,
                    String.valueOf(wrong.getMessage()),
                    meant.apply(scalar.text())
                            .or(() -> ForeignWords.respellings(scalar.text()).stream()
                                    .filter(this::accepts)
                                    .findFirst()));
            return null;
        }
    }

    private boolean accepts(String text) {
        try {
            return parser.apply(text) != null;
        } catch (IllegalArgumentException wrong) {
            return false;
        }
    }

    @Override
    public String write(T value) {
        return Flow.text(writer.apply(value));
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return allowed;
    }
}
