package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Alias;
import dev.orrery.scenarios.language.form.ByKind;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.fault.ClockFault;
import dev.orrery.sim.fault.ConnectionReset;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.Links;
import dev.orrery.sim.fault.NetworkFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.fault.Timing.At;
import dev.orrery.sim.fault.Timing.Every;
import dev.orrery.sim.fault.Timing.When;
import dev.orrery.sim.fault.Trigger;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Keys of an entry of {@code faults}: the kind of the fault, when it begins, and how long it lasts. */
public final class FaultKeys {

    private static final List<Key<PlannedFault, Fault>> KINDS = Stream.of(
                    List.of(PartitionKeys.KIND),
                    LinkFaultKeys.KINDS,
                    ProcessFaultKeys.KINDS,
                    ClockFaultKeys.KINDS,
                    DiskFaultKeys.KINDS,
                    MembershipFaultKeys.KINDS)
            .flatMap(List::stream)
            .toList();

    private static final Key<PlannedFault, Long> AT = Key.<PlannedFault, Long>of(
                    "at",
                    Scalars.TIME,
                    planned -> planned.timing() instanceof At at ? at.time() : null,
                    "Starts the fault once, at this time.")
            .examples("1s", "1500ms")
            .exampleSiblings("pause: {target: {nodes: [n1]}}, for: 500ms");

    private static final Key<Every, DurationRange> PERIOD = Key.<Every, DurationRange>of(
                    "period",
                    Scalars.RANGE,
                    Every::period,
                    "The time from one start to the next. For a range, it is chosen at random each time.")
            .required()
            .examples("700ms", "500ms..1s");

    private static final Key<Every, Long> FIRST = Key.<Every, Long>of(
                    "first",
                    Scalars.TIME,
                    every -> every.first() == every.period().max() ? null : every.first(),
                    "The time of the first occurrence.")
            .defaultDescription("after one period (the maximum, if it is a range)")
            .examples("200ms", "1s")
            .exampleSiblings("period: 700ms");

    private static final Key<Every, Long> TIMES = Key.<Every, Long>of(
                    "times", Scalars.number(1, 1_000_000_000), Every::times, "The maximum number of occurrences.")
            .whenOmitted(Every.WITHOUT_END, "unlimited")
            .examples("1", "2")
            .exampleSiblings("period: 700ms");

    private static final Shape<Every> REPETITION = Shape.<Every>of(
                    "every",
                    "Repeats a fault until the heal or the end of the run.",
                    "faults: [{pause: {target: {nodes: [n1]}}, every: {…}, for: 200ms}]")
            .key(PERIOD)
            .key(FIRST)
            .key(TIMES)
            .shortForm(List.of(PERIOD))
            .rule((values, scope) -> Limits.beforeTheEnd(values, scope, FIRST))
            .make(values -> {
                DurationRange period = values.get(PERIOD);
                Long first = values.find(FIRST);
                return new Every(period, first == null ? period.max() : first, values.get(TIMES));
            });

    private static final Form<Every> PERIOD_ALONE = new TextForm<>(
            Scalars.RANGE.expected(),
            ProblemCode.NOT_A_RANGE,
            text -> new Every(Scalars.positiveRange(text)),
            every -> every.period().toString(),
            Scalars.RANGE.schema(new Definitions()));

    private static final Key<PlannedFault, Every> EVERY = Key.<PlannedFault, Every>of(
                    "every",
                    new ByKind<>(
                            "a duration such as 10s, a range such as 5s..15s, or a mapping with the key period",
                            PERIOD_ALONE,
                            REPETITION,
                            every -> every.equals(new Every(every.period())) ? PERIOD_ALONE : REPETITION),
                    planned -> planned.timing() instanceof Every every ? every : null,
                    "Starts the fault periodically. The first occurrence is after one period.")
            .examples("700ms", "500ms..1s", "{period: 10s, first: 2s, times: 3}")
            .exampleSiblings("pause: {target: {nodes: [n1]}}, for: 200ms");

    private static final Key<PlannedFault, Trigger> WHEN = Key.<PlannedFault, Trigger>of(
                    "when",
                    TriggerKeys.SHAPE,
                    planned -> planned.timing() instanceof When when ? when.trigger() : null,
                    "Starts the fault when the system reports an event, a role or a state.")
            .examples(
                    "{event: leader-elected}",
                    "{event: leader-elected, after: 200ms}",
                    "{event: leader-elected, term: \">= 2\", after: 200ms, times: 3}")
            .exampleSiblings("pause: {target: {reporter: true}}, for: 500ms");

    private static final Key<PlannedFault, DurationRange> FOR = Key.<PlannedFault, DurationRange>of(
                    "for",
                    Scalars.RANGE_FROM_0,
                    PlannedFault::length,
                    "The duration of the fault. For a range, it is chosen at random each time. For kill and stop, it"
                            + " is the time until the restart. Other instantaneous faults have no duration.")
            .defaultDescription("until the heal, or the end of the run")
            .examples("300ms", "500ms..1s")
            .exampleSiblings("pause: {target: {nodes: [n1]}}, at: 1s");

    /** The form of one entry. */
    static final Shape<PlannedFault> SHAPE = shape();

    /** The form of {@code faults}. */
    static final Form<List<PlannedFault>> LIST = new ListForm<>("a list of faults, each with a time", SHAPE, 0, false);

    private FaultKeys() {}

    /**
     * Returns the keys of all faults, in their order. The name of a key is the fault's kind, its description says what it
     * does.
     */
    public static List<Key<PlannedFault, Fault>> kinds() {
        return KINDS;
    }

    /** Returns the kinds that any system can have, and that are not only a series of others as a rolling restart is. */
    public static List<String> simpleKinds() {
        return SimpleKinds.NAMES;
    }

    /** A holder, so that the examples are read once, and only by commands that need them. */
    private static final class SimpleKinds {
        static final List<String> NAMES = KINDS.stream()
                .filter(kind ->
                        !Flow.read(kind.form(), kind.examples().get(0)).action().isComposite())
                .<String>map(Key::name)
                .filter(kind -> !kind.equals(ProcessFault.Errors.KIND) && !kind.equals(ConnectionReset.KIND))
                .toList();
    }

    /**
     * Returns an entry of {@code faults} in one line of YAML. It repeats a fault that ends.
     *
     * @param kind the name of a kind
     * @param parameters its parameters, such as {@code {percent: 20%}}; empty for those of an example
     * @param target the nodes to hit
     * @param event the event at which it begins; empty for a time
     * @param period the time from one beginning to the next in nanoseconds
     * @param length the duration in nanoseconds
     */
    public static String entry(String kind, String parameters, Target target, String event, long period, long length) {
        Key<PlannedFault, Fault> key = KINDS.stream()
                .filter(each -> each.name().equals(kind))
                .findFirst()
                .orElseThrow();
        Fault example =
                Flow.read(key.form(), parameters.isEmpty() ? key.examples().get(0) : parameters);
        FaultAction action = example.action();
        boolean restarts = action instanceof ProcessFault.Shutdown;
        switch (action) {
            case ProcessFault.Shutdown shutdown -> action = shutdown.restartingAfter(DurationRange.exactly(length));
            // Some servers talk only to clients.
            case LinkFault link ->
                action = link.withLinks(new Links(link.links().direction(), Links.Peers.ALL));
            default -> {}
        }
        Timing timing = restarts || example.lasts() ? new Every(DurationRange.exactly(period)) : new At(period);
        if (!event.isEmpty()) {
            timing = new When(new Trigger(Trigger.Source.EVENT, event, null, DurationRange.exactly(0), 1));
        }
        return SHAPE.write(
                new PlannedFault(action.on(target), timing, example.lasts() ? DurationRange.exactly(length) : null));
    }

    private static Shape<PlannedFault> shape() {
        Shape<PlannedFault> shape =
                Shape.of("fault", "A planned fault: its type, start time and duration.", "faults: [{…}]");
        KINDS.forEach(shape::key);
        return shape.key(AT)
                .key(EVERY)
                .key(WHEN)
                .key(FOR)
                .alias(Alias.of("crash", "kill"))
                .alias(Alias.of("latency", "delay"))
                .alias(Alias.of("packet-loss", "loss"))
                .alias(Alias.of("slow-disk", "disk-slow"))
                .alias(Alias.of("network-partition", "partition"))
                .alias(Alias.of("interval", "every"))
                .alias(Alias.of("at", "every", "first"))
                .alias(Alias.of("duration", "for"))
                .alias(Alias.of("for", "kill", "restart-after"))
                .alias(Alias.of("for", "stop", "restart-after"))
                .exactlyOne(KINDS)
                .exactlyOne(List.of(AT, EVERY, WHEN))
                .unknownKeysAre(ProblemCode.UNKNOWN_FAULT, "fault")
                .rule(FaultKeys::checkStart)
                .rule(FaultKeys::checkLength)
                .rule(FaultKeys::checkReporter)
                .rule(FaultKeys::checkZone)
                .rule(FaultKeys::checkOverlap)
                .make(values -> new PlannedFault(fault(values).orElseThrow(), timing(values), values.find(FOR)));
    }

    private static Optional<Fault> fault(Values values) {
        return KINDS.stream().<Fault>map(values::find).filter(Objects::nonNull).findFirst();
    }

    private static Timing timing(Values values) {
        Long at = values.find(AT);
        Every every = values.find(EVERY);
        if (at != null) {
            return new At(at);
        }
        return every != null ? every : new When(values.get(WHEN));
    }

    private static void checkStart(Values values, Scope scope) {
        Heal heal = scope.known(Facts.HEAL).orElse(null);
        Long at = values.find(AT);
        if (heal != null && at != null && at > heal.at()) {
            scope.problem(
                    ProblemCode.TOO_LATE,
                    values.at(AT),
                    Durations.format(at) + " is after the heal, which is at " + Durations.format(heal.at()));
        } else if (scope.known(Facts.SEED).isEmpty()) {
            // The plan of one seed also has the faults that started while its last requests were in progress.
            Limits.beforeTheEnd(values, scope, AT);
        }
        Every every = values.find(EVERY);
        long end = heal == null ? scope.known(Facts.END).orElse(Long.MAX_VALUE) : heal.at();
        if (every != null && every.first() == every.period().max() && every.first() >= end) {
            scope.problem(
                    ProblemCode.TOO_LATE,
                    values.at(EVERY),
                    "the first occurrence would be at " + Durations.format(every.first()) + ", but "
                            + (heal == null ? "the run ends" : "the faults end") + " at " + Durations.format(end));
        }
    }

    /** Reports a fault of servers in a zone that has only clients. */
    private static void checkZone(Values values, Scope scope) {
        Fault fault = fault(values).orElse(null);
        String zone = fault == null ? null : fault.target().zone();
        boolean hitsClients =
                fault instanceof NetworkFault.Partition cut && cut.shape() == NetworkFault.Partition.Shape.ZONE;
        if (zone != null
                && !hitsClients
                && scope.known(Facts.ZONES)
                        .filter(zones -> !zones.contains(zone))
                        .isPresent()) {
            scope.problem(
                    ProblemCode.HITS_NO_NODE,
                    values.mapping(),
                    "the zone '" + zone + "' has only clients, so only a partition with the shape zone can affect it");
        }
    }

    private static void checkLength(Values values, Scope scope) {
        fault(values)
                .filter(fault -> !fault.lasts() && values.has(FOR))
                .ifPresent(fault -> scope.problem(
                        ProblemCode.NEEDS_ANOTHER_KEY,
                        values.keyAt(FOR),
                        "'for' has no effect: the fault '" + fault.kind() + "' is instantaneous"
                                + (fault.action() instanceof ClockFault.Jump
                                        ? "; for a temporary offset, use clock-skew"
                                        : "")));
    }

    private static void checkReporter(Values values, Scope scope) {
        fault(values)
                .filter(fault -> fault.target().reporter() && !values.has(WHEN))
                .ifPresent(fault -> scope.problem(
                        ProblemCode.NEEDS_ANOTHER_KEY,
                        values.mapping(),
                        "the target 'reporter' requires 'when', which selects the event to be reported"));
    }

    private static void checkOverlap(Values values, Scope scope) {
        Every every = values.find(EVERY);
        DurationRange length = values.find(FOR);
        if (every != null
                && every.times() > 1
                && length != null
                && length.max() >= every.period().min()) {
            scope.problem(
                    ProblemCode.OVERLAPS_ITSELF,
                    values.at(FOR),
                    "the fault may still be active when it starts again, after "
                            + Durations.format(every.period().min()));
        }
    }

    /** Returns whether a fault lasts until the heal or the end of the run. */
    static boolean isEndless(PlannedFault planned) {
        return planned.fault().lasts() && planned.length() == null;
    }
}
