package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.ShortForms;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Entries;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The options of a system, a workload or a study, each of which defines its own.
 *
 * @param of the kind of their owner, such as {@code system}
 * @param known returns the options; empty while the owner is unknown
 */
record OptionsForm(String of, Function<Scope, Optional<List<Option<?>>>> known) implements Form<Map<String, String>> {

    @Override
    public String expected() {
        return "a mapping of the " + of + "'s options";
    }

    @Override
    public @Nullable Map<String, String> read(YamlNode node, Scope scope) {
        Optional<List<Option<?>>> table = known.apply(scope);
        Map<String, String> texts =
                entries(table, valuesOfLines(table.orElse(List.of()), node)).read(node, scope);
        if (texts == null || table.isEmpty() || !(node instanceof YamlNode.Mapping mapping)) {
            return texts;
        }
        boolean good = true;
        for (YamlNode.Entry entry : mapping.entries()) {
            for (Option<?> option : table.get()) {
                if (option.name().equals(entry.key().text())) {
                    good &= parses(option, texts.get(option.name()), entry.value(), scope);
                }
            }
        }
        if (good) {
            rejectIgnored(table.get(), Options.of(table.get(), texts), mapping, scope);
        }
        return good ? texts : null;
    }

    private static void rejectIgnored(List<Option<?>> table, Options options, YamlNode.Mapping mapping, Scope scope) {
        for (YamlNode.Entry entry : mapping.entries()) {
            YamlNode.Scalar key = entry.key();
            // The key and the value of a profile's option both have the position of the profile's name.
            boolean isWritten = key.line() != entry.value().line()
                    || key.column() != entry.value().column();
            table.stream()
                    .filter(option -> isWritten && option.name().equals(key.text()))
                    .findFirst()
                    .flatMap(option -> option.ignoredBecauseOf(options))
                    .ifPresent(setting -> scope.problem(
                            ProblemCode.NEEDS_ANOTHER_KEY,
                            key,
                            "'" + key.text() + "' has no effect with '" + setting + "': change that option, or remove '"
                                    + key.text() + "'"));
        }
    }

    /** Returns the values in a mapping that belong to options of lines. */
    private static List<YamlNode> valuesOfLines(List<Option<?>> table, YamlNode node) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            return List.of();
        }
        List<String> names =
                table.stream().filter(Option::hasLines).map(Option::name).toList();
        return mapping.entries().stream()
                .filter(entry -> names.contains(entry.key().text()))
                .map(YamlNode.Entry::value)
                .toList();
    }

    private Entries<String> entries(Optional<List<Option<?>>> table, List<YamlNode> valuesOfLines) {
        Vocabulary names = new Vocabulary(
                of + " option",
                ProblemCode.UNKNOWN_OPTION,
                scope -> table.map(options -> options.stream().map(Option::name).toList()));
        return new Entries<>(expected(), names, new OptionValue(valuesOfLines));
    }

    private static boolean parses(Option<?> option, @Nullable String text, YamlNode at, Scope scope) {
        try {
            option.parse(String.valueOf(text));
            return true;
        } catch (IllegalArgumentException wrong) {
            scope.problem(ProblemCode.WRONG_OPTION, at, option.name() + ": " + wrong.getMessage());
            return false;
        }
    }

    /** Returns the place of a problem with options that fit together badly: the first of them that its message names. */
    static YamlNode place(YamlNode options, String message) {
        if (!(options instanceof YamlNode.Mapping mapping)) {
            return options;
        }
        YamlNode place = options;
        int first = message.length();
        for (YamlNode.Entry entry : mapping.entries()) {
            Matcher name = Pattern.compile(
                            "(?<![\\w-])" + Pattern.quote(entry.key().text()) + "(?![\\w-])")
                    .matcher(message);
            if (name.find() && name.start() < first) {
                first = name.start();
                place = entry.key();
            }
        }
        return place;
    }

    @Override
    public String write(Map<String, String> value) {
        return entries(Optional.empty(), List.of()).write(value);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return JsonText.object("type", "object");
    }

    /**
     * Returns a schema for each owner that allows its options and no others if the mapping names it.
     *
     * @param key the key that names the owner
     * @param owners the systems, workloads or studies by name
     */
    static <T> List<Object> conditions(String key, Map<String, T> owners, Function<T, List<Option<?>>> options) {
        List<Object> conditions = new ArrayList<>();
        owners.forEach((owner, provider) -> {
            Map<String, Object> properties = new LinkedHashMap<>();
            for (Option<?> option : options.apply(provider)) {
                Map<String, Object> property =
                        JsonText.object("description", option.description() + " Default: " + option.initial() + ".");
                property.putAll(
                        option.hasLines()
                                ? JsonText.object("type", List.of("string", "array"))
                                : schema(option.form()));
                properties.put(option.name(), property);
            }
            ShortForms.optionAliases(owner)
                    .forEach((alias, name) ->
                            properties.put(alias, JsonText.object("description", "Alias: the same as " + name + ".")));
            Map<String, Object> allowed = JsonText.object("additionalProperties", false, "properties", properties);
            conditions.add(JsonText.object(
                    "if",
                    JsonText.object(
                            "required",
                            List.of(key),
                            "properties",
                            JsonText.object(key, JsonText.object("const", owner))),
                    "then",
                    JsonText.object("properties", JsonText.object("options", allowed))));
        });
        return conditions;
    }

    private static Map<String, Object> schema(Option.Form form) {
        Definitions none = new Definitions();
        return switch (form) {
            case Option.Form.Duration _ -> Scalars.DURATION.schema(none);
            case Option.Form.Range range -> (range.fromZero() ? Scalars.RANGE_FROM_0 : Scalars.RANGE).schema(none);
            case Option.Form.Count count -> {
                Map<String, Object> number =
                        Scalars.number(count.min(), count.max()).schema(none);
                yield count.isPercentage()
                        ? JsonText.object("anyOf", List.of(number, Scalars.pattern("^[0-9]+%$")))
                        : number;
            }
            case Option.Form.Choice choice -> JsonText.object("enum", choice.words());
            case Option.Form.Text _ -> JsonText.object("type", "string", "minLength", 1);
            case Option.Form.Several several -> {
                Map<String, Object> one = schema(several.of());
                yield JsonText.object(
                        "anyOf",
                        List.of(
                                one,
                                JsonText.object("type", "array", "minItems", 1, "uniqueItems", true, "items", one)));
            }
            case Option.Form.Flag _ -> Scalars.FLAG.schema(none);
        };
    }

    /** The value of an option: a string or a list. A list is joined with commas, or with line breaks for an option of lines. */
    private record OptionValue(List<YamlNode> valuesOfLines) implements Form<String> {
        private static final String SEPARATOR = ", ";
        private static final Form<List<String>> SEVERAL = new ListForm<>("a list of values", Scalars.TEXT, 1, true);
        private static final Form<List<String>> LINES = new ListForm<>("a list of lines", Scalars.TEXT, 0, false);

        @Override
        public String expected() {
            return "a value, or a list of values";
        }

        @Override
        public @Nullable String read(YamlNode node, Scope scope) {
            if (valuesOfLines.contains(node)) {
                return readLines(node, scope);
            }
            if (node instanceof YamlNode.Sequence) {
                List<String> texts = SEVERAL.read(node, scope);
                return texts == null ? null : String.join(SEPARATOR, texts);
            }
            return Scalars.TEXT.read(node, scope);
        }

        private static @Nullable String readLines(YamlNode node, Scope scope) {
            if (node instanceof YamlNode.Sequence) {
                List<String> lines = LINES.read(node, scope);
                return lines == null ? null : keptAsText(String.join("\n", lines));
            }
            String text = Scalars.TEXT.read(node, scope);
            return text == null ? null : keptAsText(text);
        }

        /** Ends a line such as {@code a, b} with a line break. Otherwise it would be written as a list, and read back as two lines. */
        private static String keptAsText(String lines) {
            return isListOfWords(lines) ? lines + "\n" : lines;
        }

        /** Writes different words as a list, and any other text as it is: the text of an option may contain commas. */
        @Override
        public String write(String value) {
            return isListOfWords(value)
                    ? SEVERAL.write(List.of(value.split(SEPARATOR, -1)))
                    : Scalars.TEXT.write(value);
        }

        private static boolean isListOfWords(String value) {
            List<String> parts = List.of(value.split(SEPARATOR, -1));
            return parts.size() > 1
                    && parts.stream().allMatch(part -> part.matches("[\\w.-]+"))
                    && parts.stream().distinct().count() == parts.size();
        }

        @Override
        public Map<String, Object> schema(Definitions definitions) {
            return JsonText.object();
        }
    }
}
