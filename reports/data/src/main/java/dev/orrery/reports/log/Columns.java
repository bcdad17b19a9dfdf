package dev.orrery.reports.log;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.reports.input.Lines;
import dev.orrery.reports.input.Sample;
import dev.orrery.reports.input.TextStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The meanings of a log's fields. The user's list overrides the dialect's list, which overrides the usual names. */
final class Columns {
    private static final Pattern ENTRY = Pattern.compile("\\s*(\\w+)=(.+?)(?::(ns|us|ms|s))?\\s*");
    private static final int[] NONE = {};

    final Rows rows;
    final Dialect dialect;

    /** Whether a success flag overrides an error status, as in a load test that expects that status. */
    final boolean trustsFlag;

    private final Set<LogField> chosenByUser = EnumSet.noneOf(LogField.class);
    private final List<List<String>> sample = new ArrayList<>();

    /** For each meaning, its field, or the fields that add up to it. */
    private final Map<LogField, int[]> fields = new EnumMap<>(LogField.class);

    private final Map<LogField, LatencyUnit> units = new EnumMap<>(LogField.class);

    private int examinedNames;

    /** Why a table is read without its timestamps, or null. */
    @Nullable
    String ignoredTimes;

    /** Assigns the meanings, with the help of the first lines and the user's list of fields, which may be empty. */
    Columns(Rows rows, Sample head, String given) throws IOException {
        this.rows = rows;
        readSample(head);
        Dialect named = Dialect.of(rows);
        // Applications also log a request_time, but only nginx's seconds always have a fraction.
        boolean isNginx = values("request_time").limit(20).allMatch(time -> time.matches("\\d{1,6}(\\.\\d{1,3})?"))
                && values("request_time").anyMatch(time -> time.matches("\\d+\\.\\d{3}"))
                && candidates(LogField.DURATION).stream().anyMatch("request_time"::equalsIgnoreCase);
        boolean hasUpstreamSeconds =
                values("upstream_response_time").anyMatch(time -> time.matches("\\d+\\.\\d{3}\\b.*"));
        dialect = (named == Dialect.NGINX && !isNginx) || (named == Dialect.NGINX_UPSTREAM && !hasUpstreamSeconds)
                ? Dialect.OTHER
                : named;
        for (LogField field : LogField.values()) {
            candidates(field).stream().findFirst().ifPresent(name -> fields.put(field, new int[] {rows.indexOf(name)}));
        }
        findFailureFields();
        if (dialect == Dialect.OTHER) {
            preferHttpStatus();
        }
        assign(dialect.fields, false);
        if (dialect == Dialect.CADDY && values(LogField.DURATION).allMatch(time -> time.matches("\\d+"))) {
            // Integers come from another duration_format than the default.
            units.remove(LogField.DURATION);
        }
        assign(given, true);
        trustsFlag = chosenByUser.contains(LogField.SUCCESS)
                || (dialect != Dialect.OTHER
                        && !dialect.tool.equals("nginx")
                        && !chosenByUser.contains(LogField.STATUS));
        if (has(LogField.STATUS)
                && IntStream.of(indices(LogField.GRPC)).anyMatch(index -> index == indices(LogField.STATUS)[0])) {
            fields.remove(LogField.STATUS);
        }
        if (rows instanceof TableRows && has(LogField.DURATION)) {
            List.of(LogField.START, LogField.TIME, LogField.END).forEach(this::ignoreUnlessReadable);
        }
        if (has(LogField.START) || (has(LogField.END) && has(LogField.DURATION))) {
            fields.remove(LogField.TIME);
        }
        if (dialect == Dialect.OTHER
                && has(LogField.START)
                && has(LogField.END)
                && !chosenByUser.contains(LogField.DURATION)) {
            fields.remove(LogField.DURATION);
        }
    }

    /** Percentiles need no timestamps, so a column of times such as 10:00:01 or 1/2/26 only prevents a rate. */
    private void ignoreUnlessReadable(LogField stamp) {
        TimeParser parser = new TimeParser(LatencyUnit.NS);
        List<String> values = values(stamp).toList();
        if (!isChosen(stamp)
                && !values.isEmpty()
                && values.stream().allMatch(value -> parser.parse(value) == LoggedRequest.UNKNOWN)) {
            ignoredTimes = "there is no rate, because '" + Lines.shown(values.get(0)) + "' in '" + name(stamp)
                    + "' is not a number or a date such as 2026-01-31T12:00:00Z";
            fields.remove(stamp);
        }
    }

    /** Finds the fields that can report a failure, if the last row has added names. A log may have several such fields. */
    void findFailureFields() {
        if (examinedNames == rows.names().size()) {
            return;
        }
        examinedNames = rows.names().size();
        for (LogField field : List.of(LogField.OUTCOME, LogField.GRPC, LogField.ERROR, LogField.SUCCESS)) {
            int[] found =
                    field.among(rows.names()).stream().mapToInt(rows::indexOf).toArray();
            // Without a status, a new flag would change the outcome of the earlier rows that lacked it.
            boolean isSettled = field == LogField.SUCCESS && (has(field) || !has(LogField.STATUS));
            if (found.length > 0 && !isSettled && !chosenByUser.contains(field)) {
                fields.put(field, found);
            }
        }
    }

    private void readSample(Sample head) throws IOException {
        byte[] bytes = String.join("\n", head.lines()).getBytes(StandardCharsets.ISO_8859_1);
        Lines lines = new Lines(new ByteArrayInputStream(bytes), false, TextStream.HEAD_BYTES);
        try {
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (!line.isBlank() && !line.startsWith("#") && rows.read(line, lines) == Rows.Line.ROW) {
                    sample.add(IntStream.range(0, rows.names().size())
                            .mapToObj(rows::number)
                            .toList());
                }
            }
        } catch (InvalidLineException ignored) {
            // The sample may end inside a row. A real error is reported when the reader gets there.
        }
    }

    /** Returns the fields that could have a meaning, in order of preference. A field that few rows have cannot stand for all. */
    private List<String> candidates(LogField field) {
        List<String> fitting = field.among(rows.names()).stream()
                .filter(name -> fits(field, name))
                .toList();
        long most =
                fitting.stream().mapToLong(name -> values(name).count()).max().orElse(0);
        return fitting.stream().filter(name -> 2 * values(name).count() >= most).toList();
    }

    /** Returns whether the values confirm a name that can also have another meaning. */
    private boolean fits(LogField field, String name) {
        if (field == LogField.REQUEST && !(rows instanceof PatternRows)) {
            return values(name)
                    .anyMatch(line -> !RequestLine.parse(line).target().isEmpty());
        }
        if (field.isTime()) {
            return values(name).findAny().isEmpty()
                    || values(name).anyMatch(value -> Character.isDigit(value.charAt(0)) || value.startsWith("-"));
        }
        return switch (LogField.plain(name)) {
            // A number or a flag under "result" is the value that the operation returned.
            case "result", "type" ->
                values(name).findAny().isPresent()
                        && values(name)
                                .allMatch(word -> Outcomes.ofWord(word) != null && !word.matches("(?i)true|false"));
            case "code", "state" ->
                values(name).findAny().isPresent()
                        && values(name).allMatch(word -> Outcomes.ofStatus(word, true) != null);
            default -> true;
        };
    }

    /** Finds an HTTP status under a name such as {@code DownstreamStatus}. A status in words then becomes the success flag. */
    private void preferHttpStatus() {
        if (values(LogField.STATUS).noneMatch(Outcomes::isHttp)) {
            Stream.concat(httpStatuses(false), httpStatuses(true))
                    .findFirst()
                    .ifPresent(name -> fields.put(LogField.STATUS, new int[] {rows.indexOf(name)}));
        }
        if (values(LogField.STATUS).anyMatch(Outcomes::isHttp)) {
            // With "info", the words are log levels.
            candidates(LogField.STATUS).stream()
                    .filter(name -> values(name).findAny().isPresent()
                            && values(name)
                                    .allMatch(word -> Outcomes.ofWord(word) != null && !word.equalsIgnoreCase("info")))
                    .findFirst()
                    .ifPresent(name -> fields.putIfAbsent(LogField.SUCCESS, new int[] {rows.indexOf(name)}));
        }
    }

    /** Returns the fields with the HTTP statuses that clients got, or else with those between a proxy and its servers. */
    private Stream<String> httpStatuses(boolean internal) {
        return rows.names().stream()
                .filter(name -> LogField.plain(name).matches(".*(status(code)?|(http|response|result)code)")
                        && name.matches("(?i).*(upstream|origin|backend|target|cache).*") == internal
                        && values(name).findAny().isPresent()
                        && values(name).allMatch(Outcomes::isHttp));
    }

    /** Returns why another field could be the duration or the status; null if none could, or if a dialect or the user has decided. */
    @Nullable
    String ambiguity(LogField field) {
        if (dialect != Dialect.OTHER || !has(field) || chosenByUser.contains(field)) {
            return null;
        }
        return (field == LogField.STATUS ? httpStatuses(false) : candidates(field).stream())
                .filter(name -> !values(name).toList().equals(values(field).toList()))
                .findFirst()
                .map(rival -> "the " + field + " may be '" + Lines.shown(rival) + "' instead of '" + name(field)
                        + "'; choose a field with --log-format " + field + "=NAME")
                .orElse(null);
    }

    private void assign(String list, boolean byUser) throws InvalidLineException {
        for (String text : list.isEmpty() ? new String[0] : list.split(",", -1)) {
            Matcher entry = ENTRY.matcher(Lines.encoded(text));
            LogField field = Stream.of(LogField.values())
                    .filter(each -> entry.matches() && each.toString().equals(entry.group(1)))
                    .findFirst()
                    .orElseThrow(() -> new InvalidLineException(
                            1,
                            "'" + text + "' in --log-format must be MEANING=FIELD, with a meaning from "
                                    + List.of(LogField.values())));
            int[] indices = Stream.of(entry.group(2).split("\\+", field == LogField.DURATION ? -1 : 1))
                    .mapToInt(rows::indexOf)
                    .toArray();
            if (IntStream.of(indices).allMatch(index -> index >= 0)) {
                fields.values().removeIf(other -> byUser && field.isTime() && Arrays.equals(other, indices));
                fields.put(field, indices);
                if (byUser) {
                    chosenByUser.add(field);
                }
                units.compute(
                        field, (unused, old) -> entry.group(3) == null ? null : LatencyUnit.named(entry.group(3)));
            } else if (byUser) {
                throw new InvalidLineException(
                        1, "this log has no field '" + Lines.shown(entry.group(2)) + "'; its fields are " + listed());
            }
        }
    }

    boolean has(LogField field) {
        return fields.containsKey(field);
    }

    /** Returns whether the user has named the field with a meaning. */
    boolean isChosen(LogField field) {
        return chosenByUser.contains(field);
    }

    /** Returns whether the rows have durations, but no timestamps. */
    boolean hasOnlyDurations() {
        return has(LogField.DURATION)
                && Stream.of(LogField.START, LogField.TIME, LogField.END).noneMatch(this::has);
    }

    int[] indices(LogField field) {
        return fields.getOrDefault(field, NONE);
    }

    /** Returns the current row's first value with a meaning; an empty string if it has none. */
    String get(LogField field) {
        for (int index : indices(field)) {
            String value = rows.get(index);
            if (!value.isEmpty()) {
                return value;
            }
        }
        return "";
    }

    /** Returns the field at an index; an empty string for -1. */
    String get(int index) {
        return index < 0 ? "" : rows.get(index);
    }

    /** Returns a field that may be an integer, which a data frame writes as 200.0. */
    String integer(LogField field) {
        String value = get(field);
        return value.endsWith(".0") ? value.substring(0, value.length() - 2) : value;
    }

    /** Returns the name that the log has for a meaning. */
    String name(LogField field) {
        return IntStream.of(indices(field))
                .mapToObj(rows.names()::get)
                .map(Lines::shown)
                .collect(Collectors.joining(" + "));
    }

    /** Returns the unit that the dialect, the user's list or the name states, or null. */
    @Nullable
    LatencyUnit unit(LogField field) {
        return units.containsKey(field) ? units.get(field) : field.unitOf(name(field));
    }

    /** Returns the values of a field in the first rows, except for empty values. */
    Stream<String> values(LogField field) {
        return has(field) ? values(rows.names().get(indices(field)[0])) : Stream.empty();
    }

    Stream<String> values(String name) {
        int index = rows.indexOf(name);
        return sample.stream()
                .filter(row -> index >= 0 && index < row.size())
                .map(row -> row.get(index))
                .filter(value -> !value.isEmpty());
    }

    /** Returns the number of the first rows. */
    int sampleSize() {
        return sample.size();
    }

    /** Returns the names of the fields without a meaning. */
    List<String> ignored() {
        List<String> ignored = new ArrayList<>(rows.names());
        fields.values().stream()
                .flatMapToInt(IntStream::of)
                .forEach(index -> ignored.remove(rows.names().get(index)));
        return ignored.stream().map(Lines::shown).toList();
    }

    /** Returns the names of the fields for a message. */
    String listed() {
        return rows.names().stream()
                .filter(name -> !name.equals("_"))
                .limit(40)
                .map(Lines::shown)
                .collect(Collectors.joining(", "));
    }
}
