package dev.orrery.algorithms.hashing;

import java.util.List;

/** A placement on a circle of points: a key is owned by the member of the first point at or after its hash. */
abstract class CirclePlacement extends PreferencePlacement {
    private final Circle circle;
    private final OwnerCycle owners;

    CirclePlacement(Members members, Circle circle) {
        super(members);
        this.circle = circle;
        this.owners = new OwnerCycle(circle.size(), circle::owner);
    }

    final Circle circle() {
        return circle;
    }

    /** Returns the arcs. This is no {@link HashSpace.Source}, because that would become part of the API of {@link Ring}. */
    HashSpace space() {
        return HashSpace.ofRing(circle, Long.SIZE);
    }

    @Override
    public final int locate(long hash) {
        return circle.ownerAt(hash);
    }

    @Override
    final List<Member> walk(long hash, PreferenceList list) {
        return owners.walk(circle.placeAt(hash), list);
    }
}
