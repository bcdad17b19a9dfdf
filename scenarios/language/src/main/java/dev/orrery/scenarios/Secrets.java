package dev.orrery.scenarios;

import dev.orrery.sim.check.ScopedOutage;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The environment values and passwords of a scenario, and the filter that replaces each by {@code ${NAME}}. */
public final class Secrets {
    /** A password in a URL, an option, or a setting of Redis or PostgreSQL. The first group is the text before it, and the second is the password. */
    public static final Pattern PASSWORD = Pattern.compile(
            "(?i)(://[^\\s/:@]*:(?=[^\\s/]*@)|(?:requirepass\\w*|masterauth\\w*|auth-pass +\\S+|-pass|--password|Bearer) +|--token[ =]+"
                    + "| -a(?<=(?:redis|valkey)-cli[^\\n;&|]{1,200}) +|password *= *|(?:\\buser |\\G(?!^))[^>\\n]*? >)"
                    + "(\"[^\"]*\"|'[^']*'|(?<=:)[^\\s/]+(?=@)|(?<=[?&;]password=)[^\\s&;]+|[^\\s\"']+)");

    /** A shorter value, such as a port, cannot be told from other text. */
    public static final int MIN_LENGTH = 6;

    private static final Pattern PLAIN_WORDS = Pattern.compile("[A-Z]?[a-z -]+");
    private static final Pattern NUMBER = Pattern.compile("[0-9.-]+");

    /** The operations whose models neither join nor sort strings, and read no words in them. */
    private static final Pattern COMPARING = Pattern.compile(
            "read|write|cas|get|put|set|delete|add|remove|contains|enqueue|dequeue|drain|push|pop|peek|acquire|release|broadcast|echo|propose|generate");

    /** The name by value. A value comes before the shorter values that it may contain. */
    private final Map<String, String> names =
            new TreeMap<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    private final Predicate<String> isNode;

    /** Creates an empty filter. It keeps the names of nodes, because a value such as {@code DB_HOST=postgres} must not rename one. */
    public Secrets(Predicate<String> isNode) {
        this.isNode = isNode;
    }

    /** Adds a variable. Different values get different names, so that filtered strings are equal only if the originals are. */
    public void add(String name, String value) {
        // Logs split a value into its lines, and may show them quoted.
        for (String line : value.lines().map(String::strip).toList()) {
            for (String form : List.of(line, line.replace("\\", "\\\\").replace("\"", "\\\""))) {
                String unique = name;
                for (int number = 2; names.containsValue(unique); number++) {
                    unique = name + "#" + number;
                }
                if (form.length() >= MIN_LENGTH && !isNode.test(form)) {
                    names.putIfAbsent(form, unique);
                }
            }
        }
    }

    /** Adds the passwords in a setting, a command or a file. A reference to a variable is not one. */
    public void addPasswords(String text) {
        PASSWORD.matcher(text)
                .results()
                .map(password -> password.group(2).replaceAll("^[\"']|[\"']$", ""))
                // Punctuation may be a part of the password, or may end the command or the setting.
                .flatMap(password -> Stream.of(password.split("[;&|)]", 2)[0], password))
                .filter(password -> !password.matches("\\$\\{?[A-Z_]+\\}?([;&|)].*)?"))
                .forEach(password -> add("PASSWORD", password));
    }

    /** Returns a setting in which the word {@code hidden} replaces each password. */
    public static String withoutPasswords(String setting) {
        return PASSWORD.matcher(setting).replaceAll(password -> Matcher.quoteReplacement(password.group(1) + "hidden"));
    }

    /** Filters text from a program. */
    public String hide(String text) {
        return hide(text, 0);
    }

    /** Filters a sentence that quotes a program from an index on. Before that, a value such as {@code restart} is Orrery's own word. */
    public String hide(String text, int quotationStart) {
        return replace(
                text,
                (at, value) ->
                        at >= quotationStart || !PLAIN_WORDS.matcher(value).matches());
    }

    /**
     * Filters the strings in a history. Numbers stay. Plain words stay only if a check may do more with strings than tell them apart.
     *
     * @param hasCustomModel whether the user's code interprets the operations
     */
    public void hide(History history, boolean hasCustomModel) {
        boolean keepsWords = hasCustomModel || !history.operations().stream().allMatch(this::onlyComparesStrings);
        // A transaction's step may be named 'append'.
        Predicate<String> stays = value -> NUMBER.matcher(value).matches()
                || (keepsWords ? PLAIN_WORDS.matcher(value).matches() : value.equals("append"));
        history.replaceOperations(operation -> operation.withValues(value -> inValue(value, stays)));
    }

    private boolean onlyComparesStrings(Operation operation) {
        String error = String.valueOf(operation.error());
        if (ScopedOutage.isConflict(error) != ScopedOutage.isConflict(hide(error))) {
            return false;
        }
        if (operation.f().equals("txn") && operation.input() instanceof List<?> steps) {
            return steps.stream()
                    .allMatch(step -> step instanceof List<?> parts
                            && !parts.isEmpty()
                            && Keyword.nameOf(parts.getFirst()).matches("r|read|w|write|append"));
        }
        return COMPARING.matcher(operation.f()).matches()
                && (operation.input() instanceof CompareAndSet || !(operation.input() instanceof Record));
    }

    private @Nullable Object inValue(@Nullable Object raw, Predicate<String> stays) {
        return switch (raw) {
            case String text -> replace(text, (at, value) -> !stays.test(value));
            case CompareAndSet change -> new CompareAndSet(inValue(change.from(), stays), inValue(change.to(), stays));
            case List<?> list ->
                list.stream()
                        .<@Nullable Object>map(element -> inValue(element, stays))
                        .toList();
            case Set<?> set -> {
                Set<@Nullable Object> shown = new LinkedHashSet<>();
                set.forEach(element -> shown.add(inValue(element, stays)));
                yield shown;
            }
            case Map<?, ?> map -> {
                Map<@Nullable Object, @Nullable Object> shown = new LinkedHashMap<>();
                map.forEach((key, value) -> shown.put(inValue(key, stays), inValue(value, stays)));
                yield shown;
            }
            case null, default -> raw;
        };
    }

    /** Replaces the values in one pass, so that no value matches the name of another. */
    private String replace(String text, BiPredicate<Integer, String> isHiddenAt) {
        if (names.isEmpty()) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        for (int at = 0; at < text.length(); ) {
            int length = 0;
            for (Map.Entry<String, String> variable : names.entrySet()) {
                int found = lengthAt(text, at, variable.getKey());
                if (found > 0 && isHiddenAt.test(at, variable.getKey())) {
                    shown.append("${").append(variable.getValue()).append('}');
                    length = found;
                    break;
                }
            }
            if (length == 0) {
                shown.append(text.charAt(at));
            }
            at += Math.max(1, length);
        }
        return shown.toString();
    }

    /** Returns the length of a value at an index, also where an ellipsis cuts it short; 0 if it is not there. */
    private static int lengthAt(String text, int at, String value) {
        int same = 0;
        while (same < value.length() && at + same < text.length() && text.charAt(at + same) == value.charAt(same)) {
            same++;
        }
        return same == value.length() || (same >= MIN_LENGTH && text.startsWith("…", at + same)) ? same : 0;
    }
}
