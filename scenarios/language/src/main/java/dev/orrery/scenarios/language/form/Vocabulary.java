package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A name that other keys or the class path define: that of a node, a role, an event.
 *
 * @param what a noun for the named thing, such as node
 * @param code the error of an unknown name
 * @param known returns all names; while they are not known, any name is accepted
 * @param allowed returns the JSON Schema
 */
public record Vocabulary(
        String what,
        ProblemCode code,
        Function<Scope, Optional<Collection<String>>> known,
        Supplier<Map<String, Object>> allowed)
        implements Form<String> {

    /** Creates a vocabulary that depends on other keys, so that a schema can only demand a text. */
    public Vocabulary(String what, ProblemCode code, Function<Scope, Optional<Collection<String>>> known) {
        this(what, code, known, () -> JsonText.object("type", "string"));
    }

    @Override
    public String expected() {
        return ("aeio".indexOf(what.charAt(0)) < 0 ? "a " : "an ") + what + " name";
    }

    @Override
    public @Nullable String read(YamlNode node, Scope scope) {
        if (!(node instanceof YamlNode.Scalar scalar) || scalar.text().isEmpty()) {
            scope.wrongKind(node, expected());
            return null;
        }
        return check(scalar.text(), node, scope) ? scalar.text() : null;
    }

    /** Returns whether the name is in the vocabulary, and reports it if not. */
    boolean check(String name, YamlNode at, Scope scope) {
        Optional<Collection<String>> names = known.apply(scope);
        if (names.isEmpty() || names.get().contains(name)) {
            return true;
        }
        scope.unknown(code, at, what, name, names.get());
        return false;
    }

    @Override
    public String write(String value) {
        return Flow.text(value);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return allowed.get();
    }
}
