package dev.orrery.scenarios.run;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.orrery.sim.Observer;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** The merged log of what the nodes of a run print. */
@API(status = INTERNAL)
public final class NodeLog implements Observer {
    private static final String PRINTS = "prints \"";

    /**
     * A line of the log.
     *
     * @param at the time in nanoseconds
     * @param source the node that printed it, or a word such as {@code fault}
     */
    @API(status = INTERNAL)
    public record Line(long at, String source, String text) {
        /** Returns the line with its time, and with its source in a column of this width. */
        public String format(int width) {
            return String.format(
                    Locale.ROOT,
                    "%3d.%03ds %-" + width + "s  %s",
                    at / 1_000_000_000,
                    at / 1_000_000 % 1000,
                    source,
                    ControlCharacters.escape(text));
        }
    }

    final List<Line> lines = new ArrayList<>();

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        if (event.startsWith(PRINTS)) {
            lines.add(new Line(at, node.name(), event.substring(PRINTS.length(), event.length() - 1)));
        }
    }

    /** Returns the length of the longest source. */
    public static int width(List<Line> lines) {
        return lines.stream().mapToInt(line -> line.source().length()).max().orElse(1);
    }

    /** Returns the content of a log file. */
    public static String text(List<Line> lines) {
        int width = width(lines);
        return lines.stream().map(line -> line.format(width) + "\n").collect(Collectors.joining());
    }
}
