package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.YamlNode;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A key of a mapping, with everything that is known of it: its form, default, description and examples.
 *
 * @param <R> the type of the mapping's value
 * @param <T> the type of the key's value
 */
public final class Key<R, T> {
    private final String name;
    private final Form<T> form;
    private final Getter<R, T> getter;
    private final String description;

    private boolean required;
    private boolean allowsEmpty;
    private int readingOrder;
    private @Nullable String defaultValue;
    /** The parsed default, from its first use on. It is immutable, so threads may race to set it. */
    private @Nullable YamlNode defaultNode;

    private volatile @Nullable T tableDefault;

    private @Nullable T omitted;
    private boolean isAlwaysWritten;
    private String defaultDescription = "";
    private List<String> examples = List.of();
    private String exampleSiblings = "";
    private @Nullable String exampleFrame;
    private BiConsumer<T, Scope> context = (value, scope) -> {};

    /** A function from a mapping's value to that of one of its keys. */
    @FunctionalInterface
    public interface Getter<R, T> {
        /** Returns the key's value, or null if the key was not given. */
        @Nullable
        T of(R whole);
    }

    private Key(String name, Form<T> form, Getter<R, T> getter, String description) {
        this.name = name;
        this.form = form;
        this.getter = getter;
        this.description = description;
    }

    /**
     * Creates a key that may be left out and has no default.
     *
     * @param description the purpose of the key, in whole sentences
     */
    public static <R, T> Key<R, T> of(String name, Form<T> form, Getter<R, T> getter, String description) {
        return new Key<>(name, form, getter, description);
    }

    /** Makes the key mandatory. */
    public Key<R, T> required() {
        required = true;
        return this;
    }

    /** Treats the key as left out if it has no value, for instance because all its items are commented out. */
    public Key<R, T> allowEmpty() {
        allowsEmpty = true;
        return this;
    }

    /** Sets the value of a key that is left out, in one line of YAML. */
    public Key<R, T> defaultValue(String yaml) {
        defaultValue = yaml;
        return this;
    }

    /** Writes the key even with its default value, because a stored scenario of an earlier release has another default. */
    public Key<R, T> alwaysWritten() {
        isAlwaysWritten = true;
        return this;
    }

    /** Describes in a few words what happens if the key is left out, where the default value does not say it. */
    public Key<R, T> defaultDescription(String words) {
        defaultDescription = words;
        return this;
    }

    /** Sets a default that the documentation describes in words, such as 0 for "unlimited". The key's form need not accept it. */
    public Key<R, T> whenOmitted(T value, String words) {
        omitted = value;
        return defaultDescription(words);
    }

    /** Sets two or more example values, each in one line of YAML. The first two have different effects on a run. */
    public Key<R, T> examples(String... yaml) {
        examples = List.of(yaml);
        return this;
    }

    /** Sets the neighbouring keys, in one line of YAML, that the examples need to be valid and to have an effect. */
    public Key<R, T> exampleSiblings(String yaml) {
        exampleSiblings = yaml;
        return this;
    }

    /** Sets the scenario around the mapping in which the examples work, if it is not that of {@link Shape#of}. */
    public Key<R, T> exampleFrame(String scenario) {
        exampleFrame = scenario;
        return this;
    }

    /** Sets the context that the key's value provides for keys read later. */
    public Key<R, T> provides(BiConsumer<T, Scope> provider) {
        context = provider;
        return this;
    }

    /** Reads the key before its neighbours, because they depend on its value. */
    public Key<R, T> readFirst() {
        readingOrder = -1;
        return this;
    }

    /** Reads the key after its neighbours, because it depends on their values. */
    public Key<R, T> readLast() {
        readingOrder = 1;
        return this;
    }

    /** Returns the word before the colon. */
    public String name() {
        return name;
    }

    /** Returns the form of the value. */
    public Form<T> form() {
        return form;
    }

    /** Returns the purpose of the key, in whole sentences. */
    public String description() {
        return description;
    }

    /** Returns whether the key is mandatory. */
    public boolean isRequired() {
        return required;
    }

    /** Returns whether a key without a value counts as left out. */
    boolean allowsEmpty() {
        return allowsEmpty;
    }

    /** Returns the value of a key that is left out, in one line of YAML; null if there is no default. */
    public @Nullable String defaultValue() {
        return defaultValue;
    }

    /** Returns the value of a key that is left out; null if there is no default. */
    @Nullable
    T readDefault(Scope scope) {
        if (defaultValue == null) {
            return omitted;
        }
        YamlNode node = defaultNode;
        if (node == null) {
            node = Flow.node(defaultValue);
            defaultNode = node;
        }
        return Flow.read(form, node, scope);
    }

    /** Returns whether a written scenario omits the key if it has this value. */
    boolean omits(T value) {
        return !isAlwaysWritten && value.equals(tableDefault());
    }

    /** Returns the default outside any file, which is read only once. */
    private @Nullable T tableDefault() {
        if (tableDefault == null) {
            tableDefault = readDefault(Scope.ofTable());
        }
        return tableDefault;
    }

    /** Returns what happens if the key is left out, in a few words; empty if the default value says it. */
    public String defaultDescription() {
        return defaultDescription.isEmpty() && "{}".equals(defaultValue) ? "all defaults" : defaultDescription;
    }

    /** Returns example values, each in one line of YAML. */
    public List<String> examples() {
        return examples;
    }

    /** Returns the neighbouring keys that the examples need, in one line of YAML; may be empty. */
    public String exampleSiblings() {
        return exampleSiblings;
    }

    /** Returns the rank among the neighbours; lower ones are read first. */
    int readingOrder() {
        return readingOrder;
    }

    /** Returns the scenario in which the examples work; null for the frame of the shape. */
    public @Nullable String exampleFrame() {
        return exampleFrame;
    }

    void provideContext(T value, Scope scope) {
        context.accept(value, scope);
    }

    @Nullable
    T of(R whole) {
        return getter.of(whole);
    }

    @Override
    public String toString() {
        return name;
    }
}
