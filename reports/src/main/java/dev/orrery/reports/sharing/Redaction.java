package dev.orrery.reports.sharing;

import dev.orrery.reports.trace.Json;
import dev.orrery.scenarios.document.JsonReader;
import dev.orrery.scenarios.language.InputNotes;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A filter that hides a scenario's environment values, its database passwords, its replayed keys, and the queries of URLs. */
public final class Redaction {
    /** A shorter value, such as a port, cannot be told from other text. It is hidden only in the scenario. */
    private static final int MIN_VALUE = 6;

    /** A shorter key without a slash cannot be told from a word. */
    private static final int MIN_KEY = 12;

    private static final Pattern PRIVATE = Pattern.compile("(services|arrivals)['\" ]*:|# input workload");
    private static final Pattern QUERY = Pattern.compile("(/[^\\s/?;\"']*+)(\\?|;(?=[\\w.-]+=))[^\\s\"']+");
    private static final Pattern WORD = Pattern.compile("[^\\s\"'(),]+");
    private static final Pattern JSON_STRING = Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")(:?)");

    /** The start of one of Orrery's sentences, up to the colon, quote or path with which it quotes a program. */
    private static final Pattern LEAD_IN = Pattern.compile("((prints \")?" + ProgramOutput.REMARK + ")?[^:\"'/=\\[{]*");

    private static final Pattern PLAIN_WORDS = Pattern.compile("[A-Z]?[a-z -]+");
    private static final Pattern FREE_TEXT = Pattern.compile(
            "/description|/(services/[^/]+|test)/(command|prepare|ready|run|verify|files|roles|redis|postgres)(/.*)?");

    /** The variable's name by value. A value comes before the shorter values that it may contain. */
    private final Map<String, String> variables =
            new TreeMap<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    private final TreeMap<String, String> keys = new TreeMap<>();
    private final boolean isActive;
    private final String scenario;
    private boolean isRewritten;
    private boolean isCollected;
    private boolean hasHistory;

    /** Creates the filter for a scenario's YAML. */
    public Redaction(String yaml) {
        isActive =
                PRIVATE.matcher(yaml).find() || Overrides.PASSWORD.matcher(yaml).find();
        scenario = isActive ? rewrite(yaml) : yaml;
    }

    private String rewrite(String yaml) {
        YamlNode root;
        try {
            root = Flow.node(yaml);
        } catch (IllegalArgumentException corrupt) {
            return "# The scenario is not valid YAML, so it is not shown.";
        }
        // The first pass only collects the values, because a command can contain a value that is declared after it.
        write(root, "", 0);
        // A value such as DB_HOST=postgres must not rename a node.
        variables
                .keySet()
                .removeIf(value -> value.length() < MIN_VALUE
                        || root.at("services", value) != null
                        || root.at("services", value.replaceFirst("-\\d+$", ""), "replicas") != null);
        isCollected = true;
        hasHistory = root.at("test", "history") != null;
        String written = write(root, "", 0).strip();
        return isRewritten ? InputNotes.comments(InputNotes.in(yaml)) + written : yaml;
    }

    /** Returns a node as YAML without its private values, which it collects. */
    private String write(YamlNode node, String path, int depth) {
        if (node instanceof Mapping mapping) {
            List<String> entries = new ArrayList<>();
            for (YamlNode.Entry entry : mapping.entries()) {
                String key = entry.key().text();
                entries.add(key + ": " + write(entry.value(), path + "/" + key, depth + 1));
            }
            String line = "\n" + "  ".repeat(depth);
            return depth < 2 ? line + String.join(line, entries) : "{" + String.join(", ", entries) + "}";
        }
        if (node instanceof Sequence list) {
            if (path.matches("/workload/(arrivals|keys/names)")) {
                list.texts()
                        .forEach(
                                item -> addKey(path.endsWith("names") ? item : item.replaceFirst("(\\S+ ?){1,2}", "")));
                isRewritten = true;
                return "[" + list.items().size() + " hidden]";
            }
            return list.items().stream()
                    .map(item -> write(item, path, depth + 1))
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        String text = ((Scalar) node).text();
        String shown = text;
        if (path.endsWith("/environment")) {
            String name = text.split("=", 2)[0];
            shown = name + "=" + addVariable(name, text.substring(text.indexOf('=') + 1));
        } else if (path.contains("/environment/")) {
            shown = addVariable(path.substring(path.lastIndexOf('/') + 1), text);
        }
        if ((path + "/").contains("/environment/")) {
            // A program sends the password of a URL by itself.
            withoutPasswords(text);
            return shown;
        }
        if (path.matches("/services/[^/]+/(redis|postgres).*|/system/options/config")) {
            shown = withoutPasswords(text);
        }
        if (isCollected) {
            shown = FREE_TEXT.matcher(path).matches() ? inText(shown) : withoutKeys(shown);
            isRewritten |= !shown.equals(text);
        }
        return ((Scalar) node).plain() && shown.equals(text) ? text : Flow.quoted(shown);
    }

    /** Returns a database setting without its passwords. The first pass also collects them. */
    String withoutPasswords(String setting) {
        return replace(
                Overrides.PASSWORD,
                setting,
                password -> password.group(1)
                        + addVariable("PASSWORD", password.group(2).replaceAll("^[\"']|[\"']$", "")));
    }

    private static boolean isDistinctive(String key) {
        return key.length() >= (key.contains("/") ? 2 : MIN_KEY);
    }

    private void addKey(String key) {
        if (isDistinctive(key)) {
            keys.putIfAbsent(key, "key-" + (keys.size() + 1));
        }
    }

    private String addVariable(String name, String value) {
        if (isCollected) {
            return "hidden";
        }
        // Logs split a value into its lines, and may show them quoted.
        for (String line : value.lines().map(String::strip).toList()) {
            variables.putIfAbsent(line, name);
            variables.putIfAbsent(line.replace("\\", "\\\\").replace("\"", "\\\""), name);
        }
        isRewritten = true;
        return "hidden";
    }

    /** Returns the scenario's YAML without the private values. If it had any, its comments are omitted too. */
    public String scenario() {
        return scenario;
    }

    /** Returns whether the run may contain private values. */
    public boolean isActive() {
        return isActive;
    }

    /** Filters text from a program. A value becomes {@code ${NAME}}, and a replayed key gets a number. */
    public String inText(String text) {
        return withoutValues(text, 0);
    }

    /** Filters a sentence by Orrery, which may quote a program. Before the quotation, a value such as {@code restart} is Orrery's own word. */
    public String inSentence(String sentence) {
        Matcher leadIn = LEAD_IN.matcher(sentence);
        return withoutValues(sentence, leadIn.lookingAt() ? leadIn.end() : 0);
    }

    /** Filters a check's message. A check of a history quotes keys and values anywhere in its message. */
    public String inMessage(String message) {
        return hasHistory ? inText(message) : inSentence(message);
    }

    /** Replaces the values in one pass, so that no value matches the name of another. Plain words stay before an index. */
    private String withoutValues(String text, int quotationStart) {
        StringBuilder shown = new StringBuilder();
        for (int at = 0; at < text.length(); ) {
            int length = 0;
            for (Map.Entry<String, String> variable : variables.entrySet()) {
                int found = lengthAt(text, at, variable.getKey());
                if (found > 0
                        && (at >= quotationStart
                                || !PLAIN_WORDS.matcher(variable.getKey()).matches())) {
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
        return withoutKeys(shown.toString());
    }

    /** Replaces replayed keys and queries, which cannot be mistaken for Orrery's own words. */
    String withoutKeys(String text) {
        String shown = keys.getOrDefault(text, text);
        if (!keys.isEmpty()) {
            shown = replace(WORD, shown, word -> withoutKey(word.group()));
        }
        return replace(QUERY, shown, url -> url.group(1) + url.group(2) + "…");
    }

    /** Replaces a word that is a key or the start of a key. An argument or punctuation may follow it. */
    private String withoutKey(String word) {
        String start = keys.containsKey(word) || !isDistinctive(word) ? word : word.replaceFirst("[=…].*|[.:;]$", "");
        String key = keys.ceilingKey(start);
        return key != null && isDistinctive(start) && key.startsWith(start)
                ? keys.getOrDefault(start, "key") + (start.equals(word) ? "" : "…")
                : word;
    }

    /** Returns the length of a value at an index, also where an ellipsis cuts it short; 0 if it is not there. */
    private static int lengthAt(String text, int at, String value) {
        int same = 0;
        while (same < value.length() && at + same < text.length() && text.charAt(at + same) == value.charAt(same)) {
            same++;
        }
        return same == value.length() || (same >= MIN_VALUE && text.startsWith("…", at + same)) ? same : 0;
    }

    /** Filters the fields of a trace's event. */
    public String inEvent(String json) {
        return inJson(json, (field, text) -> switch (field) {
            case "text", "key", "value" -> inText(text);
            case "msg" -> inMessage(text);
            case "what", "nodes", "to", "from", "type", "kind" -> withoutKeys(text);
            default -> inSentence(text);
        });
    }

    /** Filters each string in JSON, given the name of the last field before it. The JSON stays valid. */
    String inJson(String json, BinaryOperator<String> filter) {
        String[] field = {""};
        return replace(JSON_STRING, json, string -> {
            String quoted = string.group(1);
            String text = quoted.contains("\\")
                    ? String.valueOf(JsonReader.read(quoted))
                    : quoted.substring(1, quoted.length() - 1);
            boolean isName = !string.group(2).isEmpty();
            field[0] = isName ? text : field[0];
            String shown = isName ? keys.getOrDefault(text, text) : filter.apply(field[0], text);
            return (shown.equals(text) ? quoted : Json.of(shown)) + string.group(2);
        });
    }

    private String replace(Pattern pattern, String text, Function<MatchResult, String> replacement) {
        return isActive
                ? pattern.matcher(text).replaceAll(match -> Matcher.quoteReplacement(replacement.apply(match)))
                : text;
    }
}
