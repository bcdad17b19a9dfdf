package dev.orrery.scenarios.history.format;

import dev.orrery.scenarios.history.format.SessionHistory.Transaction;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes transactions in the format of PolySI, Plume and IsoVista: one line per read or write with key,
 * value, session and transaction, all of them integers. The initial value is 0, whether or not a first transaction
 * writes it to all keys; every other value is written to a key once. Transaction -1 was aborted, all others were
 * committed. There are no times: the transactions of a session are in order; the order between sessions is unknown.
 *
 * <pre>
 * w(1,7,0,0)
 * r(1,7,1,1)
 * r(2,0,1,1)
 * </pre>
 */
final class PolysiText {
    private static final Pattern LINE =
            Pattern.compile("\\s*([rw])\\(\\s*(\\d+)\\s*,\\s*(-?\\d+)\\s*,\\s*(\\d+)\\s*,\\s*(-1|\\d+)\\s*\\)\\s*");
    private static final long ABORTED = -1;

    private PolysiText() {}

    static boolean recognizes(String text) {
        return text.lines().filter(line -> !line.isBlank()).findFirst().stream()
                .anyMatch(line -> LINE.matcher(line).matches());
    }

    static History read(HistoryText text) throws UnreadableHistoryException {
        Map<List<Long>, Transaction> transactions = new LinkedHashMap<>();
        TextLines.forEach(text, (line, place) -> {
            Matcher part = LINE.matcher(line);
            if (!part.matches()) {
                throw text.error(place, "expected r(key,value,session,txn) or w(key,value,session,txn)");
            }
            add(part, place, text, transactions);
        });
        History history = History.untimed();
        for (Transaction transaction : transactions.values()) {
            if (!transaction.parts().isEmpty()) {
                ReadOrWrite.append(history, transaction.session(), transaction.committed(), transaction.parts());
            }
        }
        return history;
    }

    private static void add(Matcher line, int place, HistoryText source, Map<List<Long>, Transaction> transactions)
            throws UnreadableHistoryException {
        boolean write = line.group(1).equals("w");
        try {
            long value = Long.parseLong(line.group(3));
            int session = Integer.parseInt(line.group(4));
            long number = Long.parseLong(line.group(5));
            boolean committed = number != ABORTED;
            // Aborted transactions have no numbers of their own; each line counts as one transaction.
            List<Long> id = List.of((long) session, number, committed ? 0L : transactions.size());
            List<ReadOrWrite> parts = transactions
                    .computeIfAbsent(id, unused -> new Transaction(session, committed, new ArrayList<>()))
                    .parts();
            if (write && value == 0) {
                if (transactions.size() > 1 || !parts.isEmpty()) {
                    throw source.error(
                            place,
                            "0 is the initial value: only the first transaction may write it, without other writes");
                }
            } else {
                parts.add(new ReadOrWrite(write, Long.valueOf(line.group(2)), value == 0 ? null : value));
            }
        } catch (NumberFormatException tooLarge) {
            throw source.error(place, "a number is too large");
        }
    }

    static void write(History history, Appendable out) throws IOException, UnwritableHistoryException {
        Map<Operation, List<ReadOrWrite>> transactions = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            transactions.put(operation, parts(operation));
        }
        removeWithoutEffect(transactions);
        requireUniqueWrites(transactions);
        Set<Object> keys = new LinkedHashSet<>();
        Set<Object> values = new LinkedHashSet<>();
        transactions
                .values()
                .forEach(parts -> parts.forEach(part -> {
                    keys.add(Objects.requireNonNullElse(part.key(), 0L));
                    if (part.value() != null) {
                        values.add(part.value());
                    }
                }));
        ValueNumbering keyNumbers = ValueNumbering.of(keys, 0, Long.MAX_VALUE);
        ValueNumbering valueNumbers = ValueNumbering.of(values, 1, Long.MAX_VALUE);
        for (Map.Entry<Operation, List<ReadOrWrite>> transaction : transactions.entrySet()) {
            for (ReadOrWrite part : transaction.getValue()) {
                out.append(part.write() ? "w(" : "r(")
                        .append(Long.toString(keyNumbers.of(Objects.requireNonNullElse(part.key(), 0L))))
                        .append(',')
                        .append(part.value() == null ? "0" : Long.toString(valueNumbers.of(part.value())))
                        .append(',')
                        .append(Integer.toString(transaction.getKey().process()))
                        .append(',')
                        .append(Integer.toString(transaction.getKey().index()))
                        .append(")\n");
            }
        }
    }

    private static List<ReadOrWrite> parts(Operation operation) throws UnwritableHistoryException {
        boolean answered = operation.outcome() == Outcome.OK;
        return switch (operation.f()) {
            case "read" -> List.of(new ReadOrWrite(false, operation.key(), operation.output()));
            case "write" -> List.of(new ReadOrWrite(true, operation.key(), operation.input()));
            case ReadOrWrite.TRANSACTION ->
                partsOfTransaction(operation, answered ? operation.output() : operation.input());
            default -> throw unwritable(operation, operation.f());
        };
    }

    private static List<ReadOrWrite> partsOfTransaction(Operation operation, @Nullable Object words)
            throws UnwritableHistoryException {
        List<ReadOrWrite> parts = new ArrayList<>();
        for (Object part : words instanceof List<?> list ? list : List.of()) {
            parts.add(part(operation, part));
        }
        return parts;
    }

    private static ReadOrWrite part(Operation operation, @Nullable Object part) throws UnwritableHistoryException {
        if (part instanceof List<?> words && words.size() == 3) {
            if (ReadOrWrite.READ.equals(words.get(0)) && !(words.get(2) instanceof List)) {
                return new ReadOrWrite(false, operation.keyOf(words), words.get(2));
            }
            if (ReadOrWrite.WRITE.equals(words.get(0)) && words.get(2) != null) {
                return new ReadOrWrite(true, operation.keyOf(words), words.get(2));
            }
        }
        throw unwritable(operation, String.valueOf(part));
    }

    private static UnwritableHistoryException unwritable(Operation operation, String unsupported) {
        return new UnwritableHistoryException("polysi-text supports only reads and writes of registers, not "
                + unsupported + " in operation " + operation.index());
    }

    /**
     * Removes failed transactions, and those with an unknown outcome whose writes were never read. The remaining ones
     * with an unknown outcome keep only their writes.
     */
    private static void removeWithoutEffect(Map<Operation, List<ReadOrWrite>> transactions) {
        Set<List<@Nullable Object>> read = new LinkedHashSet<>();
        transactions.forEach((operation, parts) -> {
            if (operation.outcome() == Outcome.OK) {
                parts.stream().filter(part -> !part.write()).forEach(part -> read.add(versionOf(part)));
            }
        });
        transactions.entrySet().removeIf(transaction -> switch (transaction
                .getKey()
                .outcome()) {
            case OK -> false;
            case FAIL -> true;
            case INFO, OPEN ->
                transaction.getValue().stream().noneMatch(part -> part.write() && read.contains(versionOf(part)));
        });
        transactions.replaceAll((operation, parts) -> operation.outcome() == Outcome.OK
                ? parts
                : parts.stream().filter(ReadOrWrite::write).toList());
    }

    private static void requireUniqueWrites(Map<Operation, List<ReadOrWrite>> transactions)
            throws UnwritableHistoryException {
        Set<List<@Nullable Object>> written = new LinkedHashSet<>();
        for (List<ReadOrWrite> parts : transactions.values()) {
            for (ReadOrWrite part : parts) {
                if (part.write() && !written.add(versionOf(part))) {
                    throw new UnwritableHistoryException("polysi-text requires unique values for each key, but "
                            + part.value() + " is written to " + part.key() + " twice");
                }
            }
        }
    }

    private static List<@Nullable Object> versionOf(ReadOrWrite part) {
        return Arrays.asList(part.key(), part.value());
    }
}
