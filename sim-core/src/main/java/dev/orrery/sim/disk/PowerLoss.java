package dev.orrery.sim.disk;

import dev.orrery.sim.disk.DiskDraws.Choice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A crash that loses the cache: decides for each unsynced change whether it had reached the platter. */
final class PowerLoss {
    private final Directory directory;
    private final Platter platter;
    private final DiskDraws draws;
    private final DiskPort port;
    private final int sectorBytes;
    private int kept;
    private int torn;

    /** Whether a write that extends the current file was lost or torn. */
    private boolean hasLostGrowth;

    PowerLoss(Directory directory, Platter platter, DiskDraws draws, DiskPort port, int sectorBytes) {
        this.sectorBytes = sectorBytes;
        this.directory = directory;
        this.platter = platter;
        this.draws = draws;
        this.port = port;
    }

    /**
     * Decides the fate of all unsynced changes.
     *
     * @param unsynced number of changes
     * @param tear whether the last write must be torn
     */
    CrashReport settle(int unsynced, boolean tear) {
        settleNames();
        Unsynced victim = tear ? lastWrite() : null;
        for (var each : directory.durable().entrySet()) {
            StoredFile file = each.getValue();
            hasLostGrowth = false;
            for (Unsynced change : file.unsynced()) {
                settle(each.getKey(), file, change, change == victim);
            }
            file.dropCache();
        }
        directory.dropCache();
        return new CrashReport(kept, unsynced - kept - torn, torn);
    }

    private void settleNames() {
        boolean journalWhole = true;
        for (long number = directory.oldestUnsynced(); ; number++) {
            Directory.Change change = directory.takeOldestUnsynced();
            if (change == null) {
                return;
            }
            journalWhole &= draws.below(2, Choice.NAME_SURVIVAL, number) == 0;
            port.happened(journalWhole ? "name-kept" : "name-lost", change.name(), 0, 0);
            if (journalWhole) {
                directory.commit(change);
                kept++;
            }
        }
    }

    /** Returns the last write that can be torn; null if there is none. */
    private @Nullable Unsynced lastWrite() {
        Unsynced last = null;
        for (StoredFile file : directory.durable().values()) {
            for (Unsynced change : file.unsynced()) {
                if (change.bytes != null
                        && change.bytes.length > 1
                        && !change.abandoned
                        && (last == null || change.ordinal > last.ordinal)) {
                    last = change;
                }
            }
        }
        return last;
    }

    private void settle(String name, StoredFile file, Unsynced change, boolean tear) {
        int length = change.bytes == null ? 0 : change.bytes.length;
        int left = tear ? tornLength(change, length) : survives(change, length);
        if (sectorBytes > 1 && change.bytes != null) {
            left = hasLostGrowth && change.offset / sectorBytes > file.durableLength() / sectorBytes ? -1 : left;
            hasLostGrowth |= left < length && change.offset + length > file.durableLength();
        }
        if (left < 0) {
            port.happened("lost", name, change.offset, length);
            return;
        }
        if (sectorBytes > 1 && left > 0 && !change.misdirected) {
            keepEarlierWrites(file, change, change.offset);
            keepEarlierWrites(file, change, change.offset + left);
        }
        platter.makeDurable(name, file, change, left);
        if (left < length) {
            torn++;
            port.happened("torn", name, change.offset, left);
        } else {
            kept++;
            port.happened("kept", name, change.offset, length);
        }
    }

    /** Makes a sector that a surviving write covers only in part as durable as that write. */
    private void keepEarlierWrites(StoredFile file, Unsynced write, int edge) {
        if (edge % sectorBytes == 0) {
            return;
        }
        int start = edge - edge % sectorBytes;
        List<Unsynced> earlier = new ArrayList<>();
        for (Unsynced each : file.unsynced()) {
            if (each == write) {
                break;
            } else if (each.bytes == null) {
                earlier.clear();
            } else if (!each.abandoned && !each.misdirected) {
                earlier.add(each);
            }
        }
        for (Unsynced each : earlier) {
            byte[] bytes = Objects.requireNonNull(each.bytes);
            int from = Math.max(start, each.offset);
            int to = (int) Math.min((long) start + sectorBytes, each.offset + bytes.length);
            if (from < to) {
                file.put(from, Arrays.copyOfRange(bytes, from - each.offset, to - each.offset), to - from);
            }
        }
    }

    /** Returns the number of bytes of a change that survive; -1 if it is lost. */
    private int survives(Unsynced change, int length) {
        if (change.bytes == null) {
            return draws.below(2, Choice.TRUNCATE_SURVIVAL, change.ordinal) == 0 ? 0 : -1;
        }
        if (change.abandoned) {
            return -1;
        }
        return switch (draws.below(3, Choice.WRITE_SURVIVAL, change.ordinal)) {
            case 0 -> length;
            case 1 -> -1;
            default -> length < 2 ? -1 : tornLength(change, length);
        };
    }

    /** Returns the length of a prefix that ends with a sector; -1 if the write is lost instead. */
    private int tornLength(Unsynced change, int length) {
        int end = change.offset + 1 + draws.below(length - 1, Choice.TORN_LENGTH, change.ordinal);
        int left = end - end % sectorBytes - change.offset;
        return left > 0 ? left : -1;
    }
}
