package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.history.KeyRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The parsed steps of a {@link Script}: by client, from 0, its transactions in order. */
record ScriptLines(Map<Integer, List<Transaction>> byClient) {
    private static final String FORMS = "begin, r KEY, rp FROM TO, w KEY NUMBER, append KEY NUMBER, commit or abort";

    /**
     * A transaction. Places are those of lines in the script, from 0.
     *
     * @param begin the place at which it begins
     * @param lines the places of its steps
     * @param end the place at which it ends; -1 if it does not
     */
    record Transaction(long begin, List<Object> steps, List<Long> lines, long end, boolean commits) {}

    /** Returns the transactions of a client; none if the script does not name it. */
    List<Transaction> transactions(int client) {
        return byClient.getOrDefault(client, List.of());
    }

    /** Returns the minimum number of clients. */
    int clients() {
        return Collections.max(byClient.keySet()) + 1;
    }

    /**
     * Parses a script.
     *
     * @throws IllegalArgumentException if it has no steps, or an invalid one
     */
    static ScriptLines parse(String text) {
        Parser parser = new Parser();
        for (String line : text.split("[\n;]", -1)) {
            if (!line.isBlank()) {
                parser.add(line.strip());
            }
        }
        return parser.end();
    }

    private static final class Parser {
        private final Map<Integer, List<Transaction>> byClient = new TreeMap<>();
        private final Map<Integer, Open> open = new TreeMap<>();
        private String writes = "";
        private long place;

        /** A transaction that has not ended. */
        private record Open(long begin, List<Object> steps, List<Long> lines) {
            Transaction end(long place, boolean commits) {
                return new Transaction(begin, Collections.unmodifiableList(steps), List.copyOf(lines), place, commits);
            }
        }

        void add(String line) {
            String[] words = line.split("\\s+", -1);
            if (!words[0].matches("c[1-9][0-9]{0,5}")) {
                throw new IllegalArgumentException(
                        "'" + line + "' must start with a client, such as c1, followed by " + FORMS);
            }
            int client = Integer.parseInt(words[0].substring(1)) - 1;
            String action = words.length > 1 ? words[1] : "";
            boolean isWrite = action.equals("w") || action.equals("append");
            boolean isEnd = action.equals("commit") || action.equals("abort");
            boolean readsRange = action.equals(KeyRange.READ);
            int length = isWrite || readsRange ? 4 : action.equals("r") ? 3 : isEnd || action.equals("begin") ? 2 : -1;
            if (words.length != length || (isWrite && !words[3].matches("-?[0-9]{1,18}"))) {
                throw new IllegalArgumentException(
                        "'" + line + "' is not a step: use " + words[0] + " followed by " + FORMS);
            }
            if (readsRange && KeyRange.ORDER.compare(words[2], words[3]) > 0) {
                throw new IllegalArgumentException(
                        "'" + line + "' must have the smaller key first; keys are compared as strings");
            }
            Open transaction = open.get(client);
            if (action.equals("begin") && transaction != null) {
                throw new IllegalArgumentException(
                        "'" + line + "' must come after " + words[0] + " commit or " + words[0] + " abort");
            }
            if (isEnd && transaction == null) {
                throw new IllegalArgumentException("'" + line + "' has no transaction to end");
            }
            if (transaction == null) {
                transaction = new Open(place, new ArrayList<>(), new ArrayList<>());
                open.put(client, transaction);
            }
            if (isEnd) {
                close(client, transaction.end(place, action.equals("commit")));
            } else if (!action.equals("begin")) {
                if (isWrite && !writes.isEmpty() && !writes.equals(action)) {
                    throw new IllegalArgumentException(
                            "'" + line + "' mixes w and append: a script must use either registers or lists");
                }
                writes = isWrite ? action : writes;
                transaction
                        .steps()
                        .add(TransactionWorkload.step(
                                action,
                                readsRange ? List.of(words[2], words[3]) : words[2],
                                isWrite ? Long.valueOf(words[3]) : null));
                transaction.lines().add(place);
            }
            place++;
        }

        private void close(int client, Transaction transaction) {
            open.remove(client);
            byClient.computeIfAbsent(client, first -> new ArrayList<>()).add(transaction);
        }

        ScriptLines end() {
            new TreeMap<>(open).forEach((client, transaction) -> close(client, transaction.end(-1, false)));
            if (byClient.isEmpty()) {
                throw new IllegalArgumentException("the script has no steps: add lines such as c1 append x 1");
            }
            return new ScriptLines(Collections.unmodifiableMap(byClient));
        }
    }
}
