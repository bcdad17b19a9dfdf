package dev.orrery.sim.check.unambiguous;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.explain.LinearizationVerifier;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.unambiguous.FastPath.Result.Illegal;
import dev.orrery.sim.check.unambiguous.FastPath.Result.Legal;
import dev.orrery.sim.check.unambiguous.FastPath.Result.NotApplicable;
import dev.orrery.sim.check.unambiguous.RandomObject.Shape;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegisterFastPathTest {
    private static final RegisterFastPath PATH = new RegisterFastPath();

    private final History history = new History();
    private int nextProcess;

    @ParameterizedTest
    @CsvSource({
        // clients, operations, unknown %, made-up answers %, cas of ten
        "2, 6, 0, 30, 0",
        "3, 8, 10, 15, 0",
        "4, 9, 20, 20, 0",
        "3, 8, 0, 15, 3",
        "4, 8, 10, 20, 4",
        "6, 9, 25, 45, 2"
    })
    void resultsAgreeWithBruteForce(int clients, int operations, int unknown, int lies, int cas) {
        new BruteForceAgreement(PATH, new KeyValueModel())
                .onRandomHistories(
                        new Shape(clients, operations, unknown, lies),
                        () -> new UniqueValues(cas),
                        5_000,
                        cas == 0 ? 0 : 70);
    }

    @Test
    void staleReadConflictsWithBothWrites() {
        int one = ok("write", 1, null);
        int two = ok("write", 2, null);
        int stale = ok("read", null, 1);
        assertConflict(one, two, stale);
    }

    @Test
    void readOfAValueNeverWrittenConflictsAlone() {
        ok("write", 1, null);
        assertConflict(ok("read", null, 7));
    }

    @Test
    void readOfAFutureValueConflictsWithItsWrite() {
        int read = ok("read", null, 1);
        assertConflict(read, ok("write", 1, null));
    }

    @Test
    void readOfNothingConflictsWithAnEarlierWrite() {
        int write = ok("write", 1, null);
        assertConflict(write, ok("read", null, null));
    }

    @Test
    void twoCompareAndSetsOfOneValueConflict() {
        int write = ok("write", 1, null);
        int first = ok("cas", new CompareAndSet(1, 2), true);
        int second = ok("cas", new CompareAndSet(1, 3), true);
        assertConflict(write, first, second);
    }

    @Test
    void circularCompareAndSetsConflict() {
        int first = ok("cas", new CompareAndSet(2, 1), true);
        int second = ok("cas", new CompareAndSet(1, 2), true);
        assertConflict(first, second);
    }

    @Test
    void writeOfUnknownOutcomeMayTakeEffectLater() {
        info("write", 1);
        ok("read", null, null);
        ok("read", null, 1);
        BruteForceAgreement.assertVerdict(Legal.class, PATH, history);
    }

    @Test
    void valueWrittenTwiceIsNotSupported() {
        ok("write", 1, null);
        ok("write", 1, null);
        BruteForceAgreement.assertVerdict(NotApplicable.class, PATH, history);
    }

    @Test
    void failedCompareAndSetIsNotSupported() {
        ok("cas", new CompareAndSet(1, 2), false);
        BruteForceAgreement.assertVerdict(NotApplicable.class, PATH, history);
    }

    @Test
    void seenCompareAndSetOfUnknownOutcomeIsNotSupported() {
        info("cas", new CompareAndSet(null, 2));
        ok("read", null, 2);
        BruteForceAgreement.assertVerdict(NotApplicable.class, PATH, history);
    }

    @Test
    void deletionIsNotSupported() {
        ok("delete", null, null);
        BruteForceAgreement.assertVerdict(NotApplicable.class, PATH, history);
    }

    @Test
    void longLegalHistoryIsLegal() {
        List<Interval> object = Interval.of(RandomObject.of(new Shape(20, 20_000, 1, 0), new UniqueValues(0), 7));
        Legal legal = assertInstanceOf(Legal.class, PATH.decide(object));
        assertNull(LinearizationVerifier.flaw(new KeyValueModel(), object, legal.order()));
    }

    @Test
    void singleStaleReadInALongHistoryIsFound() {
        History many = RandomObject.of(new Shape(20, 20_000, 1, 0), new UniqueValues(0), 7);
        int writer = many.operations().stream()
                .filter(operation -> operation.f().equals("write"))
                .limit(50)
                .mapToInt(operation -> operation.index())
                .max()
                .orElseThrow();
        int process = 1_000_000;
        int stale = many.invoke(process, "read", null, null, 0, 0);
        many.ok(stale, many.get(writer).input(), 0);
        Illegal illegal = assertInstanceOf(Illegal.class, PATH.decide(Interval.of(many)));
        assertTrue(illegal.conflict().size() <= 6, () -> illegal.toString());
    }

    private void assertConflict(Integer... operations) {
        Illegal illegal = assertInstanceOf(Illegal.class, PATH.decide(Interval.of(history)));
        assertEquals(
                List.of(operations),
                illegal.conflict().stream()
                        .map(conflict -> conflict.operation().index())
                        .toList());
    }

    private int ok(String f, @Nullable Object input, @Nullable Object answer) {
        int operation = history.invoke(nextProcess++, f, null, input, 0, 0);
        history.ok(operation, answer, 0);
        return operation;
    }

    private void info(String f, Object input) {
        history.info(history.invoke(nextProcess++, f, null, input, 0, 0), "timeout", 0);
    }
}
