package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds a history from sessions of transactions: those of a session are in order; the order between sessions is unknown. A key has no value
 * before any write. A read of 0 found none either, if no transaction writes 0 to the key.
 */
final class SessionHistory {
    private final List<Transaction> transactions = new ArrayList<>();
    private final Set<@Nullable Object> keysWithWrittenZero = new LinkedHashSet<>();

    record Transaction(int session, boolean committed, List<ReadOrWrite> parts) {}

    /** Adds the next transaction of a session. */
    void add(int session, boolean committed, List<ReadOrWrite> parts) {
        transactions.add(new Transaction(session, committed, List.copyOf(parts)));
        for (ReadOrWrite part : parts) {
            if (part.write() && Long.valueOf(0).equals(part.value())) {
                keysWithWrittenZero.add(part.key());
            }
        }
    }

    /** Returns the history of all transactions. */
    History history() {
        History history = History.untimed();
        for (Transaction transaction : transactions) {
            List<ReadOrWrite> parts =
                    transaction.parts().stream().map(this::withoutInitialZero).toList();
            ReadOrWrite.append(history, transaction.session(), transaction.committed(), parts);
        }
        return history;
    }

    private ReadOrWrite withoutInitialZero(ReadOrWrite part) {
        boolean initial =
                !part.write() && Long.valueOf(0).equals(part.value()) && !keysWithWrittenZero.contains(part.key());
        return initial ? new ReadOrWrite(false, part.key(), null) : part;
    }
}
