package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.between;
import static dev.orrery.sim.fault.Parameters.require;

import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The target of a fault: a selection of nodes, and how many of them to affect. When the fault starts, the nodes are chosen at random from
 * the selection.
 *
 * <p>At most one of {@code nodes}, {@code zone}, {@code role} and {@code reporter} is set. If none is set, all servers are selected. A
 * client is selected by its name, or by a role that no server has, such as {@code holder}.
 *
 * @param nodes names of nodes, such as {@code [n1, c2]}; may be empty
 * @param zone selects the servers of this zone, or null
 * @param role selects the servers that report this role, such as {@code leader}, or else the clients that do; or null
 * @param reporter selects the node whose report triggered the fault; only for a fault with {@code when}
 * @param mode number of selected nodes to affect
 * @param value number of nodes for {@code fixed}, or percentage for {@code fixed-percent}; 0 for other modes
 */
public record Target(
        List<String> nodes, @Nullable String zone, @Nullable String role, boolean reporter, Mode mode, int value) {

    /** The number of selected nodes that a fault affects. */
    public enum Mode {
        /** One node, chosen at random. The default for a role, or without a selection. */
        ONE,
        /** All selected nodes. The default for nodes and zones. */
        ALL,
        /** The number given by {@code value}, or all if there are fewer. */
        FIXED,
        /** The percentage given by {@code value}, rounded down. */
        FIXED_PERCENT,
        /** The largest number that is less than half of them: 2 of 5, 1 of 4, none of 2. */
        MINORITY,
        /** The smallest number that is more than half of them: 3 of 5, 3 of 4. */
        MAJORITY
    }

    /** Creates a target after checking that its parameters are consistent. */
    public Target {
        nodes = List.copyOf(nodes);
        int selectors =
                (nodes.isEmpty() ? 0 : 1) + (zone == null ? 0 : 1) + (role == null ? 0 : 1) + (reporter ? 1 : 0);
        require(selectors <= 1, "a target must specify only one of nodes, a zone, a role or the reporter");
        require(
                nodes.stream().distinct().count() == nodes.size(),
                "a target must list each node only once, not " + nodes);
        switch (mode) {
            case FIXED -> require(value >= 1, "the mode 'fixed' needs a value of at least 1, not " + value);
            case FIXED_PERCENT -> between(0, 100, "the value of the mode 'fixed-percent'", value);
            case ONE, ALL, MINORITY, MAJORITY ->
                require(value == 0, "only the modes 'fixed' and 'fixed-percent' take a value");
        }
    }

    /** Returns whether nodes, a zone, a role or the reporter are selected, as opposed to all servers. */
    public boolean selects() {
        return !nodes.isEmpty() || zone != null || role != null || reporter;
    }

    /** Returns a target that selects one random server. */
    public static Target one() {
        return servers(Mode.ONE);
    }

    /** Returns a target that selects all servers. */
    public static Target all() {
        return servers(Mode.ALL);
    }

    /** Returns a target that selects servers, with a mode that needs no value. */
    public static Target servers(Mode mode) {
        return new Target(List.of(), null, null, false, mode, 0);
    }

    /** Returns a target that selects all nodes with these names. */
    public static Target nodes(List<String> names) {
        return new Target(names, null, null, false, Mode.ALL, 0);
    }

    /** Returns a target of all these nodes. */
    static Target of(List<NodeId> nodes) {
        return nodes(nodes.stream().map(NodeId::name).toList());
    }

    /** Returns a target that selects all nodes with these names. */
    public static Target nodes(String... names) {
        return nodes(List.of(names));
    }

    /** Returns a target that selects all servers in a zone. */
    public static Target zone(String zone) {
        return new Target(List.of(), zone, null, false, Mode.ALL, 0);
    }

    /** Returns a target that selects one random server with a role. */
    public static Target role(String role) {
        return new Target(List.of(), null, role, false, Mode.ONE, 0);
    }

    /** Returns a target that selects the node whose report triggers the fault. */
    public static Target ofReport() {
        return new Target(List.of(), null, null, true, Mode.ALL, 0);
    }

    /** Returns a short description, such as {@code one of role leader}. It is part of the keys from which random choices are derived. */
    @Override
    public String toString() {
        String selected = !nodes.isEmpty()
                ? String.join(", ", nodes)
                : zone != null ? "zone " + zone : role != null ? "role " + role : reporter ? "the reporter" : "servers";
        return switch (mode) {
            case ONE -> "one of " + selected;
            case ALL -> nodes.isEmpty() ? "all of " + selected : selected;
            case FIXED -> value + " of " + selected;
            case FIXED_PERCENT -> value + "% of " + selected;
            case MINORITY -> "a minority of " + selected;
            case MAJORITY -> "a majority of " + selected;
        };
    }
}
