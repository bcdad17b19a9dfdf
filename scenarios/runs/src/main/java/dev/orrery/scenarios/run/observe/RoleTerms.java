package dev.orrery.scenarios.run.observe;

import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Roles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A record of the times for which nodes had an exclusive role, such as leader or lock holder. Times are in virtual nanoseconds. */
public final class RoleTerms implements Observer {

    /** The shortest time without a node in a role that is a fact of its own. The terms show shorter gaps. */
    private static final long MIN_VACANCY = 1_000_000_000;

    private static final long NEVER = Long.MAX_VALUE;

    /** By role, its terms in the order of their starts. */
    private final Map<String, List<Term>> terms = new TreeMap<>();

    private final Map<NodeId, Term> current = new TreeMap<>();
    private final Map<String, List<Term>> byNode = new TreeMap<>();

    private static final class Term {
        final String node;
        final String role;
        final long from;
        long until = NEVER;

        Term(String node, String role, long from) {
            this.node = node;
            this.role = role;
            this.from = from;
        }
    }

    @Override
    public void role(NodeId node, String role, long at) {
        down(node, at);
        if (RoleRank.of(role) == RoleRank.FIRST) {
            Term term = new Term(node.name(), role, at);
            byNode.computeIfAbsent(node.name(), first -> new ArrayList<>()).add(term);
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

    /** Returns the exclusive role that a node had at a time, or lost just then. */
    public Optional<String> roleAt(String node, long time) {
        List<Term> own = byNode.getOrDefault(node, List.of());
        return own.subList(Bisection.first(own.size(), i -> own.get(i).until >= time), own.size()).stream()
                .findFirst()
                .filter(term -> term.from <= time)
                .map(term -> term.role);
    }

    /** Returns the terms of the leaders, and the long times in which no node had their role. */
    public List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        for (String role : Roles.LEADERS) {
            List<Term> all = terms.getOrDefault(role, List.of());
            long since = 0;
            for (int i = 0; i < all.size(); i++) {
                Term term = all.get(i);
                facts.add(new Fact(term.from, term.until, term.node + " was " + role));
                since = Math.max(since, term.until);
                long next = i + 1 < all.size() ? all.get(i + 1).from : NEVER;
                if (next - since >= MIN_VACANCY) {
                    facts.add(new Fact(since, next, "no node was " + role));
                }
            }
        }
        return facts;
    }

    /**
     * The end of a term, which comes when its node loses the role or the next node takes it.
     *
     * @param successorFrom the start of the next term; {@link Long#MAX_VALUE} if there is none
     */
    public record Succession(String node, long termFrom, long at, long successorFrom) {}

    /** Returns the first end of a term of a role at or after a time; empty if no term ended. */
    public Optional<Succession> succession(String role, long time) {
        List<Term> all = terms.getOrDefault(role, List.of());
        int first = Bisection.first(all.size(), i -> succession(all, i).at() >= time);
        return first == all.size()
                ? Optional.empty()
                : Optional.of(succession(all, first)).filter(succession -> succession.at() != NEVER);
    }

    private static Succession succession(List<Term> all, int index) {
        Term term = all.get(index);
        long next = index + 1 < all.size() ? all.get(index + 1).from : NEVER;
        return new Succession(term.node, term.from, Math.min(term.until, next), next);
    }
}
