package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.form.Alias;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Shape;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reference of the table of keys: a page of Markdown, and a plain text for one key. */
public final class ScenarioReference {

    private static final String HEAD = """
            # Scenario reference

            <!-- Generated from the table of keys; do not edit. `scenarios/orrery schema --markdown > docs/reference/scenario.md` \
            regenerates it. -->

            This reference lists every key that you can use in a scenario, with its type, its default and examples. A
            scenario is one YAML file that describes a system, its workload, the faults to inject, and the properties
            that must hold. If you are new to Orrery, start with the [manual](../README.md).

            To check a file, run `orrery validate FILE`. It reports all errors, each with its line and column. To look
            up an error code, a key, a fault or a check, run `orrery explain NAME`.

            - Files are YAML 1.2 in UTF-8, at most 1 MiB. Anchors, YAML aliases, tags and merge keys are not allowed.
            - Every key listed here has an effect. Any other key is an error.
            - A duration is a number with a unit (`ns`, `us`, `ms`, `s`, `m` or `h`), such as `250ms` or `1m30s`.
            - Put strings that contain `>`, `<` or `: ` in quotes.
            """;

    /** The labels in the list of contents, by the name of the first mapping of each group of sections. */
    private static final Map<String, String> GROUPS = Map.of(
            "fault",
            "Faults",
            "every",
            "Fault timing",
            "nemesis",
            "Random faults and healing",
            "system",
            "System",
            "profile",
            "Environment",
            "workload",
            "Workload and clients",
            "threshold",
            "Thresholds");

    /** The maximum number of alternative keys that a row lists by name. */
    private static final int MAX_ALTERNATIVES = 6;

    private ScenarioReference() {}

    /** Returns the whole page. */
    public static String page() {
        List<Shape<?>> sections = sections();
        StringBuilder page = new StringBuilder(HEAD).append(contents(sections));
        for (Shape<?> shape : sections) {
            page.append("\n## ")
                    .append(title(shape))
                    .append("\n\n")
                    .append(shape.description())
                    .append('\n');
            if (!shape.frame().equals("…")) {
                page.append("\n```yaml\n").append(shape.frame()).append("\n```\n");
            }
            page.append("\n| key | value | default | description |\n|---|---|---|---|\n");
            KeyTable.keys(shape).forEach(key -> page.append(row(shape, key)));
            page.append(aliases(shape));
        }
        return page.toString();
    }

    /**
     * Explains a mapping or a key, given by its path: {@code network}, {@code workload.rate}, {@code partition.shape}. A
     * name alone finds all keys of that name. Empty if there is none.
     */
    public static List<String> explain(String path) {
        return Stream.concat(
                        shapes().stream()
                                .filter(shape -> shape.name().equals(path))
                                .map(ScenarioReference::explained),
                        shapes().stream()
                                .flatMap(shape -> KeyTable.keys(shape).stream()
                                        .filter(key -> ("." + path).endsWith("." + shape.name() + "." + key.name())
                                                || (path.equals(key.name())
                                                        && !isShape(path)
                                                        && !isRepeated(shape, key)))
                                        .map(key -> explained(shape, key))))
                .toList();
    }

    /** Returns the paths that {@link #explain} accepts. */
    public static List<String> paths() {
        return shapes().stream()
                .flatMap(shape -> Stream.concat(
                        Stream.of(shape.name()),
                        KeyTable.keys(shape).stream().map(key -> shape.name() + "." + key.name())))
                .toList();
    }

    /** Returns the mappings of a scenario, and that of a study. */
    private static List<Shape<?>> shapes() {
        List<Shape<?>> shapes = KeyTable.shapes();
        shapes.addAll(KeyTable.shapesOfKinds());
        shapes.add(StudyKeys.SHAPE);
        return shapes;
    }

    /** Returns the mappings in the order of the page: those of faults, which most readers look for, come second. */
    private static List<Shape<?>> sections() {
        List<Shape<?>> shapes = shapes();
        List<String> names = shapes.stream().map(Shape::name).toList();
        int first = names.indexOf("fault");
        int end = shapes.indexOf(HealKeys.SHAPE) + 1;
        Collections.rotate(shapes.subList(1, end), end - first);
        return shapes;
    }

    /** Returns the list of contents, with a link to each section. */
    private static String contents(List<Shape<?>> sections) {
        StringBuilder contents = new StringBuilder("\n## Contents\n");
        for (Shape<?> shape : sections) {
            String title = title(shape);
            String group = isOfKind(shape) ? "Your own " + shape.name() : GROUPS.get(shape.name());
            if (group != null) {
                contents.append("\n- ").append(group).append(": ");
            } else {
                contents.append(shape == ScenarioKeys.SHAPE || shape == StudyKeys.SHAPE ? "\n- " : ", ");
            }
            String anchor = plain(title).toLowerCase(Locale.ROOT).replace(' ', '-');
            contents.append('[').append(title).append("](#").append(anchor).append(')');
        }
        return contents.append('\n').toString();
    }

    private static boolean isRepeated(Shape<?> shape, Key<?, ?> key) {
        return isOfKind(shape) && ScenarioKeys.SHAPE.keys().contains(key);
    }

    /** Returns whether a mapping has the top-level keys of another kind of scenario. */
    private static boolean isOfKind(Shape<?> shape) {
        return Catalog.onClassPath().kinds().stream().anyMatch(kind -> kind.shape() == shape);
    }

    private static boolean isShape(String name) {
        return KeyTable.shapes().stream().anyMatch(shape -> shape.name().equals(name));
    }

    private static String title(Shape<?> shape) {
        if (shape == StudyKeys.SHAPE) {
            return "Study files";
        }
        if (isOfKind(shape)) {
            return "Scenarios with " + shape.name();
        }
        return shape.frame().equals("…") ? "Top-level keys" : "`" + shape.name() + "`";
    }

    /** Returns a paragraph with the other accepted spellings of a mapping's keys; empty if there are none. */
    private static String aliases(Shape<?> shape) {
        if (shape == TargetKeys.SHAPE) {
            return TargetKeys.ALIASES.stream()
                    .map(alias -> "`" + alias.name() + "`")
                    .collect(Collectors.joining(
                            ", ",
                            "\nYou can also write ",
                            " directly in a fault that has no key of that name. For example, `kill: {node: n3}` means"
                                    + " `kill: {target: {nodes: [n3]}}`.\n"));
        }
        StringJoiner aliases = new StringJoiner(", ", "\nAliases: ", ".\n").setEmptyValue("");
        for (Alias alias : shape.aliases()) {
            if (alias.inner() == null) {
                aliases.add("`" + alias.name() + "` for `" + alias.key() + "`");
            } else if (!TargetKeys.ALIASES.contains(alias)) {
                aliases.add("`" + alias.name() + ": X` for `" + alias.spelledOut("X") + "`");
            }
        }
        return aliases.toString();
    }

    private static String row(Shape<?> shape, Key<?, ?> key) {
        StringJoiner examples = new StringJoiner(", ");
        key.examples().stream().distinct().forEach(example -> examples.add("`" + cell(example) + "`"));
        StringJoiner words = new StringJoiner(" ");
        key.form().choices().forEach((word, meaning) -> words.add("*" + word + "*: " + cell(meaning)));
        String shown = (words.length() == 0 ? "" : " " + words)
                + (examples.length() == 0 ? "" : " For example " + examples + ".");
        return "| `" + cell(key.name()) + "` | " + value(key) + " | " + cell(leftOut(shape, key)) + " | "
                + cell(key.description()) + shown + " |\n";
    }

    private static String value(Key<?, ?> key) {
        return key.form() instanceof Shape<?> shape
                ? "a mapping: [" + shape.name() + "](#" + shape.name() + ")"
                : cell(key.form().expected());
    }

    private static String leftOut(Shape<?> shape, Key<?, ?> key) {
        if (key.isRequired()) {
            return "*required*";
        }
        if (!key.defaultDescription().isEmpty()) {
            return key.defaultDescription();
        }
        if (key.defaultValue() != null) {
            return "`" + key.defaultValue() + "`";
        }
        List<Key<?, ?>> alternatives = shape.alternatives(key);
        if (alternatives.size() > MAX_ALTERNATIVES) {
            return "one " + shape.name() + " type is required";
        }
        return alternatives.stream()
                .map(alternative -> "`" + alternative.name() + "`")
                .collect(Collectors.joining(", ", "one of ", " is required"));
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }

    private static String explained(Shape<?> shape) {
        StringBuilder text = new StringBuilder(shape.name())
                .append(": ")
                .append(shape.description())
                .append("\n\nUsage in a scenario:\n\n");
        shape.frame().lines().forEach(line -> text.append("  ").append(line).append('\n'));
        text.append("\nKeys:\n");
        for (Key<?, ?> key : KeyTable.keys(shape)) {
            text.append("\n  ")
                    .append(key.name())
                    .append("  ")
                    .append(plain(leftOut(shape, key)))
                    .append('\n');
            text.append("    ").append(key.description()).append('\n');
            key.examples().stream()
                    .distinct()
                    .limit(2)
                    .forEach(example -> text.append("      ")
                            .append(key.name())
                            .append(": ")
                            .append(example)
                            .append('\n'));
        }
        return text.append(plain(aliases(shape))).toString();
    }

    private static String explained(Shape<?> shape, Key<?, ?> key) {
        StringBuilder text = new StringBuilder(shape.frame().equals("…") ? "" : shape.name() + ".")
                .append(key.name())
                .append(": ")
                .append(key.description())
                .append("\n\nValue:   ")
                .append(key.form().expected());
        String leftOut = plain(leftOut(shape, key));
        if (!leftOut.isEmpty()) {
            text.append("\nDefault: ").append(leftOut);
        }
        text.append('\n');
        key.form()
                .choices()
                .forEach((word, meaning) ->
                        text.append("\n  ").append(word).append(": ").append(meaning));
        text.append(key.form().choices().isEmpty() ? "" : "\n").append("\nExamples:\n");
        key.examples().stream()
                .distinct()
                .forEach(example ->
                        text.append("\n  ").append(key.name()).append(": ").append(example));
        return text.append('\n').toString();
    }

    private static String plain(String markdown) {
        return markdown.replace("`", "").replace("*", "");
    }
}
