package dev.orrery.algorithms.hashing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MembersTest {
    private final Members members = Members.named("b", "a", "c");

    @Test
    void membersAreSortedByName() {
        assertEquals(Members.named("c", "b", "a"), members);
        assertEquals(1, members.indexOf("b"));
        assertEquals("[a, b, b2, c]", members.join(new Member("b2")).list().toString());
    }

    @Test
    void givenOrderSurvivesChanges() {
        Members changed = members.join(new Member("b2")).leave("a").change(new Member("c", 2));
        assertEquals("[b, c=2.0, b2]", changed.given().toString());
    }

    @Test
    void eachChangeIncreasesTheEpoch() {
        Members changed = members.leave("a").join(new Member("a", 2, "east")).change(new Member("b", 0.5));
        assertEquals("epoch 3 [a=2.0@east, b=0.5, c]", changed.toString());
        assertEquals(2, changed.zones());
    }

    @Test
    void invalidMembersAndChangesAreRefused() {
        assertRefused("two nodes are named a", () -> Members.named("a", "b", "a"));
        assertRefused("at least one node is required", () -> Members.of(0, List.of()));
        assertRefused("a is already in the placement", () -> members.join(new Member("a", 2)));
        assertRefused("d is not in the placement", () -> members.leave("d"));
        assertRefused("d is not in the placement", () -> members.change(new Member("d")));
        assertRefused("cannot remove a, the last node", () -> Members.named("a").leave("a"));
        for (double weight : new double[] {0, -1, Double.NaN, Double.POSITIVE_INFINITY}) {
            assertRefused(
                    "the weight of a must be greater than 0, not " + weight + "; omit a node that should own no keys",
                    () -> new Member("a", weight));
        }
    }

    private static void assertRefused(String message, org.junit.jupiter.api.function.Executable change) {
        assertEquals(
                message, assertThrows(IllegalArgumentException.class, change).getMessage());
    }
}
