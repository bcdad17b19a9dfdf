package dev.orrery.algorithms.statemachine.check;

import dev.orrery.algorithms.statemachine.Replica;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import org.jspecify.annotations.Nullable;

/** A replica that takes snapshots discards what it had applied before the heal, once as many commands have followed as ten snapshots include. */
final class LogBounded extends HealedReplicas {
    /** The number of snapshots in which an old command must be gone. One or two may fail, or last long. */
    private static final int SNAPSHOTS = 10;

    LogBounded() {
        super("log-bounded", "no replica applied enough commands for " + SNAPSHOTS + " snapshots after the heal");
    }

    @Override
    boolean appliesTo(Healed healed) {
        SnapshotOptions options = healed.replica().snapshotOptions();
        return options.after() > 0
                && healed.replica().lastApplied() - healed.applied() >= SNAPSHOTS * options.after() + options.keep();
    }

    @Override
    @Nullable
    String check(Healed healed) {
        Replica replica = healed.replica();
        SnapshotOptions options = replica.snapshotOptions();
        long since = replica.lastApplied() - healed.applied();
        return replica.firstIndex() <= healed.applied()
                ? healed.node() + " still has the command at index " + replica.firstIndex()
                        + ", although it has applied " + since + " more since the heal and takes a snapshot every "
                        + options.after()
                : null;
    }
}
