package dev.orrery.algorithms.transaction.timestamp;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * An upper bound of the timestamps that the leader of a group has used in some way. It is in the group's log before they are used, so the next
 * leader knows what it must stay above. It is saved ahead of time, in order that few timestamps have to wait.
 */
final class SavedBound {
    private static final long AHEAD_NANOS = 100_000_000;

    private final String name;
    private final Proposals proposals;
    private final LongSupplier collectTo;
    private final List<Runnable> waiting = new ArrayList<>();
    private long saved;
    private boolean isSaving;

    /**
     * @param saved the bound that earlier leaders have saved
     * @param collectTo returns the timestamp up to which versions may be collected on this occasion
     */
    SavedBound(String name, Proposals proposals, long saved, LongSupplier collectTo) {
        this.name = name;
        this.proposals = proposals;
        this.saved = saved;
        this.collectTo = collectTo;
    }

    /** Runs an action once the bound is at least this timestamp. */
    void cover(long timestamp, Runnable then) {
        if (timestamp + AHEAD_NANOS / 2 > saved && !isSaving) {
            isSaving = true;
            long next = timestamp + AHEAD_NANOS;
            proposals.saveBound(name, next, collectTo.getAsLong(), before -> saved(next));
        }
        if (timestamp <= saved) {
            then.run();
        } else {
            waiting.add(() -> cover(timestamp, then));
        }
    }

    private void saved(long bound) {
        saved = bound;
        isSaving = false;
        List<Runnable> now = List.copyOf(waiting);
        waiting.clear();
        now.forEach(Runnable::run);
    }
}
