package dev.orrery.sim.check.explain;

import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Bounds on the number of holds or permits of a lock or semaphore in use during {@link Conflict#illegal}.
 *
 * @param min the number certainly held all that time
 * @param max the greatest number that can have been held
 */
record HeldRange(long min, long max) {

    /**
     * Counts the holds.
     *
     * @param amount the number of holds or permits that an operation acquires or releases
     * @param counts selects the operations to count, such as those of one client
     */
    static HeldRange of(Conflict conflict, ToLongFunction<Operation> amount, Predicate<Operation> counts) {
        Interval illegal = conflict.illegal();
        List<Interval> others = conflict.object().stream()
                .filter(other -> !other.equals(illegal) && other.invoked() < illegal.returned())
                .filter(other ->
                        counts.test(other.operation()) && !conflict.model().isReadOnly(other.operation()))
                .toList();
        // Of two concurrent acquisitions that both succeeded, or two releases, either may have come first.
        boolean isGiven = !conflict.model().isReadOnly(illegal.operation());
        long min = 0;
        long max = 0;
        for (Interval other : others) {
            boolean acquires = other.operation().f().equals("acquire");
            boolean isCertain = other.precedes(illegal) || (isGiven && isAlike(other, illegal));
            long change = (acquires ? 1 : -1) * amount.applyAsLong(other.operation());
            min += isCertain || !acquires ? change : 0;
            max += isCertain || acquires ? change : 0;
        }
        return new HeldRange(min, max);
    }

    private static boolean isAlike(Interval other, Interval illegal) {
        return other.operation().f().equals(illegal.operation().f()) && other.returned() < illegal.returned();
    }
}
