package dev.orrery.scenarios.samples;

import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.scenarios.language.Problem;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.DataFormatException;
import org.HdrHistogram.DoubleHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The percentiles in an HdrHistogram file: an interval log ({@code .hlog}) or a percentile distribution ({@code .hgrm}, or the output of wrk2).
 * Neither format records the unit of its values, but wrk2 always prints milliseconds.
 *
 * @param percentiles the values by percentile, in parts per million; at least two
 * @param count the number of recorded values
 * @param selection the intervals that were used, such as {@code tag 'READ'}; empty if the file has no tags
 * @param unit the unit of the values; null if it is unknown
 */
public record LatencyHistogram(
        SortedMap<Integer, BigDecimal> percentiles,
        long count,
        String selection,
        @Nullable LatencyUnit unit) {
    private static final int WHOLE = 1_000_000;

    /** The percentiles taken from a log, in parts per million: every 5%, then closer together towards the tail. */
    private static final int[] RANKS = IntStream.concat(
                    IntStream.rangeClosed(0, 18).map(step -> step * 50_000),
                    IntStream.of(
                            10_000, 920_000, 940_000, 950_000, 960_000, 970_000, 980_000, 985_000, 990_000, 992_500,
                            995_000, 997_500, 999_000, 999_500, 999_750, 999_900, 999_950, 999_990, 999_999, WHOLE))
            .toArray();

    private static final Pattern INTERVAL = Pattern.compile("(?:Tag=([^,]*),)?(?:[^,]*,){3}([A-Za-z0-9+/=]+)");
    private static final Pattern TABLE_HEADER = Pattern.compile("\"?Value\\W+Percentile\\W+TotalCount.*");
    private static final Pattern TABLE_ROW =
            Pattern.compile("([0-9]{1,18}(?:\\.[0-9]+)?)[\\s,]+(0\\.[0-9]+|1\\.0+)[\\s,]+([0-9]{1,18})([\\s,].*)?");

    /** The first four bytes of a compressed {@link DoubleHistogram}. */
    private static final int DOUBLE_COOKIE = 0x0c72124f;

    /** Copies the percentiles. */
    public LatencyHistogram {
        percentiles = Collections.unmodifiableSortedMap(new TreeMap<>(percentiles));
    }

    /**
     * Parses a file. The intervals of a log are added up.
     *
     * @param tag the tag of the intervals to use; null for the intervals without a tag, or for the only tag
     */
    public static LatencyHistogram parse(String text, @Nullable String tag) throws MeasurementException {
        List<String> lines = text.lines().map(String::strip).toList();
        if (lines.stream().noneMatch(TABLE_HEADER.asMatchPredicate())) {
            return parseLog(lines, tag);
        }
        if (tag != null) {
            throw new MeasurementException("a percentile distribution has no tags: remove 'tag'");
        }
        return parseTable(lines);
    }

    /** Returns the lowest value in the file at or above the median. */
    public BigDecimal median() {
        return Objects.requireNonNull(
                percentiles.get(percentiles.tailMap(WHOLE / 2).firstKey()));
    }

    /** Reads the lines itself, because HdrHistogram's reader takes a malformed line for the end of the log. */
    private static LatencyHistogram parseLog(List<String> lines, @Nullable String tag) throws MeasurementException {
        SortedMap<Integer, Matcher> intervals = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            Matcher interval = INTERVAL.matcher(line);
            if (interval.matches()) {
                intervals.put(i + 1, interval);
            } else if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith("\"StartTimestamp\"")) {
                throw new MeasurementException(
                        i + 1,
                        Problem.quoted(line) + " is not a histogram: expected an HdrHistogram log (.hlog) or a"
                                + " percentile distribution (.hgrm)");
            }
        }
        Set<String> tags =
                intervals.values().stream().map(LatencyHistogram::tag).collect(Collectors.toCollection(TreeSet::new));
        String chosen = choose(tags, tag);
        SortedMap<Double, Long> counts = new TreeMap<>();
        for (Map.Entry<Integer, Matcher> interval : intervals.entrySet()) {
            if (tag(interval.getValue()).equals(chosen)) {
                addInterval(interval.getKey(), interval.getValue().group(2), counts);
            }
        }
        return of(counts, !chosen.isEmpty() ? "tag " + Problem.quoted(chosen) : tags.size() > 1 ? "no tag" : "");
    }

    private static String tag(Matcher interval) {
        return Objects.requireNonNullElse(interval.group(1), "");
    }

    private static String choose(Set<String> tags, @Nullable String tag) throws MeasurementException {
        if (tag == null && (tags.size() < 2 || tags.contains(""))) {
            return tags.stream().findFirst().orElse("");
        }
        if (tag != null && tags.contains(tag)) {
            return tag;
        }
        String known = tags.stream()
                .filter(name -> !name.isEmpty())
                .map(Problem::quoted)
                .collect(Collectors.joining(", "));
        if (known.isEmpty()) {
            throw new MeasurementException("the log has no tags: remove 'tag'");
        }
        throw new MeasurementException(
                (tag == null ? "the log has several tags" : "the log has no tag " + Problem.quoted(tag))
                        + ": set 'tag' to one of " + known);
    }

    private static void addInterval(int line, String base64, SortedMap<Double, Long> counts)
            throws MeasurementException {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(base64));
            if (bytes.getInt(0) == DOUBLE_COOKIE) {
                DoubleHistogram.decodeFromCompressedByteBuffer(bytes, 0)
                        .recordedValues()
                        .forEach(step -> counts.merge(
                                step.getValueIteratedTo(), step.getCountAtValueIteratedTo(), Math::addExact));
            } else {
                Histogram.decodeFromCompressedByteBuffer(bytes, 0)
                        .recordedValues()
                        .forEach(step -> counts.merge(
                                (double) step.getValueIteratedTo(), step.getCountAtValueIteratedTo(), Math::addExact));
            }
        } catch (DataFormatException | RuntimeException corrupt) {
            throw new MeasurementException(line, "the histogram is truncated or corrupt: remove this line");
        }
    }

    private static LatencyHistogram of(SortedMap<Double, Long> counts, String selection) throws MeasurementException {
        long total = counts.values().stream().mapToLong(Long::longValue).sum();
        if (total <= 0) {
            throw new MeasurementException("the log has no recorded values");
        }
        SortedMap<Integer, BigDecimal> percentiles = new TreeMap<>();
        for (int rank : RANKS) {
            long left = BigDecimal.valueOf(rank, 6)
                    .multiply(BigDecimal.valueOf(total))
                    .setScale(0, RoundingMode.CEILING)
                    .longValue();
            for (Map.Entry<Double, Long> bucket : counts.entrySet()) {
                left -= bucket.getValue();
                if (left <= 0) {
                    // Unlike BigDecimal.valueOf, the constructor gives the same digits on every JDK.
                    percentiles.put(rank, new BigDecimal(bucket.getKey()));
                    break;
                }
            }
        }
        return new LatencyHistogram(percentiles, total, selection, null);
    }

    private static LatencyHistogram parseTable(List<String> lines) throws MeasurementException {
        SortedMap<Integer, BigDecimal> percentiles = new TreeMap<>();
        long count = 0;
        boolean inTable = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            Matcher row = TABLE_ROW.matcher(line);
            if (TABLE_HEADER.matcher(line).matches()) {
                if (!percentiles.isEmpty()) {
                    throw new MeasurementException(
                            i + 1, "a second percentile distribution starts here: keep only the one to use");
                }
                inTable = true;
            } else if (inTable && row.matches()) {
                int rank = new BigDecimal(row.group(2)).movePointRight(6).intValue();
                BigDecimal value = new BigDecimal(row.group(1));
                if (!percentiles.isEmpty()
                        && (rank < percentiles.lastKey()
                                || value.compareTo(percentiles.get(percentiles.lastKey())) < 0)) {
                    throw new MeasurementException(i + 1, "the rows must be in ascending order");
                }
                percentiles.put(rank, value);
                count = Long.parseLong(row.group(3));
            } else if (inTable && !line.isEmpty() && !percentiles.containsKey(WHOLE)) {
                throw new MeasurementException(
                        i + 1, Problem.quoted(line) + " is not a row with a value, a percentile and a count");
            }
        }
        if (percentiles.size() < 2 || !percentiles.containsKey(WHOLE)) {
            throw new MeasurementException(
                    "the percentile distribution is incomplete: it must end with the percentile 1.000000");
        }
        return new LatencyHistogram(
                percentiles, count, "", lines.contains("Detailed Percentile spectrum:") ? LatencyUnit.MS : null);
    }
}
