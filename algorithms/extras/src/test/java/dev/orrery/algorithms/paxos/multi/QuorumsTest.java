package dev.orrery.algorithms.paxos.multi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

final class QuorumsTest {

    @Test
    void anyTwoMajoritiesOverlap() {
        assertEquals(new Quorums(5, 3, 3), Quorums.of(5, 0, 0));
        assertEquals(new Quorums(4, 3, 3), Quorums.of(4, 0, 0));
    }

    @Test
    void defaultSizeIsTheSmallestThatOverlapsWithTheOtherQuorum() {
        assertEquals(new Quorums(5, 4, 2), Quorums.of(5, 0, 2));
        assertEquals(new Quorums(5, 5, 1), Quorums.of(5, 5, 0));
    }

    @Test
    void quorumsThatMayNotOverlapAreRefused() {
        String why = assertThrows(IllegalArgumentException.class, () -> Quorums.of(5, 3, 2))
                .getMessage();
        assertEquals(
                "quorums of 3 in phase 1 and 2 in phase 2 may not overlap among 5 acceptors: their sum must be greater than 5",
                why);
    }

    @Test
    void quorumLargerThanTheClusterIsRefused() {
        String why = assertThrows(IllegalArgumentException.class, () -> Quorums.of(3, 4, 0))
                .getMessage();
        assertEquals("a phase-1 quorum must be from 1 to 3 acceptors, not 4", why);
    }
}
