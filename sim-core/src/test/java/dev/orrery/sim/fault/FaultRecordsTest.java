package dev.orrery.sim.fault;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.NetworkFault.Partition.Shape;
import dev.orrery.sim.fault.Trigger.Comparison;
import dev.orrery.sim.fault.Trigger.Condition;
import dev.orrery.sim.fault.Trigger.Source;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.network.LinkCondition.Lossy;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class FaultRecordsTest {
    private static final DurationRange SECOND = new DurationRange(1_000_000_000, 1_000_000_000);

    private static void refused(String words, Executable making) {
        assertEquals(words, assertThrows(IllegalArgumentException.class, making).getMessage());
    }

    @Test
    void targetHasOnlyOneSelection() {
        refused(
                "a target must specify only one of nodes, a zone, a role or the reporter",
                () -> new Target(List.of("n1"), null, "leader", false, Target.Mode.ALL, 0));
        refused("a target must list each node only once, not [n1, n1]", () -> Target.nodes("n1", "n1"));
    }

    @Test
    void onlyFixedModesHaveAValue() {
        refused(
                "only the modes 'fixed' and 'fixed-percent' take a value",
                () -> new Target(List.of(), null, null, false, Target.Mode.MINORITY, 1));
        refused(
                "the mode 'fixed' needs a value of at least 1, not 0",
                () -> new Target(List.of(), null, null, false, Target.Mode.FIXED, 0));
        refused(
                "the value of the mode 'fixed-percent' must be from 0 to 100, not 101",
                () -> new Target(List.of(), null, null, false, Target.Mode.FIXED_PERCENT, 101));
    }

    @Test
    void shapeOfAPartitionRequiresItsParameters() {
        refused("the shape 'groups' needs at least one group", () -> new Partition(Shape.GROUPS, Target.one()));
        refused(
                "only the shape 'groups' accepts groups",
                () -> new Partition(
                        Shape.HALVES, Target.one(), Links.Direction.BOTH, Block.DROP, List.of(List.of("n1"))));
        refused(
                "the shape 'zone' needs a target that specifies the zone to partition",
                () -> new Partition(Shape.ZONE, Target.one()));
        refused(
                "the direction of a majorities-ring must be 'both', because it has no isolated side",
                () -> new Partition(Shape.MAJORITIES_RING, Target.all(), Links.Direction.TO, Block.DROP, List.of()));
    }

    @Test
    void correlationIsAtMost99Percent() {
        assertDoesNotThrow(() -> new Lossy(Probability.ALWAYS, Probability.percent(99)));
        refused("correlation must be at most 99%, not 100%", () -> new Lossy(Probability.ALWAYS, Probability.ALWAYS));
    }

    @Test
    void instantFaultHasNoLength() {
        refused(
                "disk-bit-rot is instantaneous and cannot have a duration",
                () -> new PlannedFault(new DiskFault.BitRot(1, null).on(Target.one()), new Timing.At(0), SECOND));
        assertDoesNotThrow(() -> new PlannedFault(new ProcessFault.Pause().on(Target.one()), new Timing.At(0), SECOND));
    }

    @Test
    void onlyATriggeredFaultCanHitTheReporter() {
        refused(
                "only a fault that is triggered by a report can target the reporter",
                () -> new PlannedFault(new ProcessFault.Pause().on(Target.ofReport()), new Timing.At(0), SECOND));
    }

    @Test
    void faultAfterTheHealIsRejected() {
        PlannedFault late = new PlannedFault(new ProcessFault.Pause().on(Target.one()), new Timing.At(11), SECOND);
        refused(
                "a pause is scheduled after the heal",
                () -> new FaultPlan(List.of(late), null, new Heal(10, List.of(), 1)));
    }

    @Test
    void triggerChecksTheNumberOfTheReport() {
        Trigger second = new Trigger(
                Source.EVENT,
                "leader-elected",
                new Condition("term", Comparison.AT_LEAST, 2),
                new DurationRange(0, 0),
                1);
        assertTrue(second.matches(Source.EVENT, "leader-elected", "term", 2));
        assertFalse(second.matches(Source.EVENT, "leader-elected", "term", 1));
        assertFalse(second.matches(Source.EVENT, "leader-elected", "round", 2));
        assertFalse(second.matches(Source.EVENT, "leader-lost", "term", 2));
        assertFalse(second.matches(Source.STATE, "leader-elected", "term", 2));
        assertEquals("event leader-elected, term >= 2", second.toString());
    }

    @Test
    void comparisonsAgreeWithTheirOperators() {
        for (Comparison comparison : Comparison.values()) {
            Condition condition = new Condition("", comparison, 5);
            List<Boolean> holds = List.of(condition.holds(4), condition.holds(5), condition.holds(6));
            List<Boolean> expected = switch (comparison.sign()) {
                case "==" -> List.of(false, true, false);
                case "!=" -> List.of(true, false, true);
                case "<" -> List.of(true, false, false);
                case "<=" -> List.of(true, true, false);
                case ">" -> List.of(false, false, true);
                default -> List.of(false, true, true);
            };
            assertEquals(expected, holds, comparison.sign());
        }
    }
}
