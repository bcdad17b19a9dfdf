package dev.orrery.scenarios.hunt;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.keys.FaultKeys;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.MembershipFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.fault.Trigger;
import dev.orrery.sim.node.Roles;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The random faults of a variation. The system tolerates each of them, and none does permanent damage. */
final class DrawnFaults {
    /** The kinds that are drawn most often, since most bugs need a crash or a partition. */
    private static final List<String> USUAL = List.of("kill", "partition");

    /** The other kinds of faults that stop a node, its disk or its messages for a while. */
    private static final List<String> INTERRUPTING = List.of("stop", "pause", "clog", "disk-stall");

    /** The parameters of partitions: complete, in one direction, and partial. */
    private static final List<String> PARTITIONS =
            List.of("{}", "{}", "{shape: halves}", "{shape: bridge}", "{direction: from}", "{direction: to}");

    /** The kinds of faults that hit clients. */
    private static final List<String> OF_CLIENTS = List.of("kill", "stop", "pause", "slow", "partition", "clog");

    /** The role of a client on which the others depend. */
    private static final String HOLDER = "holder";

    /** The maximum number of times that a fault happens. */
    private static final int MAX_TIMES = 100;

    /** The same for changes of the membership, each of which starts a server or leaves one that is out of use. */
    private static final int MAX_CHANGES = 4;

    /** The number of kinds to try until the system tolerates one. */
    private static final int MAX_TRIES = 200;

    private static final int MAX_CLIENTS = 8;
    private static final long MILLISECOND = 1_000_000;
    private static final long SHORTEST_PERIOD = 20 * MILLISECOND;

    private final Scenario base;
    private final SystemProvider system;

    /** The time at which the faults end, in virtual nanoseconds. */
    private final long end;

    /** The durations of the system and the workload that a fault can outlast, in nanoseconds. */
    private final List<Long> timeouts;

    DrawnFaults(Scenario base, long end) {
        this.base = base;
        this.end = end;
        system = base.system().provider();
        timeouts = new ArrayList<>(DrawnDurations.of(base, end / 2, (owner, option) -> true));
        timeouts.add(Math.max(MILLISECOND, Math.min(end / 4, base.workload().timeout())));
    }

    /** The time between the starts of a fault and its duration, in nanoseconds. */
    private record Rhythm(long period, long length) {}

    /** Returns a fault that repeats at intervals, or one or two faults that start whenever a node makes a certain report. */
    List<PlannedFault> ofServers(RandomStream random) {
        Rhythm rhythm = rhythm(random);
        Trigger report = random.below(2) == 0 ? report(random, random.between(1, MAX_TIMES)) : null;
        PlannedFault first = ofServers(random, rhythm, report);
        return report != null && random.below(2) == 0
                ? List.of(first, ofServers(random, rhythm(random), report))
                : List.of(first);
    }

    private PlannedFault ofServers(RandomStream random, Rhythm rhythm, @Nullable Trigger report) {
        Fault drawn = survivable(
                random,
                () -> random.pick(List.of(USUAL, INTERRUPTING, FaultKeys.simpleKinds(), FaultKeys.simpleKinds())),
                rhythm.length());
        boolean changesMembers = drawn.action() instanceof MembershipFault;
        long times = random.between(1, changesMembers ? MAX_CHANGES : MAX_TIMES);
        Timing timing = report == null
                ? repeated(random, rhythm.period(), times)
                : new Timing.When(new Trigger(
                        report.source(), report.name(), null, report.after(), changesMembers ? times : report.times()));
        return planned(
                drawn.aimedAt(changesMembers ? Target.one() : target(random, report != null)), timing, rhythm.length());
    }

    /** Returns a few faults that overlap again and again on the scale of a timeout, with time to recover in between. */
    List<PlannedFault> burst(RandomStream random) {
        long scale = Math.max(MILLISECOND, Math.min(end / 8, nearTimeout(random)));
        long period = scale * random.between(3, 6);
        List<PlannedFault> faults = new ArrayList<>();
        for (long count = random.between(2, 4); count > 0; count--) {
            Timing timing = new Timing.Every(DurationRange.exactly(period), period + random.below(scale), MAX_TIMES);
            faults.add(interruption(
                    random,
                    random.pick(USUAL),
                    holderOr(target(random, false), random),
                    timing,
                    random.between(scale / 2, 2 * scale)));
        }
        return faults;
    }

    /**
     * Returns faults that depose one leader or holder after the other. Each returns with outdated state just as its successor is hit, and a
     * brief fault may hit the first moments of the next one. Returns a burst if the system has no such role.
     */
    List<PlannedFault> succession(RandomStream random) {
        List<String> central = system.roles().stream()
                .filter(role -> Roles.LEADERS.contains(role) || role.equals(HOLDER))
                .toList();
        if (central.isEmpty()) {
            return burst(random);
        }
        String role = random.pick(central);
        long length = Math.max(SHORTEST_PERIOD, Math.min(end / 4, 2 * nearTimeout(random)));
        Timing turns = new Timing.Every(new DurationRange(length, length + length / 16), length, MAX_TIMES);
        DurationRange after = new DurationRange(0, random.pick(List.of(0L, moment(random))));
        Timing start = new Timing.When(new Trigger(Trigger.Source.ROLE, role, null, after, MAX_TIMES));
        // If the brief fault always hit the successor, the system would never do any work.
        return List.of(
                interruption(random, "partition", Target.role(role), turns, length - 1),
                interruption(random, random.pick(List.of("kill", "stop")), Target.one(), start, moment(random)));
    }

    /** Returns a fault that stops a node or its messages for some nanoseconds. In two thirds of the cases it has the usual kind. */
    PlannedFault interruption(RandomStream random, String usual, Target target, Timing timing, long length) {
        Fault fault = survivable(random, () -> random.below(3) != 0 ? List.of(usual) : INTERRUPTING, length);
        return planned(fault.aimedAt(target), timing, length);
    }

    /** Returns a trigger that fires at an event or a new role, immediately or a moment later; null if the system reports neither. */
    @Nullable
    Trigger report(RandomStream random, long times) {
        DurationRange after = new DurationRange(0, random.pick(List.of(0L, 0L, moment(random), nearTimeout(random))));
        if (!system.roles().isEmpty() && (system.events().isEmpty() || random.below(4) == 0)) {
            return new Trigger(Trigger.Source.ROLE, random.pick(system.roles()), null, after, times);
        }
        return system.events().isEmpty()
                ? null
                : new Trigger(Trigger.Source.EVENT, random.pick(system.events()).name(), null, after, times);
    }

    /** Returns a fault that hits a client again and again: always the same client, any of the first few, or a lock's holder. */
    PlannedFault ofClient(RandomStream random) {
        Rhythm rhythm = rhythm(random);
        List<String> clients = LongStream.rangeClosed(
                        1, Math.min(MAX_CLIENTS, base.workload().load().clients()))
                .mapToObj(number -> "c" + number)
                .toList();
        Target target = random.below(3) == 0
                ? Target.nodes(random.pick(clients))
                : new Target(
                        clients, null, null, false, random.pick(List.of(Target.Mode.ONE, Target.Mode.MAJORITY)), 0);

        Fault fault = survivable(random, () -> random.below(2) == 0 ? USUAL : OF_CLIENTS, rhythm.length())
                .aimedAt(holderOr(target, random));
        return planned(fault, repeated(random, rhythm.period(), MAX_TIMES), rhythm.length());
    }

    /**
     * Returns faults that duplicate many messages and restart servers within a message's latency, so that the original and its duplicate reach
     * different incarnations.
     */
    List<PlannedFault> duplicatesAcrossRestarts(RandomStream random) {
        long latency = logarithmic(random, MILLISECOND, 10 * MILLISECOND);
        Fault restart = kill(new DurationRange(latency / 100, latency)).on(target(random, false));
        return Stream.of(
                        throughout("duplicate", "percent: " + random.between(30, 90) + "%"),
                        // A duplicate has a separate delay, but is not affected by the fault reorder.
                        // With a long tail, it can arrive after its original has taken effect.
                        throughout(
                                "delay",
                                "by: {p50: " + Durations.format(latency / 4) + ", p99: "
                                        + Durations.format(50 * latency) + "}"),
                        planned(
                                restart,
                                repeated(random, logarithmic(random, 5 * latency, 40 * latency), MAX_TIMES),
                                0))
                .filter(planned -> tolerates(base, planned.fault().kind()))
                .toList();
    }

    /**
     * Returns a fault that delays some messages by up to one of the timeouts. Their receivers still wait for them, but the election or the
     * lease that they belong to may be over.
     */
    PlannedFault lateMessages(RandomStream random) {
        long timeout = random.pick(timeouts);
        return throughout(
                "reorder",
                "percent: " + logarithmic(random, 2, 40) + "%, by: " + new DurationRange(timeout / 4, timeout));
    }

    /** Returns a fault of all links of the servers that lasts until the faults end, given its parameter in YAML. */
    PlannedFault throughout(String kind, String parameter) {
        Fault fault = Flow.read(kind(kind).form(), "{peers: all, " + parameter + "}");
        return new PlannedFault(fault, new Timing.At(0), DurationRange.exactly(end));
    }

    /** Returns a crash; a permanent one if there is no time to restart after. */
    static ProcessFault.Kill kill(@Nullable DurationRange restartAfter) {
        return new ProcessFault.Kill(restartAfter, CrashPolicy.LOSE_UNSYNCED, null);
    }

    /** Draws a time on the scale of a few protocol steps, in nanoseconds. */
    static long moment(RandomStream random) {
        return logarithmic(random, MILLISECOND / 10, 200 * MILLISECOND);
    }

    /** Draws times of any scale or, in half of the cases, a duration near a timeout, which may expire during the fault. */
    private Rhythm rhythm(RandomStream random) {
        if (random.below(2) == 0) {
            long length = nearTimeout(random);
            return new Rhythm(Math.max(SHORTEST_PERIOD, length + 1), length);
        }
        long period = logarithmic(random, SHORTEST_PERIOD, Math.max(SHORTEST_PERIOD, end / 3));
        return new Rhythm(period, logarithmic(random, period / 10, period - 1));
    }

    /** Returns nanoseconds near one of the durations of the system or the workload. */
    private long nearTimeout(RandomStream random) {
        return Math.min(end / 2, DrawnDurations.near(random, random.pick(timeouts)));
    }

    private Timing repeated(RandomStream random, long period, long times) {
        long first = Math.min(random.between(period, 2 * period), Math.max(period, end - period));
        return new Timing.Every(new DurationRange(period, 2 * period), first, times);
    }

    private static PlannedFault planned(Fault fault, Timing timing, long length) {
        return new PlannedFault(fault, timing, fault.lasts() ? DurationRange.exactly(length) : null);
    }

    /**
     * Returns a fault that the system is made for, with the parameters of one of its examples in the reference. A server that is removed keeps
     * running.
     */
    private Fault survivable(RandomStream random, Supplier<List<String>> kinds, long length) {
        for (int attempt = 0; attempt < MAX_TRIES; attempt++) {
            String name = random.pick(kinds.get());
            if (!tolerates(base, name)) {
                continue;
            }
            Key<PlannedFault, Fault> kind = kind(name);
            Fault fault = Flow.read(kind.form(), random.pick(name.equals("partition") ? PARTITIONS : kind.examples()));
            FaultAction action = fault.action();
            if (action instanceof ProcessFault.Shutdown shutdown) {
                fault = shutdown.restartingAfter(DurationRange.exactly(length)).on(fault.target());
            }
            if (action instanceof MembershipFault.RemoveNode) {
                return new MembershipFault.RemoveNode(Scenario.MAX_DURATION).on(fault.target());
            }
            if (!fault.isPermanent()) {
                return fault;
            }
        }
        throw new IllegalArgumentException("the system tolerates none of these faults");
    }

    private static Key<PlannedFault, Fault> kind(String name) {
        return FaultKeys.kinds().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    static boolean tolerates(Scenario scenario, String fault) {
        return scenario.system().hooks().tolerates(fault, scenario.system().options());
    }

    Target target(RandomStream random, boolean atReport) {
        if (atReport && random.below(2) == 0) {
            return Target.ofReport();
        }

        return leaderOr(
                Target.servers(random.pick(
                        List.of(Target.Mode.ONE, Target.Mode.MINORITY, Target.Mode.MAJORITY, Target.Mode.ALL))),
                random);
    }

    private Target holderOr(Target other, RandomStream random) {
        return system.roles().contains(HOLDER) && random.below(2) == 0 ? Target.role(HOLDER) : other;
    }

    /** Returns the system's leader in half of the cases, if it has one. */
    Target leaderOr(Target other, RandomStream random) {
        Optional<String> leader =
                Roles.LEADERS.stream().filter(system.roles()::contains).findFirst();
        return leader.isPresent() && random.below(2) == 0 ? Target.role(leader.get()) : other;
    }

    /** Draws a number such that each doubling has about the same probability. */
    static long logarithmic(RandomStream random, long min, long max) {
        int doublings = 63 - Long.numberOfLeadingZeros(Math.max(1, max / min));
        long low = min << random.below(doublings + 1);
        return Math.min(max, random.between(low, 2 * low - 1));
    }
}
