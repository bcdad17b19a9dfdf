package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.form.ByKind;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.schedule.Schedule.Pct;

/** Keys of the order of events: {@code scheduler: {name: pct, depth: 3, events: 20000, window: 100ms}}. */
final class SchedulerKeys {
    private static final Pct USUAL = Pct.of(Pct.DEPTH, Pct.EVENTS, Pct.WINDOW);

    private static final String PCT_DESCRIPTION =
            "Probabilistic concurrency testing. Delays events by up to the window, according to random priorities.";

    private static final Key<Schedule, Schedule> NAME = Key.<Schedule, Schedule>of(
                    "name",
                    new Choice<Schedule>("scheduler").word(USUAL.name(), USUAL, PCT_DESCRIPTION),
                    schedule -> USUAL,
                    "The name of the scheduler.")
            .required()
            .examples("pct", "pct");

    private static final Key<Schedule, Integer> DEPTH = Key.<Schedule, Integer>of(
                    "depth",
                    Scalars.count(1, Pct.MAX_DEPTH),
                    schedule -> pct(schedule).depth(),
                    "The depth of the bugs to find, which is the number of events that must occur in a specific"
                            + " order. Priorities change depth - 1 times.")
            .defaultValue("3")
            .examples("1", "50")
            .exampleSiblings("name: pct, events: 500");

    private static final Key<Schedule, Long> EVENTS = Key.<Schedule, Long>of(
                    "events",
                    Scalars.number(1, Pct.MAX_EVENTS),
                    schedule -> pct(schedule).events(),
                    "The estimated number of events in a run. The points at which priorities change are chosen at"
                            + " random from this many events.")
            .defaultValue("10000")
            .examples("20", "400")
            .exampleSiblings("name: pct, depth: 50");

    private static final Key<Schedule, Long> WINDOW = Key.<Schedule, Long>of(
                    "window", Scalars.TIME, schedule -> pct(schedule).window(), "The maximum delay of an event.")
            .defaultValue("100ms")
            .examples("5ms", "50ms")
            .exampleSiblings("name: pct");

    private static final Shape<Schedule> LONG = Shape.<Schedule>of(
                    "scheduler",
                    "Probabilistic concurrency testing. Among the events due within the window, the event whose"
                            + " chain has the highest priority is handled first. A chain is a sequence of events"
                            + " that cause one another, and its priority is random.",
                    "scheduler: {…}")
            .key(NAME)
            .key(DEPTH)
            .key(EVENTS)
            .key(WINDOW)
            .make(values -> Pct.of(values.get(DEPTH), values.get(EVENTS), values.get(WINDOW)));

    private static final Form<Schedule> SHORT = new Choice<Schedule>("scheduler")
            .word(Schedule.TIME.name(), Schedule.TIME, "Events are handled in virtual time order.")
            .word(USUAL.name(), USUAL, PCT_DESCRIPTION);

    /** The form of {@code scheduler}. */
    static final Form<Schedule> FORM = new ByKind<>(
            "time, pct, or a mapping with the keys name, depth, events and window",
            SHORT,
            LONG,
            schedule -> schedule.equals(Schedule.TIME) || schedule.equals(USUAL) ? SHORT : LONG);

    private SchedulerKeys() {}

    private static Pct pct(Schedule schedule) {
        if (schedule instanceof Pct pct) {
            return pct;
        }
        throw new IllegalArgumentException("the scheduler " + schedule.name() + " has no parameters");
    }
}
