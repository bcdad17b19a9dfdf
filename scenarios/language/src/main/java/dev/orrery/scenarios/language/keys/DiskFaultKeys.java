package dev.orrery.scenarios.language.keys;

import static dev.orrery.scenarios.language.keys.FaultForm.parameter;

import dev.orrery.scenarios.language.form.Key;
import dev.orrery.sim.fault.DiskFault;
import dev.orrery.sim.fault.DiskFault.BitRot;
import dev.orrery.sim.fault.DiskFault.IgnoredSync;
import dev.orrery.sim.fault.DiskFault.Misdirected;
import dev.orrery.sim.fault.DiskFault.ReadError;
import dev.orrery.sim.fault.DiskFault.Slow;
import dev.orrery.sim.fault.DiskFault.SyncError;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.random.Probability;
import java.util.List;
import java.util.function.Function;

/** Keys of the disk faults. The fate of unsynced writes at a crash is an option of the fault {@code kill}. */
final class DiskFaultKeys {

    /** The keys of all disk faults. */
    static final List<Key<PlannedFault, Fault>> KINDS = List.of(
            slow(),
            new FaultForm(
                            "disk-stall",
                            "Blocks all disk operations, including operations in progress. They complete in order"
                                    + " when the fault ends.")
                    .ofNodes(values -> new DiskFault.Stall()),
            new FaultForm("disk-full", "Fills the disk, so that writes that would extend a file fail.")
                    .ofNodes(values -> new DiskFault.Full()),
            withPercent(
                    "disk-read-error",
                    "Makes reads fail. The data stays intact.",
                    "The probability that a read fails.",
                    ReadError::percent,
                    ReadError::new),
            withPercent(
                    "disk-sync-error",
                    "Makes syncs fail. Later syncs do not write the affected data, so it is lost at the next kill.",
                    "The probability that a sync fails.",
                    SyncError::percent,
                    SyncError::new),
            withPercent(
                    "disk-ignored-sync",
                    "Makes syncs succeed without persisting anything, like a drive that ignores flushes of its"
                            + " volatile cache. The affected data can be lost at the next kill that loses unsynced"
                            + " data.",
                    "The probability that a sync is ignored.",
                    IgnoredSync::percent,
                    IgnoredSync::new),
            bitRot(),
            new FaultForm(
                            "disk-torn",
                            "Tears the last unsynced write at the next kill that loses unsynced data, so that only"
                                    + " part of the write survives.")
                    .ofNodes(values -> new DiskFault.Torn()),
            withPercent(
                    "disk-misdirected",
                    "Writes data to the wrong location on the disk.",
                    "The probability that a write is misdirected.",
                    Misdirected::percent,
                    Misdirected::new));

    private DiskFaultKeys() {}

    private static Key<PlannedFault, Fault> slow() {
        Key<Fault, Long> factor = ProcessFaultKeys.factor(Slow::factor, "The slowdown factor for disk operations.");
        return new FaultForm("disk-slow", "Slows down the disk. Operations issued during the fault take longer.")
                .examples("{factor: 10}", "{factor: 100}")
                .key(factor)
                .ofNodes(values -> new Slow(values.get(factor)));
    }

    private static Key<PlannedFault, Fault> bitRot() {
        Key<Fault, Integer> bits = parameter(
                        "bits", Scalars.count(1, 1_000_000), BitRot::bits, "The number of bits to flip on each target.")
                .defaultValue("1")
                .examples("1", "8");
        Key<Fault, String> file = parameter(
                        "file",
                        Scalars.TEXT,
                        BitRot::file,
                        "The name of the file to corrupt. Raft has raft-log and raft-snapshot, Multi-Paxos has"
                                + " paxos-log and paxos-snapshot, and a file system has blocks. If no node has"
                                + " synced a file with this name, the run lists the existing files.")
                .defaultDescription("any")
                .examples("raft-log", "paxos-log");
        return new FaultForm("disk-bit-rot", "Flips bits in durable data, immediately and permanently.")
                .atOnce()
                .examples("{target: {nodes: [n1]}}", "{bits: 8}")
                .key(bits)
                .key(file)
                .ofNodes(values -> new BitRot(values.get(bits), values.find(file)));
    }

    static <F extends FaultAction> Key<PlannedFault, Fault> withPercent(
            String kind,
            String description,
            String howLikely,
            Key.Getter<F, Probability> getter,
            Function<Probability, F> make) {
        Key<Fault, Probability> percent = parameter("percent", Scalars.PERCENT, getter, howLikely)
                .defaultValue("100%")
                .examples("10%", "100%");
        return new FaultForm(kind, description)
                .examples("{target: {nodes: [n1]}}", "{percent: 10%}")
                .key(percent)
                .ofNodes(values -> make.apply(values.get(percent)));
    }
}
