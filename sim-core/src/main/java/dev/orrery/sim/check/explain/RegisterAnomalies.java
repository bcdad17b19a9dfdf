package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.model.RegisterStep;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes stale answers: a register or an element of a set that had been replaced or removed before the operation began,
 * and transactions that read several registers at different moments.
 */
record RegisterAnomalies(Conflict conflict) {

    /** A read answered a value that had been replaced before the read began. */
    Optional<Diagnosis> staleRead() {
        Operation read = conflict.illegal().operation();
        if (!findsOneValue(read)) {
            return Optional.empty();
        }
        Object value = OperationValues.observed(read).iterator().next();
        String answered = OperationText.nameAndClient(read) + " " + OperationText.response(read, value);
        for (Interval later : conflict.answered()) {
            if (replaces(later, read) && later.precedes(conflict.illegal()) && everyWriterPrecedes(later, read)) {
                return stale(answered + ", which " + OperationText.nameAndClient(later.operation())
                        + replaced(later.operation()) + " before the " + read.f() + " started");
            }
        }
        for (Interval earlier : conflict.answered()) {
            Operation other = earlier.operation();
            if (earlier.precedes(conflict.illegal())
                    && conflict.model().isReadOnly(other)
                    && findsOneValue(other)
                    && !OperationValues.observed(other).equals(OperationValues.observed(read))) {
                return stale(answered + " after " + OperationText.nameAndClient(other) + " had returned "
                        + OperationText.value(other.output()) + whyNewer(earlier, read));
            }
        }
        Optional<Interval> later = latestChangeBefore(read);
        if (later.isEmpty()) {
            return Optional.empty();
        }
        Operation change = later.get().operation();
        if (conflict.writersUntil(value, conflict.illegal()).stream()
                .allMatch(writer -> writer.precedes(later.get()))) {
            return stale(answered + ", although " + OperationText.nameAndClient(change) + " had left " + left(change)
                    + " before it started, and no operation can have changed it to " + value + " since");
        }
        // A concurrent write explains this read by itself, so the conflict is with what another operation saw.
        Optional<Operation> other = conflict.answered().stream()
                .map(Interval::operation)
                .filter(each -> each.index() != read.index() && findsOneValue(each))
                .findFirst();
        return other.flatMap(seen -> stale(answered + " and " + OperationText.nameAndClient(seen) + " returned "
                + OperationText.value(seen.output()) + ", but no order of " + OperationText.nameAndClient(change)
                + " and the other operations explains all responses"));
    }

    /** The reason why the value that an operation found is newer than the one read now; empty if only the order of all tells it. */
    private String whyNewer(Interval found, Operation read) {
        if (everyWriterPrecedes(found, read)) {
            return ", which is newer";
        }
        return conflict.answered().stream()
                .filter(first -> first.precedes(found)
                        && conflict.model().isReadOnly(first.operation())
                        && OperationValues.observed(first.operation()).equals(OperationValues.observed(read)))
                .findFirst()
                .map(first -> ", which is newer, since " + OperationText.name(first.operation()) + " had returned "
                        + OperationText.value(first.operation().output()) + " before that")
                .orElse("");
    }

    /** A register was read as empty after it had been read with a value. */
    Optional<Diagnosis> vanishedValue() {
        Operation read = conflict.illegal().operation();
        if (!conflict.model().isReadOnly(read) || read.input() != null || read.output() != null) {
            return Optional.empty();
        }
        return conflict.answered().stream()
                .filter(earlier -> earlier.precedes(conflict.illegal())
                        && conflict.model().isReadOnly(earlier.operation())
                        && findsOneValue(earlier.operation()))
                .reduce((first, last) -> last)
                .map(earlier -> new Diagnosis(
                        Anomaly.LOST_VALUE,
                        OperationText.nameAndClient(read) + " returned nothing after "
                                + OperationText.nameAndClient(earlier.operation()) + " had returned "
                                + OperationText.value(earlier.operation().output())));
    }

    /** A set contained an element that had been removed. */
    Optional<Diagnosis> removedElement() {
        Operation finder = conflict.illegal().operation();
        for (Object value : OperationValues.observed(finder)) {
            List<Interval> writers = conflict.writersUntil(value, conflict.illegal());
            for (Interval removal : conflict.answered()) {
                Operation removed = removal.operation();
                if (removed.f().equals("remove")
                        && value.equals(removed.input())
                        && removal.precedes(conflict.illegal())
                        && writers.stream().allMatch(writer -> writer.precedes(removal))) {
                    return stale(OperationText.nameAndClient(finder) + " " + OperationText.response(finder, value)
                            + ", which " + OperationText.nameAndClient(removed) + " had removed before the "
                            + finder.f() + " started");
                }
            }
        }
        return Optional.empty();
    }

    /** A compare-and-set was refused although the register held the expected value. */
    Optional<Diagnosis> wrongMismatch() {
        Operation refused = conflict.illegal().operation();
        if (!(refused.input() instanceof CompareAndSet change) || !Boolean.FALSE.equals(refused.output())) {
            return Optional.empty();
        }
        Set<Object> wanted = change.from() == null ? Collections.emptySet() : Collections.singleton(change.from());
        List<Interval> others = conflict.object().stream()
                .filter(interval -> interval.invoked() < conflict.illegal().returned())
                .filter(interval -> !conflict.model().isReadOnly(interval.operation()))
                .filter(interval -> !conflict.written(interval).equals(wanted))
                .toList();
        if (wanted.isEmpty() && others.isEmpty()) {
            return stale(OperationText.nameAndClient(refused) + " returned false, although no value existed yet");
        }
        return conflict.answered().stream()
                .filter(latest -> latest.precedes(conflict.illegal())
                        && conflict.written(latest).equals(wanted))
                .filter(latest -> others.stream().allMatch(other -> other.precedes(latest)))
                .findFirst()
                .flatMap(latest -> stale(OperationText.nameAndClient(refused) + " returned false, although "
                        + OperationText.nameAndClient(latest.operation()) + " had left "
                        + OperationText.value(change.from())
                        + " before it started, and no operation can have changed it since"));
    }

    private static Optional<Diagnosis> stale(String sentence) {
        return Optional.of(new Diagnosis(Anomaly.STALE_READ, sentence));
    }

    private Optional<Interval> latestChangeBefore(Operation read) {
        return conflict.answered().stream()
                .filter(later -> replaces(later, read) && later.precedes(conflict.illegal()))
                .max(Comparator.comparingInt(Interval::returned));
    }

    private static String left(Operation later) {
        return OperationText.value(
                OperationValues.written(later).stream().findFirst().orElse(null));
    }

    private static String replaced(Operation later) {
        String how = later.f().equals("append") ? " had extended with " : " had replaced with ";
        return OperationValues.written(later).stream()
                .findFirst()
                .map(value -> how + value)
                .orElse(" had removed");
    }

    /** Whether an operation read or compared the whole object, and it held one value. */
    private boolean findsOneValue(Operation operation) {
        boolean reads = conflict.model().isReadOnly(operation)
                && (operation.input() == null || operation.f().equals("read"))
                && !(operation.output() instanceof Collection<?>);
        return (reads || operation.input() instanceof CompareAndSet)
                && OperationValues.observed(operation).size() == 1
                && !conflict.isCounted();
    }

    private boolean replaces(Interval later, Operation read) {
        return !conflict.model().isReadOnly(later.operation())
                && !OperationValues.written(later.operation()).equals(OperationValues.observed(read));
    }

    /** Only the writers among the minimal operations count: the value that was read cannot come from any other. */
    private boolean everyWriterPrecedes(Interval later, Operation read) {
        Set<Object> found = OperationValues.observed(read);
        return conflict.minimal().stream()
                .filter(interval -> !interval.equals(conflict.illegal()))
                .filter(interval -> !Collections.disjoint(conflict.written(interval), found))
                .allMatch(writer -> writer.precedes(later));
    }

    /**
     * A transaction saw one write of another transaction, but missed a second one (Bailis et al., Scalable
     * Atomic Visibility with RAMP Transactions, 2014, section 3).
     */
    Optional<Diagnosis> fracturedRead() {
        for (RegisterStep seen : reads()) {
            List<Interval> writers = seen.value() == null ? List.of() : writers(seen);
            for (RegisterStep missed : writers.size() == 1 ? reads() : List.<RegisterStep>of()) {
                Interval writer = writers.get(0);
                RegisterStep written = last(writer, missed.key());
                if (written != null && written.writes() && isOlder(missed, written, writer)) {
                    String whose = OperationText.nameAndClient(writer.operation());
                    return Optional.of(new Diagnosis(
                            Anomaly.FRACTURED_READ,
                            read(seen) + ", which " + whose + " wrote, but " + held(missed)
                                    + ", although that transaction also wrote " + held(written)));
                }
            }
        }
        return Optional.empty();
    }

    /** A transaction read a value that had been replaced before it began, or nothing although a value had been written. */
    Optional<Diagnosis> staleTransactionRead() {
        for (RegisterStep read : reads()) {
            for (Interval earlier : conflict.answered()) {
                RegisterStep other = last(earlier, read.key());
                if (other != null && earlier.precedes(conflict.illegal()) && isOlder(read, other, earlier)) {
                    return Optional.of(new Diagnosis(
                            read.value() == null ? Anomaly.LOST_VALUE : Anomaly.STALE_READ,
                            read(read) + ", although " + OperationText.nameAndClient(earlier.operation())
                                    + (other.writes() ? " had written " : " had read ") + held(other)
                                    + " before it started"));
                }
            }
        }
        return Optional.empty();
    }

    /** The registers that the illegal transaction read, without those that it had written itself before. */
    private List<RegisterStep> reads() {
        List<RegisterStep> reads = new ArrayList<>();
        List<Object> written = new ArrayList<>();
        for (RegisterStep step : RegisterStep.all(conflict.illegal().operation().output())) {
            if (step.writes()) {
                written.add(step.key());
            } else if (!written.contains(step.key())) {
                reads.add(step);
            }
        }
        return reads;
    }

    /** Whether every writer of the value read finished before an operation began that wrote or read another value there. */
    private boolean isOlder(RegisterStep read, RegisterStep other, Interval whose) {
        return !Objects.equals(read.value(), other.value())
                && writers(read).stream().allMatch(writer -> writer.precedes(whose));
    }

    private List<Interval> writers(RegisterStep read) {
        return conflict.object().stream()
                .filter(interval -> !interval.equals(conflict.illegal()))
                .filter(interval -> RegisterStep.all(interval.operation().input()).stream()
                        .anyMatch(step -> step.writes()
                                && step.key().equals(read.key())
                                && Objects.equals(step.value(), read.value())))
                .toList();
    }

    /** The last step of a transaction on a register, or null if it did not touch it. */
    private static @Nullable RegisterStep last(Interval interval, Object key) {
        // An answer may be left out where nothing was read.
        Object answer = interval.isAnswered() ? interval.operation().output() : null;
        return RegisterStep.all(answer == null ? interval.operation().input() : answer).stream()
                .filter(step -> step.key().equals(key))
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    private String read(RegisterStep step) {
        return OperationText.nameAndClient(conflict.illegal().operation()) + " read " + held(step);
    }

    private static String held(RegisterStep step) {
        return step.key() + " as " + (step.value() == null ? "nil" : step.value());
    }
}
