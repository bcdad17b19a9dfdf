package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.example.BadSystems;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistake in a user's server, client or test is reported with the class and the cure. */
@Tag("slow")
final class BadSystemsTest {
    @Test
    void anAllowedCallIsNoMistake() {
        assertEquals(
                "", Launched.run(BadSystems.class, "readingTheWallClockForALog").failure());
    }

    @Test
    void blockedHandlerIsReported() {
        String failure = Launched.run(BadSystems.class, "blocking", "orrery.handler", "1s")
                .failure();

        assertTrue(failure.matches(".*Blocker.receive\\(.*\\) does not return: .*"), failure);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    throwing                            | the disk is on fire, at dev.orrery.junit.example.BadSystems$Thrower.receive
                    looping                             | BadSystems$Looper.receive(BadSystems.java
                    looping                             | set a timer with Host.after
                    leakingAThread                      | BadSystems$Leaker uses java.lang.Thread: set a timer with Host.after
                    schedulingOnAnotherThread           | BadSystems$Scheduler started the thread 'ForkJoinPool
                    failingOnlyOnce                     | runs share the static field dev.orrery.junit.example.BadSystems$Unlucky.FAILED
                    mutatingAMessage                    | Gossip.numbers was changed after n1 had sent it
                    readingTheWallClock                 | BadSystems$ClockReader uses java.lang.System.nanoTime: read the time from Host.clock()
                    drawingWithoutASeed                 | BadSystems$Gambler uses java.util.Random: get random numbers from Host.random()
                    sharingAStaticField                 | runs share the static field dev.orrery.junit.example.BadSystems$Counter.lives
                    answeringTwice                      | BadSystems$Chatterbox completed the operation write
                    neverAnswering                      | BadSystems$Forgetter did not complete the operation write
                    answeringACompareAndSetWithNothing  | omit 'cas' from the mix
                    withoutClients                      | .clients(4, StoreClient::new)
                    withoutARun                         | .run(Duration.ofSeconds(20))
                    withAMistypedKey                    | did you mean 'loss'?
                    withAnUndeclaredRole                | .roles("leader")
                    """)
    void mistakeIsNamedWithItsCure(String method, String message) {
        String failure = Launched.run(
                        BadSystems.class,
                        method,
                        "orrery.shrink",
                        "0s",
                        "orrery.handler",
                        method.equals("looping") ? "1s" : "30s")
                .failure();
        assertTrue(failure.contains(message), failure);
    }
}
