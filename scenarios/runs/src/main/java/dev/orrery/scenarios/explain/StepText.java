package dev.orrery.scenarios.explain;

import dev.orrery.sim.trace.TraceStep;
import dev.orrery.sim.trace.TraceStep.Change;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The abbreviated text of a timeline's steps. */
final class StepText {
    private static final int MAX_PHRASE = 170;

    /** The maximum number of a step's changes, and of its effects. */
    private static final int MAX_ITEMS = 6;

    /** The length from which a step omits the contents of the messages that it sends. */
    private static final int LONG_STEP = 200;

    /** A random ID, of which the last digits suffice. A time in nanoseconds is shorter. */
    private static final Pattern ID = Pattern.compile("-?(?<![\\w.])\\p{XDigit}{11,}(\\p{XDigit}{4})\\b");

    private static final Pattern SENT = Pattern.compile("sends ([^\"\\s]+)( .*)( to .*)");

    private final Timeline timeline;

    StepText(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Describes a step and its continuation. */
    List<String> phrases(List<TraceStep> row) {
        List<String> phrases = phrases(row, true);
        return String.join("; ", phrases).length() < LONG_STEP ? phrases : phrases(row, false);
    }

    private List<String> phrases(List<TraceStep> row, boolean hasContents) {
        List<String> phrases = new ArrayList<>();
        for (TraceStep step : row) {
            phrases.add(
                    ((phrases.isEmpty() ? step.node() : "step " + step.number() + ":") + " " + step.trigger()).strip());
            phrases.addAll(limited(changes(step)));
            phrases.addAll(limited(step.effects().stream()
                    .map(effect -> effect(step, effect, hasContents))
                    .toList()));
        }
        return phrases.stream().map(StepText::shortened).toList();
    }

    /** Describes an effect, without the contents of a message that a key step receives. */
    private String effect(TraceStep step, String effect, boolean hasContents) {
        Matcher sent = SENT.matcher(effect);
        if (!sent.matches()) {
            return effect;
        }
        boolean isShown = timeline.key().stream()
                .anyMatch(receiver -> receiver.cause() >= 0
                        && timeline.all().get(receiver.cause()).number() == step.number()
                        && receiver.trigger().contains(sent.group(1) + sent.group(2) + " from "));
        return hasContents && !isShown ? effect : "sends " + sent.group(1) + sent.group(3);
    }

    /** Returns one phrase for each changed object, starting with the violated key and the values that the check reads. */
    private List<String> changes(TraceStep step) {
        Focus focus = timeline.focus();
        Map<String, List<Change>> objects = step.changes().stream()
                .filter(change -> !focus.isUnrelated(change))
                .sorted(Comparator.comparingInt(
                        change -> focus.isViolated(change) ? 0 : focus.isChecked(change) ? 1 : 2))
                .collect(Collectors.groupingBy(
                        change -> change.name().replaceFirst("\\.\\w+$", "."),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return objects.entrySet().stream()
                .map(object -> object(object.getKey(), object.getValue()))
                .toList();
    }

    private static String object(String prefix, List<Change> fields) {
        if (fields.size() == 1 || !prefix.endsWith(".")) {
            return fields.stream().map(StepText::difference).collect(Collectors.joining("; "));
        }
        String name = prefix.substring(0, prefix.length() - 1) + ": ";
        String text = fields.stream()
                .map(field -> difference(field).substring(prefix.length()))
                .collect(Collectors.joining(", ", "{", "}"));
        if (fields.stream().allMatch(field -> field.after() == null)) {
            return name + text.replace(" → none", "") + " → none";
        }
        return name
                + (fields.stream().allMatch(field -> field.before() == null)
                        ? "none → " + text.replace("none → ", "")
                        : text);
    }

    /** Describes a change. Of a flat record, it shows only the components that differ. */
    private static String difference(Change change) {
        Map<String, String> before = components(String.valueOf(change.before()));
        Map<String, String> after = components(String.valueOf(change.after()));
        if (before.equals(after) || !before.keySet().equals(after.keySet())) {
            return change.text();
        }
        after.entrySet().removeAll(before.entrySet());
        return after.keySet().stream()
                .map(name -> new Change(name, before.get(name), after.get(name), change.isRecovered()).text())
                .collect(Collectors.joining(", ", change.name() + ": {", "}"));
    }

    private static Map<String, String> components(String value) {
        Map<String, String> components = new LinkedHashMap<>();
        if (value.matches("\\{\\w+: [^{}]*}")) {
            Stream.of(value.substring(1, value.length() - 1).split(", (?=\\w+: )", -1))
                    .map(part -> part.split(": ", 2))
                    .forEach(part -> components.put(part[0], part[1]));
        }
        return components;
    }

    private static List<String> limited(List<String> items) {
        return items.size() <= MAX_ITEMS
                ? items
                : Stream.concat(
                                items.stream().limit(MAX_ITEMS - 2),
                                Stream.of("… " + (items.size() - MAX_ITEMS + 1) + " more", items.get(items.size() - 1)))
                        .toList();
    }

    private static String shortened(String phrase) {
        return Stream.of(ID.matcher(phrase).replaceAll("…$1").split(" → ", 2))
                .map(text -> text.length() <= MAX_PHRASE
                        ? text
                        : text.substring(0, MAX_PHRASE / 2) + "…" + text.substring(text.length() - MAX_PHRASE / 2))
                .collect(Collectors.joining(" → "));
    }

    /** Lays out phrases beside a margin. A line ends between phrases, unless a phrase is longer than a line. */
    static List<String> wrap(String margin, List<String> phrases, int width) {
        List<String> lines = new ArrayList<>();
        String indent = " ".repeat(margin.length() + 2);
        String upToWidth = "\\S.{0," + (width - indent.length() - 1) + "}";
        Pattern pieces = Pattern.compile(upToWidth + "($|(?<=,)|(?<![:→])(?= [^→]))|" + upToWidth);
        for (String phrase : phrases) {
            int last = lines.size() - 1;
            if (last >= 0 && lines.get(last).length() + 2 + phrase.length() <= width) {
                lines.set(last, lines.get(last) + "; " + phrase);
            } else {
                pieces.matcher(phrase)
                        .results()
                        .forEach(piece -> lines.add((lines.isEmpty() ? margin : indent) + piece.group()));
            }
        }
        return lines;
    }
}
