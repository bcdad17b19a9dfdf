package dev.orrery.sim.check.unambiguous;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.sim.check.explain.LinearizationVerifier;
import dev.orrery.sim.check.model.AppendModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.SetModel;
import dev.orrery.sim.check.unambiguous.FastPath.Result.Legal;
import dev.orrery.sim.check.unambiguous.RandomObject.Shape;
import dev.orrery.sim.history.Interval;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ListAndSetFastPathTest {
    private static final int HISTORIES = Integer.getInteger("histories", 1_000);

    @ParameterizedTest
    @CsvSource({
        // addition, clients, operations, unknown %, made-up answers %
        "append, 2, 8, 0, 20",
        "append, 4, 10, 0, 20",
        "append, 4, 10, 15, 20",
        "add, 2, 8, 0, 30",
        "add, 4, 10, 0, 30",
        "add, 4, 10, 15, 30"
    })
    void resultsAgreeWithBruteForce(String addition, int clients, int operations, int unknown, int lies) {
        new BruteForceAgreement(FastPath.of(model(addition)), model(addition))
                .onRandomHistories(
                        new Shape(clients, operations, unknown, lies),
                        () -> new GrowingCollection(addition),
                        HISTORIES,
                        5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "add"})
    void longLegalHistoryIsLegal(String addition) {
        List<Interval> object =
                Interval.of(RandomObject.of(new Shape(50, 2_000, 2, 0), new GrowingCollection(addition), 7));
        Legal legal = assertInstanceOf(Legal.class, FastPath.of(model(addition)).decide(object));
        assertNull(LinearizationVerifier.flaw(model(addition), object, legal.order()));
    }

    private static Model<?> model(String addition) {
        return addition.equals("append") ? new AppendModel() : new SetModel();
    }
}
