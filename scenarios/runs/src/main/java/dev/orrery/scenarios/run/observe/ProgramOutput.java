package dev.orrery.scenarios.run.observe;

import dev.orrery.sim.Observer;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.PrintedLine;
import java.util.ArrayList;
import java.util.List;

/** An observer that records what the nodes of a run print, and what the run says about its own phases. */
public final class ProgramOutput implements Observer {
    /** The source of the lines about faults. */
    public static final String FAULT = "fault";

    /** The source of the lines about the phases of a run. */
    public static final String ORRERY = "orrery";

    /** The source of the lines with a failure. */
    public static final String FAILED = "FAILED";

    /** The start of what Orrery adds to a program's output. */
    public static final String REMARK = "orrery: ";

    /**
     * A recorded line.
     *
     * @param at the time in nanoseconds
     * @param source the node that printed it, or a word such as {@code fault}
     */
    public record Entry(long at, String source, String text) {}

    /**
     * A moment at which a node went down.
     *
     * @param linesBefore the number of earlier lines, because a node can restart and print at the same time
     */
    public record Down(String node, long at, int linesBefore) {}

    private final List<Entry> lines = new ArrayList<>();
    private final List<Down> downs = new ArrayList<>();

    @Override
    public void down(NodeId node, long at) {
        downs.add(new Down(node.name(), at, lines.size()));
    }

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        if (PrintedLine.matches(event)) {
            lines.add(new Entry(at, node.name(), PrintedLine.text(event)));
        }
    }

    public void add(long at, String source, String text) {
        lines.add(new Entry(at, source, text));
    }

    /** Returns the lines, which grow during the run. */
    public List<Entry> lines() {
        return lines;
    }

    /** Returns the moments at which nodes went down. */
    public List<Down> downs() {
        return downs;
    }
}
