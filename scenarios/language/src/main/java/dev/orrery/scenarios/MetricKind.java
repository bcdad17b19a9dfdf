package dev.orrery.scenarios;

import static dev.orrery.scenarios.Metric.LATENCY;

import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LoadBalance.Load;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
import dev.orrery.sim.node.Roles;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The catalogue of the metrics that you can use in thresholds and comparisons.
 *
 * <p>The metrics of requests cover every request that was due, including requests that were never sent. Latency starts when a request is
 * due, and a request without success counts with the time that it waited.
 */
public enum MetricKind {
    /** A latency percentile, written as p and at least two digits. Digits after the second are decimals, so p999 is 99.9%. */
    PERCENTILE(
            "p99",
            Source.LATENCIES,
            Unit.NANOSECONDS,
            -1,
            "A latency percentile of your choice: p50 is the median, p99.9 or p999 is 99.9%, and p100 is the maximum. Use read-latency.p99 for reads alone. For a lock, op-latency is the wait for the lock. For broadcast and g-set, stable-latency.p99 runs from an element's acknowledgement to the last read that lacks it."),
    MAX("max", Source.LATENCIES, Unit.NANOSECONDS, -1, "The maximum latency."),
    MEAN("mean", Source.LATENCIES, Unit.NANOSECONDS, -1, "The mean latency."),
    UNAVAILABLE(
            "unavailable",
            Source.OUTAGES,
            Unit.NANOSECONDS,
            -1,
            "The longest outage, which is a period in which the clients of a zone, or all clients, sent requests and no operation succeeded."),
    WRITES_LOST(
            "writes-lost",
            Source.LOST_WRITES,
            Unit.COUNT,
            -1,
            "The acknowledged writes that a primary-copy cluster lacks at the end."),
    REPLICA_LAG(
            "replica-lag",
            Source.COMMITS,
            Unit.NANOSECONDS,
            -1,
            "The longest time that a running Raft or Multi-Paxos server lacked a committed command."),
    SEVERAL_LEADERS(
            "several-leaders",
            Source.LEADERS,
            Unit.NANOSECONDS,
            -1,
            "The longest time that several servers in a group acted as leader."),
    SEVERAL_HOLDERS(
            "several-holders",
            Source.HOLDERS,
            Unit.NANOSECONDS,
            -1,
            "The longest time that several clients believed they held the same lock."),
    TAKEOVER(
            "takeover",
            Source.ELECTION,
            Unit.NANOSECONDS,
            -1,
            "For leader-election: the longest time from a leader's failure until its successor has the lock."),
    NEEDLESS_LOSSES(
            "needless-losses",
            Source.ELECTION,
            Unit.COUNT,
            -1,
            "For leader-election: the leases lost by a running leader that could reach the resource and a majority of lock servers, running or paused."),
    DUPLICATE_RUNS(
            "duplicate-runs", Source.JOB, Unit.COUNT, -1, "For scheduled-job: the runs after each period's first run."),
    MISSED_PERIODS(
            "missed-periods", Source.JOB, Unit.COUNT, -1, "For scheduled-job: the periods without a completed run."),
    THROUGHPUT(
            "throughput",
            Source.RESPONSES,
            Unit.PER_SECOND,
            1,
            "Successful responses per second, including late responses, up to the request rate."),
    FAILED(
            "failed",
            Source.OUTCOMES,
            Unit.PERCENT,
            -1,
            "The percentage of requests that failed without effect, were never sent, or succeeded late."),
    UNKNOWN("unknown", Source.OUTCOMES, Unit.PERCENT, -1, "The percentage of requests whose effect is unknown."),
    ANSWERED(
            "answered",
            Source.OUTCOMES,
            Unit.PERCENT,
            1,
            "The percentage of requests that succeeded within workload.timeout of being due."),
    MESSAGES("messages/op", Source.TRAFFIC, Unit.COUNT, 0, "The messages between servers per completed operation."),
    MAELSTROM_MESSAGES(
            "msgs-per-op",
            Source.TRAFFIC,
            Unit.COUNT,
            0,
            "Maelstrom's count: the messages among servers and services per invoked operation."),
    OWNERSHIP_BALANCE(
            "balance.ownership",
            Source.RING,
            Unit.RATIO,
            -1,
            "Max/mean of the hash space that a ring's servers own at the end."),
    KEY_BALANCE(
            "balance.keys",
            Source.RING,
            Unit.RATIO,
            -1,
            "Max/mean of the stored keys or blocks that a ring's servers own at the end."),
    REQUEST_BALANCE(
            "balance.requests",
            Source.RING,
            Unit.RATIO,
            -1,
            "Max/mean of the requests that servers received while running, in a ring or behind a load balancer."),
    MOVED_KEYS(
            "moved-keys",
            Source.RING,
            Unit.PERCENT,
            0,
            "The percentage of a ring's stored replicas that changed owner, summed over membership changes."),
    HIT_RATE(
            "hit-rate",
            Source.CACHES,
            Unit.PERCENT,
            1,
            "For load-balancer: the percentage of responses that came from a server's cache."),
    OWN_NUMBER("queue.max", Source.OWN, Unit.COUNT, 0, "A statistic of a metric that your own system records."),
    OWN_DURATION(
            "commit-lag.p99",
            Source.OWN,
            Unit.NANOSECONDS,
            0,
            "A statistic of the durations that your own system records."),
    EVENT("leader-changed", Source.EVENTS, Unit.COUNT, 0, "The number of times that the system reported this event."),
    /** The percentage of failed runs. This metric is available only in comparisons. */
    FAILED_RUNS(
            "failed runs",
            Source.VERDICTS,
            Unit.PERCENT,
            -1,
            "The percentage of runs that failed a check or missed a threshold.");

    private static final Pattern PERCENTILES = Pattern.compile("p[0-9]{2,9}");

    /** The metrics that thresholds can limit, in addition to the events that systems report. */
    public static final List<MetricKind> LIMITED = Arrays.stream(values())
            .filter(measure -> measure != EVENT && measure != FAILED_RUNS && measure.source != Source.OWN)
            .toList();

    private final String word;
    private final Source source;
    private final Unit unit;
    /** 1 if more is better, -1 if less is better, 0 if neither is. */
    private final int direction;

    private final String description;

    MetricKind(String word, Source source, Unit unit, int direction, String description) {
        this.word = word;
        this.source = source;
        this.unit = unit;
        this.direction = direction;
        this.description = description;
    }

    /** Returns the metric with the given name, such as {@code read-latency.p95}. The result is empty for unknown names and for events. */
    public static Optional<MetricKind> named(String name) {
        String standard = name.equals(Threshold.ERROR_RATE) ? ANSWERED.word : standardName(name);
        int latency = standard.indexOf(LATENCY);
        // By the rule for p999, p100 would be the 10th percentile.
        String word = latency < 0
                ? standard
                : standard.substring(latency + LATENCY.length()).replaceFirst("^p100+$", MAX.word);
        return LIMITED.stream()
                .filter(measure -> measure.isLatency() == (latency > 0))
                .filter(measure ->
                        measure == PERCENTILE ? PERCENTILES.matcher(word).matches() : measure.word.equals(word))
                .findFirst();
    }

    /** Returns the name that a short form stands for, such as {@code op-latency.p999} for {@code p99.9}. Other names are unchanged. */
    public static String standardName(String name) {
        return switch (name) {
            case "availability" -> ANSWERED.word;
            case "ownership", "keys", "requests" -> "balance." + name;
            case "moved" -> MOVED_KEYS.word;
            default ->
                name.replaceFirst("^(latency\\.)?(?=(p[0-9.]+|max|mean)$)", Threshold.ALL_OPERATIONS + LATENCY)
                        .replaceFirst("(?<=\\.p)(?=[0-9](\\.[0-9]+)?$)", "0")
                        // With its trailing zero, p10.0 would become p100.
                        .replaceFirst("(\\.p[0-9][0-9]|\\.p100(?=\\.0+$))\\.([0-9]*?)0*$", "$1$2");
        };
    }

    /** Returns the name used in scenarios. */
    public String word() {
        return word;
    }

    /** Returns the full name used in scenarios. For a latency, this is the name that covers all operations. */
    public String example() {
        return isLatency() ? Threshold.ALL_OPERATIONS + LATENCY + word : word;
    }

    /** Returns the description for the reference documentation. */
    public String description() {
        return description;
    }

    /** Returns 1 if a difference between two values is an improvement, -1 if it is a regression, and otherwise 0. */
    public int judge(double difference) {
        return (int) Math.signum(difference) * direction;
    }

    /** Returns the worst value that this metric can have. If neither direction is better, that is the largest value. */
    public BigDecimal worst() {
        return BigDecimal.valueOf(direction > 0 ? 0 : isShare() ? 100 : Long.MAX_VALUE);
    }

    /** Returns the data from which the metric is computed. */
    public Source source() {
        return source;
    }

    /** Returns what a scenario lacks to measure this metric with any seed; empty if it lacks nothing. */
    public Optional<String> unmetNeed(SystemSpec system, WorkloadSpec workload) {
        List<String> roles = system.provider().roles();
        boolean isReported = system.hooks().reports(word, system.options());
        LockUsage lock = workload.hooks().lockUsage(workload.options(), new History(), List.of(), 0);
        return switch (source) {
            case LATENCIES, OUTCOMES, RESPONSES, TRAFFIC, EVENTS, VERDICTS, OWN -> Optional.empty();
            case CACHES -> unless(isReported, "a load-balancer with a cache-size");
            case OUTAGES -> unless(!(lock instanceof JobRuns), "continuous requests (for a job, use missed-periods)");
            case LOST_WRITES -> unless(isReported, "a system that counts lost writes, such as primary-copy");
            case COMMITS -> unless(isReported, "a system with a replicated log, such as raft-kv");
            case LEADERS ->
                unless(isReported && Roles.LEADERS.stream().anyMatch(roles::contains), "a system with a leader");
            case HOLDERS -> unless(roles.contains("holder"), "a lock, such as raft-lock");
            case ELECTION ->
                unless(
                        lock instanceof Leadership,
                        "the leader-election workload on a lock (for the failover of servers, use unavailable)");
            case JOB -> unless(lock instanceof JobRuns, "the scheduled-job workload");
            case RING ->
                unless(
                        isReported || system.hooks().reports("balance", system.options()),
                        "a system with a hash ring, such as dynamo-kv");
        };
    }

    private static Optional<String> unless(boolean isMet, String need) {
        return isMet ? Optional.empty() : Optional.of(need);
    }

    /** Returns the unit. */
    public Unit unit() {
        return unit;
    }

    /** Returns whether this is a latency, which can be measured for each operation type. */
    public boolean isLatency() {
        return source == Source.LATENCIES;
    }

    /** Returns whether this is the longest of some durations, which can only grow during a run. */
    public boolean isLongest() {
        return isLatency() ? this == MAX : unit == Unit.NANOSECONDS && source != Source.OWN;
    }

    /** Returns whether this metric is computed from the requests. */
    public boolean needsRequests() {
        return List.of(Source.LATENCIES, Source.OUTCOMES, Source.RESPONSES, Source.OUTAGES)
                .contains(source);
    }

    /** Returns whether this is a percentage of the requests. */
    public boolean isShare() {
        return source == Source.OUTCOMES;
    }

    /** Returns whether this metric describes the load balance of a hash ring. */
    public boolean isBalance() {
        return source == Source.RING;
    }

    /** Returns the value of this metric between two virtual times in nanoseconds; empty if the workload has nothing to measure for it. */
    public Optional<BigDecimal> of(LockUsage usage, long from, long until) {
        Optional<Long> value = switch (usage) {
            case Leadership leaders
            when !leaders.terms().isEmpty() ->
                switch (this) {
                    case TAKEOVER -> leaders.longestTakeover(from, until).map(Leadership.Takeover::nanos);
                    case SEVERAL_HOLDERS ->
                        // A run that stops at the start of an overlap says nothing about its length.
                        Optional.of(leaders.twoLeaders(from, until))
                                .filter(nanos -> nanos > 0
                                        || leaders.twoLeadersSince()
                                                .filter(since -> since <= until)
                                                .isEmpty());
                    case NEEDLESS_LOSSES ->
                        Optional.of((long) leaders.needlessLosses(from, until).size());
                    default -> Optional.empty();
                };
            case JobRuns job
            when this == DUPLICATE_RUNS || this == MISSED_PERIODS ->
                Optional.of(job.between(from, until))
                        .filter(runs -> !runs.periods().isEmpty())
                        .map(runs -> this == DUPLICATE_RUNS ? runs.duplicates() : runs.missed());
            case Leadership _, JobRuns _ -> Optional.empty();
        };
        return value.map(BigDecimal::valueOf);
    }

    /** Returns the value of this metric for a ring; empty if there was no such load, or if this is not a balance metric. */
    public Optional<BigDecimal> of(LoadBalance balance) {
        return switch (this) {
            case OWNERSHIP_BALANCE -> balance.exactPeak(Load.OWNERSHIP);
            case KEY_BALANCE -> balance.exactPeak(Load.KEYS);
            case REQUEST_BALANCE -> balance.exactPeak(Load.REQUESTS);
            case MOVED_KEYS -> Optional.of(balance.exactMovedPercent());
            default -> Optional.empty();
        };
    }

    /** Returns the value of this metric for some requests; empty if there are none, or if this is not a percentage of requests. */
    public Optional<BigDecimal> of(RequestCounts counts) {
        return switch (this) {
            case ANSWERED -> ratio(counts.ok(), 100, counts.decided());
            case FAILED -> ratio(counts.failedOrLate(), 100, counts.decided());
            case UNKNOWN -> ratio(counts.unknown(), 100, counts.decided());
            default -> Optional.empty();
        };
    }

    /** Returns {@code scale * part / whole}, with the precision of a threshold's limit; empty if the whole is 0. */
    public static Optional<BigDecimal> ratio(long part, long scale, long whole) {
        return whole == 0
                ? Optional.empty()
                : Optional.of(BigDecimal.valueOf(part)
                        .multiply(BigDecimal.valueOf(scale))
                        .divide(BigDecimal.valueOf(whole), MathContext.DECIMAL64));
    }

    /** The data from which a metric is computed. Metrics with the same source share their needs and their counting rules. */
    public enum Source {
        LATENCIES,
        OUTCOMES,
        RESPONSES,
        OUTAGES,
        LOST_WRITES,
        COMMITS,
        LEADERS,
        HOLDERS,
        ELECTION,
        JOB,
        TRAFFIC,
        RING,
        EVENTS,
        VERDICTS,
        CACHES,
        OWN
    }

    /** The unit of a metric. */
    public enum Unit {
        /** A duration in nanoseconds. */
        NANOSECONDS("", "< 500ms", "[0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h)"),
        /** A number per second of virtual time. */
        PER_SECOND("/s", "> 100/s", "[0-9]+(\\.[0-9]+/s|/(ns|us|ms|s|m|h))"),
        /** A percentage, from 0 to 100. */
        PERCENT("%", "< 5%", "[0-9]+(\\.[0-9]+)?%"),
        /** A multiple of a fair share. */
        RATIO("x", "< 1.25x", "[0-9]+(\\.[0-9]+)?x?"),
        /** A number of occurrences. */
        COUNT("", "<= 1", "[0-9]+");

        private final String suffix;
        private final String example;
        private final String pattern;

        Unit(String suffix, String example, String pattern) {
            this.suffix = suffix;
            this.example = example;
            this.pattern = pattern;
        }

        /** Returns the unit of a formatted value. */
        public static Unit of(String value) {
            if (Character.isDigit(value.charAt(value.length() - 1))) {
                return COUNT;
            }
            if (value.endsWith(RATIO.suffix)) {
                return RATIO;
            }
            return value.endsWith(PER_SECOND.suffix)
                    ? PER_SECOND
                    : value.endsWith(PERCENT.suffix) ? PERCENT : NANOSECONDS;
        }

        /** Parses a measured value. */
        public BigDecimal parse(String value) {
            return this == NANOSECONDS
                    ? BigDecimal.valueOf(Durations.parse(value))
                    : new BigDecimal(value.substring(0, value.length() - suffix.length()));
        }

        /** Formats a measured value as a string. A duration is rounded to nanoseconds. */
        public String text(BigDecimal value) {
            return this == NANOSECONDS
                    ? Durations.format(value.setScale(0, RoundingMode.HALF_UP).longValueExact())
                    : value.stripTrailingZeros().toPlainString() + suffix;
        }

        /** Formats a value with two decimals, or with as many more as it takes to tell it from 0, 100 and the given limits. */
        public String rounded(BigDecimal value, BigDecimal... limits) {
            List<BigDecimal> marks = new ArrayList<>(List.of(limits));
            marks.add(BigDecimal.ZERO);
            marks.add(BigDecimal.valueOf(100));
            for (int decimals = 2; ; decimals++) {
                BigDecimal rounded = value.setScale(decimals, RoundingMode.HALF_UP);
                if (marks.stream().allMatch(mark -> rounded.compareTo(mark) == value.compareTo(mark))) {
                    return text(rounded);
                }
            }
        }

        /** Returns the suffix that follows a number. It is empty for durations, whose unit depends on their magnitude. */
        public String suffix() {
            return suffix;
        }

        /** Returns an example of a comparison and a limit, such as {@code < 500ms}. */
        public String example() {
            return example;
        }

        /** Returns the regular expression that a limit must match. */
        public String pattern() {
            return pattern;
        }
    }
}
