package dev.orrery.algorithms.paxos.multi;

/**
 * The quorum sizes of both phases. Only quorums of different phases need to overlap (Howard, Malkhi and Spiegelman, Flexible Paxos:
 * Quorum Intersection Revisited, OPODIS 2016): of five acceptors, four may elect a leader and two may choose a value.
 *
 * @param acceptors the number of acceptors, at least 1
 * @param phase1 the number of promises that elect a leader, from 1 to all
 * @param phase2 the number of acceptors that choose a value, from 1 to all
 */
public record Quorums(int acceptors, int phase1, int phase2) {
    /**
     * Checks that quorums of the two phases overlap.
     *
     * @throws IllegalArgumentException if they may not, or one is out of range; the message explains it
     */
    public Quorums {
        requireInRange("phase-1", phase1, acceptors);
        requireInRange("phase-2", phase2, acceptors);
        if (phase1 + phase2 <= acceptors) {
            throw new IllegalArgumentException(
                    "quorums of " + phase1 + " in phase 1 and " + phase2 + " in phase 2 may not overlap among "
                            + acceptors + " acceptors: their sum must be greater than " + acceptors);
        }
    }

    private static void requireInRange(String phase, int quorum, int acceptors) {
        if (quorum < 1 || quorum > acceptors) {
            throw new IllegalArgumentException(
                    "a " + phase + " quorum must be from 1 to " + acceptors + " acceptors, not " + quorum);
        }
    }

    /** Returns majorities for both phases. */
    public static Quorums majorities(int acceptors) {
        return new Quorums(acceptors, acceptors / 2 + 1, acceptors / 2 + 1);
    }

    /**
     * Returns quorums of the given sizes. 0 stands for the smallest size that fits the other one, or for a majority if both are 0.
     *
     * @throws IllegalArgumentException as the constructor does
     */
    public static Quorums of(int acceptors, int phase1, int phase2) {
        if (phase1 == 0 && phase2 == 0) {
            return majorities(acceptors);
        }
        return new Quorums(
                acceptors,
                phase1 == 0 ? acceptors + 1 - phase2 : phase1,
                phase2 == 0 ? acceptors + 1 - phase1 : phase2);
    }
}
