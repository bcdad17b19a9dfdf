package dev.orrery.sim.check.transaction.isolation;

import static dev.orrery.sim.check.transaction.isolation.Isolation.READ_COMMITTED;
import static dev.orrery.sim.check.transaction.isolation.Isolation.READ_UNCOMMITTED;
import static dev.orrery.sim.check.transaction.isolation.Isolation.REPEATABLE_READ;
import static dev.orrery.sim.check.transaction.isolation.Isolation.SERIALIZABLE;
import static dev.orrery.sim.check.transaction.isolation.Isolation.SNAPSHOT_ISOLATION;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of transaction anomalies, most severe first. The names come from Elle (Kingsbury and Alvaro, Elle: Inferring Isolation
 * Anomalies from Experimental Observations, VLDB 2020), which uses Adya's names where they exist.
 *
 * <p>A cycle is classified by its dependencies: {@code ww} (write dependency: a transaction wrote the next version of a key), {@code wr}
 * (read dependency: it read a version) and {@code rw} (anti-dependency: it replaced a version that the other transaction had read). If the
 * cycle depends on session order or real-time order, its name ends with {@code -process} or {@code -realtime}.
 */
public enum Anomaly {
    /** A read returned a value that was never written. */
    GARBAGE_READ("garbage-read", READ_UNCOMMITTED),
    /** A list contains an element more often than it was appended. */
    DUPLICATE_ELEMENTS("duplicate-elements", READ_UNCOMMITTED),
    /** Dirty write: a cycle of only {@code ww} dependencies. */
    G0("G0", Ordering.NONE, READ_UNCOMMITTED),
    /** No order of a list's elements agrees with all reads of it. */
    INCOMPATIBLE_ORDER("incompatible-order", READ_COMMITTED),
    /** Aborted read: a read returned a value written by a failed transaction. */
    G1A("G1a", READ_COMMITTED),
    /** A committed write is based on a failed write. */
    DIRTY_UPDATE("dirty-update", READ_COMMITTED),
    /** Intermediate read: a read returned a value that the writing transaction later overwrote. */
    G1B("G1b", READ_COMMITTED),
    /** A transaction read a value before it wrote that value itself. */
    FUTURE_READ("future-read", READ_COMMITTED),
    /** Circular information flow: a cycle of {@code ww} and {@code wr} dependencies, with at least one {@code wr}. */
    G1C("G1c", Ordering.NONE, READ_COMMITTED),
    /** A transaction contradicts itself: it missed its own write, or read two different values for a key that it did not write. */
    INTERNAL("internal", SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** Two transactions read the same version of a key, and both replaced it. */
    LOST_UPDATE("lost-update", SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** Two transactions each observed a write that the other one missed. */
    LONG_FORK("long-fork", SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** A read of all accounts returned the wrong total. */
    WRONG_TOTAL("wrong-total", SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** A read of all accounts missed some accounts, or returned unknown ones. */
    WRONG_ACCOUNTS("wrong-accounts", SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** An account was overdrawn, although no transfer overdraws an account. */
    NEGATIVE_BALANCE("negative-balance", SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** The balances that were read have the correct total, but no order of the transfers explains them. */
    WRONG_BALANCES("wrong-balances", SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** Read skew: a cycle with exactly one {@code rw} dependency. */
    G_SINGLE("G-single-item", Ordering.NONE, SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** A cycle with several {@code rw} dependencies, no two of which are adjacent. Snapshot isolation forbids it. */
    G_NONADJACENT("G-nonadjacent-item", Ordering.NONE, SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** Write skew and similar anomalies: a cycle with several {@code rw} dependencies, two of which are adjacent. */
    G2_ITEM("G2-item", Ordering.NONE, REPEATABLE_READ),
    /** Predicate read skew: a predicate read missed a row that another transaction had inserted. */
    G_SINGLE_PREDICATE("G-single", Ordering.NONE, SNAPSHOT_ISOLATION),
    /** Phantoms: two transactions each inserted a row that the other's predicate read missed. */
    G2("G2", Ordering.NONE, SERIALIZABLE),
    /** A {@link #G0} cycle that depends on session order. */
    G0_PROCESS("G0", Ordering.SESSION, READ_UNCOMMITTED),
    /** A {@link #G1C} cycle that depends on session order. */
    G1C_PROCESS("G1c", Ordering.SESSION, READ_COMMITTED),
    /** A {@link #G_SINGLE} cycle that depends on session order. */
    G_SINGLE_PROCESS("G-single-item", Ordering.SESSION, SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** A {@link #G_NONADJACENT} cycle that depends on session order. */
    G_NONADJACENT_PROCESS("G-nonadjacent-item", Ordering.SESSION, SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** A {@link #G2_ITEM} cycle that depends on session order. */
    G2_ITEM_PROCESS("G2-item", Ordering.SESSION, REPEATABLE_READ),
    /** A {@link #G_SINGLE_PREDICATE} cycle that depends on session order. */
    G_SINGLE_PREDICATE_PROCESS("G-single", Ordering.SESSION, SNAPSHOT_ISOLATION),
    /** A {@link #G2} cycle that depends on session order. */
    G2_PROCESS("G2", Ordering.SESSION, SERIALIZABLE),
    /** A {@link #G0} cycle that depends on real-time order. */
    G0_REALTIME("G0", Ordering.REAL_TIME, READ_UNCOMMITTED),
    /** A {@link #G1C} cycle that depends on real-time order. */
    G1C_REALTIME("G1c", Ordering.REAL_TIME, READ_COMMITTED),
    /** A {@link #G_SINGLE} cycle that depends on real-time order. */
    G_SINGLE_REALTIME("G-single-item", Ordering.REAL_TIME, SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** A {@link #G_NONADJACENT} cycle that depends on real-time order. */
    G_NONADJACENT_REALTIME("G-nonadjacent-item", Ordering.REAL_TIME, SNAPSHOT_ISOLATION, REPEATABLE_READ),
    /** A {@link #G2_ITEM} cycle that depends on real-time order. */
    G2_ITEM_REALTIME("G2-item", Ordering.REAL_TIME, REPEATABLE_READ),
    /** A {@link #G_SINGLE_PREDICATE} cycle that depends on real-time order. */
    G_SINGLE_PREDICATE_REALTIME("G-single", Ordering.REAL_TIME, SNAPSHOT_ISOLATION),
    /** A {@link #G2} cycle that depends on real-time order. */
    G2_REALTIME("G2", Ordering.REAL_TIME, SERIALIZABLE);

    private final String base;
    private final String text;
    private final Ordering ordering;
    private final Isolation weakest;
    private final Isolation otherWeakest;

    Anomaly(String text, Isolation weakest) {
        this(text, Ordering.NONE, weakest, weakest);
    }

    Anomaly(String text, Isolation weakest, Isolation otherWeakest) {
        this(text, Ordering.NONE, weakest, otherWeakest);
    }

    Anomaly(String base, Ordering ordering, Isolation weakest) {
        this(base, ordering, weakest, weakest);
    }

    Anomaly(String base, Ordering ordering, Isolation weakest, Isolation otherWeakest) {
        this.base = base;
        this.text = base + ordering.suffix();
        this.ordering = ordering;
        this.weakest = weakest;
        this.otherWeakest = otherWeakest;
    }

    /** Finds an anomaly by name, ignoring case. The {@code -item} part of the name is optional. */
    public static Optional<Anomaly> named(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(anomaly -> {
                    String known = anomaly.text.toLowerCase(Locale.ROOT);
                    return known.equals(lowerCase) || known.replace("-item", "").equals(lowerCase);
                })
                .findFirst();
    }

    /** Returns the name that Elle uses. */
    public String text() {
        return text;
    }

    /** Returns the common name, such as {@code read skew}, or an empty string if {@link #text} is already descriptive. */
    public String commonName() {
        return switch (base) {
            case "G0" -> "dirty write";
            case "G1a" -> "aborted read";
            case "G1b" -> "intermediate read";
            case "G1c" -> "circular information flow";
            case "G-single-item" -> "read skew";
            case "G-nonadjacent-item" -> "inconsistent snapshots";
            case "G2-item" -> "anti-dependency cycle";
            case "G-single" -> "read skew of a predicate";
            case "G2" -> "phantoms";
            default -> "";
        };
    }

    /** Describes the anomaly in one or two sentences. */
    public String description() {
        String what = switch (base) {
            case "garbage-read" -> "A read returned a value that was never written.";
            case "duplicate-elements" -> "A list contains an element more often than it was appended.";
            case "G0" ->
                "Two transactions wrote the same keys, and each overwrote a write of the other: a cycle"
                        + " of write dependencies.";
            case "incompatible-order" -> "No order of a list's elements agrees with all reads of it.";
            case "G1a" -> "A read returned a value written by a failed transaction.";
            case "dirty-update" -> "A committed write is based on a value written by a failed transaction.";
            case "G1b" -> "A read returned a value that its transaction overwrote later.";
            case "future-read" -> "A transaction read a value before it wrote that value itself.";
            case "G1c" ->
                "Each transaction in a cycle read or overwrote a value written by the previous one: a"
                        + " cycle of write and read dependencies.";
            case "internal" ->
                "A transaction contradicts itself: it missed its own write, or read two values of a key that it did not"
                        + " write.";
            case "lost-update" -> "Two transactions read the same version of a key, and both overwrote it.";
            case "long-fork" -> "Two transactions each observed a write that the other one missed.";
            case "wrong-total" -> "A read of all accounts found a different total than the other reads.";
            case "wrong-accounts" -> "A read of all accounts missed some accounts, or found unknown ones.";
            case "negative-balance" -> "An account was overdrawn, although no transfer overdraws one.";
            case "wrong-balances" ->
                "All reads of the accounts found the correct total, but no order of the transfers"
                        + " explains the balances.";
            case "G-single-item" ->
                "A transaction read some keys before and some after another transaction wrote them: a"
                        + " cycle with one anti-dependency.";
            case "G-nonadjacent-item" ->
                "No order of snapshots explains what transactions read: a cycle with several"
                        + " anti-dependencies, no two of them adjacent.";
            case "G2-item" ->
                "Each transaction read a value that another one then overwrote: a cycle with several"
                        + " anti-dependencies, two of them adjacent.";
            case "G-single" -> "A range read missed a row that another transaction had inserted.";
            case "G2" -> "Two transactions each inserted a row that the other's range read missed.";
            default -> throw new IllegalStateException(base + " has no description");
        };
        return what
                + switch (ordering) {
                    case NONE -> "";
                    case SESSION -> " It is an anomaly only if each session's transactions must keep their order.";
                    case REAL_TIME -> " It is an anomaly only if transactions must be ordered in real time.";
                };
    }

    /** Returns the corresponding anomaly for a cycle that depends on a key that a predicate read did not find. */
    public Anomaly ofPredicate() {
        if (weakest != SNAPSHOT_ISOLATION && weakest != REPEATABLE_READ) {
            return this;
        }
        boolean isReadSkew = weakest == SNAPSHOT_ISOLATION;
        return switch (ordering) {
            case NONE -> isReadSkew ? G_SINGLE_PREDICATE : G2;
            case SESSION -> isReadSkew ? G_SINGLE_PREDICATE_PROCESS : G2_PROCESS;
            case REAL_TIME -> isReadSkew ? G_SINGLE_PREDICATE_REALTIME : G2_REALTIME;
        };
    }

    /** Returns whether a history with this anomaly violates the level. */
    public boolean refutes(IsolationLevel level) {
        return level.ordering().implies(ordering)
                && (level.isolation().implies(weakest) || level.isolation().implies(otherWeakest));
    }

    /** Returns the levels that a history with this anomaly violates, weaker levels first. */
    public List<IsolationLevel> refuted() {
        return IsolationLevel.all().stream().filter(this::refutes).toList();
    }
}
