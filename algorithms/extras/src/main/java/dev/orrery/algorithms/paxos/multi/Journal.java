package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.Proposal;
import java.util.ArrayList;
import java.util.List;

/**
 * The announcements of a server's incarnation and the commands that clients have requested from it, in order, for the checks. The
 * server does not depend on it. Only the latest entries are kept.
 */
public final class Journal {
    private static final int MAX_ENTRIES = 100_000;

    private final List<Announcement> kept = new ArrayList<>();
    private long dropped;

    /** An entry of the journal. */
    public sealed interface Announcement {
        /** A client's command that has reached the leader. */
        record Requested(Object value) implements Announcement {}

        /** A promise that the acceptor has sent. */
        record Promised(Ballot ballot) implements Announcement {}

        /** An accepted proposal that the acceptor has reported. */
        record AcceptedProposal(long instance, Proposal proposal) implements Announcement {}
    }

    /** Adds an entry. */
    public void add(Announcement announcement) {
        if (kept.size() == 2 * MAX_ENTRIES) {
            kept.subList(0, MAX_ENTRIES).clear();
            dropped += MAX_ENTRIES;
        }
        kept.add(announcement);
    }

    /** The number of entries so far, including those no longer kept. */
    public long size() {
        return dropped + kept.size();
    }

    /**
     * Returns an entry.
     *
     * @param index from 0 to {@link #size} - 1; it must be among the last {@value #MAX_ENTRIES}
     */
    public Announcement get(long index) {
        return kept.get((int) (index - dropped));
    }
}
