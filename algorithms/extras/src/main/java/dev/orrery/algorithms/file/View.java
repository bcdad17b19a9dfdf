package dev.orrery.algorithms.file;

import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The block servers at one time, as the metadata servers have agreed.
 *
 * @param epoch the number of this view, greater for a later one
 * @param lastDeparture the epoch at which a member left last; 0 if none did
 * @param members the servers on the ring, in order
 * @param leaving the servers that hand over their blocks and will be shut down
 */
public record View(long epoch, long lastDeparture, List<NodeId> members, List<NodeId> leaving) {
    /** Keeps copies of the lists. */
    public View {
        members = List.copyOf(members);
        leaving = List.copyOf(leaving);
    }

    /** Returns the view at the beginning. */
    static View initial(List<NodeId> servers) {
        return new View(1, 0, servers.stream().sorted().toList(), List.of());
    }

    /** Returns whether a server is a member. */
    public boolean has(NodeId server) {
        return Collections.binarySearch(members, server) >= 0;
    }

    /** Returns the next view, with one more member. */
    View with(NodeId server) {
        List<NodeId> more = without(members, server);
        more.add(server);
        more.sort(null);
        return new View(epoch + 1, lastDeparture, more, without(leaving, server));
    }

    /** Returns the next view, without a server; if it is still {@code running}, it hands over its blocks. */
    View without(NodeId server, boolean running) {
        List<NodeId> others = without(leaving, server);
        if (running) {
            others.add(server);
        }
        return new View(epoch + 1, epoch + 1, without(members, server), others);
    }

    private static List<NodeId> without(List<NodeId> servers, NodeId server) {
        List<NodeId> others = new ArrayList<>(servers);
        others.remove(server);
        return others;
    }

    /** Returns the view as a value, for answers and snapshots. */
    List<Object> toValue() {
        return List.of(epoch, lastDeparture, toValue(members), toValue(leaving));
    }

    static List<Object> toValue(List<NodeId> servers) {
        return servers.stream().<Object>map(View::toValue).toList();
    }

    static List<Object> toValue(NodeId server) {
        return List.of(server.index(), server.name());
    }

    /** Returns the view that {@link #toValue()} wrote. */
    static View of(List<?> value) {
        return new View((Long) value.get(0), (Long) value.get(1), servers((List<?>) value.get(2)), servers((List<?>)
                value.get(3)));
    }

    static List<NodeId> servers(List<?> values) {
        return values.stream().map(each -> server((List<?>) each)).toList();
    }

    static NodeId server(List<?> value) {
        return new NodeId((Integer) value.get(0), (String) value.get(1));
    }
}
