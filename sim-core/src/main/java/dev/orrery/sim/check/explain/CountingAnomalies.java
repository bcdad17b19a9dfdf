package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.check.model.LockModels.SemaphoreModel;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Recognizes answers of counters and semaphores that no possible count explains. */
record CountingAnomalies(Conflict conflict) {

    /** A counter was outside the range that all increments and decrements until then allow. */
    Optional<Diagnosis> wrongCount(CounterModel counter) {
        Operation operation = conflict.illegal().operation();
        boolean isRead = counter.isReadOnly(operation);
        if (!isRead && !counter.answersCount(operation)) {
            return Optional.empty();
        }
        long min = (Long) conflict.model().initial();
        long max = min;
        for (Interval interval : conflict.object()) {
            long change = interval.equals(conflict.illegal()) ? 0 : counter.change(interval.operation());
            boolean isCertain = interval.precedes(conflict.illegal());
            if (isCertain || interval.invoked() < conflict.illegal().returned()) {
                min += isCertain ? change : Math.min(0, change);
                max += isCertain ? change : Math.max(0, change);
            }
        }
        long own = counter.answersCountBefore() ? 0 : counter.change(operation);
        min += own;
        max += own;
        boolean isPossible = Objects.requireNonNullElse(operation.output(), 0L) instanceof Number count
                && count.longValue() >= min
                && count.longValue() <= max;
        return isPossible
                ? Optional.empty()
                : diagnosis(
                        Anomaly.WRONG_COUNT,
                        "returned " + OperationText.value(operation.output()) + ", although the count was "
                                + (min == max ? "" + min : "between " + min + " and " + max)
                                + (isRead ? " then" : " after it"));
    }

    /** Two increments answered the same count, although nothing was subtracted. */
    Optional<Diagnosis> sameCount(CounterModel counter) {
        Operation operation = conflict.illegal().operation();
        boolean canDecrease = conflict.object().stream().anyMatch(other -> counter.change(other.operation()) < 0);
        return conflict.answered().stream()
                .map(Interval::operation)
                .filter(other -> !canDecrease && other.index() != operation.index())
                .filter(other -> counter.answersCount(operation) && counter.answersCount(other))
                .filter(other -> Objects.equals(operation.output(), other.output()))
                .findFirst()
                .flatMap(other -> diagnosis(
                        Anomaly.WRONG_COUNT,
                        "returned " + OperationText.value(operation.output()) + ", as "
                                + OperationText.nameAndClient(other)
                                + " had, although both of them increased the count"));
    }

    /** A semaphore without owners refused a permit that was certainly available, or granted one that cannot have been. */
    Optional<Diagnosis> wrongPermitCount() {
        Operation decr = conflict.illegal().operation();
        if (!decr.f().equals("decr")) {
            return Optional.empty();
        }
        boolean isRefused = conflict.model().isReadOnly(decr);
        long added = 0;
        long taken = 0;
        for (Interval other : conflict.object()) {
            boolean isPossible = other.invoked() < conflict.illegal().returned();
            if (conflict.model().isReadOnly(other.operation())) {
                continue;
            }
            if (other.operation().f().equals("incr")) {
                added += (isRefused ? other.precedes(conflict.illegal()) : isPossible) ? 1 : 0;
            } else {
                taken += (isRefused
                                ? isPossible
                                : other.returned() <= conflict.illegal().returned())
                        ? 1
                        : 0;
            }
        }
        if (isRefused && added > taken) {
            return diagnosis(
                    Anomaly.WRONG_REFUSAL,
                    "was rejected, although " + added + " permits had been added before it started, and at most "
                            + taken + " taken");
        }
        return isRefused || taken <= added
                ? Optional.empty()
                : diagnosis(
                        Anomaly.TOO_MANY_PERMITS,
                        "took permit number " + taken + ", although " + (added == 0 ? "none" : "at most " + added)
                                + " had been added");
    }

    /** An answer of a semaphore contradicts the number of permits that its clients held. */
    Optional<Diagnosis> wrongPermit(SemaphoreModel semaphore) {
        Operation operation = conflict.illegal().operation();
        boolean isRefused = semaphore.isReadOnly(operation);
        long wanted = semaphore.wanted(operation);
        if (operation.f().equals("acquire")) {
            return isRefused ? wronglyRefused(semaphore, wanted) : tooManyPermits(semaphore, wanted);
        }
        String client = operation.client();
        HeldRange own = HeldRange.of(
                conflict, semaphore::wanted, other -> other.client().equals(client));
        if (isRefused) {
            return own.min() >= wanted
                    ? diagnosis(Anomaly.WRONG_REFUSAL, "was rejected, although " + client + " held " + own.min())
                    : Optional.empty();
        }
        return own.max() < wanted
                ? diagnosis(
                        Anomaly.UNHELD_RELEASE,
                        "released " + permits(wanted) + ", although " + client + " held "
                                + (own.max() <= 0 ? "none" : "only " + own.max()))
                : Optional.empty();
    }

    private Optional<Diagnosis> wronglyRefused(SemaphoreModel semaphore, long wanted) {
        long inUse = Math.max(
                0, HeldRange.of(conflict, semaphore::wanted, operation -> true).max());
        return inUse + wanted <= semaphore.permits()
                ? diagnosis(
                        Anomaly.WRONG_REFUSAL,
                        "was denied " + permits(wanted) + ", although "
                                + (inUse == 0
                                        ? "none was held"
                                        : "no more than " + inUse + " of " + semaphore.permits()
                                                + " can have been held"))
                : Optional.empty();
    }

    private Optional<Diagnosis> tooManyPermits(SemaphoreModel semaphore, long wanted) {
        Map<String, Long> held = new TreeMap<>();
        for (Interval interval : conflict.minimal()) {
            Operation operation = interval.operation();
            boolean acquired = operation.f().equals("acquire")
                    && interval.returned() < conflict.illegal().returned();
            boolean releases = operation.f().equals("release")
                    && interval.invoked() < conflict.illegal().returned();
            if ((acquired || releases) && !semaphore.isReadOnly(operation)) {
                held.merge(operation.client(), (acquired ? 1 : -1) * semaphore.wanted(operation), Long::sum);
            }
        }
        held.values().removeIf(permits -> permits <= 0);
        long inUse = held.values().stream().mapToLong(Long::longValue).sum();
        if (inUse == 0 || inUse + wanted <= semaphore.permits()) {
            return Optional.empty();
        }
        List<String> holders = held.entrySet().stream()
                .map(holder -> holder.getKey() + " held " + holder.getValue())
                .toList();
        return diagnosis(
                Anomaly.TOO_MANY_PERMITS,
                "was granted " + wanted + " of " + semaphore.permits() + " permits, although "
                        + String.join(" and ", holders));
    }

    private Optional<Diagnosis> diagnosis(Anomaly anomaly, String predicate) {
        return Optional.of(new Diagnosis(
                anomaly, OperationText.nameAndClient(conflict.illegal().operation()) + " " + predicate));
    }

    private static String permits(long number) {
        return number == 1 ? "1 permit" : number + " permits";
    }
}
