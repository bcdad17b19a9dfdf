package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Nemesis.Profile.DISKS;
import static dev.orrery.sim.fault.Parameters.between;
import static dev.orrery.sim.fault.RandomFault.anyTarget;
import static dev.orrery.sim.fault.RandomFault.ofOne;
import static dev.orrery.sim.fault.RandomFault.ofSome;
import static dev.orrery.sim.fault.RandomFault.percent;
import static dev.orrery.sim.time.DurationRange.exactly;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.PermanentDamage.Degree;
import dev.orrery.sim.fault.ProcessFault.Kill;
import dev.orrery.sim.fault.Resolution.Resolved;
import dev.orrery.sim.random.Probability;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A fault of a node's disk. The treatment of unsynced writes at a crash is a parameter of {@link ProcessFault.Kill}. */
public sealed interface DiskFault extends FaultAction {

    /** The faults of this family that a nemesis generates. */
    List<RandomFault> RANDOM = List.of(
            ofSome("DISK_SLOW", DISKS, (random, length) -> new Slow(2L << random.below(7))),
            ofSome("DISK_STALL", DISKS, (random, length) -> new Stall()),
            ofSome("DISK_FULL", DISKS, (random, length) -> new Full()),
            ofSome("DISK_READ_ERROR", DISKS, (random, length) -> new ReadError(percent(random, 1, 100))),
            ofOne("DISK_SYNC_ERROR", DISKS, (random, length) -> new SyncError(percent(random, 1, 100))),
            ofOne("DISK_BIT_ROT", DISKS, (random, length) -> new BitRot(1 + random.below(8), null)),
            new RandomFault("DISK_TORN", DISKS, (random, at, length) -> {
                // A torn disk has an effect only with a kill.
                long torn = length / 2;
                Kill kill = new Kill(exactly(length - torn), CrashPolicy.LOSE_UNSYNCED, Kill.Moment.UNSYNCED_WRITE);
                return List.of(
                        RandomFault.planned(new Torn().on(Target.all()), at, length),
                        RandomFault.planned(kill.on(anyTarget(random)), at + torn, length));
            }),
            ofOne("DISK_MISDIRECTED", DISKS, (random, length) -> new Misdirected(percent(random, 1, 10))));

    /**
     * A slow disk, for operations issued during the fault.
     *
     * @param factor slowdown, from 2 to 1,000,000. Overlapping factors multiply
     */
    record Slow(long factor) implements DiskFault {
        /** Creates a fault after checking the factor. */
        public Slow {
            between(2, 1_000_000, "a factor", factor);
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            "disk-slow",
                            nodes -> "the disk of " + nodes + " takes " + factor + " times as long",
                            node -> node.disk().slow(100 * node.factor(Slow.class, Slow::factor)))
                    .needing(Impact.DELAYED_DISK_OPERATION);
        }
    }

    /** A stalled disk: no operation completes, not even one already issued. They complete in order after the fault. */
    record Stall() implements DiskFault {
        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(this, "disk-stall", nodes -> "the disk of " + nodes + " stalls", node -> {
                        if (node.has(Stall.class)) {
                            node.disk().stall();
                        } else {
                            node.disk().resume();
                        }
                    })
                    .needing(Impact.DELAYED_DISK_OPERATION);
        }
    }

    /** A full disk: writes that would extend a file fail. */
    record Full() implements DiskFault {
        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            "disk-full",
                            nodes -> "the disk of " + nodes + " is full",
                            node -> node.disk().full(node.has(Full.class)))
                    .needing(Impact.REJECTED_WRITE);
        }
    }

    /**
     * Failing reads. The stored data is undamaged.
     *
     * @param percent probability that a read fails, from 0 to 100 percent; by default 100
     */
    record ReadError(Probability percent) implements DiskFault {
        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            "disk-read-error",
                            nodes -> percent + " of the reads from the disk of " + nodes + " fail",
                            node -> node.disk().readErrors(node.chance(ReadError.class, ReadError::percent)))
                    .watched(ReadError::watch);
        }

        /** Lets the fault take place on any disk with data, because many servers read their data only when they start. */
        private static void watch(Occurrence fault) {
            Supplier<@Nullable String> noFailure = Impact.FAILED_READ.watch(fault);
            if (fault.nodes.stream()
                    .allMatch(node ->
                            fault.simulation.diskFaults(node).syncedFiles().isEmpty())) {
                fault.ineffectiveIf(noFailure);
            } else {
                fault.ignoredIf(noFailure);
            }
        }
    }

    /**
     * Failing syncs. The data of a failed sync is lost at the next crash, because no later sync writes it.
     *
     * @param percent probability that a sync fails, from 0 to 100 percent; by default 100
     */
    record SyncError(Probability percent) implements DiskFault {
        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            "disk-sync-error",
                            nodes -> percent + " of the syncs of the disk of " + nodes + " fail",
                            node -> node.disk().syncErrors(node.chance(SyncError.class, SyncError::percent)))
                    .needing(Impact.FAILED_SYNC)
                    .damaging(Degree.DAMAGED);
        }
    }

    /**
     * Syncs that succeed without an effect, as on a drive that ignores flushes of its volatile cache. What they covered can be lost at the
     * next crash.
     *
     * @param percent probability that a sync is ignored, from 0 to 100 percent; by default 100
     */
    record IgnoredSync(Probability percent) implements DiskFault {
        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            "disk-ignored-sync",
                            nodes -> percent + " of the syncs of the disk of " + nodes + " are ignored",
                            node -> node.disk().ignoreSyncs(node.chance(IgnoredSync.class, IgnoredSync::percent)))
                    .needing(Impact.IGNORED_SYNC)
                    .ignoredWithout(Impact.LATER_DATA_LOSS)
                    .damaging(Degree.DAMAGED);
        }
    }

    /**
     * Bit rot: bits of durable data flip at once and permanently.
     *
     * @param bits number of bits on each target, from 1 to 1,000,000; by default 1
     * @param file the file to hit, or null for any
     */
    record BitRot(int bits, @Nullable String file) implements DiskFault {
        /** Creates a fault after checking the number of bits. */
        public BitRot {
            between(1, 1_000_000, "the number of bits", bits);
        }

        @Override
        public Behaviour behaviour() {
            return Behaviour.once(
                            "disk-bit-rot",
                            nodes -> "the disk of " + nodes + " rots by " + bits + (bits == 1 ? " bit" : " bits")
                                    + (file == null ? "" : " in " + file),
                            (fault, node) -> fault.simulation.diskFaults(node).bitRot(bits, file))
                    .ignoredWithout(Impact.LATER_DISK_READ)
                    .damaging(Degree.DAMAGED);
        }

        @Override
        public @Nullable Resolved resolve(Target target, Resolution choices) {
            Simulation simulation = choices.context.simulation;
            Resolved resolved = choices.aim(this, target, node -> {
                List<String> files = simulation.diskFaults(node).syncedFiles();
                return file == null ? !files.isEmpty() : files.contains(file);
            });
            if (resolved != null) {
                return resolved;
            }
            String files = choices.context.roster.servers().stream()
                    .flatMap(server -> simulation.diskFaults(server).syncedFiles().stream())
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(", "));
            return choices.refuse("no synced bytes to corrupt" + (file == null ? "" : " in " + file) + " on " + target
                    + (files.isEmpty() ? "; no server has any" : "; servers have synced bytes in " + files));
        }
    }

    /** Torn writes: the next crash that loses unsynced data keeps a part of the last unsynced write. */
    record Torn() implements DiskFault {
        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            "disk-torn",
                            nodes -> "the disk of " + nodes + " tears the last write at the next kill",
                            node -> node.disk().tear(),
                            node -> {
                                if (!node.has(Torn.class)) {
                                    node.disk().spare();
                                }
                            })
                    .needing(Impact.TORN_WRITE);
        }
    }

    /**
     * Misdirected writes: data is stored at a wrong position when it reaches the platter.
     *
     * @param percent probability that a write is misdirected, from 0 to 100 percent
     */
    record Misdirected(Probability percent) implements DiskFault {
        @Override
        public Behaviour behaviour() {
            return Behaviour.overlapping(
                            this,
                            "disk-misdirected",
                            nodes -> percent + " of the writes to the disk of " + nodes + " land elsewhere",
                            node -> node.disk().misdirect(node.chance(Misdirected.class, Misdirected::percent)))
                    .needing(Impact.MISDIRECTED_WRITE)
                    .ignoredWithout(Impact.LATER_DISK_READ)
                    .damaging(Degree.DAMAGED);
        }
    }
}
