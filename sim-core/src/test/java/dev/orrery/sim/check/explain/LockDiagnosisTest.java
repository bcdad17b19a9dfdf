package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Diagnoses of locks and semaphores. */
final class LockDiagnosisTest {
    private final RecordedHistory history = new RecordedHistory();

    @Test
    void semaphoreWithTooManyPermitsInUse() {
        history.ok(0, "acquire", 1, true);
        history.ok(0, "release", 1, true);
        history.ok(1, "acquire", 1, true);
        history.ok(0, "acquire", 1, true);
        history.ok(2, "acquire", 2, true);

        assertEquals(
                "acquire #4 by client 2 was granted 2 of 2 permits, although client 0 held 1 and client 1 held 1",
                history.sentence("semaphore"));
    }

    @Test
    void bothHoldersAreNamed() {
        history.ok(0, "acquire", null, true);
        history.ok(1, "acquire", null, true);
        history.ok(0, "release", null, true);

        assertEquals(
                "client 1 was granted the lock by acquire #1, although client 0 had held it since"
                        + " acquire #0, and did not start to release it until release #2",
                history.sentence("owner-mutex"));
    }

    @Test
    void lockWithoutReleaseIsStillHeld() {
        history.ok(0, "acquire", null, true);
        history.ok(1, "acquire", null, true);

        assertEquals(
                "client 1 was granted the lock by acquire #1, although client 0 had held it since"
                        + " acquire #0, and never released it",
                history.sentence("mutex"));
    }

    @Test
    void reentryIsNotASecondHolder() {
        history.ok(0, "acquire", null, true);
        history.ok(0, "acquire", null, true);
        history.ok(1, "acquire", null, true);
        history.ok(0, "release", null, true);
        history.ok(0, "release", null, true);

        assertEquals(
                "client 1 was granted the lock by acquire #2, although client 0 had held it since"
                        + " acquire #0, and did not start to release it until release #3",
                history.sentence("reentrant-mutex"));
    }

    @Test
    void lowerFencingTokenIsARegression() {
        history.ok(0, "acquire", null, 5);
        history.ok(0, "release", null, true);
        history.ok(1, "acquire", null, 7);
        history.ok(1, "release", null, true);
        history.ok(0, "acquire", null, 6);

        assertEquals(
                "acquire #4 by client 0 got fencing token 6, although acquire #2 by client 1 had"
                        + " received 7 before it started",
                history.sentence("fenced-mutex"));
    }

    @Test
    void reentryKeepsTheFencingToken() {
        history.ok(0, "acquire", null, 5);
        history.ok(0, "acquire", null, 5);
        history.ok(1, "acquire", null, 6);

        assertEquals(
                "client 1 was granted the lock by acquire #2, although client 0 had held it since"
                        + " acquire #0, and never released it",
                history.sentence("reentrant-fenced-mutex"));
    }

    @Test
    void repeatedFencingTokenIsARegression() {
        history.ok(0, "acquire", null, 5);
        history.ok(0, "release", null, true);
        history.ok(1, "acquire", null, 5);

        assertEquals(
                "acquire #2 by client 1 got fencing token 5, although acquire #0 by client 0 had"
                        + " received 5 before it started",
                history.sentence("fenced-mutex"));
    }

    @Test
    void releaseOfAFreeLock() {
        history.ok(0, "release", null, null);

        assertEquals("release #0 by client 0 was accepted, although the lock was free", history.sentence("mutex"));
    }

    @Test
    void releaseByAnotherClientThanTheHolder() {
        history.ok(0, "acquire", null, true);
        history.ok(1, "release", null, true);

        assertEquals(
                "release #1 by client 1 was accepted, although client 1 did not hold the lock",
                history.sentence("owner-mutex"));
    }

    @Test
    void reentrantLockReleasedOnceTooOften() {
        history.ok(0, "acquire", null, true);
        history.ok(0, "release", null, true);
        history.ok(0, "release", null, true);

        assertEquals(
                "release #2 by client 0 was accepted, although client 0 did not hold the lock",
                history.sentence("reentrant-mutex"));
    }

    @Test
    void holderRefusedTheRelease() {
        history.ok(0, "acquire", null, true);
        history.ok(0, "release", null, false);

        assertEquals(
                "release #1 by client 0 was rejected, although client 0 held the lock",
                history.sentence("owner-mutex"));
    }

    @Test
    void lockWithoutOwnerRefusesARelease() {
        history.ok(0, "acquire", null, true);
        history.ok(1, "release", null, false);

        assertEquals("release #1 by client 1 was rejected, although the lock was held", history.sentence("mutex"));
    }

    @Test
    void freeLockRefused() {
        history.ok(0, "acquire", null, true);
        history.ok(0, "release", null, true);
        history.ok(1, "acquire", null, false);

        assertEquals(
                "acquire #2 by client 1 was rejected, although the lock was free", history.sentence("owner-mutex"));
    }

    @Test
    void reentryRefusedDespiteReentrantLock() {
        history.ok(0, "acquire", null, true);
        history.ok(0, "acquire", null, false);

        assertEquals(
                "acquire #1 by client 0 was rejected, although no other client held the lock and client 0 may acquire it again",
                history.sentence("reentrant-mutex"));
    }

    @Test
    void reentryIntoANonReentrantLock() {
        history.ok(0, "acquire", null, true);
        history.ok(0, "acquire", null, true);

        assertEquals(
                "acquire #1 by client 0 was granted the lock, although client 0 held it already",
                history.sentence("owner-mutex"));
    }

    @Test
    void reentryBeyondTheLimit() {
        history.ok(0, "acquire", null, true);
        history.ok(0, "acquire", null, true);
        history.ok(0, "acquire", null, true);

        assertEquals(
                "acquire #2 by client 0 was granted the lock, although client 0 held it twice already",
                history.sentence("reentrant-mutex"));
    }

    @Test
    void releaseByAnotherClientEndsOwnership() {
        history.ok(0, "acquire", null, true);
        history.ok(1, "release", null, true);
        history.ok(1, "acquire", null, true);
        history.ok(2, "acquire", null, true);

        assertEquals(
                "acquire #2 by client 1 and acquire #3 by client 2 both acquired the lock without a release in between",
                history.sentence("mutex"));
    }

    @Test
    void refusedReleaseKeepsTheLock() {
        history.ok(0, "acquire", null, true);
        history.ok(1, "acquire", null, true);
        history.ok(0, "release", null, false);

        assertEquals(
                "client 1 was granted the lock by acquire #1, although client 0 had held it since"
                        + " acquire #0, and never released it",
                history.sentence("reentrant-mutex"));
    }

    @Test
    void releaseOfUnknownOutcomeMayHaveFreedTheLock() {
        history.giveUp(history.begin(2, "acquire", null));
        history.ok(1, "acquire", null, false);
        history.ok(0, "acquire", null, true);

        assertEquals(
                "no order of these 3 operations explains all their responses: none gets past acquire #2"
                        + " by client 0, which returned true",
                history.sentence("owner-mutex"));
    }

    @Test
    void availablePermitsRefused() {
        history.ok(0, "acquire", 1, true);
        history.ok(1, "acquire", 1, false);

        assertEquals(
                "acquire #1 by client 1 was denied 1 permit, although no more than 1 of 2 can have been held",
                history.sentence("semaphore"));
    }

    @Test
    void unusedSemaphoreRefusesPermits() {
        history.ok(1, "acquire", 2, false);

        assertEquals(
                "acquire #0 by client 1 was denied 2 permits, although none was held", history.sentence("semaphore"));
    }

    @Test
    void releaseOfMorePermitsThanHeld() {
        history.ok(0, "acquire", 1, true);
        history.ok(0, "release", 2, true);

        assertEquals(
                "release #1 by client 0 released 2 permits, although client 0 held only 1",
                history.sentence("semaphore"));
    }

    @Test
    void releaseOfPermitsHeldByAnotherClient() {
        history.ok(0, "acquire", 1, true);
        history.ok(1, "release", 1, true);

        assertEquals(
                "release #1 by client 1 released 1 permit, although client 1 held none", history.sentence("semaphore"));
    }

    @Test
    void holderRefusedTheReleaseOfPermits() {
        history.ok(0, "acquire", 2, true);
        history.ok(0, "release", 1, false);

        assertEquals("release #1 by client 0 was rejected, although client 0 held 2", history.sentence("semaphore"));
    }
}
