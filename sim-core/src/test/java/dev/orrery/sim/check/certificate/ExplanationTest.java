package dev.orrery.sim.check.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.certificate.Explanation.Attempt;
import dev.orrery.sim.check.certificate.Explanation.Refusal;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The parts of an explanation: the illegal operation, the legal prefix before it, and why no order can continue. */
final class ExplanationTest {
    private final History history = new History();
    private long now;

    @Test
    void staleReadIsTheStuckOperation() {
        ok(0, "write", 1, null);
        ok(0, "write", 2, null);
        ok(1, "read", null, 1);

        Explanation explanation = explain("register");

        assertEquals(Anomaly.STALE_READ, explanation.anomaly());
        assertEquals(List.of(0, 1, 2), explanation.operations());
        assertEquals(List.of(), explanation.pending());
        assertEquals(2, explanation.illegalOperation());
        assertEquals(List.of(0, 1), explanation.prefix());
        assertEquals("2", explanation.state());
        assertEquals(
                List.of(new Attempt(
                        List.of(0, 1),
                        List.of("1", "2"),
                        "2",
                        List.of(new Refusal(2, "should have returned 2, not 1")))),
                explanation.attempts());
    }

    @Test
    void attemptsContainOnlyMaximalPrefixes() {
        int one = invoke(0, "write", 1);
        int two = invoke(1, "write", 2);
        history.ok(one, null, ++now);
        history.ok(two, null, ++now);
        ok(2, "read", null, 1);
        ok(2, "read", null, 2);

        assertEquals(
                List.of(new Attempt(
                        List.of(1, 0, 2),
                        List.of("2", "1", "1"),
                        "1",
                        List.of(new Refusal(3, "should have returned 1, not 2")))),
                explain("cas-register").attempts());
    }

    @Test
    void refusalNamesTheRightAnswer() {
        ok(0, "add", 1, true);
        ok(0, "add", 2, true);
        ok(1, "read", null, List.of(2));

        assertEquals(
                List.of(new Refusal(2, "should have returned [1, 2], not [2]")),
                explain("set").attempts().get(0).refusals());
    }

    @Test
    void refusalNamesTheOppositeOfABoolean() {
        ok(0, "acquire", null, true);
        ok(1, "acquire", null, true);

        assertEquals(List.of(new Refusal(1, "should have returned false, not true")), refusals("owner-mutex"));
    }

    @Test
    void refusalOfAnAcquisitionWithoutAnswer() {
        ok(0, "acquire", null, null);
        ok(1, "acquire", null, null);

        assertEquals(List.of(new Refusal(1, "would have been rejected")), refusals("owner-mutex"));
    }

    @Test
    void refusalWithoutAKnownRightAnswer() {
        ok(0, "acquire", null, 5);
        ok(0, "release", null, true);
        ok(1, "acquire", null, 5);

        assertEquals(List.of(new Refusal(2, "could not have returned 5")), refusals("fenced-mutex"));
    }

    @Test
    void emptyListIsDistinguishedFromNothing() {
        ok(0, "add", 1, null);
        ok(0, "remove", 1, null);
        ok(1, "read", null, List.of(1));

        assertEquals(List.of(new Refusal(2, "should have returned [], not [1]")), refusals("set"));
    }

    private List<Refusal> refusals(String model) {
        return explain(model).attempts().get(0).refusals();
    }

    @Test
    void legalOrderListsOperationIndices() {
        ok(0, "write", 1, null);
        ok(1, "read", null, 1);

        Linearization proof =
                assertInstanceOf(Linearization.class, check("register").certificate());
        assertEquals(List.of(0, 1), proof.objects().get(0).indices());
    }

    @Test
    void laterAnswersAreShownAsPending() {
        int write = invoke(0, "write", 1);
        ok(1, "read", null, 1);
        ok(1, "read", null, null);
        history.ok(write, null, ++now);
        ok(2, "write", 1, null);

        CheckResult result = check("register");

        assertEquals("  #0  client 0  write 1: no response yet  from 0s on", lines(result, 1, 2));
        assertEquals("  #2  client 1  read: nothing             from 1ns to 2ns", lines(result, 3, 4));
        assertEquals(List.of(0), explain("register").pending());
    }

    @Test
    void unansweredOperationIsMarked() {
        history.info(invoke(0, "cas", new CompareAndSet(null, 1)), "timed out", ++now);
        ok(1, "read", null, 1);
        ok(1, "read", null, null);

        assertEquals("  #0  client 0  cas nothing to 1: no response  from 0s on", lines(check("cas-register"), 1, 2));
    }

    @Test
    void longValueIsShortenedInTheMiddle() {
        String text = "ab".repeat(300);
        ok(0, "write", text, null);
        ok(1, "read", null, null);

        String line = lines(check("register"), 1, 2);

        assertTrue(line.startsWith("  #0  client 0  write abab") && line.contains(" … ab"), line);
        assertTrue(line.length() < 240, line);
    }

    @Test
    void anomalyCodesAreLowerCaseWithHyphens() {
        for (Anomaly anomaly : Anomaly.values()) {
            assertEquals(anomaly.name().toLowerCase(Locale.ROOT).replace('_', '-'), anomaly.code());
        }
    }

    private static String lines(CheckResult result, int from, int to) {
        return String.join("\n", result.message().lines().toList().subList(from, to));
    }

    private Explanation explain(String model) {
        return assertInstanceOf(Explanation.class, check(model).certificate());
    }

    private CheckResult check(String model) {
        return new LinearizabilityCheck(new Models().named(model), 1_000_000).check(history);
    }

    private void ok(int process, String f, @Nullable Object input, @Nullable Object output) {
        history.ok(invoke(process, f, input), output, ++now);
    }

    private int invoke(int process, String f, @Nullable Object input) {
        return history.invoke(process, f, null, input, now, now);
    }
}
