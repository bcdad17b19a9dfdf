package dev.orrery.reports.series;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.SampleRun;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.Lane;
import dev.orrery.scenarios.result.Lane.Segment;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LaneTest {
    private static final long MILLISECOND = 1_000_000;

    @TempDir
    private Path folder;

    @Test
    void laneHasASegmentForEachChangeOfRoleOrTerm() throws Exception {
        assertEquals(
                List.of(
                        new Segment(0, 180 * MILLISECOND, "follower", null),
                        new Segment(180 * MILLISECOND, 182 * MILLISECOND, "candidate", null),
                        new Segment(182 * MILLISECOND, 195 * MILLISECOND, "candidate", 1L),
                        new Segment(195 * MILLISECOND, 60_000 * MILLISECOND, "leader", 1L)),
                lane(SampleRun.small().withoutFaults(), 0).segments());
    }

    @Test
    void killedNodeIsDownUntilItReportsARole() throws Exception {
        List<Segment> segments = lane(SampleRun.small(), 2).segments();
        Segment down = segments.stream()
                .filter(segment -> segment.role().equals(Lane.DOWN))
                .findFirst()
                .orElseThrow();

        assertEquals(30_000 * MILLISECOND, down.from());
        assertEquals(36_000 * MILLISECOND, down.until());
    }

    @Test
    void killedNodeWithoutRolesIsDownUntilItStartsAgain() throws Exception {
        assertTrue(lane(SampleRun.small().withoutRoles(), 2).segments().stream()
                .anyMatch(segment -> segment.role().isEmpty() && segment.from() == 36_000 * MILLISECOND));
    }

    /** The lane of a server that joins has no role before that. */
    @Test
    void serverThatJoinsLaterHasALane() throws Exception {
        assertEquals(
                List.of(
                        new Segment(0, 40_000 * MILLISECOND, "", null),
                        new Segment(40_000 * MILLISECOND, 60_000 * MILLISECOND, "follower", null)),
                lane(SampleRun.small().joinedBy(9, 40_000 * MILLISECOND), 5).segments());
    }

    @Test
    void equalLanesAreFoldedUnlessAFaultHitTheirNodes() throws Exception {
        assertEquals(List.of("all nodes"), folded(SampleRun.small().withoutFaults()));
        assertEquals(List.of("n1", "n2", "n3", "n4"), folded(SampleRun.small()));
    }

    private List<String> folded(SampleRun run) throws Exception {
        run.writeTo(folder);
        List<Segment> idle = List.of(new Segment(0, MILLISECOND, "idle", null));
        List<Lane> lanes = Stream.of("n1", "n2", "n3", "n4")
                .map(node -> new Lane(node, Lane.TERM, idle))
                .toList();
        return Lane.folded(lanes, SavedRun.read(folder).result()).stream()
                .map(Lane::node)
                .toList();
    }

    private Lane lane(SampleRun run, int node) throws Exception {
        run.writeTo(folder);
        return Lane.of(SavedRun.read(folder).result()).get(node);
    }
}
