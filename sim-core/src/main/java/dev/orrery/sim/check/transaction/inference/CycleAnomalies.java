package dev.orrery.sim.check.transaction.inference;

import dev.orrery.sim.check.transaction.dependency.Cycle;
import dev.orrery.sim.check.transaction.dependency.CycleName;
import dev.orrery.sim.check.transaction.dependency.CycleSearch;
import dev.orrery.sim.check.transaction.dependency.Dependency;
import dev.orrery.sim.check.transaction.dependency.DependencyGraph;
import dev.orrery.sim.check.transaction.dependency.Polygraph;
import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.isolation.Ordering;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the cycles among the transactions of a history, and explains them step by step. */
public final class CycleAnomalies {
    private static final int MAX_LENGTH = 240;
    private static final int MAX_STEPS_IN_A_SENTENCE = 4;

    private final TransactionLog log;
    private final DependencyInference inference;

    private CycleAnomalies(TransactionLog log, DependencyInference inference) {
        this.log = log;
        this.inference = inference;
    }

    /**
     * Adds all cycles to the findings, including those that need the order of sessions or of real time.
     *
     * @param limits the budget of the search for an order of versions
     */
    public static void find(TransactionLog log, DependencyInference inference, SearchLimits limits, Findings findings) {
        DependencyGraph.Builder graph =
                new DependencyGraph.Builder(inference.nodes().count());
        inference.addTo(graph);
        inference.nodes().addSessions(graph);
        if (log.isTimed()) {
            inference.nodes().addRealTime(graph);
        }
        DependencyGraph known = graph.build();
        CycleAnomalies cycles = new CycleAnomalies(log, inference);
        cycles.add(CycleSearch.cycles(known), findings);
        Ordering strongest = log.isTimed() ? Ordering.REAL_TIME : Ordering.SESSION;
        Polygraph polygraph = new Polygraph(known, inference.versions(), limits);
        cycles.add(polygraph.cycles(strongest, findings::refutes), findings);
        polygraph.undecided().forEach(findings::addUndecided);
    }

    private void add(List<Cycle> found, Findings findings) {
        for (Cycle cycle : found) {
            findings.add(cycle.anomaly(), CycleName.of(cycle, log::keyOf), () -> explain(cycle), operations(cycle));
        }
    }

    private List<Integer> operations(Cycle cycle) {
        return Stream.concat(cycle.steps().stream().map(Cycle.Step::from), witnesses(cycle))
                .distinct()
                .map(inference.nodes()::transaction)
                .toList();
    }

    /** Returns the transactions that prove the order of versions on which a step depends. */
    private Stream<Integer> witnesses(Cycle cycle) {
        return cycle.steps().stream()
                .filter(step -> step.witness() != Cycle.NONE)
                .map(step -> step.witness() == step.to() ? inference.writerOfRead(step) : step.witness())
                .filter(witness -> witness != Cycle.NONE);
    }

    private String explain(Cycle cycle) {
        TreeMap<Integer, String> names = new TreeMap<>();
        List<String> lines = new ArrayList<>();
        for (Cycle.Step step : cycle.steps()) {
            if (!names.containsKey(step.from())) {
                String name = "T" + (names.size() + 1);
                names.put(step.from(), name);
                lines.add("  " + introduce(name, step.from()));
            }
        }
        lines.add(0, summarize(cycle));
        witnesses(cycle).filter(witness -> !names.containsKey(witness)).forEach(witness -> {
            String name = "T" + (names.size() + 1);
            names.put(witness, name);
            lines.add("  also involved: " + introduce(name, witness));
        });
        List<Cycle.Step> all = cycle.steps();
        for (int i = 0; i < all.size(); i++) {
            Cycle.Step step = all.get(i);
            String from = names.getOrDefault(step.from(), "");
            String to = names.getOrDefault(step.to(), "");
            String so = i > 0 && i == all.size() - 1 ? "however, " : "";
            lines.add("  " + so + from + " < " + to + ", because " + because(step, from, to) + since(step, names));
        }
        return String.join("\n", lines) + ": a contradiction!";
    }

    /** Returns one sentence: first the observed reads, then the facts that contradict them. A long cycle gets a general one. */
    private String summarize(Cycle cycle) {
        List<Cycle.Step> steps = new ArrayList<>(cycle.steps());
        if (steps.size() > MAX_STEPS_IN_A_SENTENCE) {
            return "each of these " + steps.size()
                    + " transactions comes before the next, and the last before the first";
        }
        steps.sort(Comparator.comparing(step -> step.dependency() != Dependency.WR));
        List<String> facts = steps.stream()
                .map(step -> because(step, named(step.from()), named(step.to())))
                .toList();
        int last = facts.size() - 1;
        return String.join(", ", facts.subList(0, last)) + ", yet " + facts.get(last);
    }

    private String named(int node) {
        return log.shortName(inference.nodes().transaction(node));
    }

    /** Returns the end of a sentence that names the transaction which forces the order of two versions. */
    private String since(Cycle.Step step, Map<Integer, String> names) {
        if (step.witness() == Cycle.NONE) {
            return "";
        }
        if (step.witness() != step.to()) {
            return ", since " + names.get(step.witness()) + ", which comes after both writes, read that value";
        }
        int writer = inference.writerOfRead(step);
        return names.containsKey(writer) && writer != step.to() && writer != step.from()
                ? ", since it comes after " + names.get(writer) + ", which wrote that value"
                : "";
    }

    private String introduce(String name, int node) {
        int transaction = inference.nodes().transaction(node);
        String what = log.describe(transaction);
        String shown = what.length() > MAX_LENGTH ? what.substring(0, MAX_LENGTH) + " ..." : what;
        return name + " is " + log.name(transaction) + ": " + shown;
    }

    private String because(Cycle.Step step, String from, String to) {
        return switch (step.dependency()) {
            case PROCESS -> "process " + process(step.from()) + " ran " + from + " before " + to;
            case REAL_TIME ->
                from + " completed at " + time(operation(step.from()).completedAt()) + ", before " + to
                        + " was invoked at " + time(operation(step.to()).invokedAt());
            default -> inference.because(step, from, to);
        };
    }

    private String time(long at) {
        return log.hasClock() ? Durations.format(at) : "event " + at;
    }

    private int process(int node) {
        return log.sessionOf(inference.nodes().transaction(node));
    }

    private Operation operation(int node) {
        return log.operation(inference.nodes().transaction(node));
    }
}
