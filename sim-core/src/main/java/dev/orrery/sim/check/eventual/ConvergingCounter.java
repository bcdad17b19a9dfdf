package dev.orrery.sim.check.eventual;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.eventual.EventualProperty.Finding;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** Convergence of a replicated counter. Each change of unknown outcome may have taken effect or not. */
final class ConvergingCounter implements EventualProperty {
    /** The limit of different sums that are listed; beyond, every number from the least to the greatest counts as possible. */
    private static final int MAX_SUMS = 100_000;

    private static final int MAX_SHOWN = 5;

    private final CounterModel counter = new CounterModel();

    @Override
    public String name() {
        return "eventual";
    }

    @Override
    public Finding check(ObjectHistory object) {
        ObjectHistory.FinalReads finals = object.finalReads(counter::isReadOnly);
        List<Interval> changes = object.operations().stream()
                .filter(interval -> !counter.isReadOnly(interval.operation()))
                .toList();
        for (Interval read : finals.reads()) {
            long known = 0;
            List<Operation> unknown = new ArrayList<>();
            for (Interval change : changes) {
                if (change.precedes(read)) {
                    known += counter.change(change.operation());
                } else if (change.invoked() < read.returned()) {
                    unknown.add(change.operation());
                }
            }
            Sums sums = Sums.of(known, unknown.stream().map(counter::change).toList());
            if (!(count(read.operation()) instanceof Number number) || !sums.contains(number)) {
                return finals.isSettled()
                        ? wrong(finals.kind(), read.operation(), known, unknown, sums)
                        : new Finding.Undecided(OperationText.name(read.operation()) + ", the last read, returned "
                                + OperationText.value(read.operation().output()) + ", not " + sums
                                + ", but the counter was still changing: add a final read");
            }
        }
        if (finals.reads().isEmpty() && !changes.isEmpty()) {
            return new Finding.Undecided(finals.areMarked() ? "no final read succeeded" : "the counter was never read");
        }
        return finals.ifEqual(
                read -> OperationText.value(count(read)), finals.reads().size());
    }

    private static Finding wrong(String kind, Operation read, long known, List<Operation> unknown, Sums sums) {
        List<Operation> shown = new ArrayList<>(List.of(read));
        unknown.stream().limit(MAX_SHOWN).forEach(shown::add);
        return new Finding.Broken(
                Anomaly.WRONG_COUNT,
                "the " + kind + " " + OperationText.nameAndClient(read) + " returned "
                        + OperationText.value(read.output()) + ", although the acknowledged changes add up to " + known
                        + (unknown.isEmpty()
                                ? ""
                                : ", and with the changes of unknown outcome the count can only be " + sums),
                shown);
    }

    /** Returns the result of a read. A store returns null for a counter that was never written. */
    private static Object count(Operation read) {
        return Objects.requireNonNullElse(read.output(), 0L);
    }

    @Override
    public String evidence(long count) {
        return Counted.of(count, "final read") + (count == 1 ? " is a possible sum" : " are possible sums");
    }

    /**
     * The possible values of a counter.
     *
     * @param each all of them; empty if there are too many
     */
    private record Sums(long least, long greatest, TreeSet<Long> each) {

        /** The sums of a certain amount and any subset of the optional ones. */
        static Sums of(long certain, List<Long> optional) {
            TreeSet<Long> sums = new TreeSet<>(List.of(certain));
            long least = certain;
            long greatest = certain;
            for (long number : optional) {
                least += Math.min(0, number);
                greatest += Math.max(0, number);
                List<Long> more = sums.stream().map(sum -> sum + number).toList();
                sums.addAll(more);
                if (sums.size() > MAX_SUMS) {
                    sums.clear();
                }
            }
            return new Sums(least, greatest, sums);
        }

        boolean contains(Number number) {
            long sum = number.longValue();
            boolean isWhole = number.doubleValue() == (double) sum;
            return isWhole && (each.isEmpty() ? least <= sum && sum <= greatest : each.contains(sum));
        }

        @Override
        public String toString() {
            return each.isEmpty() || each.size() > MAX_SHOWN
                    ? "between " + least + " and " + greatest
                    : String.join(" or ", each.stream().map(String::valueOf).toList());
        }
    }
}
