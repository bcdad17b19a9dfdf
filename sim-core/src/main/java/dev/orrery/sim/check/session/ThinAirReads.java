package dev.orrery.sim.check.session;

import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds reads of values that no write can have put there: none wrote them, only one that failed, or only the reader itself, and later
 * (ThinAirRead of Bouajjani et al., On verifying causal consistency, POPL 2017). No session guarantee allows them.
 */
final class ThinAirReads {
    private final TransactionLog log;

    /** By key and value: all writes, including those that failed. */
    private final List<Map<Object, List<Integer>>> writesOf = new ArrayList<>();

    ThinAirReads(TransactionLog log) {
        this.log = log;
        for (int key = 0; key < log.keys(); key++) {
            writesOf.add(new LinkedHashMap<>());
        }
        for (int micro = 0; micro < log.micros(); micro++) {
            Object value = log.value(micro);
            if (log.kind(micro) != Kind.READ && value != null) {
                writesOf.get(log.keyOf(micro))
                        .computeIfAbsent(value, first -> new ArrayList<>(1))
                        .add(micro);
            }
        }
    }

    /** The first read of such a value, if any. */
    Optional<SessionOrderCheck.Violation> violation() {
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) == Kind.READ && log.isCommitted(log.transactionOf(micro))) {
                for (Object value :
                        log.value(micro) instanceof List<?> list ? list : Collections.singletonList(log.value(micro))) {
                    Optional<SessionOrderCheck.Violation> found = violation(micro, TransactionLog.normalize(value));
                    if (found.isPresent()) {
                        return found;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<SessionOrderCheck.Violation> violation(int read, @Nullable Object value) {
        List<Integer> writes =
                value == null ? List.of() : writesOf.get(log.keyOf(read)).getOrDefault(value, List.of());
        if (value == null || writes.stream().anyMatch(write -> canSee(read, write))) {
            return Optional.empty();
        }
        int reader = log.transactionOf(read);
        String found = log.keyPrefix(log.keyOf(read)) + log.name(reader) + " read " + ValueText.of(value);
        if (writes.isEmpty()) {
            return Optional.of(new SessionOrderCheck.Violation(
                    "garbage-read", found + ", which no operation wrote", List.of(reader)));
        }
        int writer = log.transactionOf(writes.get(0));
        return Optional.of(new SessionOrderCheck.Violation(
                log.hasFailed(writer) ? "aborted-read" : "future-read",
                found
                        + (log.hasFailed(writer)
                                ? ", which only " + log.name(writer) + " wrote, and that operation failed"
                                : ", which its client did not write until later"),
                writer == reader ? List.of(reader) : List.of(reader, writer)));
    }

    /** Whether the write may have taken effect before the read, as far as their sessions show. */
    private boolean canSee(int read, int write) {
        int reader = log.transactionOf(read);
        int writer = log.transactionOf(write);
        return !log.hasFailed(writer) && (write < read || log.sessionOf(writer) != log.sessionOf(reader));
    }
}
