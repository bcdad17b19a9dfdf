package dev.orrery.scenarios.history.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.synthetic.AppendStore;
import dev.orrery.sim.history.synthetic.AtomicMutex;
import dev.orrery.sim.history.synthetic.AtomicObject;
import dev.orrery.sim.history.synthetic.AtomicQueue;
import dev.orrery.sim.history.synthetic.AtomicRegister;
import dev.orrery.sim.history.synthetic.AtomicRegister.Operations;
import dev.orrery.sim.history.synthetic.ConcurrentClients;
import dev.orrery.sim.random.Probability;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A history that is written in a format and read again has the same verdict. */
@Tag("seeds")
final class RoundTripTest {
    private static final int HISTORIES = Boolean.getBoolean("orrery.allSeeds") ? 10 : 2;

    private static final List<HistoryFormat> GENERAL_FORMATS =
            List.of(HistoryFormat.JEPSEN_EDN, HistoryFormat.ELLE_JSON, HistoryFormat.PORCUPINE_JSON);

    @Test
    void registersWithUnknownOutcomesKeepTheirVerdict() throws Exception {
        ConcurrentClients crowd = new ConcurrentClients(4, 60, Probability.percent(3));
        assertKept(
                "cas-register", crowd, () -> AtomicRegister.ofFewValues(Operations.READ_WRITE_CAS, 4), GENERAL_FORMATS);
        assertKept(
                "cas-register",
                new ConcurrentClients(4, 60, Probability.percent(1)),
                () -> AtomicRegister.ofFewValues(Operations.READ_WRITE_CAS, 4).withErrorAfter(30),
                GENERAL_FORMATS);
    }

    /** A format without times is omitted, because a history can be legal without them. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void failingHistoryFailsInEveryWritableFormat(long seed) throws Exception {
        History register = new ConcurrentClients(4, 60)
                .run(AtomicRegister.ofUniqueValues(Operations.READ_WRITE, 0).withErrorAfter(30), seed);
        History queue = new ConcurrentClients(1, 60).run(new AtomicQueue().withErrorAfter(20), seed);
        assertEquals(CheckResult.Outcome.FAIL, outcome("cas-register", register));
        assertEquals(CheckResult.Outcome.FAIL, outcome("queue", queue));

        for (HistoryFormat format : HistoryFormat.values()) {
            if (format.isWritable() && format.hasRealTime()) {
                boolean isForCollections = format == HistoryFormat.FASTLIN_TEXT || format == HistoryFormat.POLYLIN_TEXT;
                History read = format.read(written(format, isForCollections ? queue : register));
                assertEquals(
                        CheckResult.Outcome.FAIL,
                        outcome(isForCollections ? "queue" : "cas-register", read),
                        format.text());
            }
        }
    }

    @Test
    void objectsWithKeysKeepTheirVerdict() throws Exception {
        ConcurrentClients crowd = new ConcurrentClients(4, 80);
        assertKept("text", crowd, () -> new AppendStore(3), GENERAL_FORMATS);
        assertKept("text", crowd, () -> new AppendStore(3).withErrorAfter(40), GENERAL_FORMATS);
    }

    @Test
    void locksKeepTheirVerdict() throws Exception {
        assertKept("mutex", new ConcurrentClients(3, 60), AtomicMutex::new, GENERAL_FORMATS);
        assertKept("mutex", new ConcurrentClients(3, 60), () -> new AtomicMutex().withErrorAfter(20), GENERAL_FORMATS);
    }

    @Test
    void resultsOfOperationsWithInputAreKept() throws Exception {
        History set = new History();
        ok(set, "a", "add", 2L, true);
        ok(set, "b", "contains", 2L, true);
        assertKept("set", set, CheckResult.Outcome.PASS);
        ok(set, "a", "add", 2L, true);
        assertKept("set", set, CheckResult.Outcome.FAIL);

        History semaphore = new History();
        ok(semaphore, "a", "acquire", 1L, true);
        ok(semaphore, "b", "acquire", 2L, false);
        ok(semaphore, "b", "acquire", 1L, true);
        assertKept("semaphore", semaphore, CheckResult.Outcome.PASS);
    }

    @Test
    void clientThatContinuesAsAnotherProcessStaysTheOwnerOfItsLock() throws Exception {
        History lock = new History();
        ok(lock, "a", "acquire", null, true);
        lock.info(lock.invoke(1, "b", "release", null, null, 3, 3), "timed out", 4);
        lock.ok(lock.invoke(2, "a", "release", null, null, 5, 5), true, 6);
        lock.ok(lock.invoke(3, "b", "acquire", null, null, 7, 7), true, 8);
        lock.ok(lock.invoke(4, "b", "release", null, null, 9, 9), true, 10);

        assertKept("owner-mutex", lock, CheckResult.Outcome.PASS);
    }

    @Test
    void queuesKeepTheirVerdictAlsoInFastlinText() throws Exception {
        List<HistoryFormat> formats = List.of(
                HistoryFormat.JEPSEN_EDN,
                HistoryFormat.ELLE_JSON,
                HistoryFormat.PORCUPINE_JSON,
                HistoryFormat.FASTLIN_TEXT);
        assertKept("queue", new ConcurrentClients(1, 60), AtomicQueue::new, formats);
        assertKept("queue", new ConcurrentClients(1, 60), () -> new AtomicQueue().withErrorAfter(20), formats);
    }

    @Test
    void priorityQueuesOfPolylinHaveTheReverseOrder() throws Exception {
        String text = "# pqueue\ninsert 1 1 2\ninsert 3 3 4\npoll 3 5 6\npoll 1 7 8\n";
        History history = HistoryFormat.FASTLIN_TEXT.read(text);

        assertEquals(CheckResult.Outcome.PASS, outcome("priority-queue", history));
        // The values are numbered from 0. PolyLin polls the greatest value first, our model the least.
        assertEquals(
                "# pqueue\ninsert 0 1 2\ninsert 1 3 4\npoll 1 5 6\npoll 0 7 8\n",
                written(HistoryFormat.POLYLIN_TEXT, history));
    }

    @Test
    void readsAndWritesAreKeptInPolysiText() throws Exception {
        AtomicObject registers = AtomicRegister.ofUniqueValues(Operations.READ_WRITE, 3);
        History history = new ConcurrentClients(4, 60).run(registers, 1);
        String text = written(HistoryFormat.POLYSI_TEXT, history);

        assertEquals(60, text.lines().count());
        assertEquals(text, written(HistoryFormat.POLYSI_TEXT, HistoryFormat.POLYSI_TEXT.read(text)));
    }

    @Test
    void historiesThatAFormatCannotExpressAreRefused() {
        History locks = new ConcurrentClients(3, 20).run(new AtomicMutex(), 1);
        assertUnwritable(
                "polysi-text supports only reads and writes of registers, not acquire in operation 0",
                HistoryFormat.POLYSI_TEXT,
                locks);
        assertUnwritable(
                "fastlin-text supports one queue, stack, priority queue or set; this history has other operations",
                HistoryFormat.FASTLIN_TEXT,
                locks);
        History twice = new ConcurrentClients(3, 40).run(AtomicRegister.ofFewValues(Operations.READ_WRITE, 1), 1);
        assertUnwritable(
                "polysi-text requires unique values for each key, but 0 is written to null twice",
                HistoryFormat.POLYSI_TEXT,
                twice);
    }

    private static void assertUnwritable(String why, HistoryFormat format, History history) {
        UnwritableHistoryException refused =
                assertThrows(UnwritableHistoryException.class, () -> format.write(history, new StringBuilder()));
        assertEquals(why, refused.getMessage());
    }

    /** Adds a successful operation of a new process. */
    private static void ok(History history, String client, String f, @Nullable Object input, Object output) {
        long at = history.lastAt() + 1;
        history.ok(history.invoke(history.size(), client, f, null, input, at, at), output, at + 1);
    }

    private static void assertKept(String model, History history, CheckResult.Outcome expected) throws Exception {
        assertEquals(expected, outcome(model, history));
        for (HistoryFormat format : GENERAL_FORMATS) {
            String text = written(format, history);
            assertEquals(expected, outcome(model, format.read(text)), () -> format + ": " + text);
        }
    }

    private static void assertKept(
            String model, ConcurrentClients crowd, Supplier<AtomicObject> object, List<HistoryFormat> formats)
            throws Exception {
        for (long seed = 0; seed < HISTORIES; seed++) {
            History history = crowd.run(object.get(), seed);
            CheckResult.Outcome expected = outcome(model, history);
            for (HistoryFormat format : formats) {
                String text = written(format, history);
                String which = format + ", " + model + ", seed " + seed;
                assertEquals(format, HistoryFormat.of(text).orElseThrow(), which);
                assertEquals(expected, outcome(model, format.read(text)), which);
            }
        }
    }

    private static CheckResult.Outcome outcome(String model, History history) {
        HistoryChecker checker = HistoryChecker.named(model).orElseThrow();
        return checker.maker()
                .check(checker.levels().get(0), 10_000_000)
                .check(history)
                .outcome();
    }

    private static String written(HistoryFormat format, History history)
            throws IOException, UnwritableHistoryException {
        StringBuilder text = new StringBuilder();
        format.write(history, text);
        return text.toString();
    }
}
