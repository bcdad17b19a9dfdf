package dev.orrery.sim.check.transaction.isolation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An isolation level that a store may guarantee: a degree of isolation, together with an order that transactions must respect.
 *
 * <p>The names follow the literature and Elle, for example {@code serializable}, {@code strong-session-serializable},
 * {@code strict-serializable} and {@code strong-snapshot-isolation}. Adya's names, such as {@code PL-2.99}, are also accepted.
 *
 * @param isolation the degree of isolation
 * @param ordering the order that transactions must respect
 */
public record IsolationLevel(Isolation isolation, Ordering ordering) {
    private static final String STRONG_SESSION = "strong-session-";
    private static final String STRONG = "strong-";
    private static final List<IsolationLevel> ALL = combinations();
    private static final Map<String, IsolationLevel> BY_NAME = byName();

    /** Returns all levels. Each level comes before the stronger levels that imply it. */
    public static List<IsolationLevel> all() {
        return ALL;
    }

    /** Returns the level with the given name or alias, ignoring case, or empty if there is none. */
    public static Optional<IsolationLevel> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name.toLowerCase(Locale.ROOT)));
    }

    /** Returns the levels in the collection that no other level in it implies. */
    public static List<IsolationLevel> strongest(Collection<IsolationLevel> levels) {
        return levels.stream()
                .filter(level -> levels.stream().noneMatch(other -> !other.equals(level) && other.implies(level)))
                .toList();
    }

    /** Returns the name used in results. */
    public String name() {
        return switch (ordering) {
            case NONE -> isolation.text();
            case SESSION -> STRONG_SESSION + isolation.text();
            case REAL_TIME -> isolation == Isolation.SERIALIZABLE ? "strict-serializable" : STRONG + isolation.text();
        };
    }

    /** Returns whether every history that satisfies this level also satisfies {@code other}. Every level implies itself. */
    public boolean implies(IsolationLevel other) {
        return isolation.implies(other.isolation) && ordering.implies(other.ordering);
    }

    /** Describes what this level guarantees. */
    public String description() {
        String what = switch (isolation) {
            case READ_UNCOMMITTED ->
                "Transactions overwrite each other in one consistent order across all keys (Adya's PL-1).";
            case READ_COMMITTED ->
                "No transaction reads aborted or intermediate values, and information does not flow in a"
                        + " cycle (Adya's PL-2).";
            case SNAPSHOT_ISOLATION ->
                "Each transaction reads a snapshot of committed data, possibly an old one, and no two overlapping"
                        + " transactions write the same key (generalized snapshot isolation, Adya's PL-SI). Write skew is"
                        + " allowed.";
            case REPEATABLE_READ ->
                "For operations on single keys, all transactions have the same results as in some serial order"
                        + " (Adya's PL-2.99).";
            case SERIALIZABLE -> "All transactions have the same results as in some serial order (Adya's PL-3).";
        };
        // The difference comes first, because lists of checks show only the first sentence.
        String base = "The level " + new IsolationLevel(isolation, Ordering.NONE).name();
        return switch (ordering) {
            case NONE -> what;
            case SESSION ->
                base + " holds, and each transaction is ordered after the earlier transactions of its session. " + what;
            case REAL_TIME ->
                base
                        + " holds, and each transaction is ordered after all transactions that completed before it was invoked. "
                        + what;
        };
    }

    private static List<IsolationLevel> combinations() {
        List<IsolationLevel> all = new ArrayList<>();
        for (Ordering ordering : Ordering.values()) {
            for (Isolation isolation : Isolation.values()) {
                all.add(new IsolationLevel(isolation, ordering));
            }
        }
        return Collections.unmodifiableList(all);
    }

    private static Map<String, IsolationLevel> byName() {
        Map<String, IsolationLevel> byName = new TreeMap<>();
        for (IsolationLevel level : ALL) {
            byName.put(level.name(), level);
            for (String alias : aliases(level.isolation)) {
                String prefix = switch (level.ordering) {
                    case NONE -> "";
                    case SESSION -> STRONG_SESSION;
                    case REAL_TIME -> STRONG;
                };
                byName.put(prefix + alias, level);
            }
        }
        byName.put("pl-ss", new IsolationLevel(Isolation.SERIALIZABLE, Ordering.REAL_TIME));
        byName.put("strict-1sr", new IsolationLevel(Isolation.SERIALIZABLE, Ordering.REAL_TIME));
        return Collections.unmodifiableMap(byName);
    }

    private static List<String> aliases(Isolation isolation) {
        return switch (isolation) {
            case READ_UNCOMMITTED -> List.of("pl-1");
            case READ_COMMITTED -> List.of("pl-2");
            case SNAPSHOT_ISOLATION -> List.of("pl-si", "si");
            case REPEATABLE_READ -> List.of("pl-2.99");
            case SERIALIZABLE -> List.of("pl-3", "conflict-serializable", "serializable");
        };
    }
}
