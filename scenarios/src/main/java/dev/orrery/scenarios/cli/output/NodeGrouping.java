package dev.orrery.scenarios.cli.output;

import dev.orrery.scenarios.explain.CausalPast.Event;
import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.List;

/** Merges equal events of several nodes into one line, such as <em>n1, n2 and n4 are each follower</em>. */
final class NodeGrouping {
    private static final String IS = " is ";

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
        List<String> nodes = alike.stream().map(NodeGrouping::node).toList();
        String state = first.text().substring(node(first).length() + IS.length());
        return new Event(first.id(), first.at(), Counted.listed(nodes) + " are each " + state);
    }

    private static boolean isAlike(Event one, Event other) {
        String rest = one.text().substring(node(one).length());
        return one.at() == other.at()
                && rest.startsWith(IS)
                && rest.equals(other.text().substring(node(other).length()));
    }

    private static String node(Event event) {
        return event.text().split(" ", 2)[0];
    }
}
