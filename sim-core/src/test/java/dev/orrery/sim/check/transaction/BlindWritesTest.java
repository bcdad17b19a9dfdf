package dev.orrery.sim.check.transaction;

import static dev.orrery.sim.check.transaction.HistoryBuilder.read;
import static dev.orrery.sim.check.transaction.HistoryBuilder.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.check.transaction.log.MicroOperation;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Blind writes: the order of two writes to a register that neither transaction had read follows from reads alone, if at all. */
final class BlindWritesTest {
    /** Either value of x, and either value of y, may have been the first, but each combination closes a cycle. */
    private static final List<MicroOperation[]> CONTRADICTION = List.of(
            new MicroOperation[] {write("x", 1), write("a", 1)},
            new MicroOperation[] {write("x", 2), write("b", 1)},
            new MicroOperation[] {write("y", 1), write("c", 1)},
            new MicroOperation[] {write("y", 2), write("d", 1)},
            new MicroOperation[] {read("x", 1), read("c", 1), read("d", 1)},
            new MicroOperation[] {read("x", 2), read("c", 1), read("d", 1)},
            new MicroOperation[] {read("y", 1), read("a", 1), read("b", 1)},
            new MicroOperation[] {read("y", 2), read("a", 1), read("b", 1)});

    @Test
    void readOfOneKeyFromEachOfTwoWritersIsAnAnomalyInEitherOrderOfWrites() throws Exception {
        TransactionAnalysis found = concurrent(
                new MicroOperation[] {write("x", 1), write("y", 1)},
                new MicroOperation[] {write("x", 2), write("y", 2)},
                new MicroOperation[] {read("x", 1), read("y", 2)});

        assertEquals("G-single-item", found.countsInWords());
        assertEquals(List.of("strong-read-committed"), strongest(found));
    }

    @Test
    void readOfAnOlderAndANewerVersionIsReadSkew() throws Exception {
        TransactionAnalysis found = concurrent(
                new MicroOperation[] {write("x", 1)},
                new MicroOperation[] {read("x", 1), write("y", 1)},
                new MicroOperation[] {read("y", 1), write("x", 2), write("z", 1)},
                new MicroOperation[] {read("z", 1), read("x", 1)});

        assertEquals("G-single-item", found.countsInWords());
        assertEquals("""
                read skew: operation 3 read z as 1, which operation 2 wrote, yet operation 3 read x as 1, and operation 2 \
                can only have written 2 later
                  T1 is operation 3 of client 3: r z 1, r x 1
                  T2 is operation 2 of client 2: r y 1, w x 2, w z 1
                  also involved: T3 is operation 0 of client 0: w x 1
                  T1 < T2, because T1 read x as 1, and T2 can only have written 2 later, since it comes after T3, which \
                wrote that value
                  however, T2 < T1, because T1 read z as 1, which T2 wrote: a contradiction!""", found.findings().get(0).message());
    }

    @Test
    void messageNamesTheReaderThatProvesTheOrderOfWrites() throws Exception {
        TransactionAnalysis found = concurrent(
                new MicroOperation[] {write("x", 1), write("a", 1)},
                new MicroOperation[] {write("x", 2), write("b", 2)},
                new MicroOperation[] {read("x", 1), read("b", 2)},
                new MicroOperation[] {read("x", 2), read("a", 1)});

        assertEquals("""
                read skew: operation 3 read a as 1, which operation 0 wrote, yet operation 3 read x as 2, and operation 0 \
                can only have written 1 later
                  T1 is operation 3 of client 3: r x 2, r a 1
                  T2 is operation 0 of client 0: w x 1, w a 1
                  also involved: T3 is operation 2 of client 2: r x 1, r b 2
                  T1 < T2, because T1 read x as 2, and T2 can only have written 1 later, since T3, which comes after \
                both writes, read that value
                  however, T2 < T1, because T1 read a as 1, which T2 wrote: a contradiction!""", found.findings().get(0).message());
        assertEquals(List.of(3, 0, 2), found.findings().get(0).operations());
    }

    @Test
    void messageNamesASingleReaderThatProvesBothOrders() throws Exception {
        TransactionAnalysis found = concurrent(
                new MicroOperation[] {write("x", 1), write("y", 1)},
                new MicroOperation[] {write("x", 2), write("y", 2)},
                new MicroOperation[] {read("x", 1), read("y", 2)});

        String message = found.findings().get(0).message();
        assertTrue(message.contains("also involved: T3 is operation 2 of client 2: r x 1, r y 2"), message);
        assertTrue(
                message.contains("T2 can only have written 2 to it later, since T3, which comes after both"), message);
    }

    @Test
    void messageDistinguishesTriedFromForcedOrders() throws Exception {
        String message = concurrent(CONTRADICTION.toArray(MicroOperation[][]::new))
                .findings()
                .get(0)
                .message();

        assertTrue(message.contains("T2 wrote 2 later, or else there is another contradiction"), message);
        assertFalse(message.contains("can only have written"), message);
    }

    @Test
    void readsOfSingleKeysAllowEitherOrderOfWrites() throws Exception {
        TransactionAnalysis found = concurrent(
                new MicroOperation[] {write("x", 1)},
                new MicroOperation[] {write("x", 2)},
                new MicroOperation[] {read("x", 1)},
                new MicroOperation[] {read("x", 2)});

        assertEquals("nothing", found.countsInWords());
    }

    @Test
    void snapshotIsolationAllowsWriteSkewBetweenBlindWriters() throws Exception {
        TransactionAnalysis found = concurrent(
                new MicroOperation[] {write("x", 1), write("y", 1)},
                new MicroOperation[] {read("x", 1), write("y", 2)},
                new MicroOperation[] {read("y", 1), write("x", 2)});

        assertEquals("G2-item", found.countsInWords());
        assertEquals(List.of("strong-snapshot-isolation"), strongest(found));
    }

    @Test
    void untimedHistoryHasNoRealTimeOrder() throws Exception {
        History history = History.untimed();
        append(history, 0, read("x", 1));
        append(history, 1, write("x", 1));

        TransactionAnalysis found = TransactionAnalysis.of(TransactionModel.RW_REGISTER, history);

        assertEquals("nothing", found.countsInWords());
        assertEquals(List.of("strong-session-serializable"), strongest(found));
    }

    @Test
    void unreadWritesDoNotHideAViolation() throws Exception {
        List<MicroOperation[]> transactions = new ArrayList<>();
        for (int key = 0; key < 3; key++) {
            transactions.add(new MicroOperation[] {write("k" + key, 1)});
            transactions.add(new MicroOperation[] {write("k" + key, 2)});
        }
        transactions.addAll(CONTRADICTION);

        assertEquals(
                List.of("strong-read-committed"), strongest(concurrent(transactions.toArray(MicroOperation[][]::new))));
    }

    @Test
    void spentBudgetMakesALevelInconclusive() {
        List<MicroOperation[]> transactions = new ArrayList<>();
        for (int key = 0; key < 8; key++) {
            for (int value = 1; value <= 2; value++) {
                transactions.add(new MicroOperation[] {write("k" + key, value)});
                transactions.add(new MicroOperation[] {read("k" + key, value)});
            }
        }
        transactions.addAll(CONTRADICTION);
        History history = history(transactions.toArray(MicroOperation[][]::new));

        assertEquals(Outcome.INCONCLUSIVE, outcome("serializable", history, 100));
        assertEquals(Outcome.INCONCLUSIVE, outcome("repeatable-read", history, 100));
        assertEquals(Outcome.INCONCLUSIVE, outcome("strong-snapshot-isolation", history, 100));
        assertEquals(Outcome.PASS, outcome("strong-read-committed", history, 100));
        assertEquals(Outcome.FAIL, outcome("serializable", history));
        assertEquals(Outcome.FAIL, outcome("strong-snapshot-isolation", history));
    }

    @Test
    void strictSerializabilityOfAnUntimedHistoryIsInconclusive() {
        History history = History.untimed();
        append(history, 0, write("x", 1));
        append(history, 1, read("x", 1));

        assertEquals(Outcome.PASS, outcome("strong-session-serializable", history));
        assertEquals(Outcome.INCONCLUSIVE, outcome("strict-serializable", history));
    }

    @Test
    void messageOfASpentBudgetSaysHowToRaiseIt() {
        String message = TransactionCheck.of(
                        TransactionModel.RW_REGISTER,
                        IsolationLevel.named("serializable").orElseThrow())
                .within(new SearchBudget(10, 1 << 20, "--budget 100", "-Xmx2g"))
                .check(history(CONTRADICTION.toArray(MicroOperation[][]::new)))
                .message();

        assertTrue(
                message.contains("exhausted its budget of 10 steps or 1 MB. A larger step budget may give a"
                        + " verdict: --budget 100. More memory may give a verdict: -Xmx2g"),
                message);
    }

    @Test
    void historyInTheOrderOfItsResponsesNeedsNoSearch() {
        for (int seed = 1; seed <= 10; seed++) {
            assertEquals(Outcome.PASS, outcome("strict-serializable", burst(seed, 0, -1), 1), "seed " + seed);
        }
    }

    @Test
    void contradictionBehindAForcedOrderNeverPasses() {
        List<MicroOperation[]> transactions = new ArrayList<>(CONTRADICTION);
        transactions.add(new MicroOperation[] {write("p", 1), write("q", 1)});
        transactions.add(new MicroOperation[] {read("q", 1), write("p", 2)});
        transactions.add(new MicroOperation[] {read("p", 1)});
        History history = history(transactions.toArray(MicroOperation[][]::new));
        for (String level : List.of("serializable", "snapshot-isolation")) {
            assertEquals(Outcome.FAIL, outcome(level, history));
            for (int steps = 1; steps < 500; steps++) {
                assertNotEquals(Outcome.PASS, outcome(level, history, steps), level + ", " + steps + " steps");
            }
        }
    }

    @Test
    void smallerBudgetNeverGivesTheOppositeVerdict() {
        for (int seed = 1; seed <= 12; seed++) {
            History history = burst(seed, 20, seed % 3 == 0 ? -1 : 30);
            for (String level : List.of("strict-serializable", "snapshot-isolation")) {
                Outcome right = outcome(level, history);
                for (long steps = 4_000; steps < 60_000; steps += steps / 2) {
                    Outcome found = outcome(level, history, steps);
                    assertTrue(
                            found == right || found == Outcome.INCONCLUSIVE, "seed " + seed + ", " + steps + " steps");
                }
            }
        }
    }

    /**
     * Returns a serial execution of 60 transactions that were all invoked beforehand, in a random order.
     *
     * @param overtaken the maximum number of responses that a later response overtakes
     * @param stale the transaction that reads the value before the current value; -1 for none
     */
    private static History burst(int seed, int overtaken, int stale) {
        RandomStream random = new RandomStream(seed);
        Integer[][] values = new Integer[2][3];
        List<MicroOperation[]> transactions = new ArrayList<>();
        List<Integer> invoked = new ArrayList<>();
        List<Integer> completed = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            int from = random.below(3);
            int to = random.below(3);
            transactions.add(new MicroOperation[] {read(from, values[i == stale ? 1 : 0][from]), write(to, i)});
            values[1][to] = values[0][to];
            values[0][to] = i;
            invoked.add(random.below(i + 1), i);
            completed.add(i - random.below(Math.min(i, overtaken) + 1), i);
        }
        HistoryBuilder history = new HistoryBuilder();
        invoked.forEach(i -> history.begin(i, transactions.get(i)));
        completed.forEach(i -> history.commit(i, transactions.get(i)));
        return history.history();
    }

    private static Outcome outcome(String level, History history) {
        return outcome(level, history, 100_000_000);
    }

    private static Outcome outcome(String level, History history, long steps) {
        return TransactionCheck.of(
                        TransactionModel.RW_REGISTER,
                        IsolationLevel.named(level).orElseThrow())
                .within(new SearchBudget(steps, 1 << 20, "", ""))
                .check(history)
                .outcome();
    }

    private static void append(History history, int process, MicroOperation micro) {
        List<Object> parts = List.of(Arrays.asList(new Keyword(micro.kind().text()), micro.key(), micro.value()));
        history.ok(history.invoke(process, "txn", null, parts, 0, 0), parts, 0);
    }

    private static List<String> strongest(TransactionAnalysis found) {
        return found.strongestLevels().stream().map(IsolationLevel::name).toList();
    }

    /** Analyzes transactions that all begin before the first one ends. */
    private static TransactionAnalysis concurrent(MicroOperation[]... transactions) throws Exception {
        return TransactionAnalysis.of(TransactionModel.RW_REGISTER, history(transactions));
    }

    private static History history(MicroOperation[]... transactions) {
        HistoryBuilder history = new HistoryBuilder();
        for (int process = 0; process < transactions.length; process++) {
            history.begin(process, transactions[process]);
        }
        for (int process = 0; process < transactions.length; process++) {
            history.commit(process, transactions[process]);
        }
        return history.history();
    }
}
