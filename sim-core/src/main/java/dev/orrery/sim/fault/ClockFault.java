package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Nemesis.Profile.CLOCKS;
import static dev.orrery.sim.fault.Parameters.between;
import static dev.orrery.sim.fault.Parameters.require;
import static dev.orrery.sim.fault.Parameters.someTime;
import static dev.orrery.sim.fault.RandomFault.MS;
import static dev.orrery.sim.fault.RandomFault.anyTarget;
import static dev.orrery.sim.fault.RandomFault.ofSome;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * A fault of a node's clocks. Steps affect only the wall clock. Drift affects all clocks and the timers that run on them.
 */
public sealed interface ClockFault extends FaultAction {

    /** The faults of this family that a nemesis generates. */
    List<RandomFault> RANDOM = List.of(
            ofSome("CLOCK_SKEW", CLOCKS, (random, length) -> new Skew(anyStep(random))),
            RandomFault.of("CLOCK_DRIFT", CLOCKS, (random, length) -> {
                long ppm = 100L << random.below(12);
                return new AimedFault(anyTarget(random), new Drift(random.below(2) == 0 ? ppm : -ppm));
            }),
            ofSome("CLOCK_JUMP", CLOCKS, (random, length) -> new Jump(anyStep(random))),
            ofSome("CLOCK_STROBE", CLOCKS, (random, length) -> new Strobe(anyStep(random), MS << random.below(9))));

    /** Draws a step from a millisecond to 17 minutes, forward or back, in nanoseconds. */
    private static long anyStep(RandomStream random) {
        long step = MS << random.below(21);
        return random.below(2) == 0 ? step : -step;
    }

    /** A fault that moves the wall clock. */
    sealed interface Step extends ClockFault {
        /** Returns the distance in nanoseconds, negative if it is back. */
        long by();
    }

    /**
     * A constant offset of the wall clock, until the fault ends.
     *
     * @param by offset in nanoseconds, positive if the clock is ahead; not 0
     */
    record Skew(long by) implements Step {
        /** Creates a fault after checking the offset. */
        public Skew {
            checkStep("a skew", by);
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.lasting(
                            "clock-skew",
                            nodes -> "the clock of " + nodes + " is off by " + Durations.format(by),
                            (fault, node) -> fault.simulation.jumpClock(node, by),
                            (fault, node) -> fault.simulation.jumpClock(node, -by))
                    .ignoredWithout(Impact.WALL_CLOCK_READ);
        }
    }

    /**
     * A wrong rate of the clocks, until the fault ends; the offset accumulated by then stays. Timers that are already set follow the new
     * rate. Overlapping drifts add up, from half to twice the true rate.
     *
     * @param ppm drift in parts per million, from -500000 to 1000000, positive if the clocks are fast; not 0
     */
    record Drift(long ppm) implements ClockFault {
        /** Creates a fault after checking the drift. */
        public Drift {
            between(-500_000, 1_000_000, "the drift in ppm", ppm);
            require(ppm != 0, "drift must not be 0ppm");
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.lasting(
                            "clock-drift",
                            nodes -> "the clock of " + nodes + " drifts by " + ppm + "ppm",
                            (fault, node) -> fault.simulation.driftClock(node, ppm),
                            (fault, node) -> fault.simulation.driftClock(node, -ppm))
                    .ignoredWithout(Impact.CLOCK_USE);
        }
    }

    /**
     * A permanent step of the wall clock.
     *
     * @param by step in nanoseconds, positive if it is forward; not 0
     */
    record Jump(long by) implements Step {
        /** Creates a fault after checking the step. */
        public Jump {
            checkStep("a jump", by);
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.once(
                            "clock-jump",
                            nodes -> "the clock of " + nodes + " jumps by " + Durations.format(by),
                            (fault, node) -> fault.simulation.jumpClock(node, by))
                    .ignoredWithout(Impact.LATER_WALL_CLOCK_READ);
        }
    }

    /**
     * A wall clock that jumps forth and back: forward at once, back after a period, and so on until the fault ends. Then the clock has no
     * offset.
     *
     * @param by first step in nanoseconds, negative if it is back; not 0
     * @param period time from one jump to the next, in nanoseconds, at least 1us
     */
    record Strobe(long by, long period) implements Step {
        /** Creates a fault after checking the step and the period. */
        public Strobe {
            checkStep("a strobe", by);
            someTime("a period", period);
            require(period >= 1_000, "period must be at least 1us");
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.lasting(
                            "clock-strobe",
                            nodes -> "the clock of " + nodes + " jumps to and fro by " + Durations.format(by)
                                    + " every " + Durations.format(period),
                            fault -> new Jumps(this, fault).effect)
                    .ignoredWithout(Impact.WALL_CLOCK_READ);
        }

        /** The jumps of one strobe. All its clocks jump together. */
        private static final class Jumps {
            private final Strobe strobe;
            private final Occurrence fault;
            private final Effect.OnNodes effect;
            private boolean isOffset;

            /** The reads of the wall clocks until the latest jump. */
            private long reads;

            private boolean wasReadWithOffset;

            Jumps(Strobe strobe, Occurrence fault) {
                this.strobe = strobe;
                this.fault = fault;
                effect = new Effect.OnNodes(fault.nodes, node -> jump(node, isOffset ? -strobe.by : 0));
                jump();
                LongSupplier total = fault.untilEnd(this::countReads);
                fault.ignoredIf(() -> wasReadWithOffset || (isOffset && total.getAsLong() > reads)
                        ? null
                        : "the wall clock was read only while it was correct");
            }

            private long countReads() {
                return Impact.WALL_CLOCK_READ.total(fault);
            }

            private void jump() {
                if (!effect.nodes().isEmpty()) {
                    wasReadWithOffset |= isOffset && countReads() > reads;
                    reads = countReads();
                    isOffset = !isOffset;
                    effect.nodes().forEach(node -> jump(node, isOffset ? strobe.by : -strobe.by));
                    fault.later(strobe.period, this::jump);
                }
            }

            private void jump(NodeId node, long step) {
                if (step != 0) {
                    fault.simulation.jumpClock(node, step);
                }
            }
        }
    }

    private static void checkStep(String name, long by) {
        require(by != 0, name + " must not be 0");
        require(Math.abs(by) <= 1L << 60, name + " must be at most 36 years");
    }
}
