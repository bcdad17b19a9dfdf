package dev.orrery.reports.keys;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An append-only list of keys. Past a memory budget, keys go to a temporary file, so the heap that a key needs does not
 * depend on its length. The file is deleted when this object is collected or the process exits.
 */
final class KeyStore {
    private static final int KEYS_PER_PAGE = 256;

    /** Keys, each after its length. They are in memory, or at an offset in the file. */
    private record Page(@Nullable ByteBuffer inMemory, long offset, int length) {}

    private final List<Page> pages = new ArrayList<>();
    private ByteBuffer open = ByteBuffer.allocate(1 << 14);
    private long freeBytes;
    private int size;
    private @Nullable FileChannel file;

    KeyStore(long memoryBytes) {
        this.freeBytes = memoryBytes;
    }

    int size() {
        return size;
    }

    void add(byte[] key) throws IOException {
        if (open.remaining() < Integer.BYTES + key.length) {
            open = ByteBuffer.allocate(2 * (open.capacity() + key.length)).put(open.flip());
        }
        open.putInt(key.length).put(key);
        if (++size % KEYS_PER_PAGE == 0) {
            pages.add(closePage());
            open.clear();
        }
    }

    private Page closePage() throws IOException {
        int length = open.position();
        freeBytes -= length;
        if (freeBytes >= 0) {
            return new Page(ByteBuffer.wrap(Arrays.copyOf(open.array(), length)), 0, length);
        }
        FileChannel channel = file();
        long offset = channel.position();
        for (open.flip(); open.hasRemaining(); ) {
            channel.write(open);
        }
        return new Page(null, offset, length);
    }

    private FileChannel file() throws IOException {
        if (file == null) {
            file = FileChannel.open(Files.createTempFile("orrery", ".keys"), READ, WRITE, DELETE_ON_CLOSE);
        }
        return file;
    }

    byte[] get(int index) {
        ByteBuffer page = page(index / KEYS_PER_PAGE);
        for (int skipped = 0; skipped < index % KEYS_PER_PAGE; skipped++) {
            int length = page.getInt();
            page.position(page.position() + length);
        }
        return nextKey(page);
    }

    void forEach(ObjIntConsumer<byte[]> action) {
        int index = 0;
        for (int number = 0; number <= pages.size(); number++) {
            for (ByteBuffer page = page(number); page.hasRemaining(); ) {
                action.accept(nextKey(page), index++);
            }
        }
    }

    private static byte[] nextKey(ByteBuffer page) {
        byte[] key = new byte[page.getInt()];
        page.get(key);
        return key;
    }

    private ByteBuffer page(int number) {
        if (number == pages.size()) {
            return open.duplicate().flip();
        }
        Page page = pages.get(number);
        if (page.inMemory() != null) {
            return page.inMemory().duplicate();
        }
        ByteBuffer loaded = ByteBuffer.allocate(page.length());
        try {
            while (loaded.hasRemaining()) {
                if (file().read(loaded, page.offset() + loaded.position()) < 0) {
                    throw new EOFException();
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read the temporary key file", failed);
        }
        return loaded.flip();
    }
}
