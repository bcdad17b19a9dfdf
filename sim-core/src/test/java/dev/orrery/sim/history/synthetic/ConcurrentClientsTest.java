package dev.orrery.sim.history.synthetic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.history.file.EdnWriter;
import dev.orrery.sim.history.synthetic.AtomicRegister.Operations;
import dev.orrery.sim.random.Probability;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class ConcurrentClientsTest {
    private static final int HISTORIES = 100;

    @Test
    void historyOfAnAtomicRegisterIsLinearizable() {
        for (long seed = 0; seed < HISTORIES; seed++) {
            ConcurrentClients clients = new ConcurrentClients(4, 60, Probability.percent(3));
            History few = clients.run(AtomicRegister.ofFewValues(Operations.READ_WRITE_CAS, 5), seed);
            assertEquals(CheckResult.Outcome.PASS, outcome(few), "few values, seed " + seed);
            History unique = clients.run(AtomicRegister.ofUniqueValues(Operations.READ_WRITE_CAS, 2), seed);
            assertEquals(CheckResult.Outcome.PASS, outcome(unique), "unique values, seed " + seed);
        }
    }

    @Test
    void historyWithOneWrongAnswerIsNotLinearizable() {
        for (long seed = 0; seed < HISTORIES; seed++) {
            AtomicRegister few =
                    AtomicRegister.ofFewValues(Operations.READ_WRITE, 5).withErrorAfter(50);
            assertEquals(
                    CheckResult.Outcome.FAIL,
                    outcome(new ConcurrentClients(4, 100).run(few, seed)),
                    "few values, seed " + seed);
            AtomicRegister unique =
                    AtomicRegister.ofUniqueValues(Operations.READ_WRITE, 0).withErrorAfter(300);
            assertEquals(
                    CheckResult.Outcome.FAIL,
                    outcome(new ConcurrentClients(4, 400).run(unique, seed)),
                    "unique values, seed " + seed);
        }
    }

    @Test
    void operationsAreConcurrentAndTheirNumberExact() {
        History history =
                new ConcurrentClients(20, 1_000).run(AtomicRegister.ofUniqueValues(Operations.READ_WRITE, 0), 1);
        assertEquals(1_000, history.count(Outcome.OK));
        assertTrue(concurrency(history) > 15, () -> "only " + concurrency(history) + " at a time");
    }

    @Test
    void clientContinuesAsANewProcessAfterAnUnknownOutcome() {
        ConcurrentClients clients = new ConcurrentClients(5, 1_000, Probability.percent(10));
        History history = clients.run(AtomicRegister.ofFewValues(Operations.READ_WRITE, 5), 1);
        assertEquals(1_000, history.size());
        int crashed = history.count(Outcome.INFO);
        assertTrue(crashed > 60 && crashed < 140, () -> crashed + " crashed");
        assertTrue(processes(history) > 60);
    }

    @Test
    void sameSeedGivesTheSameHistory() throws IOException {
        for (List<AtomicObject> twins : List.of(
                List.<AtomicObject>of(new AtomicMutex(), new AtomicMutex()),
                List.<AtomicObject>of(new AtomicQueue(), new AtomicQueue()),
                List.<AtomicObject>of(new AppendStore(3), new AppendStore(3)),
                List.<AtomicObject>of(new SerialLists(), new SerialLists()))) {
            assertEquals(
                    text(new ConcurrentClients(3, 50).run(twins.get(0), 7)),
                    text(new ConcurrentClients(3, 50).run(twins.get(1), 7)));
        }
    }

    @Test
    void lockHasOneHolderAtATimeWithoutAnInjectedError() {
        assertEquals(1, maxHolders(new ConcurrentClients(5, 500).run(new AtomicMutex(), 1)));
        assertTrue(maxHolders(new ConcurrentClients(5, 500).run(new AtomicMutex().withErrorAfter(300), 1)) > 1);
    }

    @Test
    void queueKeepsItsOrderWithoutAnInjectedError() {
        History history = new ConcurrentClients(1, 200).run(new AtomicQueue(), 1);
        assertEquals(sorted(dequeued(history)), dequeued(history));
        List<Object> wrong = dequeued(new ConcurrentClients(1, 200).run(new AtomicQueue().withErrorAfter(100), 1));
        assertTrue(!sorted(wrong).equals(wrong), wrong::toString);
    }

    @Test
    void storeReturnsAllPartsWithoutAnInjectedError() {
        assertEquals(0, losses(new ConcurrentClients(1, 200).run(new AppendStore(2), 1)));
        assertEquals(1, losses(new ConcurrentClients(1, 200).run(new AppendStore(2).withErrorAfter(100), 1)));
    }

    @Test
    void transactionsReadGrowingListsWithoutAnInjectedError() {
        assertEquals(0, shrinkings(new ConcurrentClients(1, 1_000).run(new SerialLists(), 1)));
        assertEquals(1, shrinkings(new ConcurrentClients(1, 1_000).run(new SerialLists().withErrorAfter(800), 1)));
    }

    @Test
    void invalidNumbersOfClientsAndOperationsAreRejected() {
        assertThrows(IllegalArgumentException.class, () -> new ConcurrentClients(0, 10));
        assertThrows(IllegalArgumentException.class, () -> new ConcurrentClients(1, -1));
    }

    private static CheckResult.Outcome outcome(History history) {
        return new LinearizabilityCheck(new KeyValueModel(), 1_000_000)
                .check(history)
                .outcome();
    }

    private static int concurrency(History history) {
        int open = 0;
        int most = 0;
        for (History.Event event : history.events()) {
            open += event.invocation() ? 1 : -1;
            most = Math.max(most, open);
        }
        return most;
    }

    private static int processes(History history) {
        TreeSet<Integer> processes = new TreeSet<>();
        history.operations().forEach(operation -> processes.add(operation.process()));
        return processes.size();
    }

    /** Returns the maximum number of clients that held the lock at a time, between completed acquires and invoked releases. */
    private static int maxHolders(History history) {
        int holders = 0;
        int most = 0;
        for (History.Event event : history.events()) {
            boolean acquire = event.operation().f().equals("acquire");
            if (acquire && !event.invocation()) {
                holders++;
            } else if (!acquire && event.invocation()) {
                holders--;
            }
            most = Math.max(most, holders);
        }
        return most;
    }

    private static List<Object> dequeued(History history) {
        return history.operations().stream()
                .filter(operation -> operation.f().equals("dequeue"))
                .map(Operation::output)
                .toList();
    }

    private static List<Object> sorted(List<Object> values) {
        return values.stream().sorted().toList();
    }

    /** Returns the number of texts of one client that do not begin with the text read before. */
    private static long losses(History history) {
        String[] latest = {"", ""};
        long losses = 0;
        for (Operation operation : history.operations()) {
            if (operation.f().equals("get")) {
                int key = Integer.parseInt(String.valueOf(operation.key()));
                String text = String.valueOf(operation.output());
                if (text.startsWith(latest[key])) {
                    latest[key] = text;
                } else {
                    losses++;
                }
            }
        }
        return losses;
    }

    /** Returns the number of transactions of one client that read a list which was longer before. */
    private static long shrinkings(History history) {
        int[] longest = new int[1_000];
        long shrinkings = 0;
        for (Operation operation : history.operations()) {
            boolean shrunk = false;
            for (Object part : Objects.requireNonNull((List<?>) operation.output())) {
                List<?> words = (List<?>) part;
                if (words.get(2) instanceof List<?> read) {
                    int key = ((Long) words.get(1)).intValue();
                    shrunk |= read.size() < longest[key];
                    longest[key] = Math.max(longest[key], read.size());
                }
            }
            shrinkings += shrunk ? 1 : 0;
        }
        return shrinkings;
    }

    private static String text(History history) throws IOException {
        StringBuilder text = new StringBuilder();
        EdnWriter.write(history, text);
        return text.toString();
    }
}
