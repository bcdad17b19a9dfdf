package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.Rate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Finds what the latencies of a run include besides the time that the servers usually take. */
final class LatencyRemarks {
    private static final long SECOND = 1_000_000_000;

    /** The unit to which a proposed warm-up is rounded up, in nanoseconds. */
    private static final long WARM_UP_UNIT = 100_000_000;

    /** The number of operations from which a 99th percentile means something. */
    private static final int MIN_OPERATIONS = 100;

    /** The factor by which the first answers must raise the 99th percentile to be worth a remark. */
    private static final int MIN_FACTOR = 2;

    /** The wait for a client in nanoseconds above which it is reported. A drifting clock causes shorter delays. */
    private static final long MIN_WAIT = 1_000_000;

    private final Scenario scenario;

    private final RequestLedger ledger;

    /** The sent requests that were due after the warm-up. */
    private final List<Request> measured;

    private LatencyRemarks(Scenario scenario, RequestLedger ledger) {
        this.scenario = scenario;
        this.ledger = ledger;
        measured = ledger.only(Request::wasSent).due();
    }

    /**
     * Returns a sentence for each such time, for readers of the latencies.
     *
     * @param isOverloaded whether a server is, for which clients have to wait in any number
     */
    static List<String> of(Scenario scenario, RequestLedger ledger, ExecutedPlan plan, boolean isOverloaded) {
        LatencyRemarks remarks = new LatencyRemarks(scenario, ledger);
        List<String> sentences = new ArrayList<>();
        if (scenario.workload().load() instanceof Load.Open open && open.isShared()) {
            remarks.addBusyClients(sentences);
        } else if (!isOverloaded) {
            remarks.addClients(sentences);
            remarks.addBlockedClients(sentences);
        }
        remarks.addQueueing(sentences);
        remarks.addStart(sentences, plan);
        remarks.addWarmUp(sentences);
        return sentences;
    }

    /** Reports the requests of the warm-up that did not succeed in time, because no metric includes them. */
    private void addWarmUp(List<String> sentences) {
        RequestCounts warmUp = ledger.between(0, ledger.from()).counts();
        long failed = warmUp.decided() - warmUp.ok();
        if (failed > 0) {
            sentences.add("excludes the warm-up of " + Durations.format(scenario.warmUp()) + ", in which "
                    + Counted.of(failed, "request") + " did not succeed in time");
        }
    }

    /** Reports the shared arrivals that found no idle client, because the servers then got less load than the scenario asks for. */
    private void addBusyClients(List<String> sentences) {
        long waited = ledger.due().stream()
                .filter(request -> request.sentAt() - request.dueAt() > MIN_WAIT)
                .mapToLong(Request::count)
                .sum();
        if (waited > 0) {
            sentences.add(Counted.of(waited, "request") + " waited for an idle client: raise workload.clients");
        }
    }

    /** Notices clients that are too few for the rate: most operations wait for them, and not only during an outage. */
    private void addClients(List<String> sentences) {
        if (!(scenario.workload().load() instanceof Load.Open open)) {
            return;
        }
        List<Long> taken = new ArrayList<>();
        long waited = 0;
        for (Request operation : measured) {
            if (operation.succeeded()) {
                long took = operation.endedAt() - operation.sentAt();
                taken.add(took);
                waited += operation.sentAt() - operation.dueAt() > took ? 1 : 0;
            }
        }
        if (2 * waited <= measured.size()) {
            return;
        }
        taken.sort(null);
        long usual = Math.max(1, taken.get(taken.size() / 2));
        Rate rate = open.stages().stream()
                .map(Load.Stage::rate)
                .min(Comparator.comparingLong(Rate::gap))
                .orElseThrow();
        // Zones with longer ways need more clients than the median says.
        if (open.clients() <= 2 * usual / rate.gap()) {
            sentences.add(Counted.of(open.clients(), "client") + " cannot send "
                    + String.format(Locale.ROOT, "%,d/s", SECOND / rate.gap()) + ": latency includes client-side"
                    + " queueing");
        }
    }

    /** Reports the requests that missed their deadline inside a busy client, although the system served other requests when they were due. */
    private void addBlockedClients(List<String> sentences) {
        NavigableMap<Long, Long> responses = new TreeMap<>();
        measured.stream()
                .filter(Request::succeeded)
                .forEach(request -> responses.merge(request.sentAt(), request.endedAt(), Math::min));
        long blocked = 0;
        for (Request request : ledger.due()) {
            Map.Entry<Long, Long> next = request.sentAt() - request.dueAt() > request.timeout()
                    ? responses.ceilingEntry(request.dueAt())
                    : null;
            blocked += next != null && next.getValue() - request.dueAt() <= request.timeout() / 4 ? request.count() : 0;
        }
        if (sentences.isEmpty() && 20 * blocked > ledger.counts().decided()) {
            sentences.add(
                    Counted.of(blocked, "request")
                            + " missed the deadline in a blocked client while others succeeded: the result depends on workload.clients");
        }
    }

    /** Notices the lowest percentile that is mostly queueing in the clients, and gives the latency of the requests once they were sent. */
    private void addQueueing(List<String> sentences) {
        if (measured.stream().allMatch(operation -> operation.sentAt() == operation.dueAt())) {
            return;
        }
        List<Request> succeeded =
                measured.stream().filter(operation -> operation.succeeded()).toList();
        LatencyDistribution latencies = LatencyDistribution.of(ledger.timed());
        for (int permille : succeeded.isEmpty() ? new int[0] : new int[] {500, 990, 999}) {
            long latency = latencies.quantile(permille / 1000.0);
            if (ledger.due().stream()
                    .filter(operation -> operation.latency() == latency)
                    .limit(1)
                    .anyMatch(this::isMostlyQueueing)) {
                LatencyDistribution sent = LatencyDistribution.of(
                        succeeded.stream().mapToLong(request -> request.endedAt() - request.sentAt()));
                sentences.add((permille == 999 ? "p99.9" : "p" + permille / 10) + " is mostly queueing in "
                        + Counted.of(scenario.workload().load().clients(), "client")
                        + "; successful requests once sent: p50 "
                        + Durations.brief(sent.median()) + ", p99 " + Durations.brief(sent.quantile(0.99))
                        + ", max " + Durations.brief(sent.max()));
                if (scenario.workload().load() instanceof Load.Open open
                        && open.arrival() == Load.Arrival.POISSON
                        && !open.isShared()) {
                    sentences.add(
                            "each request waits for its own client: to use any idle client, set 'workload.dispatch: idle-client'");
                }
                return;
            }
        }
    }

    /**
     * Returns whether an operation took more than twice as long as any request that was under way at the same time. Waiting behind a request
     * that is stuck in an outage does not count, because an idle client would have waited just as long.
     */
    private boolean isMostlyQueueing(Request queued) {
        long latency = queued.latency();
        return latency > 0
                && measured.stream()
                        .filter(other -> other.sentAt() <= queued.endedAt() && other.endedAt() >= queued.dueAt())
                        .allMatch(other -> !other.from(other.sentAt()).timedOut()
                                && 2 * (other.endedAt() - other.sentAt()) < latency);
    }

    /** Notices a start without answers, such as a first election, that decides the 99th percentile. */
    private void addStart(List<String> sentences, ExecutedPlan plan) {
        long firstAnswer = measured.stream()
                .filter(operation -> operation.succeeded())
                .mapToLong(Request::endedAt)
                .min()
                .orElse(0);
        long backlogGone = measured.stream()
                .filter(operation -> operation.dueAt() <= firstAnswer)
                .mapToLong(Request::endedAt)
                .max()
                .orElse(0);
        long warmUp = (backlogGone / WARM_UP_UNIT + 1) * WARM_UP_UNIT;
        List<Request> later = measured.stream()
                .filter(operation -> operation.dueAt() >= warmUp)
                .toList();
        boolean hidesFault = plan.steps().stream().anyMatch(fault -> fault.at() < warmUp);
        if (scenario.warmUp() > 0 || hidesFault || later.size() < MIN_OPERATIONS) {
            return;
        }
        List<LatencyFigures> all = LatencyFigures.of(ledger);
        List<LatencyFigures> withoutStart = LatencyFigures.of(ledger.between(warmUp, ledger.until()));
        if (!withoutStart.isEmpty()
                && all.get(0).p99() > 0
                && all.get(0).p99() >= MIN_FACTOR * withoutStart.get(0).p99()) {
            sentences.add("includes startup, with no response until " + Durations.brief(firstAnswer)
                    + ": with 'warm-up: " + Durations.format(warmUp) + "', p99 is "
                    + Durations.brief(withoutStart.get(0).p99()));
        }
    }
}
