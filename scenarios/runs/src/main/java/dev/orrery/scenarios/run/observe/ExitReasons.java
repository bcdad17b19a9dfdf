package dev.orrery.scenarios.run.observe;

import dev.orrery.scenarios.SystemSpec;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.time.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains outages by processes that ended themselves. */
public record ExitReasons(List<ProcessExit> exits) implements StallReason {
    /** Describes all exits, if any process exited with an error or more than once. */
    public Optional<String> crashes() {
        boolean hasCrash = exits.stream().anyMatch(exit -> exit.status() > 0)
                || exits.stream().map(ProcessExit::node).distinct().count() < exits.size();
        return hasCrash ? Optional.ofNullable(between(0, Long.MAX_VALUE)) : Optional.empty();
    }

    /** Describes the last exit of each node in this period. */
    @Override
    public @Nullable String between(long from, long to) {
        Map<NodeId, ProcessExit> last = new LinkedHashMap<>();
        exits.stream()
                .filter(exit -> exit.at() >= from && exit.at() <= to)
                .filter(exit -> exit.status() != 0 || !exit.node().name().equals(SystemSpec.TEST_NODE))
                .forEach(exit -> last.put(exit.node(), exit));
        return last.isEmpty()
                ? null
                : last.values().stream().map(this::describe).collect(Collectors.joining(", and "));
    }

    private String describe(ProcessExit exit) {
        long count = exits.stream()
                .filter(other -> other.node().equals(exit.node()) && other.at() <= exit.at())
                .count();
        return exit.node() + " exited at " + Durations.brief(exit.at()) + " " + exit.reason()
                + (count == 1 ? "" : " (before that, it had exited " + Counted.times(count - 1) + ")");
    }
}
