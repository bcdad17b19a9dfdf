package dev.orrery.scenarios.samples;

import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.scenarios.language.Problem;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Ping times between zones, from a matrix or from a table with one row per pair.
 *
 * <pre>
 * ,ireland,virginia           from,to,rtt_ms
 * ireland,0.5,68              ireland,virginia,68
 * virginia,69,0.5             virginia,ireland,69
 * </pre>
 */
public final class PingMatrix {
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    /** The zones as the file spells them, by their {@linkplain #normalized normalized} names. */
    private final Map<String, String> labels = new LinkedHashMap<>();

    /** The times in nanoseconds, by the normalized names of source and destination. */
    private final Map<List<String>, List<Long>> times = new LinkedHashMap<>();

    private String unit = "";
    private boolean oneWay;

    PingMatrix() {}

    /**
     * Parses a table.
     *
     * @param unit the unit of plain numbers; null to take it from the header, or else to assume milliseconds
     * @param column the column with the times in a table with one row per pair; null to detect it
     */
    public static PingMatrix parse(String text, @Nullable LatencyUnit unit, @Nullable String column)
            throws MeasurementException {
        return new PingTableParser(text, unit).parse(column);
    }

    /** Adds a measurement. A time of 0 is what tables have in place of no measurement. */
    void add(String from, String to, long nanos) {
        List<String> pair = List.of(normalized(from), normalized(to));
        labels.putIfAbsent(pair.get(0), from);
        labels.putIfAbsent(pair.get(1), to);
        if (nanos > 0) {
            times.computeIfAbsent(pair, absent -> new ArrayList<>()).add(nanos);
        }
    }

    /** Takes note of the header above the times. */
    void describe(String header) {
        oneWay = header.matches("(?is).*one.?way.*");
    }

    /** Returns whether the header says that the times are not round trips, as {@code one_way_ms} does. */
    public boolean isOneWay() {
        return oneWay;
    }

    void setUnit(String description) {
        unit = description;
    }

    /** Returns the unit in which plain numbers were read, such as {@code ms (assumed)}; empty if each cell has a unit. */
    public String unit() {
        return unit;
    }

    /** Returns the zones as the file spells them. */
    public List<String> zones() {
        return List.copyOf(labels.values());
    }

    /**
     * Finds a scenario's zone in the file. Case, accents and punctuation are ignored, and a label may have more words than the zone. For example,
     * {@code sao-paulo} and {@code sa-east-1} both match {@code SA East (São Paulo) sa-east-1}.
     *
     * @return the label; null if there is none
     * @throws MeasurementException if several labels match
     */
    public @Nullable String find(String zone) throws MeasurementException {
        String wanted = normalized(zone);
        if (labels.containsKey(wanted)) {
            return labels.get(wanted);
        }
        List<String> found = labels.values().stream()
                .filter(label -> aliases(label).contains(wanted))
                .toList();
        if (found.size() > 1) {
            throw new MeasurementException("the zone '" + zone + "' matches both " + Problem.quoted(found.get(0))
                    + " and " + Problem.quoted(found.get(1)) + ": use a more specific name");
        }
        return found.isEmpty() ? null : found.get(0);
    }

    /** Returns the parts of a label inside and outside parentheses, and the region codes in it. */
    private static List<String> aliases(String label) {
        List<String> aliases = new ArrayList<>();
        for (String part : label.split("[()\\[\\],]", -1)) {
            aliases.add(normalized(part));
            for (String word : part.split(" ", -1)) {
                if (word.matches("[a-z]+-[a-z0-9-]+")) {
                    aliases.add(normalized(word));
                }
            }
        }
        return aliases;
    }

    /** Returns the time between two labels in nanoseconds: the mean of both directions, or the only direction that the file has. */
    public OptionalLong between(String label, String other) {
        List<Long> directions = new ArrayList<>();
        for (List<Long> measured : directions(label, other)) {
            directions.add(mean(measured));
        }
        return directions.isEmpty() ? OptionalLong.empty() : OptionalLong.of(mean(directions));
    }

    /** Returns whether the file has different times for two labels, which {@link #between} averages. */
    public boolean isAveraged(String label, String other) {
        return directions(label, other).stream()
                        .flatMap(List::stream)
                        .distinct()
                        .count()
                > 1;
    }

    private List<List<Long>> directions(String label, String other) {
        List<List<Long>> directions = new ArrayList<>();
        for (List<String> pair :
                List.of(List.of(normalized(label), normalized(other)), List.of(normalized(other), normalized(label)))) {
            if (times.containsKey(pair)) {
                directions.add(times.get(pair));
            }
        }
        return directions;
    }

    private static long mean(List<Long> values) {
        return values.stream()
                .map(BigInteger::valueOf)
                .reduce(BigInteger.ZERO, BigInteger::add)
                .divide(BigInteger.valueOf(values.size()))
                .longValue();
    }

    static String normalized(String label) {
        String decomposed = Normalizer.normalize(label, Normalizer.Form.NFD).toLowerCase(Locale.ROOT);
        return PUNCTUATION.matcher(decomposed).replaceAll("");
    }
}
