package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A mapping with a fixed set of keys.
 *
 * @param <R> the type of the mapping's value
 */
public final class Shape<R> implements Form<R> {
    private final String name;
    private final String description;
    private final String frame;
    private final Map<String, Key<R, ?>> keys = new LinkedHashMap<>();
    private final List<Exclusion> exclusions = new ArrayList<>();
    private final List<Rule> rules = new ArrayList<>();
    private @Nullable BiFunction<Values, Scope, R> maker;
    private final List<Supplier<List<Object>>> conditions = new ArrayList<>();
    private @Nullable Key<R, ?> rest;
    private ProblemCode unknownKeyCode = ProblemCode.UNKNOWN_KEY;
    private String unknownKeyNoun = "key";
    private final List<Alias> aliases = new ArrayList<>();
    private List<? extends Key<R, ?>> shortKeys = List.of();

    /** The keys and their aliases. */
    private final Set<String> spellings = new LinkedHashSet<>();

    /** A constraint on the values of several keys. */
    @FunctionalInterface
    public interface Rule {
        /** Reports a violation. Some of the values may be missing or invalid. */
        void check(Values values, Scope scope);
    }

    /** Keys of which at most one, or exactly one, may be given. */
    record Exclusion(List<Key<?, ?>> keys, boolean exactlyOne) {
        String names() {
            StringJoiner names = new StringJoiner(", ");
            keys.forEach(key -> names.add(key.name()));
            return names.toString();
        }
    }

    private Shape(String name, String description, String frame) {
        this.name = name;
        this.description = description;
        this.frame = frame;
    }

    /**
     * Creates a mapping without keys.
     *
     * @param name the unique name in the schema and the reference page
     * @param description the purpose of the mapping, in whole sentences
     * @param frame an excerpt of a scenario around the mapping, in lines that each begin with a top-level key; {@code …}
     *     marks the place of the mapping's own keys
     */
    public static <R> Shape<R> of(String name, String description, String frame) {
        return new Shape<>(name, description, frame);
    }

    /** Adds a key. Values are read in the order of the keys. */
    public Shape<R> key(Key<R, ?> key) {
        keys.put(key.name(), key);
        spellings.add(key.name());
        return this;
    }

    /** Accepts all other keys together as the value of this one, whose form reads and writes a mapping. */
    public Shape<R> otherKeys(Key<R, ?> others) {
        rest = others;
        return this;
    }

    /** Allows at most one of these keys. */
    public Shape<R> atMostOne(List<? extends Key<R, ?>> among) {
        exclusions.add(new Exclusion(List.copyOf(among), false));
        return this;
    }

    /** Requires exactly one of these keys. */
    public Shape<R> exactlyOne(List<? extends Key<R, ?>> among) {
        exclusions.add(new Exclusion(List.copyOf(among), true));
        return this;
    }

    /** Adds a constraint. */
    public Shape<R> rule(Rule rule) {
        rules.add(rule);
        return this;
    }

    /** Adds JSON Schemas that the whole mapping must satisfy. */
    public Shape<R> condition(Supplier<List<Object>> schemas) {
        conditions.add(schemas);
        return this;
    }

    /** Sets the error that an unknown key is, and the noun for it, such as fault. */
    public Shape<R> unknownKeysAre(ProblemCode code, String what) {
        unknownKeyCode = code;
        unknownKeyNoun = what;
        return this;
    }

    /** Accepts another spelling of a key. Aliases are resolved in the order in which they were added. */
    public Shape<R> alias(Alias alias) {
        aliases.add(alias);
        spellings.add(alias.name());
        return this;
    }

    /** Accepts the value of one of these keys instead of the mapping, such as {@code n1} for {@code {nodes: [n1]}}. */
    public Shape<R> shortForm(List<? extends Key<R, ?>> among) {
        shortKeys = among;
        return this;
    }

    List<? extends Key<R, ?>> shortKeys() {
        return shortKeys;
    }

    /** Returns the aliases in their order. */
    public List<Alias> aliases() {
        return List.copyOf(aliases);
    }

    /** Returns whether an alias is also a standard key, so that it applies only next to the key that it leads to. */
    public boolean isConditional(Alias alias) {
        return keys.containsKey(alias.name());
    }

    /** Sets the constructor of the mapping's value, which is called if all keys are valid and all rules hold. */
    public Shape<R> make(Function<Values, R> meaning) {
        return make((values, scope) -> meaning.apply(values));
    }

    /** Sets a constructor that also needs the context, as {@link #make(Function)} does. */
    public Shape<R> make(BiFunction<Values, Scope, R> meaning) {
        maker = meaning;
        return this;
    }

    /** Returns the name in the schema and the reference page. */
    public String name() {
        return name;
    }

    /** Returns the purpose of the mapping. */
    public String description() {
        return description;
    }

    /** Returns the excerpt of a scenario around the mapping; see {@link #of}. */
    public String frame() {
        return frame;
    }

    /** Returns the keys in their order. */
    public List<Key<R, ?>> keys() {
        return List.copyOf(keys.values());
    }

    /** Returns the key that stands for all other keys, if others are allowed. */
    public Optional<Key<R, ?>> otherKeys() {
        return Optional.ofNullable(rest);
    }

    /** Returns the keys, this one among them, of which exactly one is required; empty if there is no such rule. */
    public List<Key<?, ?>> alternatives(Key<?, ?> key) {
        return exclusions.stream()
                .filter(exclusion -> exclusion.exactlyOne() && exclusion.keys().contains(key))
                .findFirst()
                .map(Exclusion::keys)
                .orElse(List.of());
    }

    @Override
    public String expected() {
        return "a mapping with the keys " + String.join(", ", keys.keySet());
    }

    @Override
    public @Nullable R read(YamlNode node, Scope scope) {
        if (!(ShortValue.expand(this, node, scope) instanceof YamlNode.Mapping written)) {
            reportNoMapping(node, scope);
            return null;
        }
        int earlier = scope.errors();
        YamlNode.Mapping mapping = written;
        for (Alias alias : aliases) {
            if (!isConditional(alias) || mapping.find(alias.key()) != null) {
                mapping = alias.resolve(mapping, keys.get(alias.key()), scope);
            }
        }
        Values values = new Values(mapping);
        boolean good = scope.errors() == earlier;
        good &= place(mapping, values, scope);
        for (Key<R, ?> key : inReadingOrder()) {
            good &= read(key, values, scope);
        }
        for (Exclusion exclusion : exclusions) {
            good &= holds(exclusion, values, scope);
        }
        int before = scope.errors();
        rules.forEach(rule -> rule.check(values, scope));
        return good && scope.errors() == before ? maker().apply(values, scope) : null;
    }

    private void reportNoMapping(YamlNode node, Scope scope) {
        ForeignWords.advice(name, node instanceof YamlNode.Sequence ? ForeignWords.LIST : ForeignWords.SCALAR)
                .or(() -> LongForm.of(this, node, scope).map(mapping -> "write " + mapping))
                .ifPresentOrElse(
                        fix -> scope.wrongKind(node, "a mapping", ": " + fix), () -> scope.wrongKind(node, expected()));
    }

    /** Assigns each entry of the file to its key, and reports unknown ones. */
    private boolean place(YamlNode.Mapping mapping, Values values, Scope scope) {
        boolean good = true;
        List<YamlNode.Entry> others = new ArrayList<>();
        List<YamlNode.Entry> unknown = new ArrayList<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String name = entry.key().text();
            Key<R, ?> key = keys.get(name);
            Key<R, ?> owner = key == null ? owner(name, mapping) : null;
            if (key != null) {
                if (!key.allowsEmpty() || !isEmpty(entry.value())) {
                    values.wrote(key, key.form() instanceof ListForm<?> list ? list.expand(entry) : entry);
                }
            } else if (rest != null) {
                others.add(entry);
            } else if (owner != null) {
                scope.problem(
                        ProblemCode.UNKNOWN_KEY,
                        entry.key(),
                        "'" + name + "' belongs under '" + owner + "': indent it further, or write " + owner + ": {"
                                + name + ": …}");
                values.leaveEmpty(owner);
                good = false;
            } else {
                unknown.add(entry);
                good = false;
            }
        }
        unknown.removeIf(entry -> reportForeign(entry, values, scope));
        for (YamlNode.Entry entry : scope.reportMisplaced(unknown)) {
            values.addUnknownKey(reportUnknown(entry.key(), mapping, scope));
        }
        if (rest != null && !others.isEmpty()) {
            YamlNode.Scalar first = others.get(0).key();
            YamlNode all = first.mappingHere(others);
            values.wrote(rest, new YamlNode.Entry(first, all));
        }
        return good;
    }

    /** Reports an entry in the style of another tool, with what to write instead; returns whether it is such an entry. */
    private boolean reportForeign(YamlNode.Entry entry, Values values, Scope scope) {
        String key = entry.key().text();
        Optional<String> advice = ForeignWords.advice(name, key).or(() -> kindAsValue(entry));
        if (advice.isEmpty() && ForeignWords.replacement(key, keys.keySet()).isPresent()) {
            values.addUnknownKey(scope.unknownKey(unknownKeyCode, unknownKeyNoun, entry.key(), keys.keySet()));
            return true;
        }
        advice.ifPresent(fix -> {
            scope.problem(unknownKeyCode, entry.key(), "unknown key " + Problem.quoted(key) + "; " + fix);
            values.addUnknownKey(Optional.empty());
        });
        return advice.isPresent();
    }

    /** Returns advice for an entry such as {@code type: kill}, whose value should be the key. */
    private Optional<String> kindAsValue(YamlNode.Entry entry) {
        if (exclusions.isEmpty()
                || !List.of("type", "action", "kind", name).contains(entry.key().text())
                || !(entry.value() instanceof YamlNode.Scalar value)) {
            return Optional.empty();
        }
        String word = aliases.stream()
                .filter(alias -> alias.name().equals(value.text()))
                .map(Alias::key)
                .findFirst()
                .orElse(value.text());
        return ForeignWords.advice(name, word)
                .or(() -> Scope.meant(word, keys.keySet())
                        .map(keys::get)
                        .filter(key -> key.form() instanceof Shape<?>)
                        .map(key -> "write the type of " + name + " as the key, such as " + key + ": "
                                + key.examples().get(0)));
    }

    /**
     * Reports a key that is unknown here and in all enclosing mappings.
     *
     * @return the key that was probably meant, if one is similar
     */
    private Optional<String> reportUnknown(YamlNode.Scalar key, YamlNode.Mapping mapping, Scope scope) {
        String text = key.text();
        String beforeColon = text.substring(0, Math.max(0, text.indexOf(':')));
        if (keys.containsKey(beforeColon)) {
            scope.problem(ProblemCode.UNKNOWN_KEY, key, "a space is missing after '" + beforeColon + ":'");
            return Optional.of(beforeColon);
        }
        List<String> owners = keys.values().stream()
                .filter(inner -> inner.form().shapes().stream().anyMatch(shape -> shape.spellings.contains(text)))
                .map(Key::name)
                .toList();
        if (owners.size() > 1) {
            owners =
                    owners.stream().filter(owner -> mapping.find(owner) != null).toList();
        }
        if (owners.size() == 1) {
            scope.problem(unknownKeyCode, key, "'" + text + "' belongs under '" + owners.get(0) + "': move it there");
            return Optional.empty();
        }
        for (Key<R, ?> owner : keys.values()) {
            Optional<String> inner =
                    owner.form() instanceof Shape<?> shape && (owner.isRequired() || mapping.find(owner.name()) != null)
                            ? ForeignWords.replacement(text, shape.keys.keySet())
                            : Optional.empty();
            if (inner.isPresent()) {
                scope.problem(
                        unknownKeyCode,
                        key,
                        "unknown key " + Problem.quoted(text) + "; write '" + inner.get() + "' in '" + owner + "'");
                return Optional.empty();
            }
        }
        return scope.unknownKey(unknownKeyCode, unknownKeyNoun, key, keys.keySet());
    }

    boolean knows(String spelling) {
        return spellings.contains(spelling);
    }

    /** Returns whether a key can be added to a mapping without displacing a key that it already has. */
    boolean hasRoomFor(String spelling, Values values) {
        String standard = aliases.stream()
                .filter(alias -> alias.name().equals(spelling) && alias.inner() == null)
                .map(Alias::key)
                .findFirst()
                .orElse(spelling);
        return !values.contains(standard)
                && exclusions.stream()
                        .filter(exclusion -> exclusion.keys().stream()
                                .anyMatch(key -> key.name().equals(standard)))
                        .noneMatch(exclusion -> exclusion.keys().stream().anyMatch(values::has));
    }

    private static boolean isEmpty(YamlNode value) {
        return value instanceof YamlNode.Scalar scalar
                && scalar.plain()
                && List.of("", "~", "null").contains(scalar.text());
    }

    /** Returns the neighbour without a value to which an unknown key belongs, as it does if its indentation is missing. */
    private @Nullable Key<R, ?> owner(String unknown, YamlNode.Mapping mapping) {
        for (YamlNode.Entry entry : mapping.entries()) {
            Key<R, ?> key = keys.get(entry.key().text());
            boolean isEmpty = entry.value() instanceof YamlNode.Scalar scalar
                    && scalar.text().isEmpty();
            if (isEmpty && key != null && key.form() instanceof Shape<?> shape && shape.keys.containsKey(unknown)) {
                return key;
            }
        }
        return null;
    }

    private List<Key<R, ?>> inReadingOrder() {
        List<Key<R, ?>> order = new ArrayList<>(keys.values());
        order.sort(Comparator.comparingInt(Key::readingOrder));
        otherKeys().ifPresent(order::add);
        return order;
    }

    private <T> boolean read(Key<R, T> key, Values values, Scope scope) {
        T value;
        if (values.isLeftEmpty(key)) {
            return false;
        }
        if (values.has(key)) {
            scope.enter(this, values, values.keyNode(key));
            value = key.form().read(values.at(key), scope);
            scope.leave();
            if (value == null) {
                return false;
            }
        } else {
            value = key.readDefault(scope);
        }
        if (value == null) {
            if (key.isRequired() && !values.isMeant(key)) {
                String message = "the key '" + key + "' is missing: expected "
                        + key.form().expected();
                scope.problem(ProblemCode.MISSING_KEY, values.mapping(), message);
            }
            return !key.isRequired();
        }
        values.put(key, value);
        key.provideContext(value, scope);
        return true;
    }

    private static boolean holds(Exclusion exclusion, Values values, Scope scope) {
        List<Key<?, ?>> there = exclusion.keys().stream().filter(values::has).toList();
        if (there.size() > 1) {
            String message = "'" + there.get(1) + "' and '" + there.get(0) + "' are mutually exclusive";
            scope.problem(ProblemCode.EXCLUDE_EACH_OTHER, values.keyAt(there.get(1)), message);
            return false;
        }
        if (there.isEmpty() && exclusion.exactlyOne() && values.hasUnknownKeys()) {
            // One of them was probably meant.
            return false;
        }
        if (there.isEmpty() && exclusion.exactlyOne()) {
            String message = "one of these keys is required: " + exclusion.names();
            scope.problem(ProblemCode.MISSING_KEY, values.mapping(), message);
            return false;
        }
        return true;
    }

    private BiFunction<Values, Scope, R> maker() {
        if (maker == null) {
            throw new IllegalStateException("the shape '" + name + "' has no constructor");
        }
        return maker;
    }

    /** Returns the keys whose values differ from their defaults, with the values as YAML. */
    public Map<String, String> entries(R value) {
        Map<String, String> entries = new LinkedHashMap<>();
        for (Key<R, ?> key : keys.values()) {
            String text = written(key, value);
            if (text != null) {
                entries.put(key.name(), text);
            }
        }
        return entries;
    }

    private static <R, T> @Nullable String written(Key<R, T> key, R whole) {
        T value = key.of(whole);
        return value == null || key.omits(value) ? null : key.form().write(value);
    }

    @Override
    public String write(R value) {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        entries(value).forEach((key, written) -> text.add(key + ": " + written));
        String others = rest == null ? null : written(rest, value);
        if (others != null && others.length() > 2) {
            text.add(others.substring(1, others.length() - 1));
        }
        return text.toString();
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        Map<String, Object> mapping = definitions.reference(name.replace(' ', '-'), () -> object(definitions));
        List<Object> forms = new ArrayList<>(List.of(mapping));
        shortKeys.forEach(key -> forms.add(
                key.form() instanceof Shape<?>
                        ? JsonText.object("type", List.of("string", "array"))
                        : key.form().schema(definitions)));
        return shortKeys.isEmpty() ? mapping : JsonText.object("anyOf", forms);
    }

    /** Returns the schema itself instead of a reference to it. */
    public Map<String, Object> object(Definitions definitions) {
        return MappingSchema.of(this, exclusions, conditions, definitions);
    }

    @Override
    public List<Shape<?>> shapes() {
        return List.of(this);
    }

    @Override
    public String toString() {
        return Problem.quoted(name);
    }
}
