package dev.orrery.reports.input;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of all members of a gzip file. As for {@code gzip -t}, only zeros may follow the last member. The library
 * rejects such padding in a sequence of members, so it reads one member at a time.
 */
final class GzipStream extends BlockStream {
    static final String SIGNATURE = "\u001f\u008b";

    private final byte[] buffer = new byte[1 << 16];
    private final InputStream file;
    private @Nullable GzipCompressorInputStream member;

    /** The compressed size of the members that have been read to their end. */
    private long completeBytes;

    GzipStream(InputStream file) {
        this.file = new BufferedInputStream(file, buffer.length);
    }

    @Override
    @Nullable
    ByteBuffer nextBlock() throws IOException {
        if (member == null && !hasMember()) {
            return null;
        }
        try {
            if (member == null) {
                member = new GzipCompressorInputStream(file);
            }
            int count = member.read(buffer);
            if (count < 0) {
                completeBytes += member.getCompressedCount();
                member = null;
            }
            return ByteBuffer.wrap(buffer, 0, Math.max(0, count));
        } catch (IOException broken) {
            throw new CorruptInputException(
                    "the gzip data is truncated or corrupt; copy or compress the file again", broken);
        }
    }

    private boolean hasMember() throws IOException {
        file.mark(1);
        int next = file.read();
        if (next == SIGNATURE.charAt(0)) {
            file.reset();
            return true;
        }
        while (next == 0) {
            next = file.read();
        }
        if (next > 0) {
            throw new CorruptInputException(
                    "other data follows the gzip data, which ends after " + completeBytes
                            + " bytes; remove the other data, or compress it too",
                    null);
        }
        return false;
    }
}
