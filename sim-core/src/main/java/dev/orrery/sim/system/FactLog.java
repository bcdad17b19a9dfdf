package dev.orrery.sim.system;

import dev.orrery.sim.check.Fact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A record of the periods in which clauses were true. */
public final class FactLog {
    private final List<Fact> facts = new ArrayList<>();

    /** By clause, the index of its latest fact. */
    private final Map<String, Integer> latest = new LinkedHashMap<>();

    private Collection<String> current = List.of();

    /** Records the clauses that are true from a virtual time in nanoseconds on. */
    public void set(Collection<String> clauses, long at) {
        current.forEach(clause -> end(clause, at));
        for (String clause : clauses) {
            if (!latest.containsKey(clause) || facts.get(latest.get(clause)).until() < at) {
                latest.put(clause, facts.size());
                facts.add(new Fact(at, at, clause));
            }
            end(clause, Long.MAX_VALUE);
        }
        current = clauses;
    }

    private void end(String clause, long at) {
        int index = latest.getOrDefault(clause, -1);
        facts.set(index, new Fact(facts.get(index).from(), at, clause));
    }

    /** Returns the facts that lasted for some time, in the order of their starts. */
    public List<Fact> facts() {
        return facts.stream().filter(fact -> fact.until() > fact.from()).toList();
    }
}
