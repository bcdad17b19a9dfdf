package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.copy.CopyMessage.Position;
import dev.orrery.sim.node.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The log positions that the servers last reported to a monitor or a lock service, from which it chooses the next primary. */
final class Candidates {
    private record Report(Position position, long at) {}

    private final CopyOptions options;
    private final Map<NodeId, Report> reports = new TreeMap<>();

    /** The size in bytes of the primary's log, when it last reported. */
    private long primaryBytes;

    Candidates(CopyOptions options) {
        this.options = options;
    }

    void add(NodeId server, Position position, boolean isPrimary, long now) {
        reports.put(server, new Report(position, now));
        if (isPrimary) {
            primaryBytes = position.bytes();
        }
    }

    /** Returns the servers that have reported at or after a time. */
    List<NodeId> since(long time) {
        return reports.entrySet().stream()
                .filter(report -> report.getValue().at() >= time)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the server to promote among some that have reported; empty if all lag too far behind. */
    Optional<NodeId> best(List<NodeId> servers) {
        Comparator<NodeId> byProgress = Comparator.<NodeId>comparingLong(
                        server -> position(server).lastTerm())
                .thenComparingLong(server -> position(server).bytes());
        return servers.stream()
                .filter(server -> options.promotionLag() == 0
                        || primaryBytes - position(server).bytes() <= options.promotionLag())
                .reduce((one, other) -> options.latest() && byProgress.compare(other, one) > 0 ? other : one);
    }

    private Position position(NodeId server) {
        return Objects.requireNonNull(reports.get(server)).position();
    }
}
