package dev.orrery.programs.file;

import dev.orrery.programs.file.Volume.Entry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.WeakReference;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parts of files that a program has mapped into its memory. Writes to memory cannot be observed, so each part is compared with its file:
 * each second, when the process ends, and before the file is read or written otherwise. A page that differs is written to the disk, where it is
 * lost in a power cut unless it was forced.
 */
final class MappedFiles {
    private static final int PAGE_BYTES = 4_096;

    /** The address of a buffer's memory, by which a part of a mapped buffer is recognized. */
    private static final VarHandle ADDRESS;

    static {
        try {
            ADDRESS = MethodHandles.privateLookupIn(Buffer.class, MethodHandles.lookup())
                    .findVarHandle(Buffer.class, "address", long.class);
        } catch (ReflectiveOperationException other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private final List<Mapping> mappings = new ArrayList<>();

    /**
     * A part of a file in memory.
     *
     * @param used the program's buffer on this memory, until it has dropped that one and all its duplicates
     * @param from place in the file
     */
    private record Mapping(
            Entry entry, ByteBuffer memory, WeakReference<ByteBuffer> used, long address, int from, int size) {

        boolean contains(long place) {
            return place >= address && place < address + Math.max(1, size);
        }

        void collect(Page changed) {
            for (int next = 0; next < size; ) {
                int difference = entry.mismatch(from + next, memory.slice(next, size - next));
                if (difference < 0) {
                    return;
                }
                int page = (next + difference) / PAGE_BYTES * PAGE_BYTES;
                byte[] bytes = new byte[Math.min(PAGE_BYTES, size - page)];
                memory.get(page, bytes);
                changed.write(entry, from + page, bytes);
                next = page + bytes.length;
            }
        }
    }

    /** Receives a page that a program has written. */
    interface Page {
        void write(Entry entry, long offset, byte[] bytes);
    }

    MappedByteBuffer map(Entry entry, MapMode mode, int from, int size) {
        // All direct buffers are of this class.
        ByteBuffer memory = ByteBuffer.allocateDirect(size);
        entry.copy(from, memory.duplicate());
        MappedByteBuffer buffer = (MappedByteBuffer) memory.duplicate();
        if (!mode.equals(MapMode.PRIVATE)) {
            mappings.add(
                    new Mapping(entry, memory, new WeakReference<>(buffer), (long) ADDRESS.get(buffer), from, size));
        }
        return mode.equals(MapMode.READ_ONLY) ? (MappedByteBuffer) buffer.asReadOnlyBuffer() : buffer;
    }

    /** Returns the mapping of a buffer or of a part of it. */
    private Optional<Mapping> find(Buffer buffer) {
        long address = (long) ADDRESS.get(buffer);
        return mappings.stream().filter(each -> each.contains(address)).findFirst();
    }

    /** Returns the file of a buffer or of a part of it; null if it is not mapped. */
    @Nullable
    Entry file(MappedByteBuffer buffer) {
        return find(buffer).map(Mapping::entry).orElse(null);
    }

    /**
     * Passes on the pages that differ from their files.
     *
     * @param only the file; null for all
     */
    void collect(@Nullable Entry only, Page changed) {
        for (Mapping each : mappings) {
            if (only == null || only == each.entry) {
                each.collect(changed);
            }
        }
        if (only == null) {
            mappings.removeIf(each -> each.used.get() == null);
        }
    }

    /** Ends the mapping of a buffer, and returns whether there was one. */
    boolean unmap(Buffer buffer, Page changed) {
        Optional<Mapping> found = find(buffer);
        found.ifPresent(each -> {
            each.collect(changed);
            mappings.remove(each);
        });
        return found.isPresent();
    }

    /** Copies bytes that were written to a file into its mappings. */
    void update(Entry entry, long offset, byte[] bytes) {
        for (Mapping each : mappings) {
            long from = Math.max(offset, each.from);
            long to = Math.min(offset + bytes.length, (long) each.from + each.size);
            if (each.entry == entry && from < to) {
                each.memory.put((int) (from - each.from), bytes, (int) (from - offset), (int) (to - from));
            }
        }
    }
}
