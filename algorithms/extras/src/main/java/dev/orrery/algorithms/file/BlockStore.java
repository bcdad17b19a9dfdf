package dev.orrery.algorithms.file;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.file.FileMessage.Outcome;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.node.Host;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The blocks on the disk of a server, in one file of slots. A slot describes itself, so a restart finds all blocks by reading the file; a slot that
 * was torn by a crash, or damaged later, does not match its checksum and is free. The file also reserves the space that the blocks' data would take.
 */
public final class BlockStore {
    /** The name of the file, for faults. */
    static final String FILE = "blocks";

    /** The reason for removing a copy that is of no use any more. */
    public static final String DAMAGED = "the block was corrupt";

    private static final long RETRY_NANOS = 50_000_000;

    private final Host host;
    private final FileRules rules;
    private final Listener listener;
    /** The durable blocks. */
    private final Map<BlockId, Slot> blocks = new LinkedHashMap<>();
    /** The blocks that are being written, with those that wait for them. */
    private final Map<BlockId, List<Consumer<Outcome>>> writing = new LinkedHashMap<>();

    private final ArrayDeque<Integer> freeSlots = new ArrayDeque<>();
    /** The callbacks for the present sync, and for the next one. */
    private List<Consumer<@Nullable DiskError>> syncing = List.of();

    private List<Consumer<@Nullable DiskError>> nextSync = new ArrayList<>();
    /** The number of failed syncs. What the disk was given before one of them may never become durable, although a later sync succeeds. */
    private long failedSyncs;

    private int slots;
    private int recovered;
    private long reservedBytes;
    private long bytes;
    private boolean isOpen;
    private boolean isFull;

    /** A listener to changes of the durable blocks. */
    interface Listener {
        /** Called when a block is durable. */
        void added(BlockId id);

        /** Called when a block is gone. */
        void removed(BlockId id, String why);
    }

    /**
     * The place of a block.
     *
     * @param since the time from which on this incarnation has had it, by the monotonic clock in nanoseconds
     */
    private record Slot(int number, long size, long since) {}

    BlockStore(Host host, FileRules rules, Listener listener) {
        this.host = host;
        this.rules = rules;
        this.listener = listener;
    }

    /** Finds the blocks of earlier incarnations, and then calls an action. */
    void open(Runnable then) {
        Disk disk = host.disk();
        if (disk.length(FILE) < 0) {
            disk.write(FILE, 0, new byte[0], error -> {
                isOpen = true;
                then.run();
            });
            return;
        }
        // A killed incarnation may have left blocks in the cache that are not durable.
        disk.sync(
                FILE,
                unsynced -> disk.read(FILE, 0, (int) disk.length(FILE), (found, error) -> {
                    if (unsynced != null || error != null) {
                        host.note("disk-failed");
                        host.after("disk-retry", RETRY_NANOS, () -> open(then));
                        return;
                    }
                    recover(found);
                    then.run();
                }));
    }

    private void recover(byte[] found) {
        slots = found.length / Block.ENCODED_BYTES;
        long now = host.clock().monotonic();
        int damaged = 0;
        for (int slot = 0; slot < slots; slot++) {
            Block block = slotOf(found, slot);
            if (block != null && block.isWhole() && block.size() > 0 && !blocks.containsKey(block.id())) {
                blocks.put(block.id(), new Slot(slot, block.size(), now));
                bytes += block.size();
            } else {
                damaged += block == null || block.checksum() == 0 ? 0 : 1;
                freeSlots.add(slot);
            }
        }
        recovered = blocks.size();
        reservedBytes = bytes;
        host.disk().reserve(FILE, reservedBytes, error -> {});
        isOpen = true;
        List.copyOf(blocks.keySet()).forEach(listener::added);
        if (damaged > 0 && !rules.keepsOthersOfDamaged()) {
            List.copyOf(blocks.keySet()).forEach(id -> remove(id, "another block was corrupt"));
        }
        host.note("recovered", "blocks", blocks.size());
    }

    private static @Nullable Block slotOf(byte[] file, int slot) {
        int from = slot * Block.ENCODED_BYTES;
        return from + Block.ENCODED_BYTES > file.length
                ? null
                : Block.of(Arrays.copyOfRange(file, from, from + Block.ENCODED_BYTES));
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Stores a block, and then reports whether it is durable. */
    void put(Block block, Consumer<Outcome> then) {
        if (blocks.containsKey(block.id())) {
            then.accept(Outcome.DURABLE);
            return;
        }
        List<Consumer<Outcome>> waiting = writing.get(block.id());
        if (waiting != null) {
            waiting.add(then);
            return;
        }
        writing.put(block.id(), new ArrayList<>(List.of(then)));
        reservedBytes += block.size();
        host.disk().reserve(FILE, reservedBytes, full -> {
            if (full == null) {
                write(block);
            } else {
                reservedBytes -= block.size();
                finish(block, -1, Outcome.FULL);
            }
        });
    }

    private void write(Block block) {
        Integer free = freeSlots.poll();
        int slot = free == null ? slots++ : free;
        long failuresBefore = failedSyncs;
        host.disk().give(FILE, (long) slot * Block.ENCODED_BYTES, block.toBytes(), failed -> {
            if (failed != null) {
                fail(block, slot, failed);
            } else if (rules.syncsBlocks()) {
                sync(error -> {
                    if (error == null && failedSyncs == failuresBefore) {
                        finish(block, slot, Outcome.DURABLE);
                    } else {
                        fail(block, slot, DiskError.SYNC_FAILED);
                    }
                });
            } else {
                finish(block, slot, Outcome.DURABLE);
            }
        });
    }

    private void fail(Block block, int slot, DiskError error) {
        reserve(-block.size());
        freeSlots.add(slot);
        finish(block, slot, error == DiskError.FULL ? Outcome.FULL : Outcome.FAILED);
    }

    private void finish(Block block, int slot, Outcome outcome) {
        List<Consumer<Outcome>> waiting = writing.remove(block.id());
        isFull = outcome == Outcome.FULL;
        if (outcome == Outcome.DURABLE) {
            blocks.put(block.id(), new Slot(slot, block.size(), host.clock().monotonic()));
            bytes += block.size();
            listener.added(block.id());
        }
        if (waiting != null) {
            waiting.forEach(each -> each.accept(outcome));
        }
    }

    private void reserve(long more) {
        reservedBytes += more;
        holds(reservedBytes >= 0, "no space is given back twice");
        host.disk().reserve(FILE, reservedBytes, error -> {});
    }

    /** Makes all earlier writes durable. Calls during a sync share the next one. */
    private void sync(Consumer<@Nullable DiskError> then) {
        nextSync.add(then);
        if (syncing.isEmpty()) {
            startSync();
        }
    }

    private void startSync() {
        syncing = nextSync;
        nextSync = new ArrayList<>();
        host.disk().sync(FILE, error -> {
            failedSyncs += error == null ? 0 : 1;
            syncing.forEach(each -> each.accept(error));
            syncing = List.of();
            if (!nextSync.isEmpty()) {
                startSync();
            }
        });
    }

    /** Reads a block; without one if there is none, or if it cannot be read. */
    void get(BlockId id, Consumer<@Nullable Block> then) {
        Slot slot = blocks.get(id);
        if (slot == null) {
            then.accept(null);
            return;
        }
        long offset = (long) slot.number * Block.ENCODED_BYTES;
        host.disk().read(FILE, offset, Block.ENCODED_BYTES, (found, error) -> {
            Block block = Block.of(found);
            if (error != null) {
                if (!rules.keepsUnreadable()) {
                    remove(id, "the block could not be read");
                }
                then.accept(null);
            } else if (slot.equals(blocks.get(id)) && block != null) {
                then.accept(verified(id, block));
            } else {
                then.accept(null);
            }
        });
    }

    private @Nullable Block verified(BlockId id, Block found) {
        if (found.id().equals(id) && found.isWhole()) {
            return found;
        }
        if (!rules.verifiesCopies()) {
            return Block.of(id, found.piece(), found.offset(), found.size());
        }
        remove(id, DAMAGED);
        return null;
    }

    /** Reads all blocks and removes those that are damaged, so that they are copied from other servers again. */
    void scrub() {
        Map<BlockId, Slot> before = new LinkedHashMap<>(blocks);
        host.disk().read(FILE, 0, slots * Block.ENCODED_BYTES, (found, error) -> {
            if (error == null && rules.verifiesCopies()) {
                before.forEach((id, slot) -> {
                    Block block = slotOf(found, slot.number);
                    if (slot.equals(blocks.get(id))
                            && (block == null || !block.isWhole() || !block.id().equals(id))) {
                        remove(id, DAMAGED);
                    }
                });
            }
        });
    }

    /** Removes a block. If a crash brings it back, it is removed again. */
    void remove(BlockId id, String why) {
        Slot slot = blocks.remove(id);
        if (slot != null) {
            bytes -= slot.size;
            holds(bytes >= 0, "no block is freed twice");
            reserve(-slot.size);
            byte[] nothing = new byte[Block.ENCODED_BYTES];
            host.disk().writeUnacknowledged(FILE, (long) slot.number * Block.ENCODED_BYTES, nothing, error -> {});
            freeSlots.add(slot.number);
            listener.removed(id, why);
        }
    }

    /** Returns whether the disk had no space for the last block. */
    public boolean isFull() {
        return isFull;
    }

    /** Returns the number of blocks that this incarnation has found on its disk. */
    public int recovered() {
        return recovered;
    }

    /** Returns whether a block is durable here. */
    public boolean contains(BlockId id) {
        return blocks.containsKey(id);
    }

    /** Returns the durable blocks. */
    public Collection<BlockId> ids() {
        return Collections.unmodifiableSet(blocks.keySet());
    }

    /** Returns the blocks that this incarnation has had for longer than a time in nanoseconds. */
    List<BlockId> olderThan(long nanos) {
        long latest = host.clock().monotonic() - nanos;
        List<BlockId> old = new ArrayList<>();
        blocks.forEach((id, slot) -> {
            if (slot.since < latest) {
                old.add(id);
            }
        });
        return old;
    }

    /** Returns the sum of the squares of all sizes in bytes, for statistics. */
    public double squaredBytes() {
        double sum = 0;
        for (Slot slot : blocks.values()) {
            sum += (double) slot.size * slot.size;
        }
        return sum;
    }

    /** Returns the size of all blocks, in bytes. */
    public long bytes() {
        return bytes;
    }
}
