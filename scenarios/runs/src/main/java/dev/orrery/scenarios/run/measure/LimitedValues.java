package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.OwnMetrics;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Request;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The values that thresholds limit. Their ranges also cover what the run did not measure although the scenario asks for it. */
public final class LimitedValues {
    /** The sources of the metrics that include the warm-up. */
    private static final List<MetricKind.Source> OF_WHOLE_RUN = List.of(
            MetricKind.Source.LOST_WRITES, MetricKind.Source.TRAFFIC, MetricKind.Source.RING, MetricKind.Source.OWN);

    private final MeasuredRun run;
    private final PlayedRun played;
    private final MetricValues metrics;

    /** Creates the values of a run. */
    public LimitedValues(MeasuredRun run) {
        this.run = run;
        played = run.played();
        metrics = run.metrics();
    }

    /** Returns the value of a metric, in which the requests of all zones are pooled; empty if there is nothing to measure. */
    public Optional<Measured> of(Metric metric) {
        return metrics.pooled(metric).map(value -> widened(withNamesake(value, metric), metric));
    }

    /** Returns the value of a metric for a limit that expects harm, which worse values would meet too. */
    public Optional<Measured> seen(Metric metric) {
        return metrics.measured(metric).map(value -> withNamesake(value, metric));
    }

    /** Returns the values of the zones in which a limit on a metric has to hold, without the zones whose clients sent nothing. */
    public Map<String, Measured> byZone(Metric metric) {
        Map<String, Measured> values = new LinkedHashMap<>();
        for (Metric zone : metrics.withZones(metric).stream().skip(1).toList()) {
            of(zone).filter(value -> idleness(zone, value).isEmpty())
                    .ifPresent(value -> values.put(zone.part().zone(), value));
        }
        return values;
    }

    private Measured widened(Measured value, Metric metric) {
        MetricKind kind = metric.kind();
        Measured range = value;
        Optional<GuessedTime> guess = GuessedTime.in(played).filter(_ -> !kind.isBalance());
        if (guess.isPresent()) {
            String reason = "it depends on " + guess.get().timeAndFix();
            // Without a better direction, a limit can be missed on either side.
            range = (kind.judge(1) == 0 ? range.including(BigDecimal.ZERO, reason) : range).orWorse(kind, reason);
        }
        if (kind.needsRequests() && missesFault(metric)) {
            range = range.orWorse(
                    kind, "the requests stopped before a fault started: send requests for the whole duration");
        }

        Optional<Measured> earlier = sinceFaultInWarmUp(metric);
        return earlier.isEmpty()
                ? range
                : range.orAsBadAs(
                        kind,
                        earlier.get().worstCase(kind),
                        "a fault started in the warm-up: shorten 'warm-up', or give this threshold a 'from' to measure only the time after it");
    }

    /** Widens a latency to the metric that a user's system recorded under the same name. */
    private Measured withNamesake(Measured value, Metric metric) {
        boolean mayExist = metric.kind().isLatency()
                && metric.name().matches(OwnMetrics.NAME)
                && OwnMetrics.existIn(played.scenario().system().provider());
        Optional<BigDecimal> own = mayExist ? metrics.own().value(metric) : Optional.empty();
        return own.map(other ->
                        value.including(other, "your system has a metric with the same name: rename your metric"))
                .orElse(value);
    }

    /** Measures a metric from the first fault of the warm-up on. */
    private Optional<Measured> sinceFaultInWarmUp(Metric metric) {
        Threshold.Part part = metric.part();
        if (OF_WHOLE_RUN.contains(metric.kind().source()) || part.from() >= 0) {
            return Optional.empty();
        }
        return firstFaultBefore(metrics.from(metric))
                .flatMap(at -> metrics.pooled(
                        metric.in(new Threshold.Part(part.zone(), at - played.origin(), part.until(), part.during()))));
    }

    /** Returns the start of the first fault that a measurement from a time on misses. A condition from time 0 on is measured anyway. */
    private Optional<Long> firstFaultBefore(long from) {
        return played.faults().effective().stream()
                .filter(fault -> fault.at() < from && (fault.at() > 0 || fault.activeUntil() <= from))
                .map(ExecutedFault::at)
                .findFirst();
    }

    /** Returns why the requests of the measured period cannot show that a limit is met; empty if they can. */
    String doubtAboutRequests() {
        return GuessedTime.in(played)
                .map(guess -> "it depends on " + guess.timeAndFix())
                .or(() -> firstFaultBefore(run.requests().ledger().from())
                        .map(_ -> "a fault started in the run's warm-up"))
                .orElse("");
    }

    /** Returns whether a test, whose ledger ends before the run, had stopped sending requests when a fault started. */
    private boolean missesFault(Metric metric) {
        if (run.requests().ledger().end() == played.endedAt()) {
            return false;
        }
        long last = metrics.requests(metric).ledger().sent().stream()
                .mapToLong(Request::endedAt)
                .reduce(0, Math::max);
        // A test may pause between requests, so a fault in the last moments does not count.
        long idle = played.scenario().duration() / 20;
        return played.faults().executed().stream()
                .anyMatch(fault -> fault.at() > last + idle && fault.at() < metrics.until(metric));
    }

    /** Returns why a threshold cannot use a metric; empty if it can, or if only this run lacks the kind of period that it covers. */
    public Optional<String> obstacle(Metric metric, boolean hasValue) {
        Threshold.Part part = metric.part();
        if (metric.kind() == MetricKind.WRITES_LOST && !part.equals(Threshold.Part.WHOLE)) {
            return Optional.of("measured only for the whole run: remove 'from', 'until' and 'zone'");
        } else if (!metric.kind().needsRequests() && !part.zone().isEmpty()) {
            return Optional.of("measured only for all zones: remove 'zone'");
        } else if (hasValue) {
            return Optional.empty();
        } else if (metric.kind().source() == MetricKind.Source.OWN) {
            return Optional.of(unknownOwnMetric(metric));
        }
        return metrics.unmetNeed(metric.kind())
                .map(need -> "needs " + need)
                .or(() -> Optional.of("nothing to measure").filter(_ -> part.during() == Threshold.During.ALL));
    }

    private String unknownOwnMetric(Metric metric) {
        List<String> known = metrics.own().usual().stream()
                .map(Metric::name)
                .filter(name -> !name.equals(metric.name()))
                .toList();
        return known.isEmpty()
                ? "the system recorded no metric"
                : UnknownWord.message("the system recorded no", metric.name(), known);
    }

    /** Returns why a value is zero only because nothing happened; empty if something did. */
    public Optional<String> idleness(Metric metric, Measured value) {
        if (value.value().signum() != 0) {
            return Optional.empty();
        }
        return switch (metric.kind()) {
            case UNAVAILABLE -> {
                MeasuredRequests requests = metrics.requests(metric);
                yield when(
                        requests.ledger().due().isEmpty() || requests.waiting().isEmpty(),
                        "no client sent a request in the measured period");
            }
            case SEVERAL_LEADERS -> when(!played.roles().notes().leaders().hadRole(), "no server became a leader");
            case SEVERAL_HOLDERS -> when(!played.roles().notes().holders().hadRole(), "no client held a lock");
            case MOVED_KEYS ->
                metrics.balance()
                        .filter(ring -> ring.changes().stream().allMatch(change -> change.replicas() == 0))
                        .map(_ -> "the membership did not change while keys were stored");
            default -> Optional.empty();
        };
    }

    private static Optional<String> when(boolean applies, String reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }
}
