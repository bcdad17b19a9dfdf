package dev.orrery.scenarios.run.observe;

import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A record of the times for which nodes had an exclusive role, such as leader or lock holder. Times are in virtual nanoseconds. */
public final class RoleTerms implements Observer {
    /** The maximum number of terms of one role that are listed one by one for a period. */
    private static final int MAX_TERMS = 4;

    /** The shortest time without a node in a role that is a fact of its own. The terms show shorter gaps. */
    private static final long MIN_VACANCY = 1_000_000_000;

    /** The role of a client with a lock, which is often free, and changes hands without any fault. */
    private static final String HOLDER = "holder";

    private static final long NEVER = Long.MAX_VALUE;

    /** By role, its terms in the order of their starts. */
    private final Map<String, List<Term>> terms = new TreeMap<>();

    private final Map<NodeId, Term> current = new TreeMap<>();

    private static final class Term {
        final String node;
        final long from;
        long until = NEVER;
        long firstRequestAt = NEVER;

        Term(String node, long from) {
            this.node = node;
            this.from = from;
        }
    }

    @Override
    public void role(NodeId node, String role, long at) {
        down(node, at);
        if (RoleRank.of(role) == RoleRank.FIRST) {
            Term term = new Term(node.name(), at);
            current.put(node, term);
            terms.computeIfAbsent(role, first -> new ArrayList<>()).add(term);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        Term ended = current.remove(node);
        if (ended != null) {
            ended.until = at;
        }
    }

    /** Records that a client sends a request to a server. */
    public void requestSent(NodeId server, long at) {
        Term term = current.get(server);
        if (term != null && term.firstRequestAt == NEVER) {
            term.firstRequestAt = at;
        }
    }

    /** Returns the exclusive role that a node had at a time, or lost just then. */
    public Optional<String> roleAt(String node, long time) {
        return terms.entrySet().stream()
                .filter(role -> role.getValue().stream()
                        .anyMatch(term -> term.from <= time && time <= term.until && term.node.equals(node)))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns who had each role during a period, and the long times in which no node had it. */
    public List<Fact> facts(long from, long to, List<ExecutedFault> faults) {
        List<Fact> facts = new ArrayList<>();
        terms.forEach((role, all) -> {
            int[] during = IntStream.range(0, all.size())
                    .filter(i -> all.get(i).from <= to && all.get(i).until >= from)
                    .toArray();
            if (during.length > MAX_TERMS) {
                List<String> nodes = IntStream.of(during)
                        .mapToObj(i -> all.get(i).node)
                        .distinct()
                        .sorted()
                        .toList();
                facts.add(new Fact(
                        from,
                        to,
                        Counted.some(nodes) + " had the role " + role + ", in " + Counted.of(during.length, "term")));
            } else {
                IntStream.of(during).forEach(i -> facts.add(describe(role, all, i, faults)));
            }
            long vacantFrom = all.get(0).until;
            for (int i = 1; i <= all.size() && vacantFrom < to; i++) {
                long next = i < all.size() ? all.get(i).from : NEVER;
                if (next > from && next - vacantFrom >= MIN_VACANCY && !role.equals(HOLDER)) {
                    facts.add(new Fact(vacantFrom, next, "no node was " + role));
                }
                vacantFrom = i < all.size() ? Math.max(vacantFrom, all.get(i).until) : NEVER;
            }
        });
        return facts;
    }

    /** Describes a term. If a fault started since the previous term did, it also says how long the change took. */
    private static Fact describe(String role, List<Term> all, int index, List<ExecutedFault> faults) {
        Term term = all.get(index);
        String change = faults.stream()
                .filter(fault -> index > 0
                        && !role.equals(HOLDER)
                        && fault.at() >= all.get(index - 1).from
                        && fault.at() < term.from)
                .reduce((earlier, later) -> later)
                .map(fault -> ", starting " + Durations.brief(term.from - fault.at()) + " after the fault at "
                        + Durations.brief(fault.at())
                        + (term.firstRequestAt == NEVER
                                ? ""
                                : ", and clients tried it " + Durations.brief(term.firstRequestAt - term.from)
                                        + " later"))
                .orElse("");
        return new Fact(term.from, term.until, term.node + " was " + role + change);
    }
}
