package dev.orrery.scenarios.cli;

import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.listing.Listing;
import java.util.ArrayList;
import java.util.List;

/** The one-screen output of {@code orrery list} without arguments: the topics, and a few scenarios to start with. */
final class ListingOverview {
    /** The column at which a description starts, after the indentation. */
    private static final int COLUMN = 34;

    private static final List<Section> STARTERS = List.of(
            new Section(
                    "Run a fault scenario (orrery run NAME):",
                    List.of(
                            new Entry("raft-leader-isolated", "A partition isolates the Raft leader"),
                            new Entry("raft-nemesis", "Raft under random faults of every kind"),
                            new Entry("locks/redlock-clock-jump", "A clock jump breaks Redlock"))),
            new Section(
                    "Reproduce a bug from a seed (orrery sweep NAME, then orrery run NAME --seed N):",
                    List.of(
                            new Entry("bugs/raft-vote-without-log-check", "A planted bug loses committed entries"),
                            new Entry("bugs/raft-reads-locally", "A planted bug causes stale reads"))),
            new Section(
                    "Report on load balance and latency (orrery run NAME --open):",
                    List.of(
                            new Entry("ring-churn", "Servers join and leave a hash ring"),
                            new Entry("load/hot-key", "One key gets 90% of all requests"),
                            new Entry("vnode-sweep", "Load balance by number of virtual nodes"))));

    private record Entry(String name, String description) {}

    private record Section(String heading, List<Entry> entries) {}

    private ListingOverview() {}

    /** Returns the lines of the overview, for a width in columns. Reads no scenario. */
    static List<String> lines(int width) {
        List<Entry> topics = new ArrayList<>();
        for (Listing topic : Listing.values()) {
            topics.add(new Entry("orrery list " + topic, topic.description()));
        }
        List<String> lines = new ArrayList<>();
        add(new Section("Topics:", topics), width, lines);
        STARTERS.forEach(section -> add(section, width, lines));
        lines.addAll(TextLayout.wrap("To search all topics, add words, for example: orrery list zone lost", width));
        return lines;
    }

    private static void add(Section section, int width, List<String> lines) {
        lines.addAll(TextLayout.wrap(section.heading(), width));
        for (Entry entry : section.entries()) {
            lines.addAll(TextLayout.entry(TextLayout.INDENT, COLUMN, entry.name(), entry.description(), width));
        }
        lines.add("");
    }
}
