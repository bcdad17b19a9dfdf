package dev.orrery.algorithms.paxos.multi;

import static dev.orrery.algorithms.Assertions.holds;
import static dev.orrery.algorithms.Assertions.present;

import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Vote;
import dev.orrery.algorithms.paxos.multi.MultiPaxosState.InstanceView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One server's instances, in memory. {@link StableState} makes them durable. */
final class Instances implements InstanceView {
    /**
     * The maximum distance between the last chosen instance and an accepted one. A message beyond it was damaged, or this server lags
     * far behind.
     */
    private static final long MAX_AHEAD = 10_000;

    private @Nullable Proposal[] proposals = new @Nullable Proposal[64];
    private long firstInstance = 1;
    private long lastInstance;
    private long chosenThrough;

    @Override
    public long firstInstance() {
        return firstInstance;
    }

    @Override
    public long lastInstance() {
        return lastInstance;
    }

    @Override
    public long chosenThrough() {
        return chosenThrough;
    }

    @Override
    public @Nullable Proposal proposal(long instance) {
        if (instance < firstInstance) {
            throw new IllegalArgumentException("instance " + instance + " is discarded; the first is " + firstInstance);
        }
        return instance > lastInstance ? null : proposals[(int) (instance - firstInstance)];
    }

    /** Whether an instance is too far ahead of the last chosen one to accept a proposal. */
    boolean isTooFar(long instance) {
        return instance > chosenThrough + MAX_AHEAD;
    }

    /** Sets the proposal of an instance, replacing any earlier one. */
    void put(long instance, Proposal proposal) {
        int place = (int) (instance - firstInstance);
        if (place >= proposals.length) {
            proposals = Arrays.copyOf(proposals, Math.max(place + 1, 2 * proposals.length));
        }
        proposals[place] = proposal;
        lastInstance = Math.max(lastInstance, instance);
    }

    /** Marks the proposals up to an instance as chosen; none may be missing. */
    void chooseThrough(long instance) {
        holds(instance >= chosenThrough, "a chosen value stays chosen");
        holds(instance <= lastInstance, "only accepted values are known to be chosen");
        chosenThrough = instance;
    }

    /** Discards the instances up to one. They are chosen, even if this server did not know it or lacks some. */
    void discard(long last) {
        if (last < firstInstance) {
            return;
        }
        int gone = (int) Math.min(last - firstInstance + 1, proposals.length);
        System.arraycopy(proposals, gone, proposals, 0, proposals.length - gone);
        Arrays.fill(proposals, proposals.length - gone, proposals.length, null);
        firstInstance = last + 1;
        lastInstance = Math.max(lastInstance, last);
        chosenThrough = Math.max(chosenThrough, last);
    }

    /** Returns the accepted proposals from an instance on that are not known to be chosen. */
    List<Vote> votesFrom(long instance) {
        List<Vote> votes = new ArrayList<>();
        for (long at = Math.max(instance, chosenThrough + 1); at <= lastInstance; at++) {
            Proposal proposal = proposal(at);
            if (proposal != null) {
                votes.add(new Vote(at, proposal));
            }
        }
        return votes;
    }

    /** Returns the chosen proposals of consecutive instances; none may be missing. */
    List<Proposal> chosen(long first, long last) {
        List<Proposal> chosen = new ArrayList<>();
        for (long at = first; at <= last; at++) {
            chosen.add(present(proposal(at), "each chosen instance has a value"));
        }
        return chosen;
    }
}
