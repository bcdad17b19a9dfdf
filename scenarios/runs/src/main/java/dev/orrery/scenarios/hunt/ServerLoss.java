package dev.orrery.scenarios.hunt;

import static dev.orrery.scenarios.hunt.DrawnFaults.kill;
import static dev.orrery.scenarios.hunt.DrawnFaults.tolerates;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.MembershipFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.fault.Trigger;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The permanent loss of one server in the middle of an operation with several steps. The other servers must complete or abandon that operation.
 * A bug that waits for the lost server is invisible as long as every server returns at the heal.
 */
final class ServerLoss {
    private final Scenario base;
    private final RandomStream random;
    private final Target victim;
    private final List<String> survivors;
    private final List<PlannedFault> faults = new ArrayList<>();

    /** The times at which the operation starts and the server is lost, in virtual nanoseconds. */
    private final long start;

    private final long lostAt;

    private enum Operation {
        /** Whatever the system is doing when it first makes a certain report. */
        REPORTED,
        /** Another server recovers from a crash, possibly with the help of the lost server. */
        RECOVERY,
        /** The lost server is about to become the leader. */
        TRANSFER,
        /** The lost server leaves or is replaced, possibly while another server joins. */
        MEMBERSHIP
    }

    private ServerLoss(Scenario base, String victim, long end, RandomStream random) {
        this.base = base;
        this.random = random;
        this.victim = Target.nodes(victim);
        survivors = base.system().nodes().stream()
                .map(SystemSpec.Node::name)
                .filter(name -> !name.equals(victim))
                .toList();
        start = random.between(end / 4, end * 3 / 4);
        lostAt = Math.min(end, start + DrawnFaults.moment(random));
    }

    /** Returns the plan with the loss of a server; the same plan if the system does not survive the loss of any. */
    static FaultPlan addTo(FaultPlan plan, Scenario base, DrawnFaults drawn, RandomStream random) {
        List<String> expendable = expendable(base.system(), 0);
        if (expendable.isEmpty()) {
            return plan;
        }
        Heal heal = plan.heal();
        long end = heal == null ? base.duration() : heal.at();
        return new ServerLoss(base, random.pick(expendable), end, random).addTo(plan, drawn.report(random, 1));
    }

    /** Returns the servers whose loss the system survives after some other servers were removed. */
    private static List<String> expendable(SystemSpec system, int removed) {
        int left = system.nodes().size() - removed;
        return IntStream.range(0, left)
                .filter(server -> system.hooks().survivesLossOf(server, left, system.options()))
                .mapToObj(server -> system.nodes().get(server).name())
                .toList();
    }

    /** Returns rolling replacements during which a server is lost. An addition may fail, so only the removals that the system can spare stay. */
    static List<PlannedFault> during(List<PlannedFault> replacements, SystemSpec system, RandomStream random) {
        List<String> expendable = expendable(system, 0);
        if (expendable.isEmpty()) {
            return replacements;
        }
        String victim = random.pick(expendable);
        List<PlannedFault> faults = new ArrayList<>();
        int removals = 0;
        for (PlannedFault planned : replacements) {
            if (!(planned.fault().action() instanceof MembershipFault.RemoveNode)
                    || expendable(system, ++removals).contains(victim)) {
                faults.add(planned);
            }
        }
        long at = ((Timing.At) random.pick(faults).timing()).time() + DrawnFaults.moment(random);
        faults.add(
                new PlannedFault(new MembershipFault.RemoveNode(0).on(Target.nodes(victim)), new Timing.At(at), null));
        return faults;
    }

    private FaultPlan addTo(FaultPlan plan, @Nullable Trigger report) {
        Operation operation = random.pick(
                Stream.of(Operation.values()).filter(this::isPossible).toList());
        switch (operation) {
            case REPORTED ->
                faults.add(new PlannedFault(
                        kill(null).on(victim), report == null ? new Timing.At(lostAt) : new Timing.When(report), null));
            case RECOVERY -> {
                long down = DrawnFaults.logarithmic(random, start / 16 + 1, start);
                add(kill(DurationRange.exactly(down)).on(Target.nodes(random.pick(survivors))), start - down);
                add(kill(null).on(victim), lostAt);
            }
            case TRANSFER -> {
                add(new MembershipFault.TransferLeadership().on(victim), start);
                add(kill(null).on(victim), lostAt);
            }
            case MEMBERSHIP -> changeMembership();
        }
        // Other faults often free a stuck server by chance, so half of the losses have none.
        if (random.below(2) == 0) {
            // Other changes of the membership, or a nemesis, could take a second server away.
            plan.faults().stream()
                    .filter(planned -> !planned.fault().kind().endsWith("-node"))
                    .forEach(faults::add);
        }
        Heal heal = plan.heal();
        // A heal does not restart a machine that was removed.
        if (heal == null || operation == Operation.MEMBERSHIP) {
            return new FaultPlan(faults, null, heal);
        }
        // If another fault had the server down when it was to be lost, it has restarted since.
        add(kill(null).on(victim), heal.at());
        return new FaultPlan(faults, null, new Heal(heal.at(), survivors, heal.convergeWithin()));
    }

    private boolean isPossible(Operation operation) {
        return switch (operation) {
            case REPORTED, RECOVERY -> true;
            case TRANSFER -> InterruptedChanges.canTransfer(base);
            case MEMBERSHIP ->
                Stream.of("add-node", "remove-node", "replace-node").allMatch(kind -> tolerates(base, kind));
        };
    }

    private void changeMembership() {
        if (random.below(2) == 0) {
            add(new MembershipFault.AddNode(null, null).on(Target.all()), start);
        }
        if (random.below(2) == 0) {
            add(new MembershipFault.ReplaceNode(null).on(victim), lostAt);
        } else {
            add(new MembershipFault.RemoveNode(lostAt - start).on(victim), start);
        }
    }

    private void add(Fault fault, long at) {
        faults.add(new PlannedFault(fault, new Timing.At(at), null));
    }
}
