package dev.orrery.sim.fault;

import dev.orrery.sim.fault.Links.Direction;
import dev.orrery.sim.fault.Links.Peers;
import dev.orrery.sim.fault.Nemesis.Profile;
import dev.orrery.sim.fault.Target.Mode;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * A fault that a nemesis can generate, with the ranges of its parameters: strong enough to do harm, weak enough for a run to make progress.
 * Each family of faults has a table of them.
 *
 * @param name key of its random choices, which must stay the same
 * @param generator generator of its parameters
 */
record RandomFault(String name, Profile profile, Generator generator) {
    static final long MS = 1_000_000;

    /** Draws the faults for a stretch of time: one, or more if it has no effect alone. */
    @FunctionalInterface
    interface Generator {
        /**
         * Returns the faults.
         *
         * @param at beginning, in virtual nanoseconds
         * @param length duration in nanoseconds, more than 0
         */
        List<PlannedFault> faults(RandomStream random, long at, long length);
    }

    /** Draws a fault, or a part of it. */
    @FunctionalInterface
    interface Draw<T> {
        /** Returns the part of a fault that lasts for {@code length} nanoseconds. */
        T from(RandomStream random, long length);
    }

    /** Returns a single fault. */
    static RandomFault of(String name, Profile profile, Draw<Fault> fault) {
        return new RandomFault(
                name, profile, (random, at, length) -> List.of(planned(fault.from(random, length), at, length)));
    }

    /** Returns a fault of one server. */
    static RandomFault ofOne(String name, Profile profile, Draw<FaultAction> action) {
        return of(name, profile, (random, length) -> action.from(random, length).on(Target.one()));
    }

    /** Returns a fault of some servers, whose number is drawn first. */
    static RandomFault ofSome(String name, Profile profile, Draw<FaultAction> action) {
        return of(name, profile, (random, length) -> new AimedFault(anyTarget(random), action.from(random, length)));
    }

    /** Returns a fault at a time, in virtual nanoseconds, for some nanoseconds if it lasts. */
    static PlannedFault planned(Fault fault, long at, long length) {
        return new PlannedFault(fault, new Timing.At(at), fault.lasts() ? DurationRange.exactly(length) : null);
    }

    /** Returns the faults of a profile. */
    static List<RandomFault> of(Profile profile) {
        return of(profile, List.of());
    }

    /** Returns the faults of a profile, including those that only some systems support. */
    static List<RandomFault> of(Profile profile, List<RandomFault> special) {
        return Stream.of(
                        LinkFault.RANDOM,
                        ProcessFault.RANDOM,
                        DiskFault.RANDOM,
                        ClockFault.RANDOM,
                        MembershipFault.RANDOM,
                        special)
                .flatMap(List::stream)
                .filter(fault -> switch (profile) {
                    case ALL -> fault.profile != Profile.MEMBERSHIP;
                    case NETWORK -> fault.profile == Profile.NETWORK || fault.profile == Profile.PARTITIONS;
                    default -> fault.profile == profile;
                })
                .toList();
    }

    static Target anyTarget(RandomStream random) {
        return Target.servers(
                random.pick(List.of(Mode.ONE, Mode.ONE, Mode.ONE, Mode.MINORITY, Mode.MAJORITY, Mode.ALL)));
    }

    static Direction anyDirection(RandomStream random) {
        return random.pick(List.of(Direction.BOTH, Direction.BOTH, Direction.TO, Direction.FROM));
    }

    static Links anyLinks(RandomStream random) {
        return new Links(anyDirection(random), random.pick(List.of(Peers.PROTOCOL, Peers.PROTOCOL, Peers.ALL)));
    }

    static Probability percent(RandomStream random, int least, int most) {
        return Probability.percent((int) random.between(least, most));
    }
}
