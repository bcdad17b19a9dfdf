package dev.orrery.scenarios.samples;

import dev.orrery.reports.input.Lines;
import dev.orrery.reports.log.LogField;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.TimedRequest;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The earliest requests of a log, as many as fit into a scenario, with the first request at time 0. */
public final class ArrivalSample {
    /** The maximum number of requests. */
    public static final int MAX_REQUESTS = 20_000;

    /** The field with the service time in milliseconds. A logged duration is not used, because it includes queueing. */
    public static final String WORK = "work_ms";

    private static final long MILLISECOND = 1_000_000;
    private static final Pattern MILLISECONDS = Pattern.compile("\\d{1,9}([.]\\d*)?");

    private final RequestReader log;
    private final @Nullable String field;
    private final NavigableSet<Entry> earliest =
            new TreeSet<>(Comparator.comparingLong(Entry::start).thenComparingLong(Entry::line));
    private final Set<String> pools = new TreeSet<>();
    private final List<TimedRequest> requests = new ArrayList<>();
    private long total;

    private record Entry(long start, long line, long workNanos, String key) {}

    private ArrivalSample(RequestReader log, @Nullable String field) {
        this.log = log;
        this.field = field;
    }

    /**
     * Reads a whole log, whose lines need not be in order.
     *
     * @param field the field with the key; null for the log's own key
     * @param pool the backend or upstream whose requests count; null if the log has at most one
     */
    public static ArrivalSample read(RequestReader log, @Nullable String field, @Nullable String pool)
            throws IOException, MeasurementException {
        if (!log.has(LogField.START)) {
            throw new MeasurementException("the file has no times: name their field, as in 'format: start=ts'");
        }
        if (field != null && log.field(field) == null) {
            throw new MeasurementException("there is no field " + Problem.quoted(field) + ": use one of "
                    + String.join(", ", log.fieldNames()));
        }
        log.requireExactTimes();
        ArrivalSample sample = new ArrivalSample(log, field);
        for (LoggedRequest request = log.next(); request != null; request = log.next()) {
            if (!request.pool().isEmpty()) {
                sample.pools.add(request.pool());
            }
            if (pool == null || pool.equals(request.pool())) {
                sample.add(request);
            }
        }
        sample.checkPool(pool);
        sample.select();
        return sample;
    }

    private void add(LoggedRequest request) throws MeasurementException {
        if (request.start() == LoggedRequest.UNKNOWN) {
            throw new MeasurementException(log.line(), "this request has no valid time: correct or remove the line");
        }

        String bytes = field == null ? request.key() : Objects.requireNonNullElse(log.field(field), "");
        earliest.add(new Entry(start(request, total), log.line(), work(log), Lines.decoded(bytes)));
        if (++total > MAX_REQUESTS) {
            earliest.pollLast();
        }
    }

    /** Returns the start of a request in nanoseconds. Whole seconds are spread at random, so that they do not arrive in bursts. */
    private long start(LoggedRequest request, long ordinal) {
        long spread = Math.floorMod(
                        Mix.combine(request.start(), ordinal),
                        Math.max(1, log.clock().resolution()))
                / 1000
                * 1000;
        return request.start() + (isCoarse(log) ? spread : 0);
    }

    private static boolean isCoarse(RequestReader log) {
        return log.clock().resolution() > MILLISECOND;
    }

    /** Returns the service time of the current request in nanoseconds, or {@link TimedRequest#NO_WORK}. */
    public static long work(RequestReader log) throws MeasurementException {
        String text = Objects.requireNonNullElse(log.field(WORK), "").strip();
        if (text.isEmpty()) {
            return TimedRequest.NO_WORK;
        }
        if (!MILLISECONDS.matcher(text).matches()) {
            throw new MeasurementException(
                    log.line(), WORK + " must be a number such as 12.5, not " + Problem.quoted(Lines.decoded(text)));
        }
        return new BigDecimal(text).multiply(BigDecimal.valueOf(MILLISECOND)).longValue();
    }

    private void checkPool(@Nullable String pool) throws MeasurementException {
        if (pool == null ? pools.size() > 1 : !pools.contains(pool)) {
            throw new MeasurementException(
                    pools.isEmpty()
                            ? "the log has no backends or upstreams: remove 'pool'"
                            : "set 'pool' to one of the log's backends: " + String.join(", ", pools));
        }
    }

    private void select() throws MeasurementException {
        long bytes = 0;
        for (Entry entry : earliest) {
            TimedRequest request =
                    new TimedRequest(entry.start() - earliest.first().start(), entry.workNanos(), entry.key());
            bytes += (Flow.text(request.toString()) + ", ").getBytes(StandardCharsets.UTF_8).length;
            if (bytes > KeySample.MAX_BYTES) {
                break;
            }
            requests.add(request);
        }
        if (requests.isEmpty()) {
            throw new MeasurementException("the file has no request that a scenario can store");
        }
    }

    /** Returns the requests in the order of time. */
    public List<TimedRequest> requests() {
        return List.copyOf(requests);
    }

    /** Returns the detected format, and how the requests were derived from it. */
    public String description() {
        return log.description()
                + (isCoarse(log)
                        ? ", spread at random within each "
                                + Durations.format(log.clock().resolution())
                        : "")
                + (field == null && !log.has(LogField.KEY) ? ", without keys" : "")
                + ", service times from " + (log.field(WORK) == null ? "'cpu'" : WORK);
    }

    /** Returns whether the log has later requests that did not fit. */
    public boolean isCut() {
        return requests.size() < total;
    }

    /** Returns the reasons why the requests may not be the log's load, each with a fix. */
    public List<String> doubts() {
        return log.doubts(total);
    }

    /** Returns what was skipped or assumed. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(log.warnings());
        if (isCut()) {
            warnings.add("the file has " + Counted.of(total, "request") + ", but only the first "
                    + Counted.of(requests.size(), "request") + " fit into a scenario, so the load ends at "
                    + Durations.brief(requests.get(requests.size() - 1).at()));
        }
        return warnings;
    }
}
