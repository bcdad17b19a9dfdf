package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Diagnoses of lists and texts. */
final class ListDiagnosisTest {
    private final RecordedHistory history = new RecordedHistory();

    @Test
    void lostPieceOfATextIsNamed() {
        history.ok(0, "append", "a", null);
        history.ok(1, "append", "b", null);
        history.ok(1, "append", "c", null);
        history.ok(0, "get", null, "ac");

        assertEquals(
                "get #3 by client 0 returned [a, c] without b, although append #1 by client 1 had"
                        + " appended b before it started, and no operation removed it",
                history.sentence("text"));
    }

    @Test
    void textWithAPieceNeverAppendedIsGarbage() {
        history.ok(0, "put", "a", null);
        history.ok(0, "get", null, "ax");

        assertEquals(
                "get #1 by client 0 returned [a, x] with x in it, which no operation put", history.sentence("text"));
    }

    @Test
    void readOfAReplacedTextIsStale() {
        history.ok(0, "put", "a", null);
        history.ok(0, "append", "b", null);
        history.ok(0, "put", "c", null);
        history.ok(1, "get", null, "ab");

        assertEquals(
                "get #3 by client 1 returned [a, b], although put #2 by client 0 had replaced all of it with c before it started",
                history.sentence("text"));
    }

    @Test
    void ambiguousPiecesAreReportedAsWholeText() {
        history.ok(0, "append", "a", null);
        history.ok(1, "append", "ab", null);
        history.ok(0, "get", null, "a");

        assertEquals(
                "get #2 by client 0 returned a, which append #1 by client 1 had extended with ab before the get started",
                history.sentence("text"));
    }

    @Test
    void repeatedListElementIsADuplicate() {
        history.ok(0, "append", 1, null);
        history.ok(1, "read", null, List.of(1, 1));

        assertEquals(
                "read #1 by client 1 returned [1, 1] with 1 in it twice, which was appended only once",
                history.sentence("append"));
    }

    @Test
    void swappedListElementsAreOutOfTurn() {
        history.ok(0, "append", 1, null);
        history.ok(0, "append", 2, null);
        history.ok(1, "read", null, List.of(2, 1));

        assertEquals(
                "read #2 by client 1 returned [2, 1] with 2 before 1, although append #0 by client 0 had"
                        + " appended 1 before append #1 started",
                history.sentence("append"));
    }

    @Test
    void shorterListIsStale() {
        int one = history.begin(0, "append", 1);
        history.ok(1, "read", null, List.of(1));
        history.ok(1, "read", null, List.of());
        history.end(one, null);

        assertEquals(
                "read #2 by client 1 returned [] after read #1 by client 1 had returned [1], which must"
                        + " remain a prefix of an append-only list",
                history.sentence("append"));
    }

    @Test
    void listWithAnotherPrefixIsOutOfTurn() {
        int one = history.begin(0, "append", 1);
        int two = history.begin(2, "append", 2);
        history.ok(1, "read", null, List.of(1));
        history.ok(1, "read", null, List.of(2, 1));
        history.end(one, null);
        history.end(two, null);

        assertEquals(
                "read #3 by client 1 returned [2, 1] after read #2 by client 1 had returned [1], which"
                        + " must remain a prefix of an append-only list",
                history.sentence("append"));
    }

    @Test
    void overwrittenElementIsNotLost() {
        history.ok(0, "append", 1, null);
        history.ok(0, "write", List.of(2), null);
        history.ok(0, "append", 3, null);
        history.ok(1, "read", null, List.of(2));

        assertEquals(
                "read #3 by client 1 returned [2] without 3, although append #2 by client 0 had appended"
                        + " 3 before it started, and no operation removed it",
                history.sentence("append"));
    }
}
