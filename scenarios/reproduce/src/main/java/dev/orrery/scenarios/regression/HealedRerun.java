package dev.orrery.scenarios.regression;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import java.util.ArrayList;
import java.util.List;

/** The continuation of a stalled run without the faults that may excuse its stall. */
final class HealedRerun {
    /** The minimum time to recover, in nanoseconds. */
    private static final long RECOVERY_NANOS = 30_000_000_000L;

    private HealedRerun() {}

    /** Returns the run's scenario with a heal, and with time to recover. A scenario that has a heal keeps it. */
    static Scenario of(FinishedRun run) {
        Scenario stalled = run.executedScenario();
        FaultPlan plan = stalled.faults();
        Heal own = plan.heal();
        long extension = Math.max(RECOVERY_NANOS, stalled.duration());
        Heal heal = own == null
                ? new Heal(stalled.duration(), core(run), extension)
                : new Heal(own.at(), own.core(), extension);
        return stalled.withDuration(Math.min(Scenario.MAX_DURATION, stalled.duration() + extension))
                .withFaults(new FaultPlan(plan.faults(), plan.nemesis(), heal));
    }

    /** Returns the servers to heal. A faulty minority stays faulty, because a fix that waits for all servers must not pass. */
    private static List<String> core(FinishedRun run) {
        List<String> servers = run.result().system().nodes();
        List<String> healthy = new ArrayList<>(servers);
        run.faults().stream()
                .filter(fault -> fault.until() == ExecutedFault.NEVER)
                .forEach(fault -> fault.nodes().forEach(node -> healthy.remove(node.name())));
        return healthy.size() < servers.size() && 2 * healthy.size() > servers.size() ? healthy : Heal.ALL;
    }
}
