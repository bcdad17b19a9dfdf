package dev.orrery.scenarios;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A description of a run: its system, workload, faults and checks. The scenario, the seed and the Orrery version together determine the
 * run.
 *
 * @param name the name, in lower case with hyphens
 * @param description the purpose of the scenario; may be empty
 * @param system the system that the servers run
 * @param seed the default seed; empty to choose a random seed for each run
 * @param duration the virtual nanoseconds in which the measured requests are due, greater than 0
 * @param warmUp the virtual time in nanoseconds after which latencies, outages and thresholds are measured, or
 *     {@link #UNTIL_FIRST_SUCCESS}
 * @param schedule the order of events; after a heal, events always happen in time order
 * @param network the properties of links
 * @param clock the clock skew and drift
 * @param disk the speed and size of disks
 * @param cpu the CPU model of each server; empty if messages take no time
 * @param workload the operations of the clients
 * @param faults the faults, with the nemesis and the heal
 * @param checks the properties to check
 * @param listedChecks the names of the checks that the author listed; empty if the scenario has the default checks
 * @param goals events of the system that must occur in at least one run of a sweep
 * @param thresholds the limits for measured values, such as latencies
 * @param expectedFailure the check that must fail, for a known bug; empty if all checks must pass
 * @param hunt whether each run uses a random variation of this scenario, derived from its seed
 * @param notSimulated the settings of the real system that the model omits, each with a fix; with any of them, a run cannot pass
 * @param defaults the rules of the release that stored the scenario
 */
public record Scenario(
        String name,
        String description,
        SystemSpec system,
        Optional<Seed> seed,
        long duration,
        long warmUp,
        Schedule schedule,
        NetworkConfig network,
        ClockSpec clock,
        DiskConfig disk,
        Optional<CpuConfig> cpu,
        WorkloadSpec workload,
        FaultPlan faults,
        List<Check> checks,
        List<String> listedChecks,
        List<String> goals,
        List<Threshold> thresholds,
        Optional<String> expectedFailure,
        boolean hunt,
        List<String> notSimulated,
        ReleaseDefaults defaults) {

    /** The maximum duration of a run: 30 days of virtual time, in nanoseconds. */
    public static final long MAX_DURATION = 30L * 24 * 3_600_000_000_000L;

    /** The default warm-up, which excludes only the requests before the first success, and no outage. */
    public static final long UNTIL_FIRST_SUCCESS = -1;

    /** Copies the lists. A scheduler that holds events back gets a fixed number of clients, because it sends no request on time. */
    public Scenario {
        workload = schedule.equals(Schedule.TIME) ? workload : workload.withFixedClients();
        checks = List.copyOf(checks);
        listedChecks = List.copyOf(listedChecks);
        goals = List.copyOf(goals);
        thresholds = List.copyOf(thresholds);
        notSimulated = List.copyOf(notSimulated);
    }

    /** Returns the nanoseconds that no metric covers; 0 without a written warm-up. */
    public long fixedWarmUp() {
        return Math.max(0, warmUp);
    }

    /** Returns this scenario with another name. */
    public Scenario withName(String other) {
        return with(copy -> copy.name = other);
    }

    /** Returns this scenario with another default seed. */
    public Scenario withSeed(Seed other) {
        return with(copy -> copy.seed = Optional.of(other));
    }

    /** Returns this scenario with another workload. */
    public Scenario withWorkload(WorkloadSpec other) {
        return with(copy -> copy.workload = other);
    }

    /** Returns this scenario with another check that must fail; empty if all checks must pass. */
    public Scenario withExpectedFailure(Optional<String> check) {
        return with(copy -> copy.expectedFailure = check);
    }

    /** Returns this scenario with another network. */
    public Scenario withNetwork(NetworkConfig other) {
        return with(copy -> copy.network = other);
    }

    /** Returns this scenario with other clocks. */
    public Scenario withClock(ClockSpec other) {
        return with(copy -> copy.clock = other);
    }

    /** Returns this scenario with other disks. */
    public Scenario withDisk(DiskConfig other) {
        return with(copy -> copy.disk = other);
    }

    /**
     * Returns this scenario with another CPU model. If the model is empty, messages take no CPU time and the servers' core counts are
     * cleared.
     */
    public Scenario withCpu(Optional<CpuConfig> other) {
        Scenario changed = with(copy -> copy.cpu = other);
        return other.isPresent() ? changed : changed.withSystem(system.withoutCores());
    }

    /** Returns this scenario with other checks, goals and thresholds. */
    public Scenario withCriteria(List<Check> otherChecks, List<String> otherGoals, List<Threshold> otherThresholds) {
        return with(copy -> {
            copy.checks = otherChecks;
            copy.goals = otherGoals;
            copy.thresholds = otherThresholds;
        });
    }

    /** Returns this scenario with hunting enabled or disabled. In a hunt, each run uses a random variation of the scenario. */
    public Scenario withHunt(boolean vary) {
        return with(copy -> copy.hunt = vary);
    }

    /** Returns this scenario with other faults. */
    public Scenario withFaults(FaultPlan plan) {
        return with(copy -> copy.faults = plan);
    }

    /** Returns this scenario with another duration, in nanoseconds of virtual time. */
    public Scenario withDuration(long nanos) {
        return with(copy -> copy.duration = nanos);
    }

    /** Returns this scenario with another event schedule. */
    public Scenario withSchedule(Schedule other) {
        return with(copy -> copy.schedule = other);
    }

    /** Returns this scenario with another system. */
    public Scenario withSystem(SystemSpec other) {
        return with(copy -> copy.system = other);
    }

    /** Returns this scenario with the rules of another release. */
    public Scenario withDefaults(ReleaseDefaults other) {
        return with(copy -> copy.defaults = other);
    }

    private Scenario with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new Scenario(
                copy.name,
                description,
                copy.system,
                copy.seed,
                copy.duration,
                warmUp,
                copy.schedule,
                copy.network,
                copy.clock,
                copy.disk,
                copy.cpu,
                copy.workload,
                copy.faults,
                copy.checks,
                listedChecks,
                copy.goals,
                copy.thresholds,
                copy.expectedFailure,
                copy.hunt,
                notSimulated,
                copy.defaults);
    }

    /** A mutable copy of the components that can be replaced. */
    private final class Copy {
        String name = name();
        SystemSpec system = system();
        Optional<Seed> seed = seed();
        long duration = duration();
        Schedule schedule = schedule();
        NetworkConfig network = network();
        ClockSpec clock = clock();
        DiskConfig disk = disk();
        Optional<CpuConfig> cpu = cpu();
        WorkloadSpec workload = workload();
        FaultPlan faults = faults();
        List<Check> checks = checks();
        List<String> goals = goals();
        List<Threshold> thresholds = thresholds();
        Optional<String> expectedFailure = expectedFailure();
        boolean hunt = hunt();
        ReleaseDefaults defaults = defaults();
    }
}
