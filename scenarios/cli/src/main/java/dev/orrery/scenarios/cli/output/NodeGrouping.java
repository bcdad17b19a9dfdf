package dev.orrery.scenarios.cli.output;

import dev.orrery.scenarios.explain.CausalPast.Event;
import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.List;

/** Merges equal role changes of several nodes into one line, such as <em>n1, n2 and n4 are each follower</em>. */
final class NodeGrouping {
    private NodeGrouping() {}

    static List<Event> group(List<Event> events) {
        List<Event> groups = new ArrayList<>();
        int start = 0;
        while (start < events.size()) {
            int end = start + 1;
            while (end < events.size() && isAlike(events.get(start), events.get(end))) {
                end++;
            }
            groups.add(merge(events.subList(start, end)));
            start = end;
        }
        return groups;
    }

    private static Event merge(List<Event> alike) {
        Event first = alike.get(0);
        if (alike.size() == 1) {
            return first;
        }
        String nodes = Counted.listed(alike.stream().map(Event::node).toList());
        return new Event(first.id(), first.at(), nodes + " are each " + first.role(), first.node(), first.role());
    }

    private static boolean isAlike(Event one, Event other) {
        return one.at() == other.at() && !one.role().isEmpty() && one.role().equals(other.role());
    }
}
