package dev.orrery.sim.history.file;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The meanings that a field of an event can have, each with the names that recorders use for it, the preferred ones first. Case, hyphens
 * and underscores do not matter. The name of a time may end with its unit, such as {@code start_ms}.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists of names are immutable.
enum FieldRole {
    /** Whether the event is an invocation or a completion, and how the operation ended. */
    TYPE("type", "type event phase stage status state kind action outcome"),
    PROCESS(
            "process",
            "process proc processid client clientid thread threadid worker workerid session sessionid p pid tid"),
    OPERATION("f", "f op operation method function func fn command cmd action call name type kind event label"),
    KEY("key", "key k"),
    INPUT("value", "value val v input arg args argument arguments ops operations"),
    /** The answer, if it is not in the field of the input. */
    OUTPUT("value", "output result ret return returned response"),
    TIME("time", "time t ts timestamp at clock date datetime monotonic elapsed"),
    /** The time of the invocation, in a record of a whole operation. */
    START(
            "start",
            "start begin call invoke invoked invocation starttime begintime calltime invoketime startedat invokedat"),
    /** The time of the completion, in a record of a whole operation. */
    END("end", "end finish return complete completed endtime finishtime returntime completetime endedat completedat"),

    /** Whether the operation succeeded, if its type does not say so. */
    SUCCESS("success", "ok success succeeded"),
    /** The identifier that an invocation and its completion share. */
    ID("id", "opid operationid callid requestid reqid invocationid id uuid op request");

    private static final Pattern WITH_UNIT = Pattern.compile(
            "(.+?)(ns|nanos|nanoseconds|us|micros|microseconds|ms|millis|milliseconds|s|sec|secs|seconds)");

    private final String field;
    private final List<String> names;

    FieldRole(String field, String names) {
        this.field = field;
        this.names = List.of(names.split(" ", -1));
    }

    /** Returns the name of the field in which {@link HistoryAssembler} expects it. */
    String field() {
        return field;
    }

    /** Returns the preference of a name for this role, from 0; -1 if it does not have this meaning. */
    int rank(String name) {
        String plain = plain(name);
        int rank = names.indexOf(plain);
        if (rank >= 0 || !isTime()) {
            return rank;
        }
        Matcher withUnit = WITH_UNIT.matcher(plain);
        return withUnit.matches() ? names.indexOf(withUnit.group(1)) : -1;
    }

    private boolean isTime() {
        return this == TIME || this == START || this == END;
    }

    /** Returns those of the names that have this meaning, the preferred ones first. */
    List<String> among(Collection<String> present) {
        return present.stream()
                .filter(name -> rank(name) >= 0)
                .sorted((one, other) -> Integer.compare(rank(one), rank(other)))
                .toList();
    }

    /** Returns the unit with which the name of a time ends: {@code ns}, {@code us}, {@code ms} or {@code s}; empty if there is none. */
    static String unit(String name) {
        String plain = plain(name);
        Matcher withUnit = WITH_UNIT.matcher(plain);
        boolean isWhole = Stream.of(TIME, START, END).anyMatch(role -> role.names.contains(plain));
        if (isWhole || !withUnit.matches()) {
            return "";
        }
        String unit = withUnit.group(2);
        return unit.startsWith("mic") ? "us" : unit.charAt(0) == 's' ? "s" : unit.charAt(0) + "s";
    }

    private static String plain(String name) {
        StringBuilder plain = new StringBuilder();
        name.toLowerCase(Locale.ROOT).chars().filter(Character::isLetterOrDigit).forEach(c -> plain.append((char) c));
        return plain.toString();
    }
}
