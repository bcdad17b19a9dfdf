package dev.orrery.algorithms.dynamo.check;

import dev.orrery.algorithms.dynamo.check.Ledger.Entry;
import dev.orrery.algorithms.dynamo.client.ClientOperation;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.dynamo.version.Siblings.Version;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A read finds all writes that were acknowledged before it started, or their replacements. */
final class NoLostWrites extends ClientInvariant {
    static final String NAME = "no-lost-writes";

    private final Staleness staleness = new Staleness();
    private long reads;
    private long stale;
    private long writes;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    @Nullable
    String read(NodeId client, ClientOperation read, Ledger ledger, Begun begun) {
        if (begun.current().isEmpty()) {
            return null;
        }
        reads++;
        staleness.read(read.found(), begun.latest());
        for (Entry entry : begun.current()) {
            if (!Ledger.isFound(entry, read.found())) {
                stale++;
                return quorumsOverlap()
                        ? client + " read " + read.found() + " from key " + read.key() + " but missed " + entry.value
                                + ", which had already been acknowledged and which none of these values replaced"
                        : null;
            }
        }
        return null;
    }

    @Override
    @Nullable
    String written(NodeId client, ClientOperation write, Entry entry) {
        writes++;
        List<Version> stored = stored(write.key());
        List<Object> values = Siblings.values(stored);
        if (stored.isEmpty() || Ledger.isFound(entry, values)) {
            return null;
        }
        String kept = values.isEmpty() ? "an older deletion" : values.get(0) + ", an older write";
        return client + " wrote " + write.value() + " to key " + write.key()
                + ", which was acknowledged, but the servers keep " + kept
                + " because an incorrect clock gave it a later timestamp";
    }

    /** Finds the losses that no read has shown, for example because the store no longer responds. */
    @Override
    public @Nullable String ended() {
        return wipedWrite();
    }

    @Override
    public String evidence() {
        if (reads == 0) {
            return Counted.of(writes, "acknowledged write");
        }
        String found = Counted.of(reads, "read") + " of keys with acknowledged writes";
        if (quorumsOverlap()) {
            return found;
        }
        return notGuaranteed() + ": "
                + (Staleness.expected(options()) == 0
                        ? String.format(Locale.ROOT, "%.2f %% of %s missed one", 100.0 * stale / reads, found)
                        : staleness.words(options()));
    }

    @Override
    public @Nullable String notGuaranteed() {
        if (reads == 0 || quorumsOverlap()) {
            return null;
        }
        return Staleness.expected(options()) == 0
                ? "not guaranteed by sloppy quorums"
                : "not guaranteed, since R + W <= N";
    }

    @Override
    public @Nullable String notExercised() {
        if (writes > 0) {
            return null;
        }
        if (reads == 0) {
            return "no read followed an acknowledged write";
        }
        // These quorums allow stale reads, so they are only measured.
        return quorumsOverlap() ? null : evidence();
    }
}
