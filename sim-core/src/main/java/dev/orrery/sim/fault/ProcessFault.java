package dev.orrery.sim.fault;

import static dev.orrery.sim.disk.CrashPolicy.LOSE_UNSYNCED;
import static dev.orrery.sim.fault.Nemesis.Profile.CRASHES;
import static dev.orrery.sim.fault.Nemesis.Profile.DISKS;
import static dev.orrery.sim.fault.Parameters.between;
import static dev.orrery.sim.fault.RandomFault.anyTarget;
import static dev.orrery.sim.fault.RandomFault.ofOne;
import static dev.orrery.sim.fault.RandomFault.ofSome;
import static dev.orrery.sim.time.DurationRange.exactly;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.Draws.Choice;
import dev.orrery.sim.fault.PermanentDamage.Degree;
import dev.orrery.sim.fault.Resolution.Resolved;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A fault of a running process. */
public sealed interface ProcessFault extends FaultAction {

    /** The faults of this family that a nemesis generates. */
    List<RandomFault> RANDOM = List.of(
            RandomFault.of("KILL", CRASHES, (random, length) -> {
                CrashPolicy policy =
                        random.pick(List.of(LOSE_UNSYNCED, LOSE_UNSYNCED, LOSE_UNSYNCED, CrashPolicy.KEEP));
                return new Kill(exactly(length), policy, null).on(anyTarget(random));
            }),
            ofSome(
                    "AIMED_KILL",
                    CRASHES,
                    (random, length) ->
                            new Kill(exactly(length), LOSE_UNSYNCED, random.pick(List.of(Kill.Moment.values())))),
            ofOne("KILL_FOR_GOOD", CRASHES, (random, length) -> new Kill(null, LOSE_UNSYNCED, null)),
            ofSome("STOP", CRASHES, (random, length) -> new Stop(exactly(length))),
            ofSome("PAUSE", CRASHES, (random, length) -> new Pause()),
            ofSome("SLOW", CRASHES, (random, length) -> new Slow(2L << random.below(6), Slow.COST)),
            RandomFault.of("ROLLING", CRASHES, (random, length) -> {
                DurationRange each = new DurationRange(length / 20, length / 10);
                return new Rolling(each, each, random.below(2) == 0).on(Target.all());
            }),
            ofOne("WIPE", DISKS, (random, length) -> new Kill(exactly(length), CrashPolicy.WIPE, null)));

    /** The fault that a nemesis also generates if the servers can respond with errors. */
    RandomFault RANDOM_ERRORS =
            ofSome("ERRORS", CRASHES, (random, length) -> new Errors(RandomFault.percent(random, 10, 100)));

    /** A fault that takes processes down. */
    sealed interface Shutdown extends ProcessFault {

        /** Returns the time for which each target is down; null if it stays down. */
        @Nullable
        DurationRange restartAfter();

        /** Returns the same fault with another time. */
        Shutdown restartingAfter(@Nullable DurationRange time);

        @Override
        default long ownLength() {
            DurationRange time = restartAfter();
            return time == null ? Occurrence.OPEN : time.min();
        }

        @Override
        default @Nullable Resolved resolve(Target target, Resolution choices) {
            DurationRange time = restartAfter();
            return choices.aim(time == null ? this : restartingAfter(choices.downtime(time)), target, choices::isUp);
        }

        /**
         * Returns the behaviour of a fault after which its nodes restart.
         *
         * @param how first part of the description for people, such as {@code killed}
         * @param moment crash point to wait for, or null to begin at once
         * @param takeDown takes a node down
         */
        default Behaviour behaviour(
                String kind, String how, Kill.@Nullable Moment moment, BiConsumer<Occurrence, NodeId> takeDown) {
            DurationRange time = restartAfter();
            Function<Resolved, String> sentence =
                    nodes -> nodes.are() + how + (time == null ? "" : " and restarted after " + time);
            return Behaviour.once(kind, sentence, (fault, node) -> {
                        Runnable kill = () -> {
                            takeDown.accept(fault, node);
                            if (time != null) {
                                fault.down++;
                                fault.later(time.min(), () -> restart(fault, node));
                            }
                        };
                        if (moment == null) {
                            kill.run();
                        } else {
                            new TriggeredKill(fault, node, moment, kill).await();
                        }
                    })
                    .damaging(time == null ? Degree.LOST : Degree.NONE);
        }

        private static void restart(Occurrence fault, NodeId node) {
            if (fault.context.isHealed()) {
                // After the heal, nodes outside the core stay down.
                return;
            }
            if (!fault.simulation.isRemoved(node)) {
                fault.simulation.restart(node);
            }
            // A node may still wait for its crash point, so that the heal must cancel its kill.
            if (--fault.down == 0 && fault.armed == 0) {
                fault.over();
            }
        }
    }

    /**
     * A crash. It does nothing to a target that is down.
     *
     * @param restartAfter time for which each target is down, drawn each time; null if it stays down
     * @param disk treatment of unsynced data; by default {@code lose-unsynced}
     * @param moment crash point to wait for, or null to kill at once. For moments that the system reports, such as a vote, use {@code when}
     */
    record Kill(
            @Nullable DurationRange restartAfter,
            CrashPolicy disk,
            @Nullable Moment moment) implements Shutdown {

        /** The crash points: moments at which a kill does most harm. The kill waits for its moment on each target separately. */
        public enum Moment {
            /** A write was issued and is not durable. */
            UNSYNCED_WRITE,
            /** Between two messages of one handler: some receivers get a message, the others never do. */
            MID_BROADCAST
        }

        @Override
        public Kill restartingAfter(@Nullable DurationRange time) {
            return new Kill(time, disk, moment);
        }

        @Override
        public long ownLength() {
            return moment == null ? Shutdown.super.ownLength() : Occurrence.OPEN;
        }

        @Override
        public Behaviour behaviour() {
            String when = moment == null
                    ? ""
                    : " at the next " + moment.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            String loss = switch (disk) {
                case KEEP -> " and keeps its cache";
                case LOSE_UNSYNCED -> "";
                case WIPE -> " and its disk is wiped";
            };
            Behaviour kill = behaviour(
                            "kill", " killed" + when + loss, moment, (fault, node) -> fault.simulation.kill(node, disk))
                    .watched(fault -> fault.ineffectiveIf(() -> moment != null && fault.armed == fault.nodes.size()
                            ? Counted.listed(fault.nodes) + " never reached the crash point "
                                    + moment.name().toLowerCase(Locale.ROOT).replace('_', '-')
                            : null));
            return disk == CrashPolicy.WIPE ? kill.damaging(Degree.WIPED) : kill;
        }
    }

    /**
     * A clean shutdown: the process is notified, and its disk is synced.
     *
     * @param restartAfter time for which each target is down, drawn each time; null if it stays down
     */
    record Stop(@Nullable DurationRange restartAfter) implements Shutdown {
        @Override
        public Stop restartingAfter(@Nullable DurationRange time) {
            return new Stop(time);
        }

        @Override
        public Behaviour behaviour() {
            return behaviour("stop", " shut down", null, (fault, node) -> fault.simulation.stop(node));
        }
    }

    /**
     * A pause, as by SIGSTOP or a long garbage collection: no handler runs, and messages, timers and disk completions wait. They are
     * handled in order when the pause ends.
     */
    record Pause() implements ProcessFault {
        @Override
        public @Nullable Resolved resolve(Target target, Resolution choices) {
            return choices.aim(this, target, choices::isUp);
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            "pause",
                            nodes -> nodes.are() + " paused",
                            node -> node.simulation.pause(node.node),
                            node -> {
                                if (!node.has(Pause.class)) {
                                    node.simulation.resume(node.node);
                                }
                            })
                    .ignoredWithout(Impact.DELAYED_EVENT);
        }
    }

    /**
     * A slow node: each handler takes {@code factor} times {@code cost}, and later events wait in order. On a server with a CPU, whose
     * messages take time anyway, each takes {@code factor} times as long instead.
     *
     * @param factor slowdown of handlers, from 2 to 1,000,000. Overlapping factors multiply
     * @param cost duration of a handler at full speed, in nanoseconds, up to 1s; 0 if it is unknown, which stands for {@link #COST}
     */
    record Slow(long factor, long cost) implements ProcessFault {
        /** The default duration of a handler in nanoseconds. */
        public static final long COST = 100_000;

        private static final long MAX_HANDLER_NANOS = 1L << 50;

        /** Creates a fault after checking its numbers. */
        public Slow {
            between(2, 1_000_000, "a factor", factor);
            between(0, 1_000_000_000L, "the handler cost in nanoseconds", cost);
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this, "slow", nodes -> nodes.are() + " " + factor + " times slower", Slow::apply)
                    .ignoredWithout(Impact.DELAYED_EVENT);
        }

        private static void apply(ActiveFaults node) {
            long times = node.factor(Slow.class, Slow::factor);
            if (node.simulation.hasCpu(node.node)) {
                node.simulation.slowCpu(node.node, times);
            } else {
                long most = node.all(Slow.class)
                        .mapToLong(slow -> slow.cost == 0 ? COST : slow.cost)
                        .max()
                        .orElse(0);
                node.simulation.slow(
                        node.node,
                        most == 0 ? 0 : Math.min(MAX_HANDLER_NANOS, most * Math.min(times, MAX_HANDLER_NANOS / most)));
            }
        }
    }

    /**
     * A server that fails requests at once with an error response, as while it starts or shuts down. Its system has to ask
     * {@link dev.orrery.sim.Simulation#failsRequest} for each request.
     *
     * @param percent the probability for each request
     */
    record Errors(Probability percent) implements ProcessFault {
        /** The name of the fault in scenarios. */
        public static final String KIND = "errors";

        /** The event that a system declares if it supports this fault. */
        public static final String EVENT = "error-response";

        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            KIND,
                            nodes -> nodes.are() + " answering " + percent + " of the requests with an error",
                            node -> node.simulation.failRequests(node.node, node.chance(Errors.class, Errors::percent)))
                    .needing(Impact.FAILED_REQUEST);
        }
    }

    /**
     * A timeout that comes too early: a timer fires at once. It does nothing to a target on which the timer is not set.
     *
     * @param timer name of the timer, as traces show it
     */
    record Timeout(String timer) implements ProcessFault {
        @Override
        public @Nullable Resolved resolve(Target target, Resolution choices) {
            return choices.aim(this, target, choices::isUp);
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.once(
                            "timeout",
                            nodes -> "the timer '" + timer + "' of " + nodes + " fires early",
                            (fault, node) -> fault.simulation.expire(node, timer))
                    .watched(this::checkTimerIsSet);
        }

        private void checkTimerIsSet(Occurrence fault) {
            Set<String> set = new TreeSet<>();
            fault.nodes.forEach(node -> set.addAll(fault.simulation.timers(node)));
            if (!set.contains(timer)) {
                fault.ineffectiveIf(() -> "no timer '" + timer + "' was set on " + Counted.listed(fault.nodes)
                        + (set.isEmpty() ? "" : ", only " + String.join(", ", set)));
            }
        }
    }

    /**
     * A rolling restart: the targets restart one after the other, in random order.
     *
     * @param down time for which each is down; by default 1s
     * @param pause time from the restart of one target to the shutdown of the next; by default 1s
     * @param clean whether each is stopped cleanly; else it is killed and loses unsynced data. By default true
     */
    record Rolling(DurationRange down, DurationRange pause, boolean clean) implements ProcessFault, CompositeFault {
        @Override
        public Behaviour behaviour() {
            return CompositeFault.named("rolling", false);
        }

        @Override
        public List<PlannedFault> parts(List<NodeId> nodes, long now, @Nullable Long length, long key) {
            List<PlannedFault> restarts = new ArrayList<>();
            long at = now;
            for (NodeId node : TargetChoice.shuffled(nodes, Choice.ORDER.of(key))) {
                long own = CompositeFault.key(key, node);
                DurationRange time = Choice.RESTART.exactly(down, own);
                Shutdown restart = clean ? new Stop(time) : new Kill(time, CrashPolicy.LOSE_UNSYNCED, null);
                restarts.add(new PlannedFault(restart.on(Target.nodes(node.name())), new Timing.At(at), null));
                at += time.min() + Choice.PERIOD.from(pause, own);
            }
            return restarts;
        }
    }
}
