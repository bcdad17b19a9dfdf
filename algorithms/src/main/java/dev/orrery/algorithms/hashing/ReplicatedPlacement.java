package dev.orrery.algorithms.hashing;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/** A placement that maps each key to several members, its replicas. */
@API(status = STABLE, since = "0.1.0")
public interface ReplicatedPlacement extends Placement {

    /**
     * Returns the first members of a key's preference list: distinct ones, the owner first.
     *
     * @param count the number of replicas, at least 1; if there are fewer members, all are returned
     */
    List<Member> replicas(long hash, int count);

    /**
     * Returns replicas like {@link #replicas}, but in as many zones as possible: first the first member of each zone in the
     * order of preference, then the others in that order.
     */
    List<Member> replicasAcrossZones(long hash, int count);
}
