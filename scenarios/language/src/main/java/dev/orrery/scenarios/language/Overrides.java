package dev.orrery.scenarios.language;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Secrets;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import dev.orrery.sim.history.UrlSecrets;
import dev.orrery.sim.random.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Values that replace those of a scenario's file, each written as {@code KEY=VALUE}, such as {@code system.nodes=3} or
 * {@code faults.0.for=2s}. The key is the path to the value, with the elements of lists counted from 0. The value is YAML;
 * {@code null} removes the key.
 *
 * <p>The text of the changed scenario names them in comments at its top. So they remain known wherever the text is kept: in
 * run folders, traces and saved cases.
 *
 * @param arguments the values with their keys, in the order in which they are applied
 */
public record Overrides(List<String> arguments) {
    /** The option of the command line, which also names the arguments in error messages. */
    public static final String OPTION = "--set";

    /** The file as it is. */
    public static final Overrides NONE = new Overrides(List.of());

    private static final Pattern ARGUMENT = Pattern.compile("[^\\s=.]+(\\.[^\\s=.]+)*=.*");
    private static final Pattern PRIVATE = Pattern.compile(
            "\\.environment[.=]|environment['\" ]*:|arrivals[=: ]+\\[|keys\\.names=|keys[=: ]+\\{\\s*names"
                    + "|^(services|test)\\b.*\\b(command|prepare|run|verify|files)[.=:'\"]");
    private static final String COMMENT = "# " + OPTION + " ";
    private static final String REMOVED = "null";

    /** The only mapping whose keys contain dots, such as {@code op-latency.p99}. */
    private static final String THRESHOLDS = "thresholds";

    /**
     * Keeps a copy of the list.
     *
     * @throws IllegalArgumentException if an argument is not a key and a value
     */
    public Overrides {
        arguments = arguments.stream()
                .map(argument -> argument.replaceAll("\\R", " "))
                .toList();
        for (String argument : arguments) {
            if (!ARGUMENT.matcher(argument).matches()) {
                throw new IllegalArgumentException(Problem.quoted(argument)
                        + " is not of the form KEY=VALUE: write, for example, system.nodes=3 or faults.0.for=2s");
            }
        }
    }

    /** Returns the values that were set in a scenario, from the comments at the top of its text. */
    public static Overrides in(String text) {
        return text.startsWith("#")
                ? new Overrides(text.lines()
                        .takeWhile(line -> line.startsWith("#"))
                        .filter(line -> line.startsWith(COMMENT))
                        .map(line -> line.substring(COMMENT.length()))
                        .filter(ARGUMENT.asMatchPredicate())
                        .toList())
                : NONE;
    }

    /** Returns an argument for all output: a hash replaces environment values, passwords, commands and replayed requests. */
    public static String shown(String argument) {
        return (PRIVATE.matcher(argument).find()
                                || Secrets.PASSWORD.matcher(argument).find()
                                || !UrlSecrets.hide(argument).equals(argument))
                        && argument.matches("(?s)[^=]*=(?!(" + REMOVED + "|hidden-[0-9a-f]+)$).*")
                ? argument.substring(0, argument.indexOf('=')) + "=hidden-"
                        + Long.toHexString(Mix.hash(argument) >>> 32)
                : argument;
    }

    /** Returns all arguments as {@link #shown(String)} does. */
    public List<String> shown() {
        return arguments.stream().map(argument -> shown(argument)).toList();
    }

    /** Returns a scenario's name with these values, for reports. */
    public String title(String scenario) {
        return isEmpty() ? scenario : scenario + " with " + String.join(", ", shown());
    }

    /** Returns whether reports must not show some of the values. */
    public boolean isPrivate() {
        return !shown().equals(arguments);
    }

    /** Returns whether no value is set. */
    public boolean isEmpty() {
        return arguments.isEmpty();
    }

    /** Returns these values, followed by others. */
    public Overrides and(Overrides others) {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(others.arguments);
        return new Overrides(all);
    }

    /** Returns the comments for the top of the changed scenario's text. */
    public String comments() {
        return arguments.stream().map(argument -> COMMENT + argument + "\n").collect(Collectors.joining());
    }

    /** Returns the arguments as a text, for excerpts in reports. */
    public SourceText source() {
        return new SourceText(OPTION, shown());
    }

    /**
     * Returns the tree of a file with these values. The place of a new node is a line after the end of the file, one for each
     * argument; {@link #locate} converts it.
     */
    @Nullable
    YamlNode applyTo(YamlNode root, SourceText file, Problems problems) {
        YamlNode changed = ShortForms.expand(root);
        for (int i = 0; i < arguments.size() && changed != null; i++) {
            changed = new Change(arguments.get(i), file.lines().size() + 1 + i, problems).applyTo(changed);
            changed = changed == null ? null : ShortForms.expandChanged(changed);
        }
        return changed;
    }

    /** Returns a problem with its place in the arguments if it is after the end of the file. */
    public Problem locate(Problem problem, SourceText file) {
        int end = file.lines().size();
        return problem.line() <= end || isEmpty() || end == 0
                ? problem
                : new Problem(
                        problem.code(),
                        OPTION,
                        problem.line() - end,
                        problem.column(),
                        problem.length(),
                        problem.message(),
                        problem.suggestion());
    }

    /** The change of a tree by one argument. */
    private static final class Change {
        private final Problems problems;
        private final List<Scalar> path = new ArrayList<>();

        /** The new value; null to remove the key. */
        private final @Nullable YamlNode value;

        private boolean isReadable = true;

        Change(String argument, int line, Problems problems) {
            this.problems = problems;
            int equals = argument.indexOf('=');
            String key = argument.substring(0, equals);
            int column = 1;
            for (String part : key.split("\\.", key.startsWith(THRESHOLDS + ".") ? 2 : 0)) {
                path.add(new Scalar(part, true, line, column, part.length()));
                column += part.length() + 1;
            }
            String text = argument.substring(equals + 1);
            value = text.equals(REMOVED) ? null : value(text, line, equals + 2);
        }

        /** Parses a value at its place, after as many empty lines and spaces as are before it. */
        private YamlNode value(String text, int line, int column) {
            if (text.isBlank() || text.matches("[>|].*")) {
                // A block of text needs several lines, so this is a limit such as > 100/s.
                return new Scalar(text.strip(), true, line, column, Math.max(1, text.length()));
            }
            String placed = "\n".repeat(line - 1) + " ".repeat(column - 1) + text;
            YamlNode node = YamlTree.read(SourceText.of(OPTION, placed), placed, problems);
            isReadable = node != null;
            return node == null ? path.get(0) : node;
        }

        @Nullable
        YamlNode applyTo(YamlNode root) {
            return isReadable ? change(root, 0) : root;
        }

        /** Returns a node with the change; null to remove it. */
        private @Nullable YamlNode change(YamlNode node, int depth) {
            if (depth == path.size()) {
                return value != null && ZonedNodes.KEYS.contains(keyBefore(depth))
                        ? ZonedNodes.resized(node, value).orElse(value)
                        : value;
            }
            return switch (node) {
                case Mapping mapping -> changeEntry(mapping, depth);
                case Sequence sequence -> changeItem(sequence, depth);
                case Scalar found -> {
                    if (found.text().isEmpty() && value != null) {
                        yield nested(depth);
                    }
                    report(
                            depth,
                            Problem.quoted(keyBefore(depth)) + " is " + Problem.quoted(found.text())
                                    + ", which has no keys: set the whole value, for example to {"
                                    + path.get(depth).text()
                                    + ": …}",
                            Optional.empty());
                    yield node;
                }
            };
        }

        private YamlNode changeEntry(Mapping mapping, int depth) {
            Scalar key = path.get(depth);
            List<Entry> entries = new ArrayList<>();
            boolean found = false;
            for (Entry entry : mapping.entries()) {
                boolean isSame = entry.key().text().equals(key.text());
                if (isSame
                        || (mapping.find(key.text()) == null
                                && isAlternative(entry.key().text(), depth))) {
                    found = true;
                    YamlNode changed = change(entry.value(), depth + 1);
                    if (changed != null) {
                        entries.add(new Entry(isSame ? entry.key() : key, changed));
                    }
                } else {
                    entries.add(entry);
                }
            }
            if (!found && value != null) {
                entries.add(new Entry(key, nested(depth + 1)));
            } else if (!found) {
                List<String> keys = mapping.entries().stream()
                        .map(entry -> entry.key().text())
                        .toList();
                report(
                        depth,
                        "the key " + Problem.quoted(key.text()) + " does not exist, so it cannot be removed",
                        Suggestion.nearest(key.text(), keys));
            }
            return mapping.mappingHere(entries);
        }

        /** Returns whether a key is another name for the value that is set: for the cluster's size, or for a metric. */
        private boolean isAlternative(String key, int depth) {
            return keyBefore(depth).equals(THRESHOLDS)
                    ? MetricKind.standardName(key)
                            .equals(MetricKind.standardName(path.get(depth).text()))
                    : ZonedNodes.KEYS.containsAll(List.of(keyBefore(path.size()), keyBefore(depth) + "." + key));
        }

        private YamlNode changeItem(Sequence sequence, int depth) {
            String index = path.get(depth).text();
            List<YamlNode> items = new ArrayList<>(sequence.items());
            int size = items.size();
            boolean isLast = depth == path.size() - 1;
            int place = index.matches("[0-9]{1,6}") ? Integer.parseInt(index) : Integer.MAX_VALUE;
            if (place == size && isLast && value != null) {
                items.add(value);
            } else if (place < size) {
                YamlNode changed = change(items.get(place), depth + 1);
                if (changed == null) {
                    items.remove(place);
                } else {
                    items.set(place, changed);
                }
            } else {
                String list = Problem.quoted(keyBefore(depth)) + " is a list with " + size
                        + (size == 1 ? " element" : " elements") + ", indexed from 0";
                report(depth, list + (isLast ? "; use index " + size + " to append one" : ""), Optional.empty());
            }
            return sequence.listHere(items);
        }

        /** Returns the new value, inside new mappings for the keys from a depth on. */
        private YamlNode nested(int depth) {
            YamlNode node = value == null ? path.get(path.size() - 1) : value;
            for (int i = path.size() - 1; i >= depth; i--) {
                Scalar key = path.get(i);
                node = key.mappingHere(List.of(new Entry(key, node)));
            }
            return node;
        }

        private String keyBefore(int depth) {
            return path.subList(0, depth).stream().map(Scalar::text).collect(Collectors.joining("."));
        }

        private void report(int depth, String message, Optional<String> meant) {
            problems.add(ProblemCode.WRONG_KIND, path.get(depth), message, meant);
        }
    }
}
