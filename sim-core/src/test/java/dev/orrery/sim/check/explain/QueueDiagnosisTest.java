package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Diagnoses of queues and stacks. */
final class QueueDiagnosisTest {
    private final RecordedHistory history = new RecordedHistory();

    @Test
    void pairInAQueueIsOneValue() {
        history.ok(0, "enqueue", List.of(1, "a"), null);
        history.ok(0, "enqueue", List.of(2, "b"), null);
        history.ok(1, "dequeue", null, List.of(2, "b"));

        assertEquals(
                "dequeue #2 by client 1 returned [2, b], although [1, a], which enqueue #0 had enqueued"
                        + " earlier, was still there",
                history.sentence("queue"));
    }

    @Test
    void valueNeverEnqueuedIsGarbage() {
        history.ok(0, "enqueue", 1, null);
        history.ok(1, "dequeue", null, 2);

        assertEquals("dequeue #1 by client 1 returned 2, which no operation enqueued", history.sentence("queue"));
    }

    @Test
    void valueDequeuedTwiceIsADuplicate() {
        history.ok(0, "enqueue", 1, null);
        history.ok(1, "dequeue", null, 1);
        history.ok(2, "dequeue", null, 1);

        assertEquals(
                "1 was enqueued once, by enqueue #0, and returned twice, to dequeue #1 by client 1 and"
                        + " to dequeue #2 by client 2",
                history.sentence("queue"));
    }

    @Test
    void emptyAnswerOfANonEmptyQueueIsALostValue() {
        history.ok(0, "enqueue", 1, null);
        history.ok(1, "dequeue", null, null);

        assertEquals(
                "dequeue #1 by client 1 returned nothing, although enqueue #0 by client 0 had enqueued 1"
                        + " before it started, and no operation removed it",
                history.sentence("queue"));
    }

    @Test
    void queueIsFirstInFirstOut() {
        history.ok(0, "enqueue", 1, null);
        history.ok(0, "enqueue", 2, null);
        history.ok(1, "dequeue", null, 2);

        assertEquals(
                "dequeue #2 by client 1 returned 2, although 1, which enqueue #0 had enqueued earlier, was still there",
                history.sentence("queue"));
    }

    @Test
    void stackIsLastInFirstOut() {
        history.ok(0, "push", 1, null);
        history.ok(0, "push", 2, null);
        history.ok(1, "pop", null, 1);
        history.ok(1, "pop", null, 2);

        assertEquals(
                "pop #2 by client 1 returned 1, although 2, which push #1 had pushed later, was still there",
                history.sentence("stack"));
    }

    @Test
    void priorityQueueReturnsTheLeastValue() {
        history.ok(0, "insert", 3, null);
        history.ok(0, "insert", 2, null);
        history.ok(1, "poll", null, 3);

        assertEquals(
                "poll #2 by client 1 returned 3, although 2, which insert #1 had inserted and which is"
                        + " smaller, was still there",
                history.sentence("priority-queue"));
    }

    @Test
    void valueTakenLaterWasStillThereBefore() {
        history.ok(0, "enqueue", 1, null);
        history.ok(0, "enqueue", 2, null);
        history.giveUp(history.begin(3, "dequeue", null));
        history.ok(1, "dequeue", null, 2);
        history.ok(2, "dequeue", null, 1);

        assertEquals(
                "dequeue #3 by client 1 returned 2, although 1, which enqueue #0 had enqueued earlier, was still there",
                history.sentence("queue"));
    }

    @Test
    void valueEnqueuedTwiceCanBeDequeuedTwice() {
        history.ok(0, "enqueue", 1, null);
        history.ok(0, "enqueue", 1, null);
        history.ok(1, "dequeue", null, 1);
        history.ok(1, "dequeue", null, 1);
        history.ok(2, "dequeue", null, 1);

        assertEquals(
                "1 was enqueued twice, and returned 3 times, the last time to dequeue #4 by client 2",
                history.sentence("queue"));
    }

    @Test
    void laterEnqueueDoesNotExplainAnEarlierDuplicate() {
        history.ok(0, "enqueue", 1, null);
        history.ok(1, "dequeue", null, 1);
        history.ok(2, "dequeue", null, 1);
        history.ok(0, "enqueue", 1, null);

        assertEquals(
                "1 was enqueued once, by enqueue #0, and returned twice, to dequeue #1 by client 1 and"
                        + " to dequeue #2 by client 2",
                history.sentence("queue"));
    }

    @Test
    void emptyAnswerLosesTheSecondOfTwoEqualValues() {
        history.ok(0, "enqueue", 1, null);
        history.ok(0, "enqueue", 1, null);
        history.ok(1, "dequeue", null, 1);
        history.ok(1, "dequeue", null, null);

        assertEquals(
                "dequeue #3 by client 1 returned nothing, although 1 had been enqueued twice before it"
                        + " started, and removed fewer times",
                history.sentence("queue"));
    }

    @Test
    void secondOfTwoEqualValuesRemainsAfterADequeue() {
        history.ok(0, "enqueue", 1, null);
        history.ok(0, "enqueue", 1, null);
        history.ok(0, "enqueue", 2, null);
        history.ok(1, "dequeue", null, 1);
        history.ok(1, "dequeue", null, 2);

        assertEquals(
                "dequeue #4 by client 1 returned 2, although 1, which enqueue #0 had enqueued earlier, was still there",
                history.sentence("queue"));
    }

    @Test
    void dequeueOfUnknownResultMayHaveTakenTheValue() {
        history.ok(0, "enqueue", 1, null);
        history.ok(0, "enqueue", 2, null);
        history.ok(0, "enqueue", 3, null);
        history.giveUp(history.begin(2, "dequeue", null));
        history.ok(1, "dequeue", null, 3);

        assertEquals(
                "no order of these 5 operations explains all their responses: none gets past dequeue #4"
                        + " by client 1, which returned 3",
                history.sentence("queue"));
    }
}
