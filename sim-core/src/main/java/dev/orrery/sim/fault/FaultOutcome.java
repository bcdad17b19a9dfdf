package dev.orrery.sim.fault;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The record of what became of one planned fault: each time that it fired, and why it did not fire when it was due. */
final class FaultOutcome {
    private final int index;
    private final PlannedFault planned;
    private final List<Occurrence> occurrences = new ArrayList<>();
    private @Nullable String firstMiss;

    /** @param index position of the fault in its plan */
    FaultOutcome(int index, PlannedFault planned) {
        this.index = index;
        this.planned = planned;
    }

    void fired(Occurrence occurrence) {
        occurrences.add(occurrence);
    }

    boolean isTriggered() {
        return planned.timing() instanceof Timing.When;
    }

    PlannedFault planned() {
        return planned;
    }

    List<Occurrence> occurrences() {
        return occurrences;
    }

    void missed(String reason) {
        if (firstMiss == null) {
            firstMiss = reason;
        }
    }

    /** Returns whether the fault is over and will not fire again. */
    boolean isFinal() {
        return planned.timing() instanceof Timing.At
                && (firstMiss != null || !occurrences.isEmpty())
                && occurrences.stream().allMatch(occurrence -> occurrence.until != Occurrence.OPEN);
    }

    /**
     * Returns why the fault has not taken place; null if it took place at least once.
     *
     * @param neverDue the reason to give if the fault was never due
     */
    @Nullable
    IneffectiveFault ineffective(String neverDue) {
        String reason = null;
        for (Occurrence occurrence : occurrences) {
            String absence = occurrence.whyOmitted();
            if (absence == null) {
                return null;
            }
            reason = reason == null ? absence : reason;
        }
        return reason != null
                ? new IneffectiveFault(index, planned, true, reason)
                : new IneffectiveFault(index, planned, false, firstMiss == null ? neverDue : firstMiss);
    }
}
