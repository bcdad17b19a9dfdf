package dev.orrery.scenarios.run;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.time.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains outages by processes that ended themselves. */
public record ExitReasons(List<ProcessExit> exits) implements StallReason {
    private static final String EXITED = " exited at ";
    private static final String REPEATED = "; before that, it had exited ";

    /** Returns whether a stored notice reports an exit with an error, or repeated exits. */
    public static boolean reportsCrash(String notice) {
        return notice.contains(REPEATED)
                || Stream.of(notice.split(EXITED + "\\S+ ")).anyMatch(reason -> ProcessExit.statusIn(reason) > 0);
    }

    /** Describes the last exit of each node in this period. */
    @Override
    public @Nullable String between(long from, long to) {
        Map<NodeId, ProcessExit> last = new LinkedHashMap<>();
        exits.stream()
                .filter(exit -> exit.at() >= from && exit.at() <= to)
                .forEach(exit -> last.put(exit.node(), exit));
        return last.isEmpty()
                ? null
                : last.values().stream().map(this::describe).collect(Collectors.joining("; "));
    }

    private String describe(ProcessExit exit) {
        long count = exits.stream()
                .filter(other -> other.node().equals(exit.node()) && other.at() <= exit.at())
                .count();
        return exit.node() + EXITED + Durations.brief(exit.at()) + " " + exit.reason()
                + (count == 1 ? "" : REPEATED + Counted.times(count - 1));
    }
}
