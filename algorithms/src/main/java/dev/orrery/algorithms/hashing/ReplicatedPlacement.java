package dev.orrery.algorithms.hashing;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/** A placement that maps each key to several members, its replicas. */
@API(status = STABLE, since = "0.1.0")
public interface ReplicatedPlacement extends Placement {

    /**
     * Returns the first distinct members of a key's preference list, starting with the owner.
     *
     * @param count the number of replicas, at least 1; if there are fewer members, all are returned
     */
    List<Member> replicas(long hash, int count);

    /**
     * Returns replicas like {@link #replicas}, but spread over as many zones as possible. The first member of each zone comes first,
     * followed by the remaining members. Both groups are in preference order.
     */
    List<Member> replicasAcrossZones(long hash, int count);
}
