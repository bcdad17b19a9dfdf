package dev.orrery.scenarios.hunt;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.MembershipFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/** An operator's changes to a cluster, with faults that hit while each change is under way. */
final class InterruptedChanges {
    private static final int MAX_REPLACEMENTS = 5;
    private static final int MAX_TRANSFERS = 10;

    private final DrawnFaults drawn;
    private final RandomStream random;
    private final List<PlannedFault> faults = new ArrayList<>();

    /** The time before which the last change starts, in virtual nanoseconds. */
    private final long end;

    InterruptedChanges(DrawnFaults drawn, long end, RandomStream random) {
        this.drawn = drawn;
        this.end = end;
        this.random = random;
    }

    static boolean canReplace(Scenario scenario) {
        return DrawnFaults.tolerates(scenario, "add-node") && DrawnFaults.tolerates(scenario, "remove-node");
    }

    static boolean canTransfer(Scenario scenario) {
        return DrawnFaults.tolerates(scenario, "transfer-leadership")
                && scenario.system().provider().roles().contains("leader");
    }

    /** Replaces one server after the other. Soon the cluster consists of servers that joined later, which know its history only from others. */
    List<PlannedFault> replacements() {
        long changes = 2 * random.between(1, MAX_REPLACEMENTS);
        for (int number = 1; number <= changes; number++) {
            // An interrupted removal may still need its server, so the shutdown waits for it.
            Fault change = number % 2 == 1
                    ? new MembershipFault.AddNode(null, null).on(Target.all())
                    : new MembershipFault.RemoveNode(end / (changes + 1) / 2, /* waits= */ true)
                            .on(drawn.leaderOr(Target.one(), random));
            add(change, number, changes);
        }
        return faults;
    }

    /** Transfers the leadership again and again. */
    List<PlannedFault> transfers(Scenario scenario) {
        long changes = random.between(1, MAX_TRANSFERS);
        for (int number = 1; number <= changes; number++) {
            String successor = scenario.system()
                    .nodes()
                    .get(random.below(scenario.system().serverCount()))
                    .name();
            add(new MembershipFault.TransferLeadership().on(Target.nodes(successor)), number, changes);
        }
        return faults;
    }

    /** Adds a change. It typically starts during a partition and is followed by a crash, so that only some servers have it on their disks. */
    private void add(Fault change, int number, long changes) {
        long interval = end / (changes + 1);
        long at = number * interval;
        faults.add(new PlannedFault(change, new Timing.At(at), null));
        // If every change is interrupted, none completes.
        if (random.below(2) == 0) {
            Target victim = random.below(4) == 0 ? drawn.target(random, false) : change.target();
            long moment = Math.min(interval / 4, DrawnFaults.moment(random));
            long later = random.below(3) == 0 ? moment : random.below(interval / 4);
            faults.add(drawn.interruption(random, "partition", victim, new Timing.At(at - moment), interval / 2));
            faults.add(drawn.interruption(
                    random, "kill", victim, new Timing.At(at + later), random.between(1, interval / 4)));
        }
    }
}
