package dev.orrery.sim.check.session;

import dev.orrery.sim.check.Witness;
import dev.orrery.sim.check.session.SessionOrderCheck.Violation;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.check.transaction.log.WriteTimes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The versions of multi-value registers, whose reads return all concurrent values (siblings). A history does not show which versions a write
 * replaced, but a write cannot replace a version that was written after it completed.
 */
final class SiblingVersions extends RegisterVersions {
    private final WriteTimes times;
    /** By session and write: the session's first read that returned it. */
    private final Map<List<Integer>, Integer> firstReads = new LinkedHashMap<>();

    SiblingVersions(TransactionLog log) {
        super(log, Witness.NONE);
        times = new WriteTimes(log);
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) == Kind.READ && isKnown(micro)) {
                for (int write : returned(micro).toArray()) {
                    firstReads.putIfAbsent(List.of(session(micro), write), micro);
                }
            }
        }
    }

    @Override
    boolean isKnown(int micro) {
        return log().isCommitted(log().transactionOf(micro)) && !isAmbiguous(log().keyOf(micro));
    }

    @Override
    IntStream returned(int read) {
        List<?> values =
                log().value(read) instanceof List<?> siblings ? siblings : Collections.singletonList(log().value(read));
        return values.stream()
                .mapToInt(value -> source(log().keyOf(read), TransactionLog.normalize(value)))
                .filter(write -> write != NONE);
    }

    @Override
    boolean misses(int read, int write, boolean overwritten) {
        return overwritten || lacks(read, write);
    }

    @Override
    String supersedes() {
        return "the read shows an older state";
    }

    /** Returns the first violation that siblings or real time show. {@link SessionOrderCheck} and {@link CausalOrder} find the others. */
    Optional<Violation> violation(SessionGuarantee guarantee) {
        Map<List<Object>, Integer> last = new LinkedHashMap<>();
        for (int micro = 0; micro < log().micros(); micro++) {
            if (!isKnown(micro)) {
                continue;
            }
            Kind earlier = guarantee == SessionGuarantee.READ_YOUR_WRITES ? Kind.WRITE : Kind.READ;
            int before = last.getOrDefault(List.of(session(micro), log().keyOf(micro), earlier), NONE);
            last.put(List.of(session(micro), log().keyOf(micro), log().kind(micro)), micro);
            Optional<Violation> found =
                    log().kind(micro) == Kind.READ ? violation(guarantee, before, micro) : Optional.empty();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Violation> violation(SessionGuarantee guarantee, int before, int read) {
        boolean isStale = before != NONE
                && switch (guarantee) {
                    case READ_YOUR_WRITES ->
                        lacks(read, before)
                                || (!has(read, before)
                                        && returned(read)
                                                .anyMatch(old -> wroteBefore(old, before) || readBefore(old, before)));
                    case MONOTONIC_READS ->
                        returned(before).anyMatch(seen -> lacks(read, seen))
                                || returned(read).anyMatch(old -> readBefore(old, before) && !has(before, old));
                    case MONOTONIC_WRITES, WRITES_FOLLOW_READS, CAUSAL -> false;
                };
        if (isStale) {
            return Optional.of(report("older-state", before, read, ", which is an older state"));
        }
        return returned(read)
                .filter(write -> returned(read)
                        .anyMatch(old -> guarantee == SessionGuarantee.MONOTONIC_WRITES
                                ? wroteBefore(old, write)
                                : guarantee == SessionGuarantee.WRITES_FOLLOW_READS && readBefore(old, write)))
                .mapToObj(write -> report(
                        "unreplaced-value",
                        write,
                        read,
                        ", so the write did not replace a value that its client already knew"))
                .findFirst();
    }

    /** Returns whether a read has neither a written value nor anything that can have replaced it. */
    private boolean lacks(int read, int write) {
        return log().value(write) != null
                && !has(read, write)
                && returned(read).noneMatch(other -> times.fitsBetween(log().value(other), write, read))
                && !times.fitsBetween(null, write, read);
    }

    private boolean has(int read, int write) {
        return returned(read).anyMatch(other -> other == write);
    }

    private boolean wroteBefore(int write, int micro) {
        return session(write) == session(micro) && write < micro;
    }

    private boolean readBefore(int write, int micro) {
        return firstReads.getOrDefault(List.of(session(micro), write), micro) < micro;
    }

    private int session(int micro) {
        return log().operation(log().transactionOf(micro)).process();
    }

    private Violation report(String kind, int first, int read, String conclusion) {
        return new Violation(
                kind,
                log().keyPrefix(log().keyOf(read)) + describe(first) + ", and then " + describe(read) + conclusion,
                List.of(log().transactionOf(read), log().transactionOf(first)));
    }

    private String describe(int micro) {
        return log().name(log().transactionOf(micro))
                + (log().kind(micro) == Kind.READ ? " read " : " wrote ")
                + ValueText.of(log().value(micro));
    }
}
