package dev.orrery.scenarios.language.keys;

import static dev.orrery.scenarios.language.keys.FaultForm.parameter;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.ProcessFault.Kill;
import dev.orrery.sim.fault.ProcessFault.Pause;
import dev.orrery.sim.fault.ProcessFault.Rolling;
import dev.orrery.sim.fault.ProcessFault.Shutdown;
import dev.orrery.sim.fault.ProcessFault.Slow;
import dev.orrery.sim.fault.ProcessFault.Stop;
import dev.orrery.sim.fault.ProcessFault.Timeout;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import java.util.Objects;

/** Keys of the faults of processes. */
final class ProcessFaultKeys {

    /** The keys of all faults of processes. */
    static final List<Key<PlannedFault, Fault>> KINDS = List.of(
            kill(),
            stop(),
            new FaultForm(
                            "pause",
                            "Pauses the process, like SIGSTOP or a long garbage collection. Messages, timers and"
                                    + " disk completions are queued, and are handled in order when the fault ends.")
                    .ofNodes(values -> new Pause()),
            slow(),
            DiskFaultKeys.withPercent(
                    ProcessFault.Errors.KIND,
                    "Makes a server of a load balancer answer requests and HTTP health checks with the status 503, without doing their work.",
                    "The probability that a request fails.",
                    ProcessFault.Errors::percent,
                    ProcessFault.Errors::new),
            timeout(),
            rolling());

    private ProcessFaultKeys() {}

    private static Key<PlannedFault, Fault> kill() {
        Choice<CrashPolicy> policies = new Choice<CrashPolicy>("disk")
                .word(
                        "keep",
                        CrashPolicy.KEEP,
                        "Only the process crashes, not the machine, so all written data" + " survives.")
                .word(
                        "lose-unsynced",
                        CrashPolicy.LOSE_UNSYNCED,
                        "The machine loses power. Each unsynced write randomly survives, is lost or is torn.")
                .word("wipe", CrashPolicy.WIPE, "The disk is replaced by an empty one.");
        Choice<Kill.Moment> moments = new Choice<Kill.Moment>("moment")
                .word(
                        "unsynced-write",
                        Kill.Moment.UNSYNCED_WRITE,
                        "When a write has been issued but is not yet durable.")
                .word(
                        "mid-broadcast",
                        Kill.Moment.MID_BROADCAST,
                        "Between two sends in the same handler, so that only some receivers get the message.");
        Key<Fault, DurationRange> restart = restartAfter();
        Key<Fault, CrashPolicy> disk = parameter("disk", policies, Kill::disk, "The effect of the crash on the disk.")
                .defaultValue("lose-unsynced")
                .examples("lose-unsynced", "wipe")
                .exampleSiblings("target: {nodes: [n1]}, restart-after: 500ms");
        Key<Fault, Kill.Moment> moment = parameter(
                        "moment",
                        moments,
                        Kill::moment,
                        "The crash point to wait for, on each target separately. To kill a node after an event that"
                                + " it reports, such as a vote, use 'when'.")
                .defaultDescription("the node is killed immediately")
                .examples("unsynced-write", "mid-broadcast")
                .exampleSiblings("target: {role: leader}");
        return new FaultForm(
                        "kill",
                        "Crashes the node. By default it loses power, so peers notice only by their timeouts. With `disk: keep`, only the process dies. Targets that are already down are skipped.")
                .atOnce()
                .examples("{target: {nodes: [n1]}}", "{restart-after: 500ms}")
                .key(restart)
                .key(disk)
                .key(moment)
                .ofNodes(values -> new Kill(values.find(restart), values.get(disk), values.find(moment)));
    }

    private static Key<PlannedFault, Fault> stop() {
        Key<Fault, DurationRange> restart = restartAfter();
        return new FaultForm("stop", "Stops the process cleanly. The process is notified, and all its data is synced.")
                .atOnce()
                .key(restart)
                .ofNodes(values -> new Stop(values.find(restart)));
    }

    private static Key<PlannedFault, Fault> slow() {
        Key<Fault, Long> factor = factor(Slow::factor, "The slowdown factor for handlers.");
        Key<Fault, Long> cost = parameter(
                        "cost",
                        Scalars.DURATION,
                        Slow::cost,
                        "The time that a handler takes at full speed, at most 1s. Not allowed with 'cpu', which"
                                + " already sets the processing time.")
                .whenOmitted(0L, "100us, a guess with which a threshold cannot pass")
                .examples("1ms", "5ms");
        return new FaultForm(
                        "slow",
                        "Slows down the process. Each handler takes factor times cost. With 'cpu', the processing"
                                + " time of each message is multiplied by factor instead. Events that arrive in the"
                                + " meantime are queued.")
                .examples("{factor: 10}", "{factor: 100}")
                .key(factor)
                .key(cost)
                .rule((values, scope) -> Limits.atMost(values, scope, cost, 1_000_000_000L))
                .rule((values, scope) -> {
                    // The plan of a run has this cost for each random fault.
                    if (values.has(cost)
                            && !Objects.equals(values.find(cost), Slow.COST)
                            && scope.known(Facts.CPU).isPresent()) {
                        scope.problem(
                                ProblemCode.NEEDS_ANOTHER_KEY,
                                values.keyAt(cost),
                                "'cost' has no effect with 'cpu', which already sets the processing time: remove it");
                    }
                })
                .ofNodes(values -> new Slow(values.get(factor), values.get(cost)));
    }

    private static Key<PlannedFault, Fault> timeout() {
        Key<Fault, String> timer = parameter(
                        "timer",
                        Scalars.TEXT,
                        Timeout::timer,
                        "The name of the timer, as shown in traces. For example, Raft servers have the timers"
                                + " election and heartbeat.")
                .required()
                .examples("election", "heartbeat")
                .exampleSiblings("target: {mode: all}");
        return new FaultForm(
                        "timeout",
                        "Fires a timer immediately. Targets on which the timer is not set are not" + " affected.")
                .atOnce()
                .examples("{target: {nodes: [n1]}, timer: election}", "{target: {nodes: [n2]}, timer: election}")
                .key(timer)
                .ofNodes(values -> new Timeout(values.get(timer)));
    }

    private static Key<PlannedFault, Fault> rolling() {
        Key<Fault, Target> target = Key.<Fault, Target>of(
                        "target", TargetKeys.SHAPE, Fault::target, "The nodes to restart, in random order.")
                .defaultValue("{mode: all}")
                .examples("{mode: all}", "{nodes: [n1, n2]}");
        Key<Fault, DurationRange> down = parameter("down", Scalars.RANGE, Rolling::down, "The downtime of each node.")
                .defaultValue("1s")
                .examples("200ms", "500ms..1s");
        Key<Fault, DurationRange> pause = parameter(
                        "pause",
                        Scalars.RANGE_FROM_0,
                        Rolling::pause,
                        "The time between the restart of one node and the stop of the next.")
                .defaultValue("1s")
                .examples("100ms", "500ms..1s");
        Key<Fault, Boolean> clean = parameter(
                        "clean",
                        Scalars.FLAG,
                        Rolling::clean,
                        "Whether nodes are stopped cleanly. Otherwise, they are killed and lose unsynced data.")
                .defaultValue("true")
                .examples("true", "false");
        return new FaultForm("rolling", "Restarts the targets one at a time (rolling restart).")
                .atOnce()
                .examples("{}", "{down: 200ms}")
                .key(target)
                .key(down)
                .key(pause)
                .key(clean)
                .of(values ->
                        new Rolling(values.get(down), values.get(pause), values.get(clean)).on(values.get(target)));
    }

    /** Returns the key for the factor by which something takes longer. */
    static <A extends FaultAction> Key<Fault, Long> factor(Key.Getter<A, Long> getter, String description) {
        return parameter(
                        "factor",
                        Scalars.number(2, 1_000_000),
                        getter,
                        description + " Factors of overlapping faults multiply.")
                .required()
                .examples("10", "100");
    }

    private static Key<Fault, DurationRange> restartAfter() {
        return parameter(
                        "restart-after",
                        Scalars.RANGE,
                        Shutdown::restartAfter,
                        "The downtime, chosen at random for" + " each node.")
                .defaultDescription("the node stays down until the heal")
                .examples("500ms", "1s..5s");
    }
}
