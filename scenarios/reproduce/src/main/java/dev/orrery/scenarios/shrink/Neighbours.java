package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.play.Deadlines;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A generator of scenarios that differ slightly from a case. A minimal case has no slack, so a harmless change of the code can make it
 * pass while its neighbours still fail. A neighbour never has more faults or a longer fault than the case.
 */
public final class Neighbours {
    private static final long MIN_EXTENSION_NANOS = 200_000_000;
    private static final long MICROSECOND = 1_000;
    private static final long MAX_TIMEOUT_NANOS = 1_000_000_000;

    /** The delays of all faults for slow runs, whose timing changes by seconds, and which get too few neighbours to leave that to chance. */
    private static final long[] SLOW_RUN_DELAY_NANOS = {500_000_000, 2_000_000_000, 4_000_000_000L, 8_000_000_000L};

    private final Scenario base;
    private final RandomStream random;

    private Neighbours(Scenario base, RandomStream random) {
        this.base = base;
        this.random = random;
    }

    /**
     * Returns a neighbour, which contains its seed. It need not be valid as a file.
     *
     * @param number the neighbour's number, from 0. The first neighbour only lasts longer
     */
    public static Scenario of(Scenario scenario, Seed seed, int number) {
        RandomStream random = new RandomStream(Mix.combine(seed.key("neighbour"), number));
        if (!scenario.thresholds().isEmpty()) {
            // A threshold is chosen for one load, duration and fault plan.
            return scenario.withSeed(new Seed(random.next()));
        }
        long extension = Math.max(MIN_EXTENSION_NANOS, scenario.duration() / 4);
        Scenario longer = withReleases(scenario)
                .withSeed(seed)
                .withDuration(Math.min(Scenario.MAX_DURATION, scenario.duration() + extension));
        if (number == 0) {
            return longer;
        }
        Neighbours neighbours = new Neighbours(longer, random);
        if (scenario.system().hooks().hasSlowRuns() && number <= SLOW_RUN_DELAY_NANOS.length) {
            return neighbours.withMovedFaults(0, SLOW_RUN_DELAY_NANOS[number - 1]);
        }
        Scenario changed = neighbours.change();
        return number % 2 == 0 ? changed : changed.withSeed(new Seed(random.next()));
    }

    /** Restores the whole load of a deadlock's case. After a fix, its waiting clients get the lock, and must release it too. */
    public static Scenario withReleases(Scenario scenario) {
        return FewerOperations.mayBlock(scenario)
                ? scenario.withWorkload(scenario.workload().withOnly(List.of()))
                : scenario;
    }

    /** Returns whether a run blocks, if at all, behind a lock whose release was removed. Any other failure stands. */
    public static boolean lacksRelease(FinishedRun run) {
        List<String> blocking = Stream.concat(
                        Stream.of(StandingCheck.AVAILABILITY.text()),
                        run.executedScenario().checks().stream()
                                .filter(Deadlines::hasDeadline)
                                .map(Check::name))
                .toList();
        long failedAt = Long.MAX_VALUE;
        for (CheckVerdict check : run.result().checks()) {
            if (check.verdict() == Verdict.FAIL) {
                if (!blocking.contains(check.name())) {
                    return false;
                }
                failedAt = Math.min(failedAt, Objects.requireNonNullElse(check.at(), Long.MAX_VALUE));
            }
        }
        return FewerOperations.abandonsLock(run, failedAt);
    }

    private Scenario change() {
        List<Supplier<Scenario>> changes = new ArrayList<>();
        changes.add(() -> base.withSeed(new Seed(random.next())));
        List<PlannedFault> faults = base.faults().faults();
        if (!faults.isEmpty()) {
            changes.add(() -> FewerFaults.with(base, withoutOne(faults)));
            if (!Deadlines.hasDeadline(base)) {
                long from = ScenarioEdits.time(random.pick(faults));
                changes.add(() -> withMovedFaults(from, near(from) - from));
                changes.add(() -> withAllOperations(withMovedFaults(from, near(from) - from)));
                changes.add(() -> withAllOperations(withMovedFaults(0, near(MIN_EXTENSION_NANOS))));
                if (base.system().serverCount() > 1
                        && base.system().hooks().hasInterchangeableServers()
                        && faults.stream().noneMatch(planned -> planned.fault().isPermanent())) {
                    changes.add(this::withOtherTargets);
                }
            }
        }
        if (!base.workload().only().isEmpty()) {
            changes.add(() -> base.withWorkload(
                    base.workload().withOnly(withoutOne(base.workload().only()))));
            changes.add(() -> withAllOperations(base));
        }
        List<Delivery> deliveries = base.network().deliveries();
        if (!deliveries.isEmpty()) {
            changes.add(() -> withDeliveries(withoutOne(deliveries)));
            changes.add(() ->
                    withDeliveries(deliveries.stream().map(this::perhapsDelayed).toList()));
        }
        return random.pick(changes).get();
    }

    /** Restores the whole load, with time for the clients whose requests a fault interrupts. */
    private static Scenario withAllOperations(Scenario scenario) {
        return scenario.withWorkload(scenario.workload().withOnly(List.of()))
                .withDuration(scenario.duration() + Math.min(scenario.workload().timeout(), MAX_TIMEOUT_NANOS));
    }

    /** Moves the faults that start at or after a time. Both values are in nanoseconds. */
    private Scenario withMovedFaults(long from, long shift) {
        return ScenarioEdits.withFaults(
                        base,
                        base.faults().faults().stream()
                                .map(fault -> fault.timing() instanceof Timing.At at && at.time() >= from
                                        ? ScenarioEdits.at(fault, at.time() + shift)
                                        : fault)
                                .toList())
                .withDuration(base.duration() + Math.max(0, shift));
    }

    /** Rotates the servers that the faults hit, because a change of the code may give them other roles. */
    private Scenario withOtherTargets() {
        List<String> servers = base.system().nodes().stream()
                .limit(base.system().serverCount())
                .map(SystemSpec.Node::name)
                .toList();
        int offset = 1 + random.below(servers.size() - 1);
        List<PlannedFault> faults = new ArrayList<>();
        for (PlannedFault planned : base.faults().faults()) {
            String[] targets = planned.fault().target().nodes().stream()
                    .map(node -> servers.contains(node)
                            ? servers.get((servers.indexOf(node) + offset) % servers.size())
                            : node)
                    .toArray(String[]::new);
            faults.add(
                    targets.length == 0
                            ? planned
                            : ScenarioEdits.replacing(planned, planned.fault().aimedAt(Target.nodes(targets))));
        }
        return ScenarioEdits.withFaults(base, faults);
    }

    private Delivery perhapsDelayed(Delivery delivery) {
        Long after = delivery.after();
        return after == null || random.below(2) == 0 ? delivery : delivery.taking(near(after), delivery.again());
    }

    private Scenario withDeliveries(List<Delivery> deliveries) {
        return base.withNetwork(base.network().withDeliveries(deliveries));
    }

    /** Returns a time between half and twice the given nanoseconds, and usually much closer. */
    private long near(long nanos) {
        long range = nanos / MICROSECOND / random.pick(List.of(1, 10, 100));
        return nanos + (random.below(range + range / 2 + 1) - range / 2) * MICROSECOND;
    }

    private <T> List<T> withoutOne(List<T> all) {
        List<T> rest = new ArrayList<>(all);
        rest.remove(random.below(rest.size()));
        return rest;
    }
}
