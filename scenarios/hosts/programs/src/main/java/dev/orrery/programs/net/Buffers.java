package dev.orrery.programs.net;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.function.BooleanSupplier;

/** The handling of buffers that socket channels and pipes share. */
final class Buffers {
    private Buffers() {}

    /** Rejects a read-only buffer before any bytes are taken from the stream. */
    static void requireWritable(ByteBuffer into) {
        if (into.isReadOnly()) {
            throw new IllegalArgumentException("Read-only buffer");
        }
    }

    /**
     * Fills each buffer before the next. Only the first read can wait, fail or find the end of the stream.
     *
     * @param hasBytes returns whether the channel has received bytes that were not read yet
     */
    static long scatter(ReadableByteChannel from, ByteBuffer[] into, int offset, int length, BooleanSupplier hasBytes)
            throws IOException {
        for (int i = offset; i < offset + length; i++) {
            requireWritable(into[i]);
        }
        long sum = 0;
        for (int i = offset; i < offset + length; i++) {
            while (into[i].hasRemaining() && (sum == 0 || hasBytes.getAsBoolean())) {
                int count = from.read(into[i]);
                if (count <= 0) {
                    return sum == 0 ? count : sum;
                }
                sum += count;
            }
        }
        return sum;
    }
}
