package dev.orrery.scenarios.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * TLC checks exported transactions against {@code CheckedTransactions.tla}, a small specification of transaction commit.
 */
@Tag("long")
final class TransactionTraceTest {
    /** Servers crash and are cut off while transactions are prepared. */
    private static final String FAILURES_DURING_COMMITS = """
            name: failures-during-commits
            system: {name: %s}
            duration: 1500ms
            network: {latency: 1ms..5ms, loss: 1%%, duplicate: 1%%}
            workload: {name: list-append, clients: 4, rate: 60/s, keys: {count: 6}}
            faults:
              - kill: {target: {mode: one}, restart-after: 50ms}
                every: 300ms
              - partition: {target: {mode: one}}
                every: 400ms
                for: 200ms
            """;

    private static final long SEED = 2;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void exportedTransactionsOnServersSatisfyTheSpecificationOfCommit() throws Exception {
        assertAccepted("lock-db, nodes: 3, options: {lock-timeout: 100ms}");
    }

    @Test
    void eachCopyOfAKeyHasALockOfItsOwn() throws Exception {
        assertAccepted("lock-db, nodes: 3, options: {replicas: 2, lock-timeout: 100ms}");
    }

    @Test
    void exportedTransactionsWithTimestampsOnRaftGroupsSatisfyTheSpecificationOfCommit() throws Exception {
        assertAccepted("raft-txn, nodes: 6, options: {time: hybrid}");
    }

    @Test
    void commitAfterAPreparedServerHasAbortedViolatesTheSpecification() throws Exception {
        CheckedModule module = module();
        String system = "lock-db, nodes: 3, options: {mutant: D14, lock-timeout: 100ms}";
        List<String> steps = module.export(FAILURES_DURING_COMMITS.formatted(system), 10);
        int wrong = 0;
        while (!isCommitAfterAbort(steps, wrong)) {
            wrong++;
        }
        String verdict = module.check();
        assertTrue(verdict.startsWith("<<\"rejected\", " + (wrong + 1) + ", \"TMCommit\", "), verdict);
    }

    private void assertAccepted(String system) throws Exception {
        CheckedModule module = module();
        List<String> steps = module.export(FAILURES_DURING_COMMITS.formatted(system), SEED);
        assertTrue(steps.stream().anyMatch(step -> step.contains("\"aborted\"")), "no transaction was aborted");
        assertTrue(steps.size() > 50, () -> steps.size() + " steps");
        assertEquals("<<\"accepted\", " + steps.size() + ">>", module.check());
    }

    /** Returns whether a step is the decision to commit a transaction that has an aborted part. */
    private static boolean isCommitAfterAbort(List<String> steps, int place) {
        String step = steps.get(place);
        String transaction = step.replaceAll(".*( transaction \\|-> \\d+,).*", "$1");
        return step.contains("\"TMCommit\"")
                && steps.subList(0, place).stream()
                        .anyMatch(earlier -> earlier.contains(transaction) && earlier.contains("\"aborted\""));
    }

    private CheckedModule module() {
        return new CheckedModule(folder, "TransactionTrace", "CheckedTransactions");
    }
}
