package dev.orrery.scenarios.replay;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.result.RunResult;
import org.jspecify.annotations.Nullable;

/** Two runs with the same scenario and seed that differ. The message describes the difference. */
public final class NotDeterministicException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Replay.@Nullable Different difference;

    NotDeterministicException(Replay.Different difference) {
        super(
                difference.event() > 0
                        ? "event " + difference.event() + " differs between two runs of the same scenario and seed"
                        : "two runs of the same scenario and seed differ " + difference.where());
        this.difference = difference;
    }

    NotDeterministicException(RunResult first, RunResult second) {
        super("two runs of the same scenario and seed have the digests "
                + Codec.hexadecimal(first.extent().digest()) + " and "
                + Codec.hexadecimal(second.extent().digest()));
        difference = null;
    }

    /**
     * Creates an exception for another difference than in events or digests.
     *
     * @param how a description of the difference, with the seed
     */
    public NotDeterministicException(String how) {
        super(how);
        difference = null;
    }

    /** Returns the first event that differs; null if it is unknown. */
    public Replay.@Nullable Different difference() {
        return difference;
    }
}
