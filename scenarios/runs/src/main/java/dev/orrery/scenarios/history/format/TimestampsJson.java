package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads committed transactions with the timestamps that the database gave them, as dbcdc-runner records them. The timestamps order the
 * transactions of a session. They are no times of the clients, so the order between sessions is unknown.
 *
 * <pre>{@code
 * [{"sid":1,"tid":7,"sts":{"p":100,"l":0},"cts":{"p":105,"l":2},"ops":[{"t":"w","k":8,"v":1},{"t":"r","k":9}]}]
 * }</pre>
 */
final class TimestampsJson {
    private static final Pattern BEGIN = Pattern.compile("\\s*\\[\\s*\\{\\s*\"(cts|sts|ops|sid|tid)\"\\s*:");

    private TimestampsJson() {}

    private record Transaction(Object session, long physical, long logical, List<ReadOrWrite> parts) {}

    static boolean recognizes(String text) {
        return BEGIN.matcher(text).lookingAt();
    }

    static History read(HistoryText source) throws UnreadableHistoryException {
        List<Transaction> transactions = new ArrayList<>();
        for (Object json : JsonEvents.document(source) instanceof List<?> all ? all : List.of()) {
            Transaction transaction = transaction(json);
            if (transaction == null) {
                throw source.error(
                        0,
                        "transaction " + transactions.size()
                                + " is not of the form {\"sid\":1,\"sts\":{\"p\":100,\"l\":0},\"ops\":[{\"t\":\"w\",\"k\":8,\"v\":1}]}");
            }
            transactions.add(transaction);
        }
        transactions.sort(Comparator.comparingLong(Transaction::physical).thenComparingLong(Transaction::logical));
        Map<Object, Integer> sessions = new LinkedHashMap<>();
        SessionHistory history = new SessionHistory();
        for (Transaction transaction : transactions) {
            int session = sessions.computeIfAbsent(transaction.session(), unused -> sessions.size());
            history.add(session, true, transaction.parts());
        }
        return history.history();
    }

    /** Returns a transaction; null if a field is missing. */
    private static @Nullable Transaction transaction(@Nullable Object json) {
        if (!(json instanceof Map<?, ?> fields)
                || !(fields.get("sts") instanceof Map<?, ?> start)
                || !(start.get("p") instanceof Long physical)
                || !(start.get("l") instanceof Long logical)
                || !(fields.get("ops") instanceof List<?> operations)) {
            return null;
        }
        Object session = fields.get("sid");
        List<ReadOrWrite> parts = new ArrayList<>();
        for (Object operation : operations) {
            if (!(operation instanceof Map<?, ?> part)
                    || part.get("k") == null
                    || !List.of("r", "w").contains(String.valueOf(part.get("t")))) {
                return null;
            }
            parts.add(new ReadOrWrite("w".equals(part.get("t")), part.get("k"), part.get("v")));
        }
        return session == null ? null : new Transaction(session, physical, logical, parts);
    }
}
