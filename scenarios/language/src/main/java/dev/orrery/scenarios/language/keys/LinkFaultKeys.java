package dev.orrery.scenarios.language.keys;

import static dev.orrery.scenarios.language.keys.FaultForm.parameter;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.fault.ConnectionReset;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.LinkFault.Clog;
import dev.orrery.sim.fault.LinkFault.Impaired;
import dev.orrery.sim.fault.LinkFault.Swizzle;
import dev.orrery.sim.fault.Links;
import dev.orrery.sim.fault.Links.Direction;
import dev.orrery.sim.fault.Links.Peers;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.network.LinkCondition.Chancy;
import dev.orrery.sim.network.LinkCondition.Corrupting;
import dev.orrery.sim.network.LinkCondition.Doubling;
import dev.orrery.sim.network.LinkCondition.Impairment;
import dev.orrery.sim.network.LinkCondition.Late;
import dev.orrery.sim.network.LinkCondition.Lossy;
import dev.orrery.sim.network.LinkCondition.Narrow;
import dev.orrery.sim.network.LinkCondition.Reordering;
import dev.orrery.sim.network.Overflow;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Keys of the faults of links that still exist: they lose, duplicate, corrupt, delay or hold messages. */
final class LinkFaultKeys {

    private static final Choice<Peers> PEERS = new Choice<Peers>("peers")
            .word(
                    "protocol",
                    Peers.PROTOCOL,
                    "Servers, and clients that take part in the protocol, such as a lock's clients.")
            .word("servers", Peers.SERVERS, "Servers only. Clients are not affected unless the target is a client.")
            .word("clients", Peers.CLIENTS, "Clients only.")
            .word("all", Peers.ALL, "Servers and clients.");

    /** The keys of all these faults. */
    static final List<Key<PlannedFault, Fault>> KINDS = List.of(
            random(
                    "loss",
                    "Drops messages.",
                    "The probability that a message is lost. Overlapping loss faults are independent, so two faults"
                            + " of 50% lose 75%.",
                    (values, percent, correlation) -> new Lossy(percent, correlation),
                    List.of()),
            random(
                    "duplicate",
                    "Delivers messages twice. The duplicate has an independent latency.",
                    "The probability that a message is duplicated.",
                    (values, percent, correlation) -> new Doubling(percent, correlation),
                    List.of()),
            reorder(),
            corrupt(),
            delay(),
            bandwidth(),
            clog(),
            new FaultForm(
                            ConnectionReset.KIND,
                            "Resets the open TCP connections of native programs, as a load balancer or a NAT gateway does. Both programs keep running, and can reconnect.")
                    .atOnce()
                    .ofNodes(values -> new ConnectionReset()));

    private LinkFaultKeys() {}

    private static Key<PlannedFault, Fault> reorder() {
        Key<Fault, DurationRange> by = condition(
                        "by", Scalars.RANGE, Reordering::by, "The delay, chosen at random for each message.")
                .defaultValue("1ms..50ms")
                .examples("5ms", "10ms..100ms");
        return random(
                "reorder",
                "Reorders messages by delaying some of them, so that later messages overtake them.",
                "The probability that a message is delayed.",
                (values, percent, correlation) -> new Reordering(percent, correlation, values.get(by)),
                List.of(by));
    }

    private static Key<PlannedFault, Fault> corrupt() {
        Choice<Boolean> modes = new Choice<Boolean>("mode")
                .word("detected", true, "The checksum does not match, so the receiver drops the message.")
                .word(
                        "undetected",
                        false,
                        "Bits are flipped in the message's numbers, strings and bytes, and the receiver accepts it.");
        Key<Fault, Boolean> detected = condition(
                        "mode", modes, Corrupting::detected, "Whether the receiver detects the corruption.")
                .defaultValue("detected")
                .examples("detected", "undetected");
        return random(
                "corrupt",
                "Corrupts messages in transit.",
                "The probability that a message is corrupted.",
                (values, percent, correlation) -> new Corrupting(percent, correlation, values.get(detected)),
                List.of(detected));
    }

    private static Key<PlannedFault, Fault> delay() {
        Key<Fault, Distribution> by = condition(
                        "by", DistributionKeys.FORM, Late::by, "The additional latency, sampled for each message.")
                .required()
                .examples("50ms", "1ms..200ms", "{distribution: exponential, mean: 20ms}");
        Key<Fault, Long> jitter = condition(
                        "jitter",
                        Scalars.TIME,
                        Late::jitter,
                        "The maximum extra random delay, uniformly distributed. Jitter lets messages overtake each"
                                + " other.")
                .defaultValue("0s")
                .examples("10ms", "80ms");
        return impaired(
                new FaultForm("delay", "Delays messages. Overlapping delays add up.")
                        .examples("{by: 50ms}", "{by: 1ms..200ms}")
                        .alias("latency", by)
                        .key(by)
                        .key(jitter),
                values -> new Late(values.get(by), values.get(jitter)));
    }

    private static Key<PlannedFault, Fault> bandwidth() {
        Choice<Overflow> overflows = new Choice<Overflow>("overflow")
                .word("newest", Overflow.NEWEST, "The arriving message (tail drop).")
                .word("oldest", Overflow.OLDEST, "The message that has waited longest (head drop).")
                .word("random", Overflow.RANDOM, "A random message, which may be the arriving one.");
        Key<Fault, Long> rate = condition("rate", Scalars.BYTES_PER_SECOND, Narrow::rate, "The bandwidth of each link.")
                .required()
                .examples("2KiB/s", "64KiB/s");
        Key<Fault, Long> queue = condition(
                        "queue", Scalars.SIZE, Narrow::queue, "The size of each link's queue, at most 1TiB.")
                .defaultValue("64KiB")
                .examples("512B", "16KiB")
                .exampleSiblings("rate: 1KiB/s");
        Key<Fault, Overflow> overflow = condition(
                        "overflow", overflows, Narrow::overflow, "The message to drop when the queue is full.")
                .defaultValue("newest")
                .examples("newest", "oldest")
                .exampleSiblings("rate: 1KiB/s, queue: 512B");
        return impaired(
                new FaultForm(
                                "bandwidth",
                                "Limits the bandwidth of links. Messages are queued and sent one at a time, and each"
                                        + " takes time in proportion to its size.")
                        .examples("{rate: 2KiB/s}", "{rate: 64KiB/s}")
                        .key(rate)
                        .key(queue)
                        .key(overflow)
                        .rule((values, scope) -> {
                            Long size = values.find(queue);
                            if (size != null && size > 1L << 40) {
                                scope.problem(ProblemCode.NOT_A_SIZE, values.at(queue), "'queue' must be at most 1TiB");
                            }
                        }),
                values -> new Narrow(values.get(rate), values.get(queue), values.get(overflow)));
    }

    private static Key<PlannedFault, Fault> clog() {
        Choice<Boolean> strategies = new Choice<Boolean>("strategy")
                .word("at-once", false, "All links simultaneously.")
                .word(
                        "swizzle",
                        true,
                        "One target's links at a time, released in a different order, as in FoundationDB's"
                                + " simulation.");
        Key<Fault, Boolean> swizzle = parameter(
                        "strategy",
                        strategies,
                        (LinkFault fault) -> fault instanceof Swizzle,
                        "The order in which links are clogged.")
                .defaultValue("at-once")
                .examples("at-once", "swizzle");
        Key<Fault, Long> stagger = parameter(
                        "stagger",
                        Scalars.DURATION,
                        (LinkFault fault) -> fault instanceof Swizzle staggered ? staggered.stagger() : null,
                        "For the swizzle strategy: the period over which the targets are clogged one by one, and"
                                + " later released.")
                .defaultValue("2s")
                .examples("200ms", "1s")
                .exampleSiblings("strategy: swizzle");
        FaultForm form = new FaultForm(
                        "clog", "Holds all messages on the affected links, and delivers them when the fault ends.")
                .examples("{}", "{strategy: swizzle}")
                .key(swizzle)
                .key(stagger)
                .rule((values, scope) -> {
                    if (values.has(stagger) && Boolean.FALSE.equals(values.find(swizzle))) {
                        scope.problem(
                                ProblemCode.NEEDS_ANOTHER_KEY,
                                values.keyAt(stagger),
                                "'stagger' has an effect only with the swizzle strategy");
                    }
                });
        return ofLinks(
                form,
                (values, links) -> values.get(swizzle) ? new Swizzle(values.get(stagger), links) : new Clog(links));
    }

    /** Returns a key for a parameter of a condition. */
    @SuppressWarnings("unchecked") // The key is used only for faults with this condition.
    private static <C, T> Key<Fault, T> condition(
            String name, Form<T> form, Key.Getter<C, T> getter, String description) {
        return parameter(name, form, (Impaired fault) -> getter.of((C) fault.condition()), description);
    }

    /** The constructor of a condition that affects only some messages. */
    private interface RandomCondition {
        Impairment of(Values values, Probability percent, Probability correlation);
    }

    /** Returns the key of a fault that affects only some messages, with more parameters than their choice. */
    private static Key<PlannedFault, Fault> random(
            String kind, String description, String howLikely, RandomCondition condition, List<Key<Fault, ?>> more) {
        Key<Fault, Probability> percent = condition("percent", Scalars.PERCENT, Chancy::chance, howLikely)
                .required()
                .examples("10%", "40%");
        Key<Fault, Probability> correlation = condition(
                        "correlation",
                        Scalars.PERCENT,
                        Chancy::correlation,
                        "The probability, at most 99%, that a message has the same outcome as the previous message"
                                + " of its type on its link. Use it to make the fault occur in bursts.")
                .defaultValue("0%")
                .examples("25%", "90%")
                .exampleSiblings("percent: 50%");
        FaultForm form = new FaultForm(kind, description)
                .examples("{percent: 10%}", "{percent: 40%}")
                .key(percent)
                .alias(kind, percent)
                .key(correlation)
                .rule((values, scope) -> {
                    Probability share = values.find(correlation);
                    if (share != null && share.compareTo(Probability.percent(99)) > 0) {
                        scope.problem(
                                ProblemCode.NOT_A_PERCENTAGE,
                                values.at(correlation),
                                "'correlation' must be at most 99%");
                    }
                });
        more.forEach(form::key);
        return impaired(form, values -> condition.of(values, values.get(percent), values.get(correlation)));
    }

    private static Key<PlannedFault, Fault> impaired(FaultForm form, Function<Values, Impairment> condition) {
        return ofLinks(form, (values, links) -> new Impaired(condition.apply(values), links));
    }

    /** Adds the keys that select the links. */
    private static Key<PlannedFault, Fault> ofLinks(FaultForm form, BiFunction<Values, Links, LinkFault> action) {
        Key<Fault, Target> target = TargetKeys.links();
        Key<Fault, Direction> direction = parameter(
                        "direction",
                        PartitionKeys.DIRECTIONS,
                        (LinkFault fault) -> fault.links().direction(),
                        "The direction of the affected messages, relative to the target.")
                .defaultValue("both")
                .examples("to", "from");
        Key<Fault, Peers> peers = parameter(
                        "peers",
                        PEERS,
                        (LinkFault fault) -> fault.links().peers(),
                        "The nodes at the other end of the links.")
                .defaultValue("protocol")
                .examples("servers", "clients");
        return form.key(target)
                .key(direction)
                .key(peers)
                .rule((values, scope) -> {
                    if (values.has(direction) && !values.has(target)) {
                        scope.problem(
                                ProblemCode.NEEDS_ANOTHER_KEY,
                                values.keyAt(direction),
                                "'direction' has an effect only with a 'target'");
                    }
                })
                .of(values -> action.apply(values, new Links(values.get(direction), values.get(peers)))
                        .on(values.get(target)));
    }
}
