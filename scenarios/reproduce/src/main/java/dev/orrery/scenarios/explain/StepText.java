package dev.orrery.scenarios.explain;

import dev.orrery.sim.trace.TraceStep;
import dev.orrery.sim.trace.TraceStep.Change;
import dev.orrery.sim.trace.TraceStep.Effect;
import dev.orrery.sim.trace.TraceStep.Effect.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The abbreviated text of a timeline's steps. A step shows its essentials, and as many details as fit on its line. */
final class StepText {
    private static final int MAX_PHRASE = 170;
    private static final int MAX_FIELDS = 8;
    private static final int MAX_WITH_DUPLICATES = 2 * MAX_FIELDS;
    private static final int MAX_CHANGES = 8;
    private static final int MAX_EFFECTS = 6;
    private static final int NOISE = 3;

    /** A random ID, of which the last digits suffice. A time in nanoseconds is shorter. */
    private static final Pattern ID = Pattern.compile("-?(?<![\\w.])\\p{XDigit}{11,}(\\p{XDigit}{4})\\b");

    /** A field that contains no further fields. */
    private static final Pattern FIELD = Pattern.compile("\\w+: (\"[^\"]*\"|\\[[^{}:]*]|[^\\[{},…][^{},]*)(?=[,}])");

    /** Neighbouring omissions, or a nested value that is omitted entirely. */
    private static final Pattern OMITTED = Pattern.compile("…(, …)+|(?<=[\\[{]|, )(\\w+: )?[\\[{]…[]}]");

    /** The fields of a sent message, and its repeated receivers. */
    private static final String CONTENTS = " \\{.*}|( [\\w-]+),(?=\\1(,|$))";

    private final Focus focus;

    StepText(Focus focus) {
        this.focus = focus;
    }

    /** Describes a step and its continuation, if possible in the given number of columns. */
    List<String> phrases(List<TraceStep> row, int width) {
        TraceStep step = row.get(0);
        String trigger = (step.node() + " " + withMainFields(step.trigger())).strip();
        List<String> details = new ArrayList<>();
        Set<String> shown = new LinkedHashSet<>();
        for (Change change : focus.changes(step)) {
            String text = shortened(change.text());
            details.add(text);
            if (details.size() <= MAX_CHANGES || change.isRecovered()) {
                shown.add(text);
            }
        }
        boolean hasDisk = focus.needsDisk(step.node());
        List<Effect> effects = effects(row, hasDisk);
        effects.forEach(effect -> details.add(effect.text()));

        effects.stream()
                .filter(effect -> effect.kind() != Kind.NOTE)
                .limit(MAX_EFFECTS)
                .forEach(effect -> shown.add(effect.text()));
        for (String detail : details) {
            if (String.join("; ", trigger, String.join("; ", shown), detail, "…")
                            .length()
                    <= width) {
                shown.add(detail);
            }
        }
        List<String> phrases = new ArrayList<>(List.of(trigger));
        details.stream().filter(shown::contains).forEach(phrases::add);
        if (!shown.containsAll(details)) {
            phrases.add("…");
        }
        return phrases;
    }

    /** Returns the distinct effects, without the contents of messages, which their receivers show. */
    private static List<Effect> effects(List<TraceStep> row, boolean hasDisk) {
        List<Effect> effects = new ArrayList<>();
        for (TraceStep step : row) {
            boolean isLater = step.number() > row.get(0).number();
            if (isLater && hasDisk) {
                effects.add(new Effect(Kind.OTHER, shortened("step " + step.number() + ": " + step.trigger())));
            }
            String suffix = isLater && !hasDisk ? " in step " + step.number() : "";
            for (Effect effect : step.effects()) {
                boolean isSend = effect.kind() == Kind.SEND || effect.kind() == Kind.LOST_SEND;
                String text = isSend ? effect.text().replaceAll(CONTENTS, "") : effect.text();
                effects.add(new Effect(effect.kind(), shortened(text + suffix)));
            }
        }
        return effects.stream()
                .filter(effect -> hasDisk || effect.kind() != Kind.WRITE)
                .distinct()
                .toList();
    }

    /** Reduces a message to its most informative fields. Each stays within its brackets, which show what it belongs to. */
    private String withMainFields(String trigger) {
        List<MatchResult> fields = FIELD.matcher(trigger)
                .results()
                .sorted(Comparator.comparingInt(field -> rank(field.group())))
                .toList();
        List<String> main = fields.stream()
                .map(MatchResult::group)
                .distinct()
                .limit(MAX_FIELDS)
                .toList();
        List<Integer> shown = fields.stream()
                .filter(field -> main.contains(field.group()))
                .limit(MAX_WITH_DUPLICATES)
                .map(MatchResult::start)
                .toList();
        String text = FIELD.matcher(trigger)
                .replaceAll(field ->
                        shown.contains(field.start()) ? Matcher.quoteReplacement(shortened(field.group())) : "…");
        while (OMITTED.matcher(text).find()) {
            text = OMITTED.matcher(text).replaceAll("…");
        }
        return fields.isEmpty() ? shortened(trigger) : text;
    }

    /** Ranks data first. Long numbers are IDs or times in nanoseconds, which are hard to compare by eye. */
    private int rank(String field) {
        if (field.matches("(key|value): .*") || focus.isChecked(field)) {
            return 0;
        }
        return field.matches(".*: -?\\d{7,}") ? NOISE : field.matches(".*: (0|\\[])") ? 2 : 1;
    }

    private static String shortened(String phrase) {
        return Stream.of(ID.matcher(phrase).replaceAll("…$1").split(" → ", 2))
                .map(text -> text.length() <= MAX_PHRASE ? text : withoutMiddle(text))
                .collect(Collectors.joining(" → "));
    }

    /** Omits the middle of a text, except for the brackets that match those in the rest. */
    private static String withoutMiddle(String text) {
        int end = text.length() - MAX_PHRASE / 2;
        String brackets = text.substring(MAX_PHRASE / 2, end).replaceAll("[^\\[\\]{}]", "");
        while (brackets.contains("{}") || brackets.contains("[]")) {
            brackets = brackets.replace("{}", "").replace("[]", "");
        }
        return text.substring(0, MAX_PHRASE / 2)
                + (brackets.isEmpty() ? "…" : "…" + brackets + "…")
                + text.substring(end);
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
