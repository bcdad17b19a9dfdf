package dev.orrery.maelstrom;

import com.dylibso.chicory.runtime.ConstantEvaluators;
import com.dylibso.chicory.runtime.GlobalInstance;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.Memory;
import com.dylibso.chicory.wasm.ChicoryException;
import com.dylibso.chicory.wasm.types.ActiveDataSegment;
import com.dylibso.chicory.wasm.types.DataSegment;
import com.dylibso.chicory.wasm.types.MemoryLimits;
import com.dylibso.chicory.wasm.types.MutabilityType;
import com.dylibso.chicory.wasm.types.PassiveDataSegment;
import com.dylibso.chicory.wasm.types.ValType;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The memory and the global variables of a process, as arrays of 64-bit words. Chicory's own memories use variable handles, which are slow until the
 * optimizing compiler has seen them; most of a run is over by then. An access outside the array throws {@link IndexOutOfBoundsException}.
 *
 * <p>It is public only for translated programs, in which {@link ByteCodeTuning} calls the static methods.
 */
public final class WordMemory implements Memory {
    /** The largest memory of a process. */
    static final int MAX_BYTES = 512 << 20;

    private static final int WORDS_OF_A_PAGE = PAGE_SIZE / Long.BYTES;

    static final int HAND_OVER_WORDS = 512;

    /** The local variables of a function on their way from one of its parts to the next; see {@link MethodSplit}. */
    public final long[] handOver = new long[HAND_OVER_WORDS];

    /** The first global variable, which is the stack pointer for all compilers. */
    public long stackPointer;

    private long[] words = {};
    private long[] globals = {};
    private int pages;
    private int initialPages;
    private int maximumPages;
    private boolean isExhausted;
    private DataSegment[] segments = {};

    WordMemory() {}

    /** Allocates the initial pages. */
    WordMemory within(MemoryLimits limits) {
        initialPages = limits.initialPages();
        maximumPages = Math.min(limits.maximumPages(), MAX_BYTES / PAGE_SIZE);
        if (pages > 0 || grow(initialPages) < 0) {
            throw new ChicoryException("it needs multiple memories, or a memory that is too large");
        }
        return this;
    }

    /** Adds the next global variable. */
    GlobalInstance addGlobal(long value, long highValue, ValType type, MutabilityType mutability) {
        int index = globals.length;
        globals = Arrays.copyOf(globals, index + 1);
        writeGlobal(value, index, this);
        return new GlobalInstance(value, highValue, type, mutability) {
            @Override
            public long getValue() {
                return readGlobal(index, WordMemory.this);
            }

            @Override
            public long getValueLow() {
                return readGlobal(index, WordMemory.this);
            }

            @Override
            public void setValue(long changed) {
                writeGlobal(changed, index, WordMemory.this);
            }
        };
    }

    /** Returns whether the program has asked for more memory than it may have. */
    boolean isExhausted() {
        return isExhausted;
    }

    /** Returns a global variable. */
    public static long readGlobal(int index, WordMemory memory) {
        return index == 0 ? memory.stackPointer : memory.globals[index];
    }

    /** Sets a global variable. */
    public static void writeGlobal(long value, int index, WordMemory memory) {
        if (index == 0) {
            memory.stackPointer = value;
        } else {
            memory.globals[index] = value;
        }
    }

    // The wider accesses have more than 35 bytes of code on purpose. The JVM's first compiler would copy smaller ones
    // into a hundred thousand
    // callers, which takes twice as long to compile, and runs slower.

    /** Reads 8 bits. */
    public static byte memoryReadByte(int base, int offset, WordMemory memory) {
        int at = base + offset;
        return (byte) (memory.words[at >>> 3] >>> (at << 3));
    }

    /** Reads 32 bits. Java shifts by the lowest six bits of a distance. */
    public static int memoryReadInt(int base, int offset, WordMemory memory) {
        int at = base + offset;
        long low = memory.words[at >>> 3] >>> (at << 3);
        return (int) ((at & 7) <= 4 ? low : low | (memory.words[(at >>> 3) + 1] << -(at << 3)));
    }

    /** Reads 64 bits. */
    public static long memoryReadLong(int base, int offset, WordMemory memory) {
        int at = base + offset;
        long low = memory.words[at >>> 3];
        return (at & 7) == 0 ? low : (low >>> (at << 3)) | (memory.words[(at >>> 3) + 1] << -(at << 3));
    }

    /** Writes 8 bits. */
    public static void memoryWriteByte(int base, byte value, int offset, WordMemory memory) {
        memory.writeByte(base + offset, value);
    }

    /** Writes 32 bits. */
    public static void memoryWriteInt(int base, int value, int offset, WordMemory memory) {
        memory.setBits(base + offset, Integer.SIZE, value);
    }

    /** Writes 64 bits. */
    public static void memoryWriteLong(int base, long value, int offset, WordMemory memory) {
        int at = base + offset;
        long[] words = memory.words;
        if ((at & 7) == 0) {
            words[at >>> 3] = value;
        } else {
            memory.setBits(at, Long.SIZE, value);
        }
    }

    /** Copies bytes. */
    public static void memoryCopy(int to, int from, int size, WordMemory memory) {
        memory.copy(to, from, size);
    }

    /** Returns a value whose lowest bits are those at an address. */
    private long bits(int at, int count) {
        int shift = (at & 7) << 3;
        long low = words[at >>> 3] >>> shift;
        return shift + count <= Long.SIZE ? low : low | (words[(at >>> 3) + 1] << -shift);
    }

    private void setBits(int at, int count, long value) {
        long[] all = words;
        int word = at >>> 3;
        int shift = (at & 7) << 3;
        long mask = -1L >>> -count;
        all[word] = (all[word] & ~(mask << shift)) | ((value & mask) << shift);
        if (shift + count > Long.SIZE) {
            all[word + 1] = (all[word + 1] & ~(mask >>> -shift)) | ((value & mask) >>> -shift);
        }
    }

    private void check(int at, int size) {
        Objects.checkFromIndexSize(at, size, pages * PAGE_SIZE);
    }

    @Override
    public void copy(int to, int from, int size) {
        check(to, size);
        check(from, size);
        if (((to | from | size) & 7) == 0) {
            System.arraycopy(words, from >>> 3, words, to >>> 3, size >>> 3);
            return;
        }
        // The ranges may overlap, so the direction of the copy depends on their order.
        for (int done = 0; done < size; done += Long.BYTES) {
            int count = Math.min(Long.BYTES, size - done);
            int offset = to < from ? done : size - done - count;
            setBits(to + offset, count << 3, bits(from + offset, count << 3));
        }
    }

    @Override
    public void fill(byte value, int from, int until) {
        check(from, until - from);
        long pattern = (value & 0xFFL) * 0x0101_0101_0101_0101L;
        int head = Math.min(-from & 7, until - from);
        int tail = (until - from - head) & 7;
        if (head > 0) {
            setBits(from, head << 3, pattern);
        }
        Arrays.fill(words, (from + head) >>> 3, (until - tail) >>> 3, pattern);
        if (tail > 0) {
            setBits(until - tail, tail << 3, pattern);
        }
    }

    @Override
    public void write(int at, byte[] bytes, int offset, int size) {
        check(at, size);
        for (int i = 0; i < size; i++) {
            writeByte(at + i, bytes[offset + i]);
        }
    }

    @Override
    public byte[] readBytes(int at, int size) {
        check(at, size);
        byte[] bytes = new byte[size];
        for (int i = 0; i < size; i++) {
            bytes[i] = read(at + i);
        }
        return bytes;
    }

    /** Allocates half as much again as is needed, since programs grow page by page. */
    @Override
    public int grow(int more) {
        int before = pages;
        if (more < 0 || more > maximumPages - before) {
            isExhausted = true;
            return -1;
        }
        pages += more;
        if (pages * WORDS_OF_A_PAGE > words.length) {
            words = Arrays.copyOf(words, Math.min(pages + before / 2, maximumPages) * WORDS_OF_A_PAGE);
        }
        return before;
    }

    @Override
    public void initialize(Instance instance, DataSegment @Nullable [] data) {
        segments = data == null ? segments : data.clone();
        for (DataSegment segment : segments) {
            if (segment instanceof ActiveDataSegment active) {
                write(
                        (int) ConstantEvaluators.computeConstantValue(instance, active.offsetInstructions())[0],
                        active.data());
            }
        }
    }

    @Override
    public void initPassiveSegment(int segment, int to, int offset, int size) {
        write(to, segments[segment].data(), offset, size);
    }

    @Override
    public void drop(int segment) {
        segments[segment] = PassiveDataSegment.EMPTY;
    }

    @Override
    public void zero() {
        Arrays.fill(words, 0);
    }

    @Override
    public int pages() {
        return pages;
    }

    @Override
    public int initialPages() {
        return initialPages;
    }

    @Override
    public int maximumPages() {
        return maximumPages;
    }

    @Override
    public byte read(int at) {
        return memoryReadByte(at, 0, this);
    }

    @Override
    public short readShort(int at) {
        return (short) bits(at, Short.SIZE);
    }

    @Override
    public long readU16(int at) {
        return readShort(at) & 0xFFFFL;
    }

    @Override
    public int readInt(int at) {
        return memoryReadInt(at, 0, this);
    }

    @Override
    public long readLong(int at) {
        return memoryReadLong(at, 0, this);
    }

    @Override
    public long readF32(int at) {
        return readInt(at);
    }

    @Override
    public long readF64(int at) {
        return readLong(at);
    }

    @Override
    public float readFloat(int at) {
        return Float.intBitsToFloat(readInt(at));
    }

    @Override
    public double readDouble(int at) {
        return Double.longBitsToDouble(readLong(at));
    }

    @Override
    public void writeByte(int at, byte value) {
        long[] all = words;
        all[at >>> 3] = (all[at >>> 3] & ~(0xFFL << (at << 3))) | ((value & 0xFFL) << (at << 3));
    }

    @Override
    public void writeShort(int at, short value) {
        setBits(at, Short.SIZE, value);
    }

    @Override
    public void writeI32(int at, int value) {
        setBits(at, Integer.SIZE, value);
    }

    @Override
    public void writeLong(int at, long value) {
        memoryWriteLong(at, value, 0, this);
    }

    @Override
    public void writeF32(int at, float value) {
        writeI32(at, Float.floatToRawIntBits(value));
    }

    @Override
    public void writeF64(int at, double value) {
        writeLong(at, Double.doubleToRawLongBits(value));
    }

    @Override
    public boolean shared() {
        return false;
    }

    @Override
    @SuppressWarnings("removal") // The interface still demands it.
    public Object lock(int at) {
        return this;
    }

    @Override
    @SuppressWarnings("removal") // The interface still demands it.
    public int waitOn(int at, int expected, long timeout) {
        return waitOn(at, (long) expected, timeout);
    }

    @Override
    @SuppressWarnings("removal") // The interface still demands it.
    public int waitOn(int at, long expected, long timeout) {
        throw new ChicoryException("it waits for another thread, and WASI preview 1 has no threads");
    }

    @Override
    @SuppressWarnings("removal") // The interface still demands it.
    public int notify(int at, int threads) {
        return 0;
    }
}
