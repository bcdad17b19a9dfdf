package dev.orrery.algorithms.procedure;

import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.system.Interaction;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a transaction, some of which may depend on what earlier ones have read. A step is a list {@code [f key value]}: {@code r} reads
 * a key, {@code rp} reads the rows of a {@link KeyRange}, {@code w} writes a value, {@code append} adds an element to a list. A procedure has no
 * state, so it can be repeated.
 */
public interface Procedure {
    /** The names of the operations that consist of a transaction. */
    List<String> OPERATIONS = List.of("txn", "transfer", "insert", "withdraw");

    /** The reason of a transaction that its client has aborted. */
    String ABORTED_BY_CLIENT = "the client aborted it";

    /** The reason of a transaction that was not isolated from another one. */
    String CONFLICT = "another transaction wrote what this one had read";

    /** The balance of an account to which nothing was written yet. */
    long INITIAL_BALANCE = 10;

    /**
     * Returns the next steps, which can be executed together.
     *
     * @param done all earlier steps, with the results of reads
     * @return an empty list if the transaction is complete
     */
    List<Object> next(List<Object> done);

    /** Returns the answer for the client, after all steps have been executed. */
    @Nullable
    Object answer(List<Object> done);

    /** Returns the course of an interactive transaction, which cannot be repeated, since its client has seen its reads; otherwise null. */
    default @Nullable Interaction interaction() {
        return null;
    }

    /** Returns the procedure of an operation; null if it is no transaction. */
    static @Nullable Procedure of(Invocation invocation) {
        if (invocation.value() instanceof List<?> values) {
            List<Object> list = new ArrayList<>(values);
            return switch (invocation.f()) {
                case "txn" -> {
                    Interaction interaction = invocation.interaction();
                    yield interaction == null ? new Fixed(list) : new Interactive(list, interaction);
                }
                case "read" -> new Balances(list);
                case "insert" ->
                    invocation.key() instanceof Long pair ? new Insertion(pair, list.get(0) != null) : null;
                case "withdraw" ->
                    invocation.key() instanceof Long pair
                                    && (list.get(0) == null ? list.get(1) : list.get(0)) instanceof Long amount
                            ? new Withdrawal(pair, list.get(0) != null, amount)
                            : null;
                default -> null;
            };
        }
        return invocation.f().equals("transfer")
                        && invocation.value() instanceof Map<?, ?> transfer
                        && transfer.get("from") instanceof Long from
                        && transfer.get("to") instanceof Long to
                        && transfer.get("amount") instanceof Long amount
                ? new Transfer(from, to, amount)
                : null;
    }

    /** Returns a step. */
    static List<@Nullable Object> step(String f, @Nullable Object key, @Nullable Object value) {
        return Collections.unmodifiableList(Arrays.asList(f, key, value));
    }

    /** Returns the value of a key after a step has written it. */
    static @Nullable Object written(List<?> step, @Nullable Object before) {
        return "append".equals(step.get(0)) ? KeyValueStore.appended(before, step.get(2)) : step.get(2);
    }

    /** Returns whether a step reads. */
    static boolean isRead(Object step) {
        return step instanceof List<?> parts && ("r".equals(parts.get(0)) || KeyRange.READ.equals(parts.get(0)));
    }

    /** Returns the keys that a step reads if they are a range; otherwise null. */
    static @Nullable KeyRange range(Object step) {
        return step instanceof List<?> parts && KeyRange.READ.equals(parts.get(0)) ? KeyRange.of(parts.get(1)) : null;
    }

    /** Returns the read of a range, with the rows that exist. */
    static List<@Nullable Object> predicateRead(KeyRange range, Map<?, ?> values) {
        return step(KeyRange.READ, List.of(range.from(), range.to()), range.rows(values));
    }

    /** Returns the result of a step that two servers have executed. If it reads a range, each has a part of the keys. */
    static Object merged(Object first, Object second) {
        KeyRange range = range(first);
        if (range == null || range(second) == null) {
            return second;
        }
        Map<@Nullable Object, @Nullable Object> rows = new LinkedHashMap<>();
        for (Object part : List.of(first, second)) {
            if (((List<?>) part).get(2) instanceof List<?> found) {
                found.forEach(row -> rows.put(((List<?>) row).get(0), ((List<?>) row).get(1)));
            }
        }
        return predicateRead(range, rows);
    }

    /** Steps that are known from the beginning. The answer consists of the same steps, with the results of reads. */
    record Fixed(List<Object> steps) implements Procedure {
        /** Keeps a copy of the list. */
        public Fixed {
            steps = List.copyOf(steps);
        }

        @Override
        public List<Object> next(List<Object> done) {
            return done.isEmpty() ? steps : List.of();
        }

        @Override
        public Object answer(List<Object> done) {
            return done;
        }
    }

    /** Steps that a client sends one at a time. */
    record Interactive(List<Object> steps, Interaction interaction) implements Procedure {
        /** Keeps a copy of the list. */
        public Interactive {
            steps = List.copyOf(steps);
        }

        @Override
        public List<Object> next(List<Object> done) {
            return done.size() == steps.size() ? List.of() : List.of(steps.get(done.size()));
        }

        @Override
        public Object answer(List<Object> done) {
            return done;
        }
    }

    /** A read of all accounts. The answer is a map from accounts to balances. */
    record Balances(List<Object> accounts) implements Procedure {
        /** Keeps a copy of the list. */
        public Balances {
            accounts = List.copyOf(accounts);
        }

        @Override
        public List<Object> next(List<Object> done) {
            return done.isEmpty()
                    ? accounts.stream()
                            .map(account -> (Object) step("r", account, null))
                            .toList()
                    : List.of();
        }

        @Override
        public Object answer(List<Object> done) {
            Map<@Nullable Object, Object> balances = new LinkedHashMap<>();
            done.forEach(read -> balances.put(((List<?>) read).get(1), balance(read)));
            return Collections.unmodifiableMap(balances);
        }
    }

    /** A transfer between two accounts, which does nothing if the first one has too little. */
    record Transfer(long from, long to, long amount) implements Procedure {
        @Override
        public List<Object> next(List<Object> done) {
            if (done.isEmpty()) {
                return List.of(step("r", from, null), step("r", to, null));
            }
            long source = balance(done.get(0));
            return done.size() > 2 || source < amount
                    ? List.of()
                    : List.of(step("w", from, source - amount), step("w", to, balance(done.get(1)) + amount));
        }

        @Override
        public @Nullable Object answer(List<Object> done) {
            return done.size() > 2;
        }
    }

    /** The insertion of a row of a pair, which does nothing if one of its two rows exists. */
    record Insertion(long pair, boolean isFirst) implements Procedure {
        @Override
        public List<Object> next(List<Object> done) {
            if (done.isEmpty()) {
                return List.of(step(KeyRange.READ, List.of(2 * pair, 2 * pair + 1), null));
            }
            boolean isFree = ((List<?>) done.get(0)).get(2) instanceof List<?> rows && rows.isEmpty();
            return done.size() > 1 || !isFree ? List.of() : List.of(step("w", 2 * pair + (isFirst ? 0 : 1), 1L));
        }

        @Override
        public @Nullable Object answer(List<Object> done) {
            return done.size() > 1;
        }
    }

    /** The withdrawal from one of two accounts, which does nothing if both together have too little. */
    record Withdrawal(long pair, boolean isFirst, long amount) implements Procedure {
        @Override
        public List<Object> next(List<Object> done) {
            long account = 2 * pair;
            if (done.isEmpty()) {
                return List.of(step("r", account, null), step("r", account + 1, null));
            }
            long first = balance(done.get(0));
            long second = balance(done.get(1));
            return done.size() > 2 || first + second < amount
                    ? List.of()
                    : List.of(isFirst ? step("w", account, first - amount) : step("w", account + 1, second - amount));
        }

        @Override
        public @Nullable Object answer(List<Object> done) {
            return done.size() > 2;
        }
    }

    private static long balance(Object read) {
        return ((List<?>) read).get(2) instanceof Long balance ? balance : INITIAL_BALANCE;
    }
}
