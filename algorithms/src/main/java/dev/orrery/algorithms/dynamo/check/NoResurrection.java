package dev.orrery.algorithms.dynamo.check;

import dev.orrery.algorithms.dynamo.client.ClientOperation;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** A read finds no value that had been replaced or deleted before it started. */
final class NoResurrection extends ClientInvariant {
    static final String NAME = "no-resurrection";

    private long values;
    private long reappeared;
    private boolean hasReadReplacedKey;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    @Nullable
    String read(NodeId client, ClientOperation read, Ledger ledger, Begun begun) {
        hasReadReplacedKey |= ledger.firstReplacedAt() < begun.begunAt();
        for (Object value : read.found()) {
            values++;
            if (ledger.replacedAt(value) < begun.begunAt()) {
                reappeared++;
                return quorumsOverlap()
                        ? client + " read " + value + " from key " + read.key()
                                + ", although an acknowledged write or deletion had already replaced it"
                        : null;
            }
        }
        return null;
    }

    @Override
    public String evidence() {
        String found = Counted.of(values, "value") + " read";
        return quorumsOverlap()
                ? found
                : notGuaranteed() + ": " + found + ", " + reappeared + " of them after their replacement";
    }

    @Override
    public @Nullable String notGuaranteed() {
        return quorumsOverlap() ? null : "not guaranteed by these quorums";
    }

    @Override
    public @Nullable String notExercised() {
        if (!hasReadReplacedKey) {
            return "no key was read after a value was replaced or deleted";
        }
        // These quorums allow old values, so they are only counted.
        return quorumsOverlap() ? null : evidence();
    }
}
