package dev.orrery.scenarios.result;

import static dev.orrery.scenarios.result.RunResult.AT_ONCE;

import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.List;

/** The notice that several nodes had an exclusive role at the same time. A result stores only its text. */
public record OverlapNotice(String text) {
    private static final String BOTH = " both";

    /** Describes an overlap, with its start and its length in nanoseconds. */
    public static OverlapNotice of(List<NodeId> nodes, String role, long from, long nanos) {
        String names = OperationText.list(nodes);
        return new OverlapNotice((nodes.size() == 2 ? names + BOTH : "at least two of " + names) + AT_ONCE + role
                + " for " + Durations.brief(nanos) + ", starting at " + Durations.brief(from));
    }

    static boolean matches(String notice) {
        return notice.contains(AT_ONCE);
    }

    /** Returns whether the nodes had this role. */
    public boolean isAbout(String role) {
        return text.contains(AT_ONCE + role);
    }

    /** Returns the label that goes with {@link #description}. */
    public String label() {
        return isAbout("holder") ? "two holders" : "two leaders";
    }

    /** Returns the text without the role. */
    public String description() {
        return text.replaceFirst("(" + BOTH + "| all)?" + AT_ONCE + "\\w+", " overlapped");
    }
}
