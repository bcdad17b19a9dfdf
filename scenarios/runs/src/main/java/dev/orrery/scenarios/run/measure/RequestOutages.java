package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.collection.Spans;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.history.History;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.LockStep;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The outages of a run's requests, or of some of them. Times are in virtual nanoseconds. */
public final class RequestOutages {
    private static final long SECOND = 1_000_000_000;

    private final MeasuredRequests requests;
    private final RequestLedger ledger;
    private final PlayedRun played;
    private final WaitingRequests waiting;
    private final boolean isElection;

    /** The requests of all zones, if these are only one zone's. */
    private final @Nullable MeasuredRequests allZones;

    // Thresholds, checks and the impact table share these values.
    private @Nullable Spans<Request> stalled;
    private @Nullable List<Outage> gaps;
    private @Nullable List<Outage> outages;
    private @Nullable List<Outage> noticeable;
    private @Nullable NavigableSet<Long> failureTimes;
    private long @Nullable [] successTimes;
    private @Nullable NavigableSet<Long> faultTimes;
    private @Nullable Long outagesUntil;
    private long unusualWait;

    RequestOutages(
            MeasuredRequests requests,
            PlayedRun played,
            WaitingRequests waiting,
            boolean isElection,
            @Nullable MeasuredRequests allZones) {
        this.requests = requests;
        ledger = requests.ledger();
        this.played = played;
        this.waiting = waiting;
        this.isElection = isElection;
        this.allZones = allZones;
    }

    /** Returns the matching outages, as the outages of a part of the requests. */
    RequestOutages only(MeasuredRequests part, Predicate<Outage> condition) {
        RequestOutages some = new RequestOutages(part, played, waiting, isElection, allZones);
        some.gaps = gaps();
        some.outages = all().stream().filter(condition).toList();
        return some;
    }

    /** Returns all outages of the measured period, however short. */
    private List<Outage> all() {
        if (outages == null) {
            outages = followed()
                    .filter(outage -> outage.from() < outagesUntil() || ledger.until() == ledger.end())
                    .map(this::withoutLaterFault)
                    .toList();
        }
        return outages;
    }

    /** Returns the outages that users notice: those that are unusually long or last a second. */
    public List<Outage> noticeable() {
        if (noticeable == null) {
            noticeable = all().stream()
                    .filter(gap -> gap.length() >= SECOND || (isUnusuallyLong(gap.length()) && !isSlowness(gap)))
                    .toList();
        }
        return noticeable;
    }

    /** Returns the longest outage in nanoseconds. */
    public long longest() {
        return Outages.longest(all());
    }

    /** Returns the nanoseconds of the longest outage that users would notice; 0 if there was none. */
    public long longestNoticeable() {
        return noticeable().stream().mapToLong(Outage::length).max().orElse(0);
    }

    /** Returns the range of the longest outage. */
    Measured unavailable() {
        String sampled = "an outage may have started or ended between two requests: raise the request rate";
        Measured seen = new Measured(longest(), false);
        long possible = longestPossible();
        return isUncertain(seen.nanos(), possible)
                ? seen.orUpTo(BigDecimal.valueOf(possible), sampled)
                : seen.including(BigDecimal.valueOf(possible), sampled);
    }

    /**
     * Returns the length of an outage. It is a lower bound if no response followed while the faults went on, or if much of it may have
     * fallen between two requests.
     */
    Measured measured(Outage outage) {
        return new Measured(
                outage.length(),
                !outage.answered()
                        || outlastsTheFaults(outage)
                        || isUncertain(outage.length(), possibleLength(outage)));
    }

    /** Returns whether the longest outage is only a lower bound. */
    public boolean isLongestOpen() {
        return isUnfinished() || isCutShort() || isUncertain(longest(), longestPossible());
    }

    /** Returns the outage in which the whole run ends, if it is unusually long, or requests have kept failing in it. */
    public Optional<Outage> finalOutage() {
        return followed()
                .filter(outage -> !outage.answered())
                .reduce((earlier, later) -> new Outage(earlier.from(), later.to(), false))
                .filter(outage -> isUnusuallyLong(outage.length())
                        || (outage.length() > Unrecovered.bound(played)
                                && failureTimes().higher(outage.from()) != null));
    }

    /** Returns whether no response has followed a wait or a failure in the measured period, however short the time since then is. */
    public boolean endsUnanswered() {
        return all().stream().anyMatch(outage -> !outage.answered() && outage.from() < outagesUntil());
    }

    /** Returns whether the {@link #finalOutage} started in the measured period. */
    boolean isUnfinished() {
        return endsUnanswered() && finalOutage().isPresent();
    }

    /** Returns whether an outage of the measured period may have ended only because the run settled. */
    boolean isCutShort() {
        return all().stream().anyMatch(this::outlastsTheFaults);
    }

    private boolean outlastsTheFaults(Outage outage) {
        return outage.to() > played.faults().withheldAt();
    }

    /** Returns the requests that waited during an outage, and failed or took long enough to have recorded waits. */
    List<Request> during(Outage outage) {
        if (stalled == null) {
            List<Request> sent = ledger.only(
                            request -> request.missed() || request.latency() - request.workNanos() >= Outages.MIN_NANOS)
                    .sent();
            stalled = new Spans<>(sent, Request::sentAt, Request::endedAt);
        }
        return stalled.during(outage.from() + 1, outage.to() - 1);
    }

    /** Returns whether a wait, in nanoseconds, is much longer than these requests usually take. */
    boolean isUnusuallyLong(long wait) {
        if (wait >= Outages.MIN_NANOS && unusualWait == 0) {
            unusualWait = Outages.unusualWait(requests.waiting());
        }
        return wait >= Math.max(Outages.MIN_NANOS, unusualWait);
    }

    private List<Outage> gaps() {
        if (gaps == null) {
            gaps = ofAllClients(Outages.between(requests.waiting(), ledger.from(), ledger.end()));
            addFailingWork(gaps);
        }
        return gaps;
    }

    /** Replaces each gap in which only {@link CutOffClients} waited by the short waits of the other clients. */
    private List<Outage> ofAllClients(List<Outage> all) {
        List<Request> others = waiting.withoutCutOffClients(requests.waiting());
        if (others.isEmpty()) {
            return all;
        }
        List<Outage> ofOthers = Outages.between(others, ledger.from(), ledger.end());
        List<Outage> kept = new ArrayList<>();
        int next = 0;
        for (Outage gap : all) {
            int first = next;
            while (next < ofOthers.size() && ofOthers.get(next).to() <= gap.to()) {
                next++;
            }
            long longest = Outages.longest(ofOthers.subList(first, next));
            kept.addAll(longest >= SECOND || isUnusuallyLong(longest) ? List.of(gap) : ofOthers.subList(first, next));
        }
        return kept;
    }

    /** A lock is also unavailable while its holders' work fails, although they acquire it. That joins the gaps between these acquisitions. */
    private void addFailingWork(List<Outage> all) {
        List<Request> work = requests.waiting().stream()
                .filter(request -> request.workNanos() > 0 && waiting.lockStep(request.name()) != LockStep.ACQUIRE)
                .toList();
        TreeSet<Long> failures = work.stream()
                .filter(Request::missed)
                .map(Request::endedAt)
                .collect(Collectors.toCollection(TreeSet::new));
        for (Outage gap : Outages.between(work, ledger.from(), ledger.end())) {
            if (failures.subSet(gap.from(), false, gap.to(), true).isEmpty()) {
                continue;
            }
            List<Outage> parts = all.subList(
                    Bisection.first(all.size(), index -> all.get(index).to() > gap.from()),
                    Bisection.first(all.size(), index -> all.get(index).from() >= gap.to()));
            if (!parts.isEmpty() && gap.length() > Outages.longest(parts) + Outages.MIN_NANOS) {
                Outage joined = new Outage(
                        Math.min(gap.from(), parts.get(0).from()),
                        Math.max(gap.to(), parts.get(parts.size() - 1).to()),
                        gap.answered());
                parts.clear();
                parts.add(joined);
            }
        }
    }

    /**
     * Returns the time before which an outage must start to count. A fault that outlasts the measured period may have had no request yet,
     * so its outage counts until a request that was sent after its start has succeeded.
     */
    private long outagesUntil() {
        if (outagesUntil == null) {
            long until = ledger.until();
            long faultAt = requests.faultsAt(until).stream()
                    .mapToLong(ExecutedFault::at)
                    .filter(at -> at >= ledger.from() && at < until)
                    .reduce(-1, Math::max);
            long firstSuccess = faultAt < 0
                    ? until
                    : requests.waiting().stream()
                            .filter(request -> request.succeeded() && request.sentAt() > faultAt)
                            .mapToLong(Request::endedAt)
                            .reduce(ledger.end(), Math::min);
            outagesUntil = Math.max(until, firstSuccess);
        }
        return outagesUntil;
    }

    /** An outage counts until its end, unless it was only the usual wait for a response when a fault after the measured period started. */
    private Outage withoutLaterFault(Outage outage) {
        if (outage.to() <= ledger.until()) {
            return outage;
        }
        long laterFault = played.faults().nextStart(ledger.until());
        return laterFault < outage.to() && !isUnusuallyLong(laterFault - outage.from())
                ? new Outage(outage.from(), Math.max(outage.from(), ledger.until()), /* answered= */ true)
                : outage;
    }

    private Stream<Outage> followed() {
        return allZones != null && waiting.isLock ? withoutContention(allZones) : gaps().stream();
    }

    /**
     * Omits the gaps in which a zone only waited for a lock that other zones held: the waits of standbys, and the gaps without a failure
     * that are not clearly longer than usual. The median covers runs that are never without a fault.
     */
    private Stream<Outage> withoutContention(MeasuredRequests allZones) {
        if (isElection) {
            return Stream.empty();
        }
        NavigableSet<Long> failures = failureTimes(requests.withoutLostRaces());
        Predicate<Outage> hasFailure =
                gap -> !failures.subSet(gap.from(), false, gap.to(), true).isEmpty();
        List<Request> granted = allZones.ledger()
                .only(request -> request.succeeded() && waiting.lockStep(request.name()) == LockStep.ACQUIRE)
                .all();
        long usual = Math.max(
                granted.isEmpty() ? 0 : LatencyDistribution.of(granted).quantile(0.5),
                Outages.longest(gaps().stream()
                        .filter(gap -> faultsAround(gap).findAny().isEmpty() && !hasFailure.test(gap))
                        .toList()));
        return gaps().stream().filter(hasFailure.or(gap -> gap.length() >= clearlyLonger(usual)));
    }

    private static long clearlyLonger(long nanos) {
        return nanos + Math.max(nanos / 2, Outages.MIN_NANOS);
    }

    /** Returns the faults during a gap and just before it. */
    private Stream<ExecutedFault> faultsAround(Outage gap) {
        return waiting.faultTimes.during(gap.from() - SECOND + 1, gap.to() - 1).stream();
    }

    /** Returns whether the only faults during a gap and just before it were delays, beside which it is not unusually long. */
    private boolean isSlowness(Outage gap) {
        return faultsAround(gap)
                .map(fault -> fault.planned().fault().action() instanceof LinkFault.Impaired link
                        && link.condition() instanceof LinkCondition.Late late
                        && gap.length() / Outages.MIN_MEDIANS < late.by().mean())
                .reduce((one, other) -> one && other)
                .orElse(false);
    }

    /**
     * Returns the nanoseconds that the longest outage may have lasted. An outage may have started with a fault before its first request,
     * or lasted from its last failure until the next request.
     */
    private long longestPossible() {
        return all().stream().mapToLong(this::possibleLength).max().orElse(0);
    }

    private long possibleLength(Outage seen) {
        int index = Bisection.first(gaps().size(), each -> gaps().get(each).to() >= seen.to());
        long previous = index == 0 ? ledger.from() : gaps().get(index - 1).to();
        long next = index + 1 == gaps().size()
                ? ledger.end()
                : gaps().get(index + 1).from();
        boolean endsInFailure = failureTimes().contains(seen.to());
        if (!endsInFailure && !isUnusuallyLong(seen.length())) {
            return seen.length();
        }
        if (successTimes == null || faultTimes == null) {
            successTimes = requests.waiting().stream()
                    .filter(Request::succeeded)
                    .mapToLong(Request::endedAt)
                    .toArray();
            Arrays.sort(successTimes);
            faultTimes = new TreeSet<>(played.history().effectiveFaults().stream()
                    .map(History.Fault::at)
                    .toList());
        }
        long[] successes = successTimes;
        int earlier = Bisection.first(successes.length, each -> successes[each] > seen.from());
        long lastSuccess = Math.max(ledger.from(), earlier == 0 ? 0 : successes[earlier - 1]);
        long from = Math.min(seen.from(), Objects.requireNonNullElse(faultTimes.ceiling(lastSuccess), Long.MAX_VALUE));
        return Math.max(seen.length(), Math.min(next - previous, (endsInFailure ? next : seen.to()) - from));
    }

    /** Requests only sample an outage, so a smaller uncertainty counts as the resolution of the measurement. */
    private static boolean isUncertain(long seen, long possible) {
        return possible >= seen + Math.max(seen / 10, Outages.MIN_NANOS);
    }

    private NavigableSet<Long> failureTimes() {
        if (failureTimes == null) {
            failureTimes = failureTimes(requests.waiting());
        }
        return failureTimes;
    }

    private static NavigableSet<Long> failureTimes(List<Request> some) {
        return some.stream()
                .filter(request -> request.isFinished() && !request.succeeded())
                .map(Request::endedAt)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
