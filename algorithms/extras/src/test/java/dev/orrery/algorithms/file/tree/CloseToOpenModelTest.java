package dev.orrery.algorithms.file.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import org.junit.jupiter.api.Test;

final class CloseToOpenModelTest {
    private static final String WRITTEN_BY_0 = """
            {:process 0, :type :invoke, :f :create, :value "/log"}
            {:process 0, :type :ok, :f :create, :value nil}
            {:process 0, :type :invoke, :f :open, :value "/log"}
            {:process 0, :type :ok, :f :open, :value 1}
            {:process 0, :type :invoke, :f :pwrite, :value [1 0 "abc"]}
            {:process 0, :type :ok, :f :pwrite, :value nil}
            """;

    /** Returns the verdict on a history of operations without overlap, each as {@code process f value answer}. */
    private static Outcome check(String... operations) throws UnreadableHistoryException {
        StringBuilder edn = new StringBuilder(WRITTEN_BY_0);
        for (String operation : operations) {
            String[] words = operation.split(" / ", -1);
            edn.append("{:process %s, :type :invoke, :f :%s, :value %s}%n".formatted(words[0], words[1], words[2]));
            edn.append("{:process %s, :type :ok, :f :%s, :value %s}%n".formatted(words[0], words[1], words[3]));
        }
        return new LinearizabilityCheck(new CloseToOpenModel(), 100_000)
                .check(EdnReader.read(edn.toString()))
                .outcome();
    }

    @Test
    void othersSeeChangesAfterTheFsyncAndNotBefore() throws UnreadableHistoryException {
        assertEquals(
                Outcome.PASS,
                check("1 / read / \"/log\" / \"\"", "0 / fsync / 1 / nil", "1 / read / \"/log\" / \"abc\""));
        assertEquals(Outcome.FAIL, check("1 / read / \"/log\" / \"abc\""));
    }

    @Test
    void writerSeesItsOwnChangesAtOnce() throws UnreadableHistoryException {
        assertEquals(Outcome.PASS, check("0 / pread / [1 1 9] / \"bc\""));
        assertEquals(Outcome.FAIL, check("0 / pread / [1 1 9] / \"\""));
    }

    @Test
    void writerWhoseFileWasOpenedByAnotherOneMustBeRefused() throws UnreadableHistoryException {
        assertEquals(Outcome.PASS, check("1 / open / \"/log\" / 2", "0 / close / 1 / :estale"));
        assertEquals(Outcome.FAIL, check("1 / open / \"/log\" / 2", "0 / close / 1 / nil"));
    }

    @Test
    void openIsOnlyRefusedAsBusyWhileThereIsAWriter() throws UnreadableHistoryException {
        assertEquals(Outcome.PASS, check("1 / open / \"/log\" / :ebusy"));
        assertEquals(Outcome.FAIL, check("0 / close / 1 / nil", "1 / open / \"/log\" / :ebusy"));
    }
}
