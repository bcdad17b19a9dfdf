package dev.orrery.reports.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a file of any size. Reading it throws {@link CorruptInputException} at invalid gzip or UTF-16 data. The
 * caller closes the file.
 *
 * @param head the start of the content with one character per byte, from which you can detect its format
 * @param steps what was undone, such as {@code gzip}
 */
public record TextStream(InputStream content, String head, List<String> steps) {
    /** The maximum length of the head. */
    public static final int HEAD_BYTES = 1 << 17;

    private static final String GZIP_SIGNATURE = "\u001f\u008b";

    private static final String BAD_GZIP =
            "the gzip data is truncated or corrupt, or other data follows it; copy or compress the file again";

    /** Decompresses gzip, and converts a file with a byte-order mark to UTF-8 without it. Other bytes stay exactly as they are. */
    public static TextStream open(InputStream file) throws IOException {
        TextStream text = peek(file, List.of());
        if (text.head.startsWith(GZIP_SIGNATURE)) {
            text = text.then("gzip", decompressed(text.content));
        }
        BOMInputStream unmarked = BOMInputStream.builder()
                .setInputStream(text.content)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        if (!unmarked.hasBOM()) {
            return new TextStream(unmarked, text.head, text.steps);
        }
        return unmarked.hasBOM(ByteOrderMark.UTF_8)
                ? text.then("byte-order mark", unmarked)
                : text.then("UTF-16", toUtf8(unmarked, Charset.forName(unmarked.getBOMCharsetName())));
    }

    /** Returns why the content is not text, or null if it is text. */
    public @Nullable String whyNotText() {
        return TextDecoder.startsAsBinary(head) ? TextDecoder.HAS_NUL : null;
    }

    private static InputStream decompressed(InputStream file) throws IOException {
        try {
            return explained(
                    GzipCompressorInputStream.builder()
                            .setInputStream(new BufferedInputStream(file, HEAD_BYTES))
                            .setDecompressConcatenated(true)
                            .get(),
                    BAD_GZIP);
        } catch (IOException broken) {
            throw new CorruptInputException(BAD_GZIP, broken);
        }
    }

    private static InputStream toUtf8(InputStream in, Charset charset) throws IOException {
        return explained(
                ReaderInputStream.builder()
                        .setReader(new InputStreamReader(in, charset.newDecoder()))
                        .setCharset(UTF_8)
                        .get(),
                "the rest of the file is not valid " + charset + ": save the file as UTF-8");
    }

    /** Replaces the library's errors, some of which have no message. */
    private static InputStream explained(InputStream in, String problem) {
        return new ProxyInputStream(in) {
            @Override
            protected void handleIOException(IOException broken) throws IOException {
                throw broken instanceof CorruptInputException ? broken : new CorruptInputException(problem, broken);
            }
        };
    }

    private TextStream then(String step, InputStream result) throws IOException {
        return peek(result, Stream.concat(steps.stream(), Stream.of(step)).toList());
    }

    private static TextStream peek(InputStream in, List<String> steps) throws IOException {
        byte[] head = in.readNBytes(HEAD_BYTES);
        // A terminal reports the end of its input only once.
        InputStream rest = head.length < HEAD_BYTES ? InputStream.nullInputStream() : in;
        InputStream content = new SequenceInputStream(new ByteArrayInputStream(head), rest) {
            @Override
            public int available() {
                // The JDK seeks in a file to compute this number, which fails for a named pipe.
                return 0;
            }
        };
        return new TextStream(content, new String(head, ISO_8859_1), steps);
    }
}
