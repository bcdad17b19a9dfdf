package dev.orrery.reports.sharing;

import dev.orrery.reports.document.JsonReader;
import dev.orrery.reports.log.Endpoints;
import dev.orrery.reports.trace.Json;
import dev.orrery.scenarios.Secrets;
import dev.orrery.scenarios.language.InputNotes;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.history.UrlSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A filter that hides a scenario's environment values, its passwords, the arguments of its commands, and its replayed keys. */
public final class Redaction {
    /** A shorter key without a slash cannot be told from a word. */
    private static final int MIN_KEY = 12;

    private static final Pattern PRIVATE = Pattern.compile("(services|arrivals)['\" ]*:|# input workload");
    private static final Pattern WORD = Pattern.compile("[^\\s\"'(),]+");
    private static final Pattern JSON_STRING = Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")(:?)");

    /** The start of one of Orrery's sentences, up to the colon, quote or path with which it quotes a program. */
    private static final Pattern LEAD_IN = Pattern.compile("((prints \")?" + ProgramOutput.REMARK + ")?[^:\"'/=\\[{]*");

    private static final Pattern FREE_TEXT =
            Pattern.compile("/description|/services/[^/]+/(ready|roles|redis|postgres)(/.*)?");
    private static final Pattern SCRIPT =
            Pattern.compile("/(services/[^/]+|test)(/(command|prepare|run|verify|files/.*))?");
    private static final Pattern PROGRAM = Pattern.compile("\\s*([\\w./+-]+)(?!\\S)");

    private Secrets secrets = new Secrets(value -> false);
    private final TreeMap<String, String> keys = new TreeMap<>();
    private final boolean isActive;
    private final String scenario;
    private int numbered;
    private boolean isRewritten;
    private boolean isCollected;
    private boolean hasHistory;

    /** Creates the filter for a scenario's YAML. */
    public Redaction(String yaml) {
        isActive = PRIVATE.matcher(yaml).find()
                || Secrets.PASSWORD.matcher(yaml).find()
                || (yaml.contains("names") && !Endpoints.hideValue(yaml).equals(yaml));
        scenario = isActive ? rewrite(yaml) : yaml;
    }

    private String rewrite(String yaml) {
        YamlNode root;
        try {
            root = Flow.node(yaml);
        } catch (IllegalArgumentException corrupt) {
            return "# The scenario is not valid YAML, so it is not shown.";
        }
        secrets = new Secrets(value -> root.at("services", value) != null
                || root.at("services", value.replaceFirst("-\\d+$", ""), "replicas") != null);
        // The first pass only collects the values, because a setting can contain a value that is declared after it.
        write(root, "", 0);
        isCollected = true;
        hasHistory = root.at("test", "history") != null;
        String written = write(root, "", 0).strip();
        return isRewritten ? InputNotes.comments(InputNotes.in(yaml)) + written : yaml;
    }

    /** Returns a node as YAML without its private values, which it collects. */
    private String write(YamlNode node, String path, int depth) {
        return switch (node) {
            case Mapping mapping -> writeMapping(mapping, path, depth);
            case Sequence list -> writeList(list, path, depth);
            case Scalar scalar -> writeScalar(scalar, path);
        };
    }

    private String writeMapping(Mapping mapping, String path, int depth) {
        List<String> entries = new ArrayList<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String key = entry.key().text();
            boolean isAssignment = path.endsWith("/environment") && key.contains("=");
            entries.add(
                    isAssignment
                            ? write(entry.key(), path, depth + 1)
                            : key + ": " + write(entry.value(), path + "/" + key, depth + 1));
        }
        String line = "\n" + "  ".repeat(depth);
        return depth < 2 ? line + String.join(line, entries) : "{" + String.join(", ", entries) + "}";
    }

    private String writeList(Sequence list, String path, int depth) {
        isRewritten |= SCRIPT.matcher(path).matches();
        if (path.matches("/workload/(arrivals|keys/names)")) {
            list.texts()
                    .forEach(item -> addKey(path.endsWith("names") ? item : item.replaceFirst("(\\S+ ?){1,2}", "")));
            isRewritten = true;
            return "[" + list.items().size() + " hidden]";
        }
        return list.items().stream()
                .limit(isCollected && SCRIPT.matcher(path).matches() ? 1 : Long.MAX_VALUE)
                .map(item -> write(item, path, depth + 1))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private String writeScalar(Scalar scalar, String path) {
        String text = scalar.text();
        String shown = text;
        if (path.endsWith("/environment")) {
            String name = text.split("=", 2)[0];
            shown = name + "=" + addVariable(name, text.substring(text.indexOf('=') + 1));
        } else if (path.contains("/environment/")) {
            shown = addVariable(path.substring(path.lastIndexOf('/') + 1), text);
        }
        if ((path + "/").contains("/environment/")) {
            // A program sends the password of a URL by itself.
            secrets.addPasswords(text);
            return shown;
        }
        if (path.matches("/services/[^/]+/(redis|postgres).*|/system/.*")) {
            secrets.addPasswords(text);
            shown = Secrets.withoutPasswords(text);
        } else if (SCRIPT.matcher(path).matches()) {
            secrets.addPasswords(text);
            shown = path.contains("/files/") ? "hidden" : program(text);
        }
        if (isCollected) {
            shown = FREE_TEXT.matcher(path).matches() ? inText(shown) : withoutKeys(shown);
            isRewritten |= !shown.equals(text);
        }
        return scalar.plain() && shown.equals(text) ? text : Flow.quoted(shown);
    }

    /** Returns a command without its arguments, any of which may be a secret. */
    private static String program(String command) {
        Matcher program = PROGRAM.matcher(command);
        if (!program.lookingAt()) {
            return "hidden";
        }
        return program.end() == command.length() ? command : program.group(1) + " …";
    }

    private static boolean isDistinctive(String key) {
        return key.length() >= (key.contains("/") ? 2 : MIN_KEY);
    }

    private void addKey(String key) {
        if (isDistinctive(key)) {
            // The scenario has the raw path, and the results have its hash. Both get the same number.
            keys.putIfAbsent(
                    Endpoints.hideValue(key),
                    keys.computeIfAbsent(UrlSecrets.hideValue(key), _ -> "key-" + ++numbered));
        }
    }

    private String addVariable(String name, String value) {
        secrets.add(name, value);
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
        return withoutKeys(secrets.hide(text));
    }

    /** Filters a sentence by Orrery, which may quote a program. Before the quotation, a value such as {@code restart} is Orrery's own word. */
    public String inSentence(String sentence) {
        Matcher leadIn = LEAD_IN.matcher(sentence);
        return withoutKeys(secrets.hide(sentence, leadIn.lookingAt() ? leadIn.end() : 0));
    }

    /** Filters a check's message. A check of a history quotes keys and values anywhere in its message. */
    public String inMessage(String message) {
        return hasHistory ? inText(message) : inSentence(message);
    }

    /** Replaces replayed keys and queries, which cannot be mistaken for Orrery's own words. */
    String withoutKeys(String text) {
        String label = isActive ? UrlSecrets.hide(text) : text;
        String shown = keys.getOrDefault(UrlSecrets.hideValue(text), label);
        return keys.isEmpty() ? shown : replace(WORD, shown, word -> withoutKey(word.group()));
    }

    /** Replaces a word that is a key or the start of a key. An argument or punctuation may follow it. */
    private String withoutKey(String word) {
        String start = keys.containsKey(word) || !isDistinctive(word) ? word : word.replaceFirst("[=…].*|[.:;]$", "");
        String key = keys.ceilingKey(start);
        return key != null && isDistinctive(start) && key.startsWith(start)
                ? keys.getOrDefault(start, "key") + (start.equals(word) ? "" : "…")
                : word;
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
            String shown = isName ? keys.getOrDefault(UrlSecrets.hideValue(text), text) : filter.apply(field[0], text);
            return (shown.equals(text) ? quoted : Json.of(shown)) + string.group(2);
        });
    }

    private String replace(Pattern pattern, String text, Function<MatchResult, String> replacement) {
        return isActive
                ? pattern.matcher(text).replaceAll(match -> Matcher.quoteReplacement(replacement.apply(match)))
                : text;
    }
}
