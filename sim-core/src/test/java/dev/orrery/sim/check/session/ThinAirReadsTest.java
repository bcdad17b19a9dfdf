package dev.orrery.sim.check.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reads of values that no write can have put there, and causal consistency by its definition. */
final class ThinAirReadsTest extends Sessions {
    private static final String ALL =
            "read-your-writes, monotonic-reads, monotonic-writes, writes-follow-reads, causal";
    private static final int HISTORIES = 3000;
    private static final int OPERATIONS = 6;

    @Test
    void noGuaranteeAllowsAValueThatNoOperationWrote() {
        write(0, "x", 1);
        read(1, "x", 7);

        assertEquals(ALL, broken());
        assertEquals("key x: operation 1 of client 1 read 7, which no operation wrote", causalMessage());
    }

    @Test
    void noGuaranteeAllowsAValueWhoseWriteFailed() {
        history.fail(invoke(0, "write", "x", 1), "refused", now());
        read(1, "x", 1);

        assertEquals(ALL, broken());
        assertEquals(
                "key x: operation 1 of client 1 read 1, which only operation 0 of client 0 wrote, and that operation failed",
                causalMessage());
    }

    @Test
    void noGuaranteeAllowsAValueThatTheReaderWritesLater() {
        txn(0, List.of(micro("r", "x", 1), micro("w", "x", 1)));

        assertEquals(ALL, broken());
        assertEquals(
                "key x: operation 0 of client 0 read 1, which its client did not write until later", causalMessage());
    }

    @Test
    void noGuaranteeAllowsAnElementThatNoOperationAppended() {
        append(0, "x", 1);
        list(1, "x", 1, 7);

        assertEquals(ALL, broken());
    }

    @Test
    void causalAgreesWithItsDefinition() {
        int kept = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            History random = random(new Random(seed * 104729));
            boolean isCausal = isCausal(
                            random.operations().stream()
                                    .filter(operation -> operation.outcome() != Operation.Outcome.FAIL)
                                    .toList(),
                            new ArrayList<>())
                    // SessionOracleTest compares the four implied guarantees with their definitions.
                    && Arrays.stream(SessionGuarantee.values())
                            .allMatch(implied -> implied == SessionGuarantee.CAUSAL
                                    || SessionCheck.of(implied).check(random).outcome() != Outcome.FAIL);
            assertEquals(
                    isCausal ? Outcome.PASS : Outcome.FAIL,
                    SessionCheck.of(SessionGuarantee.CAUSAL).check(random).outcome(),
                    "seed " + seed + ": " + random.operations());
            kept += isCausal ? 1 : 0;
        }
        assertTrue(kept > HISTORIES / 10 && kept < HISTORIES * 9 / 10, kept + " are causal");
    }

    /** Each value is written once; some writes fail, and reads return any value, or one that is never written. */
    private static History random(Random random) {
        History history = new History();
        List<Long> values = new ArrayList<>(List.of(1L, 2L, 3L, 4L, 5L, 6L));
        history.ok(history.invoke(3, "read", "z", null, 0, 0), null, 0);
        for (int i = 1; i < OPERATIONS; i++) {
            String key = random.nextInt(4) == 0 ? "y" : "x";
            int process = random.nextInt(3);
            if (random.nextInt(2) == 0) {
                int write = history.invoke(process, "write", key, values.remove(0), 0, 0);
                if (random.nextInt(8) == 0) {
                    history.fail(write, "refused", 0);
                } else {
                    history.ok(write, null, 0);
                }
            } else {
                long value = random.nextInt(4);
                history.ok(history.invoke(process, "read", key, null, 0, 0), value == 0 ? null : value, 0);
            }
        }
        return history;
    }

    /**
     * Whether there is a write for each read such that the sessions and these pairs are a partial order, and some order of the
     * operations before each read gives its answer.
     *
     * @param sources the position of the write that each read saw; -1 for other operations and reads of nothing
     */
    private static boolean isCausal(List<Operation> operations, List<Integer> sources) {
        int next = sources.size();
        if (next == operations.size()) {
            return isExplained(operations, sources);
        }
        Operation read = operations.get(next);
        boolean needsWrite = read.f().equals("read") && read.output() != null;
        for (int source = needsWrite ? 0 : -1; source < (needsWrite ? operations.size() : 0); source++) {
            if (source < 0 || isWriteOf(operations.get(source), read)) {
                sources.add(source);
                boolean found = isCausal(operations, sources);
                sources.remove(sources.size() - 1);
                if (found) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isWriteOf(Operation write, Operation read) {
        return write.f().equals("write")
                && Objects.equals(write.key(), read.key())
                && Objects.equals(write.input(), read.output());
    }

    private static boolean isExplained(List<Operation> operations, List<Integer> sources) {
        int count = operations.size();
        boolean[][] before = new boolean[count][count];
        for (int i = 0; i < count; i++) {
            for (int j = 0; j < count; j++) {
                before[i][j] = (i < j
                                && operations.get(i).process()
                                        == operations.get(j).process())
                        || sources.get(j) == i;
            }
        }
        for (int by = 0; by < count; by++) {
            for (int i = 0; i < count; i++) {
                for (int j = 0; j < count; j++) {
                    before[i][j] |= before[i][by] && before[by][j];
                }
            }
        }
        for (int read = 0; read < count; read++) {
            if (before[read][read]
                    || (operations.get(read).f().equals("read")
                            && !hasOrder(operations, before, read, new ArrayList<>()))) {
                return false;
            }
        }
        return true;
    }

    /** Whether an order of the causal past of a read ends with the value that it returned. */
    private static boolean hasOrder(List<Operation> operations, boolean[][] before, int read, List<Integer> placed) {
        boolean isComplete = true;
        for (int next = 0; next < operations.size(); next++) {
            if (!before[next][read] || placed.contains(next)) {
                continue;
            }
            isComplete = false;
            int candidate = next;
            boolean isNext = placed.containsAll(IntStream.range(0, operations.size())
                    .filter(other -> before[other][candidate])
                    .boxed()
                    .toList());
            if (isNext) {
                placed.add(next);
                boolean found = hasOrder(operations, before, read, placed);
                placed.remove(placed.size() - 1);
                if (found) {
                    return true;
                }
            }
        }
        Object value = null;
        for (int each : placed) {
            Operation write = operations.get(each);
            boolean changes = write.f().equals("write")
                    && Objects.equals(write.key(), operations.get(read).key());
            value = changes ? write.input() : value;
        }
        return isComplete && Objects.equals(value, operations.get(read).output());
    }

    private String causalMessage() {
        return SessionCheck.of(SessionGuarantee.CAUSAL).check(history).message();
    }
}
