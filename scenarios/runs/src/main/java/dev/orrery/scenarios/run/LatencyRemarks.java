package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.Rate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds what the latencies of a run include besides the time that the servers usually take. */
final class LatencyRemarks {
    private static final long SECOND = 1_000_000_000;

    /** The unit to which a proposed warm-up is rounded up, in nanoseconds. */
    private static final long WARM_UP_UNIT = 100_000_000;

    /** The number of operations from which a 99th percentile means something. */
    private static final int MIN_OPERATIONS = 100;

    /** The factor by which the first answers must raise the 99th percentile to be worth a remark. */
    private static final int MIN_FACTOR = 2;

    private final Scenario scenario;

    /** The operations after the warm-up. */
    private final List<Operation> measured;

    private LatencyRemarks(Scenario scenario, List<Operation> measured) {
        this.scenario = scenario;
        this.measured = measured;
    }

    /**
     * Returns a sentence for each such time, for readers of the latencies.
     *
     * @param all the operations of the run
     * @param measured those after the warm-up
     * @param isOverloaded whether a server is, for which clients have to wait in any number
     */
    static List<String> of(Scenario scenario, List<Operation> all, List<Operation> measured, boolean isOverloaded) {
        LatencyRemarks remarks = new LatencyRemarks(scenario, measured);
        List<String> sentences = new ArrayList<>();
        if (!isOverloaded) {
            remarks.addClients(sentences);
        }
        remarks.addQueueing(sentences);
        remarks.addStart(sentences);
        remarks.addWarmUp(all, sentences);
        return sentences;
    }

    /** Notices operations without success that the latencies leave out, although they are counted among all operations. */
    private void addWarmUp(List<Operation> all, List<String> sentences) {
        long failed = all.stream()
                .filter(operation -> operation.intendedAt() < scenario.warmUp())
                .filter(operation -> operation.outcome() != Operation.Outcome.OK)
                .count();
        if (failed > 0) {
            sentences.add("excludes the warm-up of " + Durations.format(scenario.warmUp()) + ", in which "
                    + Counted.of(failed, "operation") + " failed or had an unknown result");
        }
    }

    /** Notices clients that are too few for the rate: most operations wait for them, and not only during an outage. */
    private void addClients(List<String> sentences) {
        if (!(scenario.workload().load() instanceof Load.Open open)) {
            return;
        }
        List<Long> taken = new ArrayList<>();
        long waited = 0;
        for (Operation operation : measured) {
            if (operation.outcome() == Operation.Outcome.OK) {
                long took = operation.completedAt() - operation.invokedAt();
                taken.add(took);
                waited += operation.invokedAt() - operation.intendedAt() > took ? 1 : 0;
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

    /** Notices the lowest percentile that is mostly queueing in the clients, and gives the latency of the requests once they were sent. */
    private void addQueueing(List<String> sentences) {
        if (measured.stream().allMatch(operation -> operation.invokedAt() == operation.intendedAt())) {
            return;
        }
        List<Operation> succeeded = measured.stream()
                .filter(operation -> operation.outcome() == Operation.Outcome.OK)
                .toList();
        long[] latencies = succeeded.stream()
                .mapToLong(operation -> operation.completedAt() - operation.intendedAt())
                .sorted()
                .toArray();
        for (int permille : latencies.length == 0 ? new int[0] : new int[] {500, 990, 999}) {
            long latency = percentile(latencies, permille);
            if (succeeded.stream()
                    .filter(operation -> operation.completedAt() - operation.intendedAt() == latency)
                    .limit(1)
                    .anyMatch(this::isMostlyQueueing)) {
                long[] sent = succeeded.stream()
                        .mapToLong(operation -> operation.completedAt() - operation.invokedAt())
                        .sorted()
                        .toArray();
                sentences.add((permille == 999 ? "p99.9" : "p" + permille / 10) + " is mostly queueing in "
                        + Counted.of(scenario.workload().load().clients(), "client") + "; once sent: p50 "
                        + Durations.brief(percentile(sent, 500)) + ", p99 " + Durations.brief(percentile(sent, 990))
                        + ", max " + Durations.brief(sent[sent.length - 1]));
                return;
            }
        }
    }

    private static long percentile(long[] sorted, int permille) {
        return sorted[(int) (((long) sorted.length * permille + 999) / 1000) - 1];
    }

    /**
     * Returns whether an operation took more than twice as long as any request that was under way at the same time. Waiting behind a request
     * that is stuck in an outage does not count, because an idle client would have waited just as long.
     */
    private boolean isMostlyQueueing(Operation queued) {
        long latency = queued.completedAt() - queued.intendedAt();
        return latency > 0
                && measured.stream()
                        .filter(other -> other.invokedAt() <= queued.completedAt()
                                && other.completedAt() != Operation.NEVER
                                && other.completedAt() >= queued.intendedAt())
                        .allMatch(other -> 2 * (other.completedAt() - other.invokedAt()) < latency);
    }

    /** Notices a start without answers, such as a first election, that decides the 99th percentile. */
    private void addStart(List<String> sentences) {
        long firstAnswer = measured.stream()
                .filter(operation -> operation.outcome() == Operation.Outcome.OK)
                .mapToLong(Operation::completedAt)
                .min()
                .orElse(0);
        long backlogGone = measured.stream()
                .filter(operation -> operation.intendedAt() <= firstAnswer)
                .mapToLong(Operation::completedAt)
                .max()
                .orElse(0);
        long warmUp = (backlogGone / WARM_UP_UNIT + 1) * WARM_UP_UNIT;
        List<Operation> later = measured.stream()
                .filter(operation -> operation.intendedAt() >= warmUp)
                .toList();
        if (scenario.warmUp() > 0 || later.size() < MIN_OPERATIONS) {
            return;
        }
        List<LatencyFigures> all = LatencyFigures.of(measured);
        List<LatencyFigures> withoutStart = LatencyFigures.of(later);
        if (!withoutStart.isEmpty()
                && all.get(0).p99() > 0
                && all.get(0).p99() >= MIN_FACTOR * withoutStart.get(0).p99()) {
            sentences.add("includes startup, with no response until " + Durations.brief(firstAnswer)
                    + ": with 'warm-up: " + Durations.format(warmUp) + "', p99 is "
                    + Durations.brief(withoutStart.get(0).p99()));
        }
    }
}
