package dev.orrery.scenarios.run.observe;

import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The time by which replicas are behind: how long a command has been committed somewhere that a server does not know to be committed. The time
 * in which the server is down or removed does not count.
 */
public final class ReplicaLag {
    /** By index, the time at which the first server reported it as committed. */
    private long[] committedAt = new long[1024];

    private int committed;
    private final Map<NodeId, Replica> replicas = new TreeMap<>();
    private final List<Sample> samples = new ArrayList<>();

    private static final class Replica {
        long commit;
        long upSince;
        boolean isUp = true;
        boolean isMember = true;
    }

    /** The lag of a server just before it caught up by some commands. */
    private record Sample(long at, long lag) {}

    void role(NodeId node, String role, long at) {
        // A follower that is partitioned from the start never reports a commit.
        if (role.equals("follower") && !replicas.containsKey(node)) {
            replicas.computeIfAbsent(node, first -> new Replica()).upSince = at;
        }
        Replica replica = replicas.get(node);
        if (replica != null && !replica.isUp) {
            replica.isUp = true;
            replica.upSince = at;
            replica.commit = 0;
        }
    }

    void down(NodeId node, long at) {
        Replica replica = replicas.get(node);
        if (replica != null) {
            sample(replica, at);
            replica.isUp = false;
        }
    }

    void membership(long nodeIndex, boolean isMember, long at) {
        replicas.forEach((node, replica) -> {
            if (node.index() == nodeIndex && replica.isMember != isMember) {
                sample(replica, at);
                replica.isMember = isMember;
                replica.upSince = at;
            }
        });
    }

    void committed(NodeId node, long index, long at) {
        Replica replica = replicas.computeIfAbsent(node, first -> new Replica());
        sample(replica, at);
        replica.commit = Math.max(replica.commit, index);
        while (committed < index) {
            if (committed == committedAt.length) {
                committedAt = Arrays.copyOf(committedAt, 2 * committed);
            }
            committedAt[committed++] = at;
        }
    }

    private void sample(Replica replica, long at) {
        long lag = lag(replica, at);
        if (lag > 0) {
            samples.add(new Sample(at, lag));
        }
    }

    private long lag(Replica replica, long at) {
        return !replica.isUp || !replica.isMember || replica.commit >= committed
                ? 0
                : at - Math.max(replica.upSince, committedAt[(int) replica.commit]);
    }

    /**
     * Returns the longest lag behind the commits before {@code until}, in nanoseconds; empty without commits.
     *
     * @param followedUntil the time until which such a lag counts, at most the end of the run
     */
    public Optional<Long> longest(long from, long until, long followedUntil) {
        long longest = Stream.concat(samples.stream(), unfinished(followedUntil))
                .filter(sample -> sample.at() - sample.lag() < until)
                .mapToLong(sample -> Math.min(sample.at(), followedUntil) - Math.max(sample.at() - sample.lag(), from))
                .reduce(0, Math::max);
        return committed == 0 ? Optional.empty() : Optional.of(longest);
    }

    /** Returns whether a replica was still behind a commit from before a time when the run ended. */
    public boolean isBehind(long before, long end) {
        return unfinished(end).anyMatch(sample -> sample.lag() > 0 && end - sample.lag() < before);
    }

    private Stream<Sample> unfinished(long at) {
        return replicas.values().stream().map(replica -> new Sample(at, lag(replica, at)));
    }
}
