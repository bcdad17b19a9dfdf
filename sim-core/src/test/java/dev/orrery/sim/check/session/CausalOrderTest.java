package dev.orrery.sim.check.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.Witness;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import org.junit.jupiter.api.Test;

/** The causal order of many sessions, with little memory. */
final class CausalOrderTest extends Sessions {
    private static final int SESSIONS = 200;

    @Test
    void longCausalChainFitsIntoLittleMemory() throws MalformedTransaction {
        relay();
        read(SESSIONS, "y" + (SESSIONS - 1), 1);
        read(SESSIONS, "y0", null);
        CausalOrder causality = causality(200_000);

        assertTrue(causality.violation().isPresent());
        assertNull(causality.doubt());
    }

    @Test
    void exceededMemoryIsReported() throws MalformedTransaction {
        relay();
        CausalOrder causality = causality(2_000);

        assertTrue(causality.violation().isEmpty());
        assertEquals(
                "the causal order of 400 operations in 200 sessions needs more than 0 MB. Check a"
                        + " shorter history, or one with fewer clients",
                causality.doubt());
    }

    @Test
    void violationBeforeTheMemoryIsExceededIsFound() throws MalformedTransaction {
        write(0, "x", 1);
        read(1, "x", 1);
        read(1, "x", null);
        relay();
        CausalOrder causality = causality(2_000);

        assertTrue(causality.violation().isPresent());
    }

    /** Each session reads the write of the one before it, and then writes. */
    private void relay() {
        for (int session = 0; session < SESSIONS; session++) {
            read(session, "y" + Math.max(0, session - 1), session == 0 ? null : 1);
            write(session, "y" + session, 1);
        }
    }

    private CausalOrder causality(long mostBytes) throws MalformedTransaction {
        return new CausalOrder(new RegisterVersions(TransactionLog.of(history), Witness.NONE), mostBytes);
    }
}
