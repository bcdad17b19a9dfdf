package dev.orrery.reports.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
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

    private static final String HAS_NUL =
            "this file contains NUL bytes, so it is not text in a single supported encoding;"
                    + " save it as UTF-8, or remove the NUL bytes with tr -d '\\000'";

    /** The byte-order mark of UTF-8, with one character per byte. */
    public static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";

    /** Decompresses gzip, converts UTF-16 to UTF-8, and removes a byte-order mark. Other bytes stay exactly as they are. */
    public static TextStream open(InputStream file) throws IOException {
        TextStream text = decompressed(file);
        Charset charset = TextDecoder.charset(text.head);
        if (!charset.equals(UTF_8)) {
            return text.then("UTF-16", TextDecoder.toUtf8(text.content, charset))
                    .withoutMark();
        }
        return text.head.startsWith(UTF_8_MARK) ? text.then("byte-order mark", text.withoutMark().content) : text;
    }

    /** Decompresses a file if it starts with the gzip signature, and does not decode it. */
    public static TextStream decompressed(InputStream file) throws IOException {
        TextStream raw = peek(file, List.of());
        return raw.head.startsWith(GzipStream.SIGNATURE) ? raw.then("gzip", new GzipStream(raw.content)) : raw;
    }

    /** Returns why the content is not text, or null if it is text. */
    public @Nullable String whyNotText() {
        if (TextDecoder.isArchive(head)) {
            return TextDecoder.ARCHIVE;
        }
        return head.indexOf(0) < 0 ? null : HAS_NUL;
    }

    private TextStream withoutMark() throws IOException {
        content.skipNBytes(head.startsWith(UTF_8_MARK) ? UTF_8_MARK.length() : 0);
        return peek(content, steps);
    }

    private TextStream then(String step, InputStream result) throws IOException {
        return peek(result, Stream.concat(steps.stream(), Stream.of(step)).toList());
    }

    private static TextStream peek(InputStream in, List<String> steps) throws IOException {
        // On JDK 21, readNBytes(int) seeks in a file, which fails for a named pipe.
        byte[] buffer = new byte[HEAD_BYTES];
        byte[] head = Arrays.copyOf(buffer, in.readNBytes(buffer, 0, HEAD_BYTES));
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
