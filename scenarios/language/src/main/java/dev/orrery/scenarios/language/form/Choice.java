package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A choice among a fixed set of words. */
public final class Choice<T> implements Form<T> {
    private final String what;
    private final Map<String, T> meanings = new LinkedHashMap<>();
    private final Map<String, String> descriptions = new LinkedHashMap<>();

    /**
     * Creates a choice without words.
     *
     * @param what a noun for the choice, such as {@code shape}
     */
    public Choice(String what) {
        this.what = what;
    }

    /** Adds a word with its meaning and a description in one sentence. */
    public Choice<T> word(String word, T meaning, String description) {
        meanings.put(word, meaning);
        descriptions.put(word, description);
        return this;
    }

    /** Accepts another word for one that was added. */
    public Choice<T> alias(String alias, String word) {
        return word(alias, Objects.requireNonNull(meanings.get(word)), "The same as " + word + ".");
    }

    @Override
    public Map<String, String> choices() {
        return new LinkedHashMap<>(descriptions);
    }

    @Override
    public String expected() {
        return (meanings.size() == 1 ? "" : "one of ") + String.join(", ", meanings.keySet());
    }

    @Override
    public @Nullable T read(YamlNode node, Scope scope) {
        if (!(node instanceof YamlNode.Scalar scalar) || scalar.text().isEmpty()) {
            scope.wrongKind(node, expected());
            return null;
        }
        T meaning = meanings.get(scalar.text());
        if (meaning == null) {
            scope.unknown(ProblemCode.UNKNOWN_WORD, node, what, scalar.text(), meanings.keySet());
        }
        return meaning;
    }

    @Override
    public String write(T value) {
        for (Map.Entry<String, T> word : meanings.entrySet()) {
            if (word.getValue().equals(value)) {
                return word.getKey();
            }
        }
        throw new IllegalArgumentException(value + " is not a " + what);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return oneOf(descriptions);
    }

    /** Returns a schema that allows these words and shows their descriptions in editors. */
    public static Map<String, Object> oneOf(Map<String, String> descriptions) {
        List<Object> words = new ArrayList<>();
        descriptions.forEach(
                (word, description) -> words.add(JsonText.object("const", word, "description", description)));
        return JsonText.object("oneOf", words);
    }
}
