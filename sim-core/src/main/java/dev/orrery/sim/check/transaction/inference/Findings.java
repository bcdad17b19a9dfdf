package dev.orrery.sim.check.transaction.inference;

import dev.orrery.sim.check.transaction.dependency.CycleName;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the anomalies of a history: counts all of them, and keeps the first few of each kind as examples. */
public final class Findings {
    private static final int MAX_EXAMPLES = 4;

    private final Map<Anomaly, List<Finding>> examples = new EnumMap<>(Anomaly.class);
    private final Map<Anomaly, Integer> counts = new EnumMap<>(Anomaly.class);
    private final Map<Finding, String> titles = new LinkedHashMap<>();
    private final Map<Finding, String> untitled = new LinkedHashMap<>();
    private final List<String> doubts = new ArrayList<>();
    private final List<Anomaly> undecided = new ArrayList<>();

    /**
     * Adds an occurrence of an anomaly.
     *
     * @param message called only if the occurrence is kept as an example
     * @param operations the operations involved, the most suspicious one first
     */
    public void add(Anomaly anomaly, Supplier<String> message, Integer... operations) {
        add(anomaly, message, Arrays.asList(operations));
    }

    /** Adds an occurrence of an anomaly, as {@link #add(Anomaly, Supplier, Integer...)}. */
    public void add(Anomaly anomaly, Supplier<String> message, List<Integer> operations) {
        add(anomaly, null, message, operations);
    }

    /** Adds an occurrence of an anomaly, with the common name of its cycle or else null. */
    void add(Anomaly anomaly, @Nullable CycleName cycle, Supplier<String> message, List<Integer> operations) {
        counts.merge(anomaly, 1, Integer::sum);
        List<Finding> same = examples.computeIfAbsent(anomaly, first -> new ArrayList<>());
        if (same.size() < MAX_EXAMPLES) {
            String evidence = message.get();
            Finding finding =
                    new Finding(anomaly, cycle == null ? evidence : cycle.text() + ": " + evidence, operations);
            same.add(finding);
            untitled.put(finding, evidence);
            String name = cycle == null ? anomaly.commonName() : cycle.text();
            titles.put(finding, name.isEmpty() ? anomaly.text() : name + " (" + anomaly.text() + ")");
        }
    }

    /** Returns the common name and the code of an example, as in {@code write skew (G2-item)}. */
    public String title(Finding example) {
        return titles.getOrDefault(example, example.anomaly().text());
    }

    /** Returns the evidence of an example, without the name of its anomaly. */
    public String evidence(Finding example) {
        return untitled.getOrDefault(example, example.message());
    }

    /** Returns whether an anomaly was found that the level forbids. */
    boolean refutes(IsolationLevel level) {
        return counts.keySet().stream().anyMatch(anomaly -> anomaly.refutes(level));
    }

    /** Adds a reason why anomalies may have been missed. */
    public void doubt(String reason) {
        doubts.add(reason);
    }

    /** Adds an anomaly that the search could neither show nor exclude. */
    public void addUndecided(Anomaly anomaly) {
        undecided.add(anomaly);
    }

    /** Returns the first few occurrences of each anomaly, the worst anomaly first. */
    public List<Finding> examples() {
        return examples.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the number of occurrences of each anomaly, the worst first. */
    public Map<Anomaly, Integer> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /** Returns the reasons why anomalies may have been missed. */
    public List<String> doubts() {
        return Collections.unmodifiableList(doubts);
    }

    /** Returns the anomalies that the search could neither show nor exclude. */
    public List<Anomaly> undecided() {
        return Collections.unmodifiableList(undecided);
    }
}
