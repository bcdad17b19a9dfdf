package dev.orrery.algorithms.hashing;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A member that can own keys.
 *
 * @param name the member's identity; two members with the same name are the same member
 * @param weight the member's capacity relative to the others, a finite number greater than 0
 * @param zone its failure domain, such as a rack or a data centre; empty if unknown
 */
@API(status = STABLE, since = "0.1.0")
public record Member(String name, double weight, String zone) {

    /**
     * Validates the name and the weight.
     *
     * @throws IllegalArgumentException if the name is empty or the weight is not greater than 0
     */
    public Member {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a node must have a name");
        }
        if (!(weight > 0) || Double.isInfinite(weight)) {
            throw new IllegalArgumentException("the weight of " + name + " must be greater than 0, not " + weight
                    + "; omit a node that should own no keys");
        }
    }

    /** Creates a member without a zone. */
    public Member(String name, double weight) {
        this(name, weight, "");
    }

    /** Creates a member of weight 1 without a zone. */
    public Member(String name) {
        this(name, 1, "");
    }

    @Override
    public String toString() {
        return name + (weight == 1 ? "" : "=" + weight) + (zone.isEmpty() ? "" : "@" + zone);
    }
}
