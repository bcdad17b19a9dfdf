package dev.orrery.reports.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A stream whose bytes are produced one block at a time. */
abstract class BlockStream extends InputStream {
    private @Nullable ByteBuffer block = ByteBuffer.allocate(0);

    /** Returns the next block, which may be empty, or null at the end. */
    abstract @Nullable ByteBuffer nextBlock() throws IOException;

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (block != null && !block.hasRemaining()) {
            block = nextBlock();
        }
        if (block == null) {
            return length == 0 ? 0 : -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(target, offset, count);
        return count;
    }
}
