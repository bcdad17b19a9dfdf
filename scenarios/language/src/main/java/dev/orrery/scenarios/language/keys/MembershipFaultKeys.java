package dev.orrery.scenarios.language.keys;

import static dev.orrery.scenarios.language.keys.FaultForm.parameter;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.MembershipFault.AddNode;
import dev.orrery.sim.fault.MembershipFault.RemoveNode;
import dev.orrery.sim.fault.MembershipFault.ReplaceNode;
import dev.orrery.sim.fault.MembershipFault.TransferLeadership;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Keys of the membership changes that an operator makes during a run. */
final class MembershipFaultKeys {

    /** The keys of all membership changes. */
    static final List<Key<PlannedFault, Fault>> KINDS = List.of(
            add(),
            remove(),
            replace(),
            new FaultForm(
                            "transfer-leadership",
                            "Asks the system to transfer leadership to another server. If there are several targets,"
                                    + " the first one is chosen.")
                    .atOnce()
                    .ofNodes(values -> new TransferLeadership()));

    private MembershipFaultKeys() {}

    private static Key<PlannedFault, Fault> add() {
        Key<Fault, String> name = newName(AddNode::name);
        Key<Fault, String> zone = parameter(
                        "zone", Scalars.NAME, AddNode::zone, "The zone of the new server. It can be a new zone.")
                .defaultDescription("no zone")
                .examples("a", "b")
                .exampleFrame("faults: [{add-node: {…}, at: 1s}, {kill: {target: {zone: b}}, at: 1500ms}]")
                .provides((added, scope) -> {
                    List<String> zones =
                            new ArrayList<>(scope.known(Facts.ADDED_ZONES).orElse(List.of()));
                    zones.add(added);
                    scope.provide(Facts.ADDED_ZONES, zones);
                });
        return new FaultForm("add-node", "Starts a new server and asks the system to add it to the cluster.")
                .atOnce()
                .examples("{}", "{name: n9}")
                .key(name)
                .key(zone)
                .rule((values, scope) -> checkNewName(values, scope, name))
                .of(values -> new AddNode(values.find(name), values.find(zone)).on(Target.all()));
    }

    private static Key<PlannedFault, Fault> remove() {
        Key<Fault, Long> leave = parameter(
                        "leave-after",
                        Scalars.TIME,
                        RemoveNode::leaveAfter,
                        "The time from the request until the machine is shut down.")
                .defaultValue("2s")
                .examples("100ms", "1s");
        Key<Fault, Boolean> waits = parameter(
                        "wait",
                        Scalars.FLAG,
                        RemoveNode::waits,
                        "Whether the machine also stays until the system has completed the removal, at a time when the server is running.")
                .defaultValue("false")
                .examples("true", "false")
                .exampleFrame("faults: [{remove-node: {leave-after: 0s, …}, at: 1s}]");
        return new FaultForm(
                        "remove-node",
                        "Asks the system to remove servers from the cluster, and later shuts their machines down"
                                + " permanently.")
                .atOnce()
                .key(leave)
                .key(waits)
                .ofNodes(values -> new RemoveNode(values.get(leave), values.get(waits)));
    }

    private static Key<PlannedFault, Fault> replace() {
        Key<Fault, String> name = newName(ReplaceNode::name);
        return new FaultForm(
                        "replace-node",
                        "Kills a server permanently, starts a new server, and asks the system to replace the old one"
                                + " with it. With several targets, only the first one is replaced, and the run is inconclusive.")
                .atOnce()
                .key(name)
                .rule((values, scope) -> checkNewName(values, scope, name))
                .ofNodes(values -> new ReplaceNode(values.find(name)));
    }

    private static <A extends FaultAction> Key<Fault, String> newName(Key.Getter<A, String> getter) {
        return parameter("name", Scalars.NAME, getter, "The name of the new server.")
                .defaultDescription("the first unused name among n1, n2 and so on")
                .examples("n8", "n9");
    }

    /** Checks that the name of a new server is unused, and makes it known to keys that are read later. */
    private static void checkNewName(Values values, Scope scope, Key<?, String> name) {
        Set<String> taken = new LinkedHashSet<>();
        scope.known(Facts.SERVERS).ifPresent(taken::addAll);
        scope.known(Facts.ADDED_SERVERS).ifPresent(taken::addAll);
        String found = values.find(name);
        if (found == null && values.has(name)) {
            return;
        }
        String added = found == null ? firstFree(taken) : found;
        if (taken.contains(added)) {
            scope.problem(ProblemCode.GIVEN_TWICE, values.at(name), "node '" + added + "' already exists");
        } else if (SystemKeys.isClientName(added)) {
            scope.problem(ProblemCode.NOT_A_NAME, values.at(name), "names such as c1 are reserved for clients");
        }
        List<String> newcomers =
                new ArrayList<>(scope.known(Facts.ADDED_SERVERS).orElse(List.of()));
        newcomers.add(added);
        scope.provide(Facts.ADDED_SERVERS, newcomers);
    }

    private static String firstFree(Set<String> taken) {
        int number = 1;
        while (taken.contains("n" + number)) {
            number++;
        }
        return "n" + number;
    }
}
