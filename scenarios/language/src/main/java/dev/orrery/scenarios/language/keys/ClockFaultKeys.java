package dev.orrery.scenarios.language.keys;

import static dev.orrery.scenarios.language.keys.FaultForm.parameter;

import dev.orrery.scenarios.language.form.Key;
import dev.orrery.sim.fault.ClockFault.Drift;
import dev.orrery.sim.fault.ClockFault.Jump;
import dev.orrery.sim.fault.ClockFault.Skew;
import dev.orrery.sim.fault.ClockFault.Strobe;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.PlannedFault;
import java.util.List;

/** Keys of the clock faults. Jumps affect only the time of day; drift affects all clocks and timers. */
final class ClockFaultKeys {

    /** The maximum offset of a clock in nanoseconds, 36 years. */
    static final long MAX_OFFSET_NANOS = 1L << 60;

    private static final long MIN_PERIOD_NANOS = 1_000;

    /** The keys of all clock faults. */
    static final List<Key<PlannedFault, Fault>> KINDS = List.of(skew(), drift(), jump(), strobe());

    private ClockFaultKeys() {}

    private static Key<PlannedFault, Fault> skew() {
        Key<Fault, Long> by = by(
                Skew::by,
                "The clock offset. A positive value sets the clock ahead, and a negative" + " value sets it behind.");
        return withOffset("clock-skew", "Shifts the wall clock by a constant offset until the fault ends.", by)
                .ofNodes(values -> new Skew(values.get(by)));
    }

    private static Key<PlannedFault, Fault> drift() {
        Key<Fault, Long> ppm = parameter(
                        "by",
                        Scalars.DRIFT,
                        Drift::ppm,
                        "The drift, in microseconds gained per second. A negative value makes the clock run slow.")
                .required()
                .examples("100000ppm", "-200000ppm");
        return new FaultForm(
                        "clock-drift",
                        "Makes clocks run fast or slow until the fault ends. The accumulated offset remains."
                                + " Overlapping drifts add up, to at most half of the true rate in either direction.")
                .examples("{by: 100000ppm}", "{by: -200000ppm}")
                .key(ppm)
                .ofNodes(values -> new Drift(values.get(ppm)));
    }

    private static Key<PlannedFault, Fault> jump() {
        Key<Fault, Long> by = by(Jump::by, "The size of the jump. A negative value sets the clock back.");
        return withOffset("clock-jump", "Sets the wall clock forward or back permanently.", by)
                .atOnce()
                .ofNodes(values -> new Jump(values.get(by)));
    }

    private static Key<PlannedFault, Fault> strobe() {
        Key<Fault, Long> by = by(Strobe::by, "The size of the first jump. A negative value sets the clock back.");
        Key<Fault, Long> period = parameter(
                        "period", Scalars.DURATION, Strobe::period, "The time between jumps, at least 1us.")
                .required()
                .examples("100ms", "250ms");
        return withOffset(
                        "clock-strobe",
                        "Makes the wall clock jump back and forth until the fault ends. The clock jumps forward"
                                + " immediately, and then alternates once per period. Afterwards it is correct again.",
                        by)
                .examples("{by: 5s, period: 100ms}", "{by: 5s, period: 250ms}")
                .key(period)
                .rule((values, scope) -> Limits.atLeast(values, scope, period, MIN_PERIOD_NANOS))
                .ofNodes(values -> new Strobe(values.get(by), values.get(period)));
    }

    private static <A extends FaultAction> Key<Fault, Long> by(Key.Getter<A, Long> getter, String description) {
        return parameter("by", Scalars.OFFSET, getter, description).required().examples("5s", "-5s");
    }

    private static FaultForm withOffset(String kind, String description, Key<Fault, Long> by) {
        return new FaultForm(kind, description)
                .examples("{by: 5s}", "{by: -5s}")
                .key(by)
                .rule((values, scope) -> Limits.atMost(values, scope, by, MAX_OFFSET_NANOS));
    }
}
