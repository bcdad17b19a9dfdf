package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Diagnoses of sets. */
final class SetDiagnosisTest {
    private final RecordedHistory history = new RecordedHistory();

    @Test
    void elementNeverAddedIsGarbage() {
        history.ok(0, "add", 1, null);
        history.ok(1, "read", null, List.of(1, 2));

        assertEquals("read #1 by client 1 contains 2, which no operation added", history.sentence("set"));
    }

    @Test
    void readNamesMissingAndSurplusElements() {
        history.ok(0, "add", 1, null);
        history.ok(0, "add", 2, null);
        history.ok(1, "read", null, List.of(2, 3, 4, 5, 6, 7, 8));

        assertEquals(
                "read #2 by client 1 contains 3, 4, 5, 6 and 2 more, which no operation added; it is missing 1, which add #0 had added",
                history.sentence("set"));
    }

    @Test
    void missingElementIsALostValue() {
        history.ok(0, "add", 1, null);
        history.ok(0, "add", 2, null);
        history.ok(1, "read", null, List.of(2));

        assertEquals(
                "read #2 by client 1 returned [2] without 1, although add #0 by client 0 had added 1"
                        + " before it started, and no operation removed it",
                history.sentence("set"));
    }

    @Test
    void removedElementIsNotLost() {
        history.ok(0, "add", 1, null);
        history.ok(0, "remove", 1, null);
        history.ok(0, "add", 2, null);
        history.ok(1, "read", null, null);

        assertEquals(
                "read #3 by client 1 returned nothing, although add #2 by client 0 had added 2 before it"
                        + " started, and no operation removed it",
                history.sentence("set"));
    }

    @Test
    void elementAddedAgainAfterRemovalIsLostIfMissing() {
        history.ok(0, "add", 1, null);
        history.ok(0, "remove", 1, null);
        history.ok(0, "add", 1, null);
        history.ok(1, "read", null, List.of());

        assertEquals(
                "read #3 by client 1 returned [] without 1, although add #2 by client 0 had added 1"
                        + " before it started, and no operation removed it",
                history.sentence("set"));
    }

    @Test
    void containsReportsALostElement() {
        history.ok(0, "add", 1, null);
        history.ok(1, "contains", 1, false);

        assertEquals(
                "contains #1 by client 1 returned false, although add #0 by client 0 had added 1 before"
                        + " it started, and no operation removed it",
                history.sentence("set"));
    }

    @Test
    void addReportsALostElement() {
        history.ok(0, "add", 1, true);
        history.ok(1, "add", 1, true);

        assertEquals(
                "add #1 by client 1 returned true, although add #0 by client 0 had added 1 before it"
                        + " started, and no operation removed it",
                history.sentence("set"));
    }

    @Test
    void removeReportsALostElement() {
        history.ok(0, "add", 1, true);
        history.ok(1, "remove", 1, false);

        assertEquals(
                "remove #1 by client 1 returned false, although add #0 by client 0 had added 1 before it"
                        + " started, and no operation removed it",
                history.sentence("set"));
    }

    @Test
    void addOfAnElementReportedPresentIsGarbage() {
        history.ok(0, "add", 2, null);
        history.ok(1, "add", 1, false);

        assertEquals(
                "add #1 by client 1 returned false, so it found 1, which no operation added", history.sentence("set"));
    }

    @Test
    void elementOfAnEmptySetIsGarbage() {
        history.ok(0, "remove", 1, null);
        history.ok(1, "contains", 1, true);

        assertEquals(
                "contains #1 by client 1 returned true, so it found 1, which no operation added",
                history.sentence("set"));
    }

    @Test
    void removedElementIsStale() {
        history.ok(0, "add", 1, null);
        history.ok(0, "remove", 1, null);
        history.ok(1, "read", null, List.of(1));

        assertEquals(
                "read #2 by client 1 returned [1] with 1 in it, which remove #1 by client 0 had removed"
                        + " before the read started",
                history.sentence("set"));
    }

    @Test
    void elementPerhapsAddedAfterRemovalIsNotStale() {
        int add = history.begin(0, "add", 1);
        history.ok(1, "remove", 1, true);
        history.ok(1, "contains", 1, true);
        history.ok(1, "contains", 1, false);
        history.end(add, null);

        assertEquals(
                "no order of these 3 operations explains all their responses: none gets past contains #2"
                        + " by client 1, which returned true",
                history.sentence("set"));
    }
}
