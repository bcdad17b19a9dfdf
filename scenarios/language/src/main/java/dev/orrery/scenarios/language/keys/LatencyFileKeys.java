package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.Suggestion;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.keys.FileForm.Loaded;
import dev.orrery.scenarios.samples.LatencyHistogram;
import dev.orrery.scenarios.samples.MeasurementException;
import dev.orrery.scenarios.samples.PingMatrix;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.network.NetworkConfig.Distance;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.time.Durations;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Keys that read latencies from files: a ping matrix for {@code network.distances}, and an HdrHistogram file for any distribution. */
final class LatencyFileKeys {
    private static final int MAX_LISTED_ZONES = 8;

    private static final Choice<LatencyUnit> UNITS = new Choice<LatencyUnit>("unit")
            .word("ns", LatencyUnit.NS, "Nanoseconds.")
            .word("us", LatencyUnit.US, "Microseconds.")
            .word("ms", LatencyUnit.MS, "Milliseconds.")
            .word("s", LatencyUnit.S, "Seconds.");

    private static final Key<Values, String> PINGS =
            FileForm.file("a CSV or TSV file").examples("pings.csv", "pings-evening.csv");

    private static final Key<Values, LatencyUnit> PING_UNIT = FileForm.key(
                    "unit", UNITS, "The unit of numbers that have no unit in the file.")
            .defaultDescription("the unit in the header, such as `rtt_us`, otherwise ms")
            .examples("ms", "us")
            .exampleSiblings("file: pings.csv");

    private static final Key<Values, String> COLUMN = FileForm.key(
                    "column",
                    FileForm.STRING,
                    "The column that contains the times, in a table with one row per pair" + " of zones.")
            .defaultDescription("the only column with times")
            .examples("avg", "max")
            .exampleSiblings("file: ping-statistics.csv");

    private static final Key<Values, Boolean> PING_ROUND_TRIP = roundTrip()
            .defaultDescription("true, unless the header contains `one way`")
            .exampleSiblings("file: pings.csv");

    private static final Key<Values, String> HISTOGRAM = FileForm.file(
                    "an interval log (.hlog) or a percentile distribution (.hgrm, or the output of `wrk2 --latency`)")
            .examples("reads.hlog", "reads.hgrm")
            .exampleSiblings("unit: us");

    private static final Key<Values, LatencyUnit> HISTOGRAM_UNIT = FileForm.key(
                    "unit", UNITS, "The unit of the recorded values, which HdrHistogram files do not state.")
            .defaultDescription("ms for wrk2, otherwise an error that shows the median in each unit")
            .examples("us", "ns")
            .exampleSiblings("file: reads.hlog");

    private static final Key<Values, String> TAG = FileForm.key(
                    "tag", FileForm.STRING, "The tag of the intervals to use.")
            .defaultDescription("the intervals without a tag, or the only tag")
            .examples("READ", "WRITE")
            .exampleSiblings("file: tagged.hlog, unit: us");

    private static final Key<Values, Boolean> HISTOGRAM_ROUND_TRIP =
            roundTrip().defaultValue("false").exampleSiblings("file: reads.hlog, unit: us");

    private LatencyFileKeys() {}

    private static Key<Values, Boolean> roundTrip() {
        return FileForm.key(
                        "round-trip",
                        Scalars.FLAG,
                        "Whether the file contains round-trip times, which are halved to get the one-way latency.")
                .examples("true", "false");
    }

    /** Returns a form that accepts a ping matrix as well as a list of distances. */
    static Form<List<Distance>> orPingMatrix(Form<List<Distance>> list) {
        Shape<Values> reference = Shape.<Values>of(
                        "ping matrix",
                        "Ping times between zones: a square or triangular matrix, or the columns from, to and rtt. The"
                                + " two directions of a pair are averaged. Empty cells and zeros count as not measured.",
                        "network: {distances: {…}}")
                .key(PINGS)
                .key(PING_UNIT)
                .key(COLUMN)
                .key(PING_ROUND_TRIP)
                .make(values -> values);
        return new FileForm<>(
                list.expected() + ", or a ping matrix such as {file: pings.csv}",
                list,
                reference,
                LatencyFileKeys::loadPings);
    }

    /** Returns a form that accepts an HdrHistogram file as well as a distribution. */
    static Form<Distribution> orHistogram(Form<Distribution> distribution) {
        Shape<Values> reference = Shape.<Values>of(
                        "histogram file",
                        "A distribution with the percentiles of an HdrHistogram file. All intervals of a log are"
                                + " merged.",
                        "network: {latency: {…}}")
                .key(HISTOGRAM)
                .key(HISTOGRAM_UNIT)
                .key(TAG)
                .key(HISTOGRAM_ROUND_TRIP)
                .make(values -> values);
        return new FileForm<>(
                distribution.expected(),
                distribution,
                reference,
                (files, values, scope) -> loadHistogram(files, values));
    }

    private static Loaded<List<Distance>> loadPings(InputFiles files, Values values, Scope scope)
            throws IOException, MeasurementException {
        PingMatrix matrix = files.pingMatrix(values.get(PINGS), values.find(PING_UNIT), values.find(COLUMN));
        boolean halve = Objects.requireNonNullElse(values.find(PING_ROUND_TRIP), !matrix.isOneWay());
        ZoneLinks links = ZoneLinks.in(scope);
        Map<String, String> labels = new LinkedHashMap<>();
        List<String> unknown = new ArrayList<>();
        for (String zone : links.zones()) {
            String label = matrix.find(zone);
            if (label == null) {
                unknown.add(zone);
            } else {
                labels.put(zone, label);
            }
        }
        List<Distance> distances = new ArrayList<>();
        boolean averaged = false;
        List<Map.Entry<String, String>> found = List.copyOf(labels.entrySet());
        for (int i = 0; i < found.size(); i++) {
            Map.Entry<String, String> one = found.get(i);
            for (Map.Entry<String, String> other : found.subList(i, found.size())) {
                OptionalLong time = matrix.between(one.getValue(), other.getValue());
                if (time.isPresent() && links.hasServerIn(one.getKey(), other.getKey())) {
                    long oneWay = time.getAsLong() / (halve ? 2 : 1);
                    distances.add(new Distance(one.getKey(), other.getKey(), Distribution.constant(oneWay)));
                    averaged |= matrix.isAveraged(one.getValue(), other.getValue());
                }
            }
        }
        // After an error, the zones may be missing because the servers are invalid.
        if (distances.isEmpty() && scope.errors() == 0) {
            throw new MeasurementException(
                    links.zones().isEmpty()
                            ? "the servers have no zones: write, for example, nodes: {count: 3, zones: [a, b, c]}"
                                    + " with the zones from the file"
                            : "it has no ping time for the zones " + String.join(", ", links.zones()) + "; "
                                    + hint(unknown.isEmpty() ? "" : unknown.get(0), matrix));
        }
        for (String zone : unknown) {
            scope.problem(
                    ProblemCode.MISSING_DISTANCE,
                    values.at(PINGS),
                    "the zone '" + zone + "' is not in this file; " + hint(zone, matrix));
        }
        return new Loaded<>(
                distances,
                Counted.of(distances.size(), "ping time") + " from " + values.get(PINGS)
                        + (matrix.unit().isEmpty() ? "" : " in " + matrix.unit())
                        + (halve ? ", round trips halved" : ", taken as one-way latencies")
                        + (averaged ? ", times for the same pair averaged" : "")
                        + (links.hasClientZones() ? "" : "; the clients have no zone, so they use network.latency"));
    }

    private static String hint(String zone, PingMatrix matrix) {
        List<String> zones = matrix.zones();
        return Suggestion.nearest(zone, zones)
                .filter(near -> !zone.isEmpty())
                .map(near -> "did you mean " + Problem.quoted(near) + "?")
                .orElse("the file has "
                        + Counted.first(
                                MAX_LISTED_ZONES,
                                zones.stream().map(Problem::quoted).toList()));
    }

    private static Loaded<Distribution> loadHistogram(InputFiles files, Values values)
            throws IOException, MeasurementException {
        LatencyHistogram histogram = files.histogram(values.get(HISTOGRAM), values.find(TAG));
        LatencyUnit given = values.find(HISTOGRAM_UNIT);
        LatencyUnit unit = histogram.unit() == null ? given : histogram.unit();
        if (given != null && given != unit) {
            throw new MeasurementException("the output of wrk2 is in ms: remove 'unit'");
        }
        if (unit == null) {
            BigDecimal median = histogram.median();
            throw new MeasurementException("HdrHistogram files do not state their unit, so add 'unit'. The median is "
                    + List.of(LatencyUnit.NS, LatencyUnit.US, LatencyUnit.MS).stream()
                            .map(each -> Durations.brief(each.nanos(median)) + " with 'unit: " + each + "'")
                            .collect(Collectors.joining(", ")));
        }
        if (histogram.percentiles().values().stream().anyMatch(value -> unit.nanos(value) > LatencyUnit.MAX_NANOS)) {
            throw new MeasurementException(
                    "the maximum is more than a day in " + unit + ": correct the value or 'unit'");
        }
        int divisor = values.get(HISTOGRAM_ROUND_TRIP) ? 2 : 1;
        Distribution distribution = Distribution.percentiles(
                histogram.percentiles().keySet().stream()
                        .mapToInt(Integer::intValue)
                        .toArray(),
                histogram.percentiles().values().stream()
                        .mapToLong(value -> unit.nanos(value) / divisor)
                        .toArray());
        // As unsigned draws, these are one half and 99 hundredths.
        long median = distribution.sample(Long.MIN_VALUE);
        long p99 = distribution.sample(-(Long.MAX_VALUE / 50));
        return new Loaded<>(
                distribution,
                Counted.of(histogram.count(), "value") + " from " + values.get(HISTOGRAM) + " in " + unit
                        + (histogram.selection().isEmpty() ? "" : " with " + histogram.selection())
                        + (divisor == 2 ? ", round trips halved" : "") + ": p50 " + Durations.brief(median) + ", p99 "
                        + Durations.brief(p99));
    }
}
