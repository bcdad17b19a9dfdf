package dev.orrery.reports.series;

import dev.orrery.scenarios.result.Lane;
import dev.orrery.scenarios.result.Lane.Segment;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.node.Roles;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A period in which two nodes both have a role that only one of them should have, such as the holder of a lock or the leader; for example because
 * one was paused or cut off, and has not noticed that it was replaced.
 *
 * @param from virtual nanoseconds
 * @param until virtual nanoseconds, more than {@code from}
 * @param one the index of the upper lane
 * @param other the index of the lower lane
 * @param role the role of both
 */
public record RoleConflict(long from, long until, int one, int other, String role) {
    private static final String HOLDER = "holder";

    /**
     * Returns the conflicts between these lanes: of holders, and of leaders if the run has a notice about them. It has none if each leads a group of
     * its own, or if a former leader learned of the new one soon.
     */
    public static List<RoleConflict> of(List<Lane> lanes, RunResult result) {
        return Stream.concat(Stream.of(HOLDER), Roles.LEADERS.stream())
                .filter(role -> role.equals(HOLDER)
                        || result.details().overlaps().stream()
                                .anyMatch(overlap -> overlap.role().equals(role)))
                .flatMap(role -> of(lanes, role).stream())
                .toList();
    }

    static List<RoleConflict> of(List<Lane> lanes, String role) {
        List<RoleConflict> conflicts = new ArrayList<>();
        List<List<Segment>> holdings =
                lanes.stream().map(lane -> holdings(lane, role)).toList();
        // Compare only lanes with holders, since a run may have thousands of lanes.
        int[] holders = IntStream.range(0, lanes.size())
                .filter(lane -> !holdings.get(lane).isEmpty())
                .toArray();
        for (int i = 0; i < holders.length; i++) {
            for (int j = i + 1; j < holders.length; j++) {
                add(conflicts, holdings, holders[i], holders[j], role);
            }
        }
        return conflicts;
    }

    /** Adds the conflicts between two lanes. Their segments are in order of time, so one pass is enough. */
    private static void add(
            List<RoleConflict> conflicts, List<List<Segment>> holdings, int one, int other, String role) {
        List<Segment> first = holdings.get(one);
        List<Segment> second = holdings.get(other);
        int i = 0;
        int j = 0;
        while (i < first.size() && j < second.size()) {
            long from = Math.max(first.get(i).from(), second.get(j).from());
            long until = Math.min(first.get(i).until(), second.get(j).until());
            if (from < until) {
                conflicts.add(new RoleConflict(from, until, one, other, role));
            }
            if (first.get(i).until() < second.get(j).until()) {
                i++;
            } else {
                j++;
            }
        }
    }

    private static List<Segment> holdings(Lane lane, String role) {
        return lane.segments().stream()
                .filter(segment -> segment.role().equals(role))
                .toList();
    }
}
