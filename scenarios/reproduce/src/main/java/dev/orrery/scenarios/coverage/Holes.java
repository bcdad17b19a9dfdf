package dev.orrery.scenarios.coverage;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.keys.FaultKeys;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.result.FaultFamily;
import dev.orrery.scenarios.result.RunResult.SystemFacts;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The faults, events and options that no run has tried, the most useful first. */
public final class Holes {
    private static final Pattern GOALS = Pattern.compile("(?m)^goals: \\[(.*)]");
    private static final String LEADER = "leader";
    private static final String CLIENT = "client";

    /** The number of periods of a proposed fault in a run, and the number of its durations in a period. */
    private static final int PARTS = 5;

    private final Coverage coverage;
    private final long period;

    private final List<Hole> holes = new ArrayList<>();

    /**
     * The cells of one kind that no run has reached.
     *
     * @param what the sort, such as {@code clients never had}
     * @param names their names, such as kinds of faults
     * @param remedy a line for the scenario that tries the first of them; empty if none is known
     */
    public record Hole(String what, List<String> names, String remedy) {
        /** Keeps a copy of the list. */
        public Hole {
            names = List.copyOf(names);
        }

        /** Returns the keys of its JSON object. */
        public Map<String, Object> json() {
            return JsonText.object("what", what, "names", names, "remedy", remedy);
        }
    }

    private Holes(Coverage coverage, long virtualNanos) {
        this.coverage = coverage;
        period = rounded(virtualNanos / PARTS);
    }

    /**
     * Returns what no run has tried.
     *
     * @param virtualNanos the virtual time of a run in nanoseconds
     */
    public static List<Hole> of(Coverage coverage, long virtualNanos) {
        Holes found = new Holes(coverage, virtualNanos);
        found.add("successful operations", coverage.neverSucceeded(), "");
        found.addKinds();
        found.addClients();
        found.add("code", found.never(Aspect.SITUATIONS), "");
        found.add("message types", coverage.without(Aspect.MESSAGES, "sent"), "");
        found.addLateMessages();
        found.addFates();
        found.addEvents();
        found.add("roles", found.never(Aspect.ROLES), "");
        found.addRoles();
        found.addMoments();
        found.addOptions();
        found.addPairs();
        return List.copyOf(found.holes);
    }

    /** Rounds a time to one significant digit, at least 1 ms. */
    private static long rounded(long nanos) {
        long unit = 1_000_000;
        while (nanos >= 10 * unit) {
            unit *= 10;
        }
        return Math.max(1, nanos / unit) * unit;
    }

    private void add(String what, List<String> names, String remedy) {
        if (!names.isEmpty()) {
            holes.add(new Hole(what, names, remedy));
        }
    }

    private String fault(String kind, String parameters, Target target, String event) {
        return "- " + FaultKeys.entry(kind, parameters, target, event, period, rounded(period / PARTS));
    }

    /** Proposes a fault of the leader. Servers without a leader may talk only to clients, so a partition then isolates a client. */
    private String usualFault(String kind) {
        Target withoutLeader = kind.equals("partition") && hasClients() ? Target.nodes("c1") : Target.one();
        return fault(kind, "", coverage.runs(Aspect.ROLES, LEADER) > 0 ? Target.role(LEADER) : withoutLeader, "");
    }

    private boolean hasClients() {
        return !coverage.table(Aspect.SYSTEMS).containsKey(SystemFacts.TESTED_BY_COMMANDS);
    }

    /** Returns the kinds of faults in the order of the reference. */
    private List<String> kinds() {
        return FaultKeys.simpleKinds().stream()
                .filter(coverage.table(Aspect.FAULTS)::containsKey)
                .toList();
    }

    /** Adds the kinds of faults that never occurred, first the families of which none did. */
    private void addKinds() {
        Map<FaultFamily, List<String>> families = kinds().stream()
                .collect(Collectors.groupingBy(
                        FaultFamily::of, () -> new EnumMap<>(FaultFamily.class), Collectors.toList()));
        List<String> untried = new ArrayList<>(never(Aspect.FAULTS));
        untried.retainAll(coverage.without(Aspect.FAULTS, "network"));
        families.entrySet().stream()
                .sorted(Comparator.comparing(family -> !untried.containsAll(family.getValue())))
                .forEach(family -> {
                    List<String> missing =
                            family.getValue().stream().filter(untried::contains).toList();
                    if (!missing.isEmpty()) {
                        add(family.getKey().words(), missing, usualFault(missing.get(0)));
                    }
                });
    }

    /** Adds the faults of processes and links that never hit a client. A nemesis hits only servers. */
    private void addClients() {
        List<String> missing = kinds().stream()
                .filter(kind -> Set.of(FaultFamily.CRASH, FaultFamily.CUT).contains(FaultFamily.of(kind)))
                .filter(kind -> !coverage.with(Aspect.FAULTS, kind).containsKey(CLIENT))
                .toList();
        if (!missing.isEmpty() && hasClients()) {
            String first = missing.contains("kill") ? "kill" : missing.get(0);
            add("client faults", missing, fault(first, "", Target.nodes("c1"), ""));
        }
    }

    /** Adds the messages that never arrived at a node which had taken its role since they were sent. */
    private void addLateMessages() {
        List<String> missing = new ArrayList<>();
        coverage.table(Aspect.RECEIVED)
                .forEach((type, roles) -> roles.keySet().stream()
                        .filter(role -> !coverage.with(Aspect.LATE, type).containsKey(role))
                        .forEach(role -> missing.add(type + " to a later " + role)));
        String delay = "{percent: 20%, by: " + Durations.format(rounded(period / PARTS)) + ".."
                + Durations.format(period) + "}";
        add("delayed messages", missing, fault("reorder", delay, Target.all(), ""));
    }

    private void addFates() {
        Map<String, String> remedies = new LinkedHashMap<>();
        remedies.put("lost", "network: {loss: 1%}");
        remedies.put("duplicated", "network: {duplicate: 1%}");
        List<String> neverSent = coverage.without(Aspect.MESSAGES, "sent");
        remedies.forEach((fate, remedy) -> add(
                fate + " messages",
                coverage.without(Aspect.MESSAGES, fate).stream()
                        .filter(type -> !neverSent.contains(type))
                        .toList(),
                remedy));
    }

    /** Adds the kinds of faults that occurred, but never hit a node in a role that nodes had; the most frequent roles and kinds first. */
    private void addRoles() {
        List<String> names = new ArrayList<>();
        String remedy = "";
        for (String role : frequent(Aspect.ROLES)) {
            for (String kind : frequent(Aspect.FAULTS)) {
                if (!coverage.with(Aspect.FAULTS, kind).containsKey(role)) {
                    remedy = names.isEmpty() ? fault(kind, "", Target.role(role), "") : remedy;
                    names.add(kind + " of a " + role);
                }
            }
        }
        add("faults targeting roles", names, remedy);
    }

    /** Adds the kinds of faults that were active during some events, but never during another one that occurred. */
    private void addMoments() {
        Map<String, Map<String, Long>> during = coverage.table(Aspect.DURING);
        List<String> names = new ArrayList<>();
        String remedy = "";
        for (String event : frequent(Aspect.EVENTS)) {
            for (String kind : frequent(Aspect.FAULTS)) {
                if (during.containsKey(kind) && !during.get(kind).containsKey(event)) {
                    remedy = names.isEmpty() ? fault(kind, "", Target.ofReport(), event) : remedy;
                    names.add(kind + " at " + event);
                }
            }
        }
        add("faults triggered by events", names, remedy);
    }

    /** Adds the events that no node reported, with the bundled scenario of the same system that has the most of them as goals. */
    private void addEvents() {
        List<String> missing = never(Aspect.EVENTS);
        String example = "";
        long most = 0;
        for (String name : missing.isEmpty() ? List.<String>of() : Library.names()) {
            String text = Library.text(name);
            Matcher goals = GOALS.matcher(text);
            if (goals.find()
                    && coverage.table(Aspect.SYSTEMS).keySet().stream()
                            .anyMatch(system -> text.contains("name: " + system))) {
                List<String> reached = List.of(goals.group(1).split(", ", -1));
                long common = missing.stream().filter(reached::contains).count();
                example = common > most ? name : example;
                most = Math.max(most, common);
            }
        }
        add("events", missing, example.isEmpty() ? "" : "as in the scenario " + example);
    }

    private void addOptions() {
        Map<String, Map<String, Long>> constant = coverage.table(Aspect.OPTIONS);
        constant.values().removeIf(values -> values.size() > 1);
        constant.keySet().remove("mutant");
        String remedy = constant.entrySet().stream()
                .filter(option ->
                        Set.of("true", "false").containsAll(option.getValue().keySet()))
                .map(option -> "--set system.options." + option.getKey() + "="
                        + !option.getValue().containsKey("true"))
                .findFirst()
                .orElse("");
        add("changed options", List.copyOf(constant.keySet()), remedy);
    }

    /** Adds the pairs of a system's options of which each was changed in some run, but never both in one. */
    private void addPairs() {
        Map<String, Map<String, Long>> pairs = coverage.table(Aspect.PAIRS);
        List<String> missing = new ArrayList<>();
        pairs.forEach((first, together) -> {
            String system = first.substring(0, first.indexOf(' ') + 1);
            pairs.keySet().stream()
                    .filter(second -> second.startsWith(system) && second.compareTo(first) > 0)
                    .map(second -> second.substring(system.length()))
                    .filter(option -> !together.containsKey(option))
                    .forEach(option -> missing.add(first.substring(system.length()) + " with " + option));
        });
        add("option pairs", missing, "");
    }

    private List<String> never(Aspect aspect) {
        return coverage.table(aspect).keySet().stream()
                .filter(name -> coverage.runs(aspect, name) == 0)
                .toList();
    }

    /** Returns what happened in at least one run, the most frequent first. */
    private List<String> frequent(Aspect aspect) {
        return coverage.table(aspect).keySet().stream()
                .filter(name -> coverage.runs(aspect, name) > 0)
                .sorted(Comparator.comparing((String name) -> -coverage.runs(aspect, name)))
                .toList();
    }
}
