package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.Problems;
import dev.orrery.scenarios.language.Suggestion;
import dev.orrery.scenarios.language.YamlNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The state of reading one file: the problems found and the context provided so far. */
public final class Scope {
    /** The maximum number of names that a message lists. */
    private static final int MAX_LISTED = 12;

    private final Problems problems;
    private final Map<Fact<?>, Object> facts = new HashMap<>();
    private final Deque<Enclosing> enclosing = new ArrayDeque<>();
    private int errors;

    /**
     * A mapping that encloses the one being read.
     *
     * @param shape its form
     * @param values the values read so far
     * @param key the key whose value is being read
     */
    private record Enclosing(Shape<?> shape, Values values, YamlNode.Scalar key) {}

    /** Creates a scope without context. */
    public Scope(Problems problems) {
        this.problems = problems;
    }

    /** Creates a scope to read defaults of the table of keys, which are always valid. */
    static Scope ofTable() {
        return new Scope(new Problems("table"));
    }

    /** Returns a scope with the same context whose problems are discarded, to try whether a form accepts a value. */
    Scope silent() {
        Scope silent = ofTable();
        silent.facts.putAll(facts);
        return silent;
    }

    /** Reports a problem with a node. The message is one line without a full stop. */
    public void problem(ProblemCode code, YamlNode at, String message) {
        problem(code, at, message, Optional.empty());
    }

    /** Returns the number of errors reported so far, without warnings. */
    public int errors() {
        return errors;
    }

    /** Reports a problem with a node, and a suggestion for what was probably meant. */
    void problem(ProblemCode code, YamlNode at, String message, Optional<String> meant) {
        problems.add(code, at, message, meant);
        errors += code.isWarning() ? 0 : 1;
    }

    /**
     * Reports a word that is not allowed at its place.
     *
     * @param what a noun for the allowed words, such as node
     */
    public void unknown(ProblemCode code, YamlNode at, String what, String word, Collection<String> known) {
        String message = "unknown " + what + " " + Problem.quoted(word);
        Optional<String> advice = ForeignWords.advice(what, word);
        if (advice.isPresent()) {
            problem(code, at, message + "; " + advice.get());
            return;
        }
        if (code == ProblemCode.UNKNOWN_SYSTEM) {
            message += ", which is neither built in nor on the CLASSPATH";
        }
        Optional<String> near = meant(word, known);
        problem(code, at, near.isPresent() ? message : message + "; " + listed(what, word, known), near);
    }

    /** Returns the allowed word that a foreign or mistyped word probably stands for. */
    static Optional<String> meant(String word, Collection<String> allowed) {
        return ForeignWords.replacement(word, allowed).or(() -> Suggestion.nearest(word, allowed));
    }

    /**
     * Reports an unknown key.
     *
     * @return the key that was probably meant, if one is similar
     */
    public Optional<String> unknownKey(ProblemCode code, String what, YamlNode.Scalar key, Collection<String> allowed) {
        Optional<String> near = meant(key.text(), allowed);
        String message = "unknown " + what + " " + Problem.quoted(key.text());
        problem(
                code,
                key,
                near.isPresent() ? message : message + "; allowed here: " + String.join(", ", allowed),
                near);
        return near;
    }

    /** Begins to read the value of a key. */
    void enter(Shape<?> shape, Values values, YamlNode.Scalar key) {
        enclosing.push(new Enclosing(shape, values, key));
    }

    /** Ends reading the value of a key. */
    void leave() {
        enclosing.pop();
    }

    /**
     * Reports keys that are unknown in their mapping but known in an enclosing one.
     *
     * @return the remaining unknown keys
     */
    List<YamlNode.Entry> reportMisplaced(List<YamlNode.Entry> unknown) {
        List<YamlNode.Entry> left = new ArrayList<>(unknown);
        // Only the nearest mapping that knows a key counts. Further out, the same word means something else.
        Set<String> seen = new HashSet<>();
        for (Enclosing outer : enclosing) {
            List<YamlNode.Scalar> misplaced = new ArrayList<>();
            for (YamlNode.Entry entry : List.copyOf(left)) {
                String name = entry.key().text();
                if (outer.shape().knows(name) && seen.add(name) && outer.shape().hasRoomFor(name, outer.values())) {
                    misplaced.add(entry.key());
                    outer.values().addUnknownKey(Optional.of(name));
                    left.remove(entry);
                }
            }
            if (!misplaced.isEmpty()) {
                reportMisplaced(misplaced, outer.key());
            }
        }
        return left;
    }

    private void reportMisplaced(List<YamlNode.Scalar> keys, YamlNode.Scalar beside) {
        YamlNode.Scalar first = keys.get(0);
        String names = keys.stream().map(key -> "'" + key.text() + "'").collect(Collectors.joining(" and "));
        int columns = first.column() - beside.column();
        String where = first.line() == beside.line() || columns <= 0
                ? ", not inside it"
                : ": unindent " + (keys.size() == 1 ? "it" : "them") + " by " + columns
                        + (columns == 1 ? " space" : " spaces");
        problem(
                ProblemCode.UNKNOWN_KEY,
                first,
                names + (keys.size() == 1 ? " belongs" : " belong") + " at the same level as '" + beside.text() + "'"
                        + where);
    }

    /** Reports a node that is empty or of the wrong kind, such as a list in place of a text. */
    public void wrongKind(YamlNode at, String expected) {
        wrongKind(at, expected, "");
    }

    /** As {@link #wrongKind(YamlNode, String)}, with a cure at the end of the message. */
    void wrongKind(YamlNode at, String expected, String cure) {
        String found = switch (at) {
            case YamlNode.Mapping _ -> "a mapping";
            case YamlNode.Sequence _ -> "a list";
            case YamlNode.Scalar scalar -> scalar.text().isEmpty() ? "nothing" : "a string";
        };
        problem(ProblemCode.WRONG_KIND, at, "expected " + expected + ", found " + found + cure);
    }

    /** Makes a value available to keys that are read later. */
    public <T> void provide(Fact<T> fact, T value) {
        facts.put(fact, value);
    }

    /** Returns context provided earlier; empty if its key is missing, invalid or not read yet. */
    @SuppressWarnings("unchecked") // Only provide puts a value in, and it is of the fact's type.
    public <T> Optional<T> known(Fact<T> fact) {
        return Optional.ofNullable((T) facts.get(fact));
    }

    private static String listed(String what, String word, Collection<String> known) {
        if (known.isEmpty()) {
            return "there are none";
        }
        // If not all names fit, those that share a word with the unknown name come first.
        List<String> parts = known.size() > MAX_LISTED ? List.of(word.split("[-_]", -1)) : List.of();
        String first = known.stream()
                .sorted(Comparator.comparing(name -> Collections.disjoint(parts, List.of(name.split("-", -1)))))
                .limit(MAX_LISTED)
                .collect(Collectors.joining(", "));
        int more = known.size() - MAX_LISTED;
        String command = switch (what) {
            case "system", "workload", "check", "metric", "profile" -> " (run 'orrery list " + what + "s')";
            case "expectation" -> " (run 'orrery list checks')";
            case "role", "event", "system option" -> " (run 'orrery explain' with the system's name)";
            default -> "";
        };
        return "known: " + first + (more > 0 ? " and " + more + " more" + command : "");
    }
}
