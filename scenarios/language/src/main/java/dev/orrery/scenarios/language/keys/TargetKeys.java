package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Alias;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Target.Mode;
import java.util.List;

/** Keys of the nodes that a fault hits: {@code target: {role: leader}}. */
final class TargetKeys {

    private static final Choice<Mode> MODES = new Choice<Mode>("mode")
            .word("one", Mode.ONE, "One of the selected nodes, chosen at random.")
            .word("all", Mode.ALL, "All selected nodes.")
            .word("fixed", Mode.FIXED, "The number of nodes given by value, or all if there are fewer.")
            .word(
                    "fixed-percent",
                    Mode.FIXED_PERCENT,
                    "The percentage of the selected nodes given by value, rounded" + " down.")
            .word("minority", Mode.MINORITY, "The largest minority of the selected nodes: 2 of 5, 1 of 4.")
            .word("majority", Mode.MAJORITY, "The smallest majority of the selected nodes: 3 of 5, 3 of 4.");

    /** The form of a list of servers and clients without duplicates. */
    static final Form<List<String>> NODE_LIST = new ListForm<>("a list of nodes", Vocabularies.NODE, 1, true);

    private static final Key<Target, List<String>> NODES = Key.<Target, List<String>>of(
                    "nodes",
                    NODE_LIST,
                    Target::nodes,
                    "Selects these nodes. Clients, such as c1, are affected only if you list them.")
            .whenOmitted(List.of(), "all servers")
            .examples("[n1]", "[n2, n3]");

    private static final Key<Target, String> ZONE = Key.<Target, String>of(
                    "zone",
                    Vocabularies.ZONE,
                    Target::zone,
                    "Selects the servers in this zone. A partition with the shape zone also affects the zone's"
                            + " clients.")
            .defaultDescription("any zone")
            .examples("a", "b");

    private static final Key<Target, String> ROLE = Key.<Target, String>of(
                    "role",
                    Vocabularies.ROLE,
                    Target::role,
                    "Selects the servers that have this role when the fault starts. If no server has it, selects the"
                            + " clients that do, such as a lock holder. If a fault affects one leader or primary, it"
                            + " affects the server that took that role last.")
            .defaultDescription("any role")
            .examples("leader", "follower");

    private static final Key<Target, Boolean> REPORTER = Key.<Target, Boolean>of(
                    "reporter",
                    Scalars.FLAG,
                    Target::reporter,
                    "Selects the node whose report triggered the fault. Only for faults with 'when'.")
            .whenOmitted(false, "false")
            .examples("true", "false")
            .exampleFrame("faults: [{pause: {target: {…}}, when: {event: recovered, times: 3}, for: 500ms}]");

    private static final Key<Target, Mode> MODE = Key.<Target, Mode>of(
                    "mode",
                    MODES,
                    target -> target.mode() == defaultMode(target) ? null : target.mode(),
                    "The number of selected nodes that the fault affects.")
            .defaultDescription("all if nodes, a zone or the reporter is selected, otherwise one")
            .examples("all", "minority");

    private static final Key<Target, Integer> VALUE = Key.<Target, Integer>of(
                    "value",
                    Scalars.count(0, 10_000),
                    target -> target.value() == 0 && target.mode() != Mode.FIXED_PERCENT ? null : target.value(),
                    "The number of nodes for the mode fixed, or the percentage for fixed-percent.")
            .defaultDescription("none (required for the modes fixed and fixed-percent)")
            .examples("1", "2")
            .exampleSiblings("mode: fixed");

    /** The form of {@code target}. An empty mapping is one random server. */
    static final Shape<Target> SHAPE = Shape.<Target>of(
                    "target",
                    "The nodes that a fault affects, chosen when the fault starts. If you omit nodes, zone, role and"
                            + " reporter, all servers are selected. The mode determines how many of the selected"
                            + " nodes are chosen at random. A random choice excludes a lock's resource, but the mode all, which a nemesis also uses, includes it. You can write a"
                            + " node, a list of nodes, a zone, a role or a mode alone, such as `target: n1`.",
                    "faults: [{pause: {target: {…}}, at: 1s, for: 1s}]")
            .key(NODES)
            .key(ZONE)
            .key(ROLE)
            .key(REPORTER)
            .key(MODE)
            .key(VALUE)
            .atMostOne(List.of(NODES, ZONE, ROLE, REPORTER))
            .shortForm(List.of(NODES, ZONE, ROLE, MODE))
            .rule(TargetKeys::checkValue)
            .rule(TargetKeys::checkNodeCount)
            .make(TargetKeys::target);

    /** The keys of a target that may also be written directly in its fault. */
    static final List<Alias> ALIASES = List.of(
            new Alias("node", "target", "nodes", /* isItem= */ true),
            Alias.of("nodes", "target", "nodes"),
            Alias.of("role", "target", "role"),
            Alias.of("zone", "target", "zone"),
            Alias.of("mode", "target", "mode"),
            Alias.of("value", "target", "value"));

    private TargetKeys() {}

    /** Returns the key {@code target} of a fault that hits one server by default. */
    static Key<Fault, Target> one() {
        return Key.<Fault, Target>of("target", SHAPE, Fault::target, "The nodes that the fault affects.")
                .defaultValue("{}")
                .defaultDescription("one random server")
                .examples("{nodes: [n1]}", "{nodes: [n2]}", "{role: leader}");
    }

    /** Returns the key {@code target} of a fault of links. */
    static Key<Fault, Target> links() {
        return Key.<Fault, Target>of("target", SHAPE, Fault::target, "The nodes whose links are affected.")
                .whenOmitted(Target.all(), "all servers")
                .examples("{nodes: [n1]}", "{nodes: [n2]}", "{role: leader}");
    }

    private static Target target(Values values) {
        boolean reporter = values.get(REPORTER);
        Target selected = new Target(values.get(NODES), values.find(ZONE), values.find(ROLE), reporter, Mode.ALL, 0);
        Mode mode = values.find(MODE);
        Integer value = values.find(VALUE);
        return new Target(
                selected.nodes(),
                selected.zone(),
                selected.role(),
                reporter,
                mode == null ? defaultMode(selected) : mode,
                value == null ? 0 : value);
    }

    private static Mode defaultMode(Target target) {
        return target.nodes().isEmpty() && target.zone() == null && !target.reporter() ? Mode.ONE : Mode.ALL;
    }

    private static void checkValue(Values values, Scope scope) {
        Mode mode = values.find(MODE);
        Integer value = values.find(VALUE);
        boolean counts = mode == Mode.FIXED || mode == Mode.FIXED_PERCENT;
        if (values.has(VALUE) && !counts) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.keyAt(VALUE),
                    "'value' has an effect only with the mode fixed or fixed-percent");
        } else if (counts && !values.has(VALUE)) {
            scope.problem(
                    ProblemCode.MISSING_KEY,
                    values.at(MODE),
                    "the key 'value' is missing: this mode requires a" + " number");
        } else if (value != null && (mode == Mode.FIXED ? value < 1 : value > 100)) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    values.at(VALUE),
                    mode == Mode.FIXED ? "'value' must be at least 1" : "'value' must be at most 100");
        }
    }

    private static void checkNodeCount(Values values, Scope scope) {
        List<String> nodes = values.find(NODES);
        Integer value = values.find(VALUE);
        Mode mode = values.find(MODE);
        if (value == null || (mode != Mode.FIXED && mode != Mode.FIXED_PERCENT)) {
            return;
        }
        int there = nodes != null && !nodes.isEmpty()
                ? nodes.size()
                : scope.known(Facts.SERVERS).map(names -> names.size()).orElse(Integer.MAX_VALUE);
        if (mode == Mode.FIXED_PERCENT) {
            if ((long) there * value < 100) {
                scope.problem(
                        ProblemCode.HITS_NO_NODE,
                        values.at(VALUE),
                        value + " % of " + there + " nodes is less than one node");
            }
        } else if (value > there) {
            scope.problem(
                    ProblemCode.HITS_NO_NODE,
                    values.at(VALUE),
                    value + " nodes cannot be chosen from " + there + " candidates");
        }
    }
}
