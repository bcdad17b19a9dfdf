package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;

/** Finds what the latencies of a run include besides the time that the servers usually take. */
final class LatencyRemarks {

    /** The unit to which a proposed warm-up is rounded up, in nanoseconds. */
    private static final long WARM_UP_UNIT = 100_000_000;

    /** The number of operations from which a 99th percentile means something. */
    private static final int MIN_OPERATIONS = 100;

    /** The factor by which the first answers must raise the 99th percentile to be worth a remark. */
    private static final int MIN_FACTOR = 2;

    private final Scenario scenario;

    private final RequestLedger ledger;

    /** The sent requests that were due after the warm-up. */
    private final List<Request> measured;

    private LatencyRemarks(Scenario scenario, RequestLedger ledger) {
        this.scenario = scenario;
        this.ledger = ledger;
        measured = ledger.only(Request::wasSent).due();
    }

    /** Returns a sentence for each such time, for readers of the latencies. */
    static List<String> of(Scenario scenario, RequestLedger ledger, ExecutedPlan plan) {
        LatencyRemarks remarks = new LatencyRemarks(scenario, ledger);
        List<String> sentences = new ArrayList<>();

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
        boolean hidesFault = plan.effective().stream().anyMatch(fault -> fault.at() < warmUp);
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
