package dev.orrery.sim.check.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.model.QueueModels.QueueModel;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The errors for operations that a model cannot interpret. */
final class UnsupportedOperationTest {
    @Test
    void everyModelRejectsAnUnknownFunction() {
        for (ModelProvider provider : new Models().all()) {
            String message = refusal(provider.model(), ok("fly", null, null));

            assertTrue(message.startsWith("operation 0 is 'fly', which the "), message);
        }
    }

    @Test
    void missingArgumentIsRejected() {
        assertEquals("operation 0, enqueue, needs an argument", refusal(new QueueModel(), ok("enqueue", null, null)));
    }

    @Test
    void argumentThatIsNotANumberIsRejected() {
        assertEquals(
                "operation 0, add, has the argument much, which is not a number",
                refusal(new CounterModel(), ok("add", "much", null)));
    }

    @Test
    void answerThatIsNotAListIsRejected() {
        assertEquals(
                "operation 0, read, has the value 5, which is not a list",
                refusal(new AppendModel(), ok("read", null, 5)));
    }

    @Test
    void answerThatIsNotACollectionIsRejected() {
        assertEquals(
                "operation 0 reads a set but returned 5, which is not a collection",
                refusal(new SetModel(), ok("read", null, 5)));
    }

    @Test
    void compareAndSetWithoutFromAndToIsRejected() {
        assertEquals(
                "operation 0, a cas, has the argument 5; it must be [from to]",
                refusal(new KeyValueModel(), ok("cas", 5, true)));
    }

    @Test
    void malformedTransactionStepIsRejected() {
        assertEquals(
                "operation 0, a txn, has [r, x]; a step must be [:r key value] or [:w key value]",
                refusal(new MultiRegisterModel(), ok("txn", List.of(List.of("r", "x")), null)));
    }

    @Test
    void transactionAnswerWithOtherStepsIsRejected() {
        assertEquals(
                "operation 0, a txn, has the steps [r x nil], but the response has the steps [w x 1]",
                refusal(new MultiRegisterModel(), ok("txn", List.of(readOfX()), List.of(List.of("w", "x", 1)))));
    }

    private static List<@Nullable Object> readOfX() {
        return Arrays.asList("r", "x", null);
    }

    private static <S> String refusal(Model<S> model, Operation operation) {
        String message = assertThrows(IllegalArgumentException.class, () -> model.step(model.initial(), operation))
                .getMessage();
        return message == null ? "" : message;
    }

    private static Operation ok(String f, @Nullable Object input, @Nullable Object output) {
        History history = new History();
        history.ok(history.invoke(0, f, null, input, 0, 0), output, 1);
        return history.get(0);
    }
}
