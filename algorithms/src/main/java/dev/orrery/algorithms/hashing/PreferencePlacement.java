package dev.orrery.algorithms.hashing;

import java.util.List;

/** A placement whose replicas follow an order of preference that each key has among the members. */
abstract class PreferencePlacement implements ReplicatedPlacement {
    final Members members;

    PreferencePlacement(Members members) {
        this.members = members;
    }

    /** Adds members to a list in the key's order of preference until it needs no more, and returns its content. */
    abstract List<Member> walk(long hash, PreferenceList list);

    @Override
    public final Members members() {
        return members;
    }

    @Override
    public final List<Member> replicas(long hash, int count) {
        return walk(hash, new PreferenceList(members, count, false));
    }

    @Override
    public final List<Member> replicasAcrossZones(long hash, int count) {
        return walk(hash, new PreferenceList(members, count, true));
    }
}
