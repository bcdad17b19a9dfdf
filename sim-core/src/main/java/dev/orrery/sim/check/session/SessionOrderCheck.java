package dev.orrery.sim.check.session;

import dev.orrery.sim.check.transaction.dependency.Cycle;
import dev.orrery.sim.check.transaction.dependency.CycleSearch;
import dev.orrery.sim.check.transaction.dependency.Dependency;
import dev.orrery.sim.check.transaction.dependency.DependencyGraph;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the guarantees that concern a single key. Each guarantee orders versions of the key; it is violated if these orders form a
 * cycle, with each other or with the known order of the versions.
 *
 * <p>One pass compares each operation with the last read and the last write of its session on that key. Where the order of
 * versions is not known, other guarantees are assumed ({@link #premises}), except for keys that violate these themselves.
 */
final class SessionOrderCheck {
    private static final int NONE = -1;

    private final Versions versions;
    private final TransactionLog log;
    private final List<Reason> reasons = new ArrayList<>();
    private DependencyGraph.Builder graph;

    /**
     * The reason why one version precedes another: a guarantee applied to two micro-operations, or else the known order.
     *
     * @param shown the operation that shows the known order; null if it comes from the system or the earlier version is the initial
     *     one
     */
    private record Reason(
            @Nullable SessionGuarantee guarantee,
            int first,
            int second,
            @Nullable Integer shown) {}

    /** A violation with its message, and the operations involved, the illegal one first. */
    record Violation(String kind, String message, List<Integer> operations) {}

    /** The last read and the last write of a session on a key. */
    private static final class Last {
        int read = NONE;
        int write = NONE;
    }

    SessionOrderCheck(Versions versions) {
        this.versions = versions;
        this.log = versions.log();
        this.graph = new DependencyGraph.Builder(versions.count());
    }

    /** The first violation of a guarantee, if any. */
    Optional<Violation> violation(SessionGuarantee checked) {
        Map<SessionGuarantee, BitSet> brokenAt = new EnumMap<>(SessionGuarantee.class);
        for (SessionGuarantee premise : premises(checked)) {
            BitSet keys = new BitSet();
            brokenAt.put(premise, keys);
            cycles(brokenAt).forEach(cycle -> keys.set(key(cycle)));
        }
        brokenAt.put(checked, new BitSet());
        return cycles(brokenAt).stream().findFirst().map(cycle -> violation(checked, cycle));
    }

    /**
     * The guarantees assumed, in this order. The order of versions can only be observed by reads. So a guarantee about reads is
     * checked against the order of the clients' writes, and one about writes against the order of their reads.
     */
    private static List<SessionGuarantee> premises(SessionGuarantee checked) {
        return switch (checked) {
            case READ_YOUR_WRITES ->
                List.of(
                        SessionGuarantee.MONOTONIC_WRITES,
                        SessionGuarantee.WRITES_FOLLOW_READS,
                        SessionGuarantee.MONOTONIC_READS);
            case MONOTONIC_READS -> List.of(SessionGuarantee.MONOTONIC_WRITES, SessionGuarantee.WRITES_FOLLOW_READS);
            case MONOTONIC_WRITES, WRITES_FOLLOW_READS, CAUSAL -> List.of(SessionGuarantee.MONOTONIC_READS);
        };
    }

    /**
     * Finds cycles, at least one for each key that has any.
     *
     * @param brokenAt the guarantees to apply, each with the keys for which it is not applied
     */
    private List<Cycle> cycles(Map<SessionGuarantee, BitSet> brokenAt) {
        graph = new DependencyGraph.Builder(versions.count());
        reasons.clear();
        versions.order((earlier, later, why) -> edge(earlier, later, new Reason(null, NONE, NONE, why)));
        Map<Integer, Map<Integer, Last>> sessions = new TreeMap<>();
        for (int micro = 0; micro < log.micros(); micro++) {
            if (versions.of(micro) != Versions.NONE) {
                int process = log.operation(log.transactionOf(micro)).process();
                int key = log.keyOf(micro);
                Last last = sessions.computeIfAbsent(process, first -> new TreeMap<>())
                        .computeIfAbsent(key, first -> new Last());
                for (Map.Entry<SessionGuarantee, BitSet> counting : brokenAt.entrySet()) {
                    if (!counting.getValue().get(key)) {
                        follow(counting.getKey(), last, micro);
                    }
                }
                if (log.kind(micro) == Kind.READ) {
                    last.read = micro;
                } else {
                    last.write = micro;
                }
            }
        }
        return CycleSearch.cycles(graph.build());
    }

    private void follow(SessionGuarantee guarantee, Last last, int micro) {
        boolean read = log.kind(micro) == Kind.READ;
        int before = switch (guarantee) {
            case READ_YOUR_WRITES -> read ? last.write : NONE;
            case MONOTONIC_READS -> read ? last.read : NONE;
            case MONOTONIC_WRITES -> read ? NONE : last.write;
            case WRITES_FOLLOW_READS -> read ? NONE : last.read;
            case CAUSAL -> NONE;
        };
        if (before != NONE) {
            edge(versions.of(before), versions.of(micro), new Reason(guarantee, before, micro, null));
        }
    }

    private void edge(int earlier, int later, Reason reason) {
        if (earlier != later) {
            graph.edge(earlier, later, Dependency.WW, reasons.size());
            reasons.add(reason);
        }
    }

    private int key(Cycle cycle) {
        return versions.keyOf(cycle.steps().get(0).to());
    }

    private Reason reason(Cycle.Step step) {
        return reasons.get(step.evidence());
    }

    /** Describes a cycle: first the guarantee that was checked, then the assumed ones, then the known order. */
    private Violation violation(SessionGuarantee checked, Cycle cycle) {
        List<String> words = new ArrayList<>();
        int next = 0;
        Set<String> premises = new TreeSet<>();
        Set<Integer> operations = new TreeSet<>(Comparator.reverseOrder());
        for (Cycle.Step step : cycle.steps()) {
            Reason reason = reason(step);
            if (reason.guarantee() != null) {
                words.add(reason.guarantee() == checked ? next++ : words.size(), describe(reason));
                premises.add(reason.guarantee().text());
                operations.add(log.transactionOf(reason.first()));
                operations.add(log.transactionOf(reason.second()));
            }
        }
        premises.remove(checked.text());
        words.addAll(known(cycle));
        return new Violation(
                checked.text(),
                log.keyPrefix(key(cycle))
                        + String.join("; but ", words)
                        + (premises.isEmpty() ? "" : "; this assumes " + String.join(" and ", premises)),
                List.copyOf(operations));
    }

    /** Describes the known order in a cycle. Consecutive steps with the same reason are joined into one. */
    private List<String> known(Cycle cycle) {
        List<Cycle.Step> steps = new ArrayList<>(cycle.steps());
        for (int i = 1; i < cycle.steps().size() && reason(steps.get(0)).guarantee() == null; i++) {
            Collections.rotate(steps, 1);
        }
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < steps.size(); i++) {
            Reason reason = reason(steps.get(i));
            if (i + 1 == steps.size() || !reason.equals(reason(steps.get(i + 1)))) {
                if (reason.guarantee() == null) {
                    words.add(describe(steps.get(start).from(), steps.get(i).to(), reason.shown()));
                }
                start = i + 1;
            }
        }
        return words;
    }

    private String describe(int earlier, int later, @Nullable Integer shown) {
        boolean isFirst = versions.writeOf(earlier) == Versions.NONE;
        if (shown == null) {
            return name(earlier)
                    + (isFirst ? ", the initial value, is older than " : " is older than ")
                    + name(later)
                    + (isFirst ? "" : ", according to the system");
        }
        return name(earlier) + " is older than " + name(later) + ", as " + log.name(shown) + " shows: "
                + log.describe(shown);
    }

    private String describe(Reason reason) {
        int session = log.transactionOf(reason.first());
        return log.operation(session).client() + " " + describeStep(reason.first()) + " and then "
                + describeStep(reason.second());
    }

    private String describeStep(int micro) {
        String verb = log.kind(micro) == Kind.READ ? "read " : versions.verb() + " ";
        String past = verb.equals("write ") ? "wrote " : verb.equals("append ") ? "appended " : verb;
        return past + ValueText.of(log.value(micro)) + " (operation " + log.transactionOf(micro) + ")";
    }

    private String name(int version) {
        int write = versions.writeOf(version);
        return write == Versions.NONE ? "nil" : ValueText.of(log.value(write));
    }
}
