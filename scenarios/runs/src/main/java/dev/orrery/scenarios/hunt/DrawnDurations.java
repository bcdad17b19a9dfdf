package dev.orrery.scenarios.hunt;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.sim.driver.DriverConfig;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;

/**
 * The random durations of a variation's system and workload. Each is near another duration of the same variation, because a bug usually
 * depends on which of two timers expires first. Durations from independent ranges are rarely close enough.
 */
final class DrawnDurations {
    private static final long MILLISECOND = 1_000_000;

    /** The number of values to try for an option until the system and the workload accept one. */
    private static final int TRIES = 4;

    /** The multiple of a {@link AnyDuration#LIVE} duration by which it may delay the recovery. */
    private static final int RECOVERY_FACTOR = 4;

    /** The nanoseconds from which a duration counts as a retention period, for which no recovery waits. */
    private static final long MAX_TIMEOUT = 60_000 * MILLISECOND;

    private final Scenario written;
    private final RandomStream random;

    /** The bounds of a duration in nanoseconds. Shorter timers make a run expensive, and longer timers hardly expire. */
    private final long min;

    private final long max;

    /** The durations near which the next one may be, in nanoseconds. */
    private final List<Long> related = new ArrayList<>();

    /** Whether only {@link AnyDuration#LIVE} durations change. */
    private final boolean staysLive;

    private Scenario scenario;

    private DrawnDurations(Scenario written, Scenario scenario, RandomStream random) {
        this.written = written;
        this.scenario = scenario;
        this.random = random;
        staysLive = random.below(2) == 0 || needsRecovery(scenario);
        min = Math.max(10 * MILLISECOND, scenario.duration() / 1000);
        max = Math.max(min, scenario.duration() / 2);
        // A timer must expire many times in a run, so a long duration is the scale only if it cannot change.
        List<Long> scales = new ArrayList<>(of(scenario, max, (owner, option) -> !mayChange(owner, option)));
        scales.addAll(of(scenario, max / 8, this::mayChange));
        scales.add(DrawnFaults.logarithmic(random, min, Math.max(min, max / 8)));
        related.add(random.pick(scales));
    }

    /**
     * Returns a scenario with other durations. Half of the variations change only durations that keep the system live, so that the heal's
     * checks still apply.
     *
     * @param written the original scenario, whose explicit options stay
     */
    static Scenario applyTo(Scenario scenario, Scenario written, RandomStream random) {
        return scenario.system().hooks().reliesOnTiming(scenario.system().options())
                ? scenario
                : new DrawnDurations(written, scenario, random).draw();
    }

    /** Returns whether the workload has final reads, which need a system that has recovered. */
    static boolean needsRecovery(Scenario scenario) {
        return scenario.workload().workload(scenario.duration()).finalReads() != null;
    }

    private Scenario draw() {

        // A system with many changed timers often does no useful work, so some variations change only a few.
        int eighthsOfSystem = staysLive ? 5 : random.pick(List.of(2, 3, 6));
        boolean isLive = true;
        for (OptionOwner owner : OptionOwner.values()) {
            for (Option<?> option : owner.declared(scenario)) {
                if (mayChange(owner, option)
                        && option.ignoredBecauseOf(owner.values(scenario)).isEmpty()
                        && random.below(8) < (owner == OptionOwner.SYSTEM ? eighthsOfSystem : 7)) {
                    change(owner, option);
                    isLive = staysLive;
                } else if (!staysLive && owner == OptionOwner.SYSTEM && mayChange(owner, option)) {
                    // A campaign shortens some defaults to fit its heal, but users run the real defaults.
                    Scenario restored =
                            Objects.requireNonNullElse(owner.with(scenario, option, option.initial()), scenario);
                    isLive &= restored.equals(scenario);
                    scenario = restored;
                }
            }
        }
        long changed = related.stream().skip(1).mapToLong(Long::longValue).sum();
        return isLive ? withTimeToRecover(scenario, RECOVERY_FACTOR * changed) : withoutDeadline();
    }

    private boolean mayChange(OptionOwner owner, Option<?> option) {
        return mayDraw(option, staysLive) && owner.isOpen(written, option);
    }

    static boolean mayDraw(Option<?> option, boolean staysLive) {
        return staysLive ? option.anyDuration() == AnyDuration.LIVE : option.anyDuration() != null;
    }

    private void change(OptionOwner owner, Option<?> option) {
        for (int attempt = 0; attempt < TRIES; attempt++) {
            // A timer that never expires shows what it normally repairs in passing.
            boolean neverExpires =
                    owner == OptionOwner.SYSTEM && option.anyDuration() == AnyDuration.SAFE && random.below(4) == 0;
            long nanos = neverExpires ? scenario.duration() : next();
            String text = option.form() instanceof Option.Form.Range
                    ? range(owner, nanos).toString()
                    : Durations.format(nanos);
            Scenario changed = owner.with(scenario, option, text);
            if (changed != null) {
                scenario = changed;
                if (!neverExpires) {
                    related.add(nanos);
                }
                return;
            }
        }
    }

    /** Returns a range around some nanoseconds. A workload's range is wide, so that one run has work on both sides of the related durations. */
    private DurationRange range(OptionOwner owner, long nanos) {
        return owner == OptionOwner.WORKLOAD
                ? new DurationRange(nanos / 2, 4 * nanos)
                : new DurationRange(nanos, nanos + nanos / random.pick(List.of(1, 4, 10)));
    }

    private long next() {
        long nanos = near(random, random.pick(related));
        return Math.max(min, Math.min(max, nanos)) / MILLISECOND * MILLISECOND;
    }

    /**
     * Returns a scenario whose heal allows for the longest timeout of the system or the driver twice. The written limit is meant for the scenario's own faults,
     * which may never let a lease expire.
     */
    static Scenario withTimeForTimeouts(Scenario scenario) {
        List<Long> timeouts = new ArrayList<>(of(
                scenario, MAX_TIMEOUT, (owner, option) -> owner == OptionOwner.SYSTEM && option.anyDuration() != null));
        DriverConfig driver = scenario.workload().driver();
        timeouts.add(driver.attemptTimeoutNanos());
        timeouts.add(driver.keepaliveNanos());
        timeouts.add(
                driver.circuitBreaker() == null ? 0 : driver.circuitBreaker().openNanos());
        long longest = timeouts.stream().filter(nanos -> nanos < MAX_TIMEOUT).reduce(0L, Math::max);
        long allowed = Objects.requireNonNull(scenario.faults().heal()).convergeWithin();
        return withTimeToRecover(scenario, Math.max(0, 2 * longest - allowed));
    }

    /** Allows more nanoseconds after the heal. The run grows by more than that, so that a system which never recovers still exceeds the limit. */
    private static Scenario withTimeToRecover(Scenario scenario, long extra) {
        FaultPlan plan = scenario.faults();
        Heal heal = plan.heal();

        return heal == null
                ? scenario
                : scenario.withDuration(scenario.duration() + extra * 3 / 2)
                        .withFaults(new FaultPlan(
                                plan.faults(),
                                plan.nemesis(),
                                new Heal(heal.at(), heal.core(), heal.convergeWithin() + extra)));
    }

    /** Removes the heal. Nothing then depends on the clients' success, so their timeout can vary too. */
    private Scenario withoutDeadline() {
        FaultPlan plan = scenario.faults();
        WorkloadSpec workload = scenario.workload();
        return scenario.withFaults(new FaultPlan(plan.faults(), plan.nemesis(), null))
                .withWorkload(random.below(4) == 0 ? workload : workload.withTimeout(next()));
    }

    /** Returns nanoseconds within a quarter of a duration or, more often, from a quarter of it to four times as much. */
    static long near(RandomStream random, long nanos) {
        return random.below(4) == 0
                ? random.between(nanos - nanos / 4, nanos + nanos / 4)
                : DrawnFaults.logarithmic(random, nanos / 4, nanos / 4 * 16 - 1);
    }

    /** Returns some duration options of a scenario's system and workload from 1 ms up to a limit, in nanoseconds. */
    static List<Long> of(Scenario scenario, long limit, BiPredicate<OptionOwner, Option<?>> isWanted) {
        List<Long> durations = new ArrayList<>();
        for (OptionOwner owner : OptionOwner.values()) {
            for (Option<?> option : owner.declared(scenario)) {
                Object value =
                        isWanted.test(owner, option) ? owner.values(scenario).get(option) : null;
                if (value instanceof DurationRange range) {
                    durations.add(range.max());
                } else if (value instanceof Long nanos
                        && (option.form() instanceof Option.Form.Duration || option.anyDuration() != null)) {
                    durations.add(nanos);
                }
            }
        }
        return durations.stream()
                .filter(nanos -> nanos >= MILLISECOND && nanos < limit)
                .toList();
    }
}
