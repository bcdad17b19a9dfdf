package dev.orrery.scenarios.coverage;

import static dev.orrery.reports.document.Codec.NUMBER;
import static dev.orrery.reports.document.Codec.map;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.FaultKeys;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The number of runs that reached each cell, such as a fault with the role of its target. A possible cell that no run reached has the number 0. */
public final class Coverage {
    /** The JSON object: the number of runs by aspect and by the two names. The second one is empty if there is only one. */
    public static final Codec<Coverage> CODEC = map(map(map(NUMBER))).as(Coverage::document, Coverage::of);

    /** The second name of a cell that has only one name. */
    private static final String ALONE = "";

    private final Map<Cell, Long> runs = new LinkedHashMap<>();

    /**
     * Something that can happen in a run.
     *
     * @param name the first name, such as the kind of a fault
     * @param with the second name, such as the role of its target; empty if the aspect has only one
     */
    record Cell(Aspect aspect, String name, String with) {
        Cell(Aspect aspect, String name) {
            this(aspect, name, ALONE);
        }
    }

    /** Adds the possible cells of a scenario, with no runs. */
    public void addPossible(Scenario scenario) {
        SystemProvider system = scenario.system().provider();
        add(
                new Cell(
                        Aspect.SYSTEMS,
                        system.name(),
                        scenario.workload().provider().name()),
                0);
        possibleFaults(scenario).forEach(kind -> add(new Cell(Aspect.FAULTS, kind), 0));
        system.roles().forEach(role -> add(new Cell(Aspect.ROLES, role), 0));
        system.events().forEach(event -> add(new Cell(Aspect.EVENTS, event.name()), 0));
        ReachableCode code = ReachableCode.of(system.getClass());
        code.situations().forEach(situation -> add(new Cell(Aspect.SITUATIONS, situation), 0));
        code.messages().forEach(type -> add(new Cell(Aspect.MESSAGES, type, "sent"), 0));
        system.options().forEach(option -> add(new Cell(Aspect.OPTIONS, option.name(), option.initial()), 0));
    }

    /** Returns the kinds of faults that are worth proposing for a scenario. A timeout is not, since the names of timers are not known. */
    public static List<String> possibleFaults(Scenario scenario) {
        SystemProvider system = scenario.system().provider();
        return FaultKeys.simpleKinds().stream()
                .filter(kind -> switch (kind) {
                    case "timeout" -> false;
                    case "transfer-leadership" -> system.roles().contains("leader");
                    case "add-node", "remove-node", "replace-node" ->
                        SystemHooks.of(system).tolerates(kind, scenario.system().options());
                    default -> true;
                })
                .toList();
    }

    /** Adds one run. */
    public void add(CoverageLog run) {
        run.cells().forEach(cell -> add(cell, 1));
    }

    /** Adds other runs. */
    public void add(Coverage others) {
        others.runs.forEach(this::add);
    }

    private void add(Cell cell, long number) {
        runs.merge(cell, number, Long::sum);
    }

    /** Returns the number of runs that reached a cell with only one name. */
    long runs(Aspect aspect, String name) {
        return runs.getOrDefault(new Cell(aspect, name), 0L);
    }

    /** Returns the number of runs for each second name of a first one, in alphabetical order. */
    Map<String, Long> with(Aspect aspect, String name) {
        return table(aspect).getOrDefault(name, Collections.emptyMap());
    }

    /** Returns the names that never occurred with a certain second one. */
    List<String> without(Aspect aspect, String with) {
        return table(aspect).entrySet().stream()
                .filter(row -> row.getValue().getOrDefault(with, 0L) == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the operations that clients invoked without success in any run, such as {@code cas of raft-kv}. */
    public List<String> neverSucceeded() {
        return without(Aspect.OPERATIONS, "succeeded");
    }

    /** Returns the number of runs by both names, in alphabetical order. */
    public Map<String, Map<String, Long>> table(Aspect aspect) {
        Map<String, Map<String, Long>> table = new TreeMap<>();
        runs.forEach((cell, number) -> {
            if (cell.aspect() == aspect) {
                table.computeIfAbsent(cell.name(), name -> new TreeMap<>()).put(cell.with(), number);
            }
        });
        return table;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Coverage that && runs.equals(that.runs);
    }

    @Override
    public int hashCode() {
        return runs.hashCode();
    }

    private Map<String, Map<String, Map<String, Long>>> document() {
        Map<String, Map<String, Map<String, Long>>> document = new LinkedHashMap<>();
        for (Aspect aspect : Aspect.values()) {
            document.put(aspect.key(), table(aspect));
        }
        return document;
    }

    private static Coverage of(Map<String, Map<String, Map<String, Long>>> document) {
        Coverage coverage = new Coverage();
        document.forEach((aspect, table) -> table.forEach((name, row) -> row.forEach((with, number) ->
                coverage.add(new Cell(Aspect.valueOf(aspect.toUpperCase(Locale.ROOT)), name, with), number))));
        return coverage;
    }
}
