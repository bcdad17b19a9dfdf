package dev.orrery.sim.workload.control;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.time.Durations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Each client that watches a key is told of a write within a time after it was confirmed. */
final class ToldInTime implements HistoryCheck {
    private static final String NAME = "told-in-time";

    private final long withinNanos;

    /** The delay beyond which a notification that is still missing at the end makes the run inconclusive. */
    private final long suspiciousNanos;

    ToldInTime(long withinNanos, long suspiciousNanos) {
        this.suspiciousNanos = suspiciousNanos;
        this.withinNanos = withinNanos;
    }

    /** A client that watches a key, and the confirmed writes that it was not told of, the oldest first. */
    private static final class Watcher {
        final Deque<Operation> untold = new ArrayDeque<>();

        /** The answers since then that nothing had changed. */
        int silent;
    }

    /** A time for which a client was not told of a write. */
    private record Delay(String client, Operation write, long until, int silent, List<Integer> operations) {
        long nanos() {
            return until - write.completedAt();
        }

        @Override
        public String toString() {
            return client + " was not notified for " + Durations.brief(nanos()) + " that key " + write.key()
                    + " has been " + write.input() + " since " + Durations.brief(write.completedAt())
                    + (silent == 0 ? "" : ", and was told " + Counted.times(silent) + " that nothing had changed");
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean hasDeadline() {
        return true;
    }

    @Override
    public CheckResult check(History history) {
        Map<String, Map<String, Watcher>> byKey = new LinkedHashMap<>();
        List<Delay> delays = new ArrayList<>();
        for (History.Event event : history.events()) {
            Operation operation = event.operation();
            Map<String, Watcher> watchers =
                    byKey.computeIfAbsent(String.valueOf(operation.key()), first -> new LinkedHashMap<>());
            if (event.invocation() && operation.f().equals(Watchers.WATCH)) {
                watchers.computeIfAbsent(operation.client(), first -> new Watcher());
            } else if (!event.invocation()
                    && operation.outcome() == Outcome.OK
                    && operation.f().equals("write")) {
                watchers.values().forEach(watcher -> watcher.untold.add(operation));
            } else if (!event.invocation() && operation.outcome() == Outcome.OK) {
                answered(operation, watchers.getOrDefault(operation.client(), new Watcher()), delays);
            }
        }
        int told = delays.size();
        byKey.values()
                .forEach(watchers -> watchers.forEach((client, watcher) -> {
                    if (!watcher.untold.isEmpty()) {
                        delays.add(new Delay(
                                client, watcher.untold.element(), history.lastAt(), watcher.silent, List.of()));
                    }
                }));
        Delay worst =
                delays.stream().max(Comparator.comparingLong(Delay::nanos)).orElse(null);
        if (worst != null && worst.nanos() > withinNanos) {
            return CheckResult.fail(NAME, worst.toString(), worst.operations())
                    .ofKind(worst.silent() == 0 ? "not-notified" : "told-unchanged");
        }
        for (Delay unfinished : delays.subList(told, delays.size())) {
            if (unfinished.nanos() > suspiciousNanos) {
                return CheckResult.inconclusive(NAME, unfinished + ", when the run ended: increase 'duration'");
            }
        }
        return told == 0
                ? CheckResult.inconclusive(NAME, "no client was notified of a change")
                : CheckResult.pass(NAME, "clients were notified of changes " + Counted.times(told));
    }

    private static void answered(Operation answer, Watcher watcher, List<Delay> delays) {
        Operation write = watcher.untold.peek();
        if (write != null && number(answer.output()) >= number(write.input())) {
            delays.add(new Delay(
                    answer.client(),
                    write,
                    answer.completedAt(),
                    watcher.silent,
                    List.of(answer.index(), write.index())));
            watcher.untold.removeIf(each -> number(answer.output()) >= number(each.input()));
            watcher.silent = 0;
        } else if (write != null) {
            watcher.silent++;
        }
    }

    private static long number(@Nullable Object value) {
        return value instanceof Long number ? number : -1;
    }
}
