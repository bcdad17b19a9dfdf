package dev.orrery.scenarios.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a file after gzip, UTF-16 and a byte-order mark have been undone.
 *
 * @param head the start of the content, from which its format is detected
 * @param steps what was undone, such as {@code gzip}
 */
record Decoding(InputStream content, String head, List<String> steps) {
    static final int HEAD_BYTES = 1 << 17;

    private static final String GZIP = "\u001f\u008b\u0008";
    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";

    /** The signatures of zip (and so of xlsx), bzip2, xz, zstd, lz4 and 7z. */
    private static final Pattern ARCHIVE = Pattern.compile(
            "PK\\x03\\x04|BZh[1-9]1AY&SY|\\xfd7zXZ\\x00|\\x28\\xb5\\x2f\\xfd|\\x04\\x22\\x4d\\x18|7z\\xbc\\xaf");

    static Decoding of(InputStream file) throws IOException {
        List<String> steps = new ArrayList<>();
        InputStream in = new BufferedInputStream(file, HEAD_BYTES);
        if (peek(in).startsWith(GZIP)) {
            in = new BufferedInputStream(gunzip(in), HEAD_BYTES);
            steps.add("gzip");
        }
        Charset wide = utf16(peek(in));
        if (wide != null) {
            in = new BufferedInputStream(new Utf8Stream(new InputStreamReader(in, wide)), HEAD_BYTES);
            steps.add("UTF-16");
        }
        if (peek(in).startsWith(UTF_8_MARK)) {
            in.skipNBytes(UTF_8_MARK.length());
            if (wide == null) {
                steps.add("byte-order mark");
            }
        }
        return new Decoding(in, peek(in), steps);
    }

    /** Returns why the content is not text, or null if it is text. */
    @Nullable
    String whyNotText() {
        if (ARCHIVE.matcher(head).lookingAt() || head.startsWith("ustar", 257)) {
            return "this is an archive or a spreadsheet, and only gzip is unpacked; extract it, or save it as CSV";
        }
        return head.indexOf(0) < 0 ? null : "this file contains NUL bytes, so it is not text";
    }

    private static String peek(InputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        byte[] head = in.readNBytes(HEAD_BYTES);
        in.reset();
        return new String(head, ISO_8859_1);
    }

    private static InputStream gunzip(InputStream in) throws IOException {
        // The JDK looks for a further gzip member only if bytes are available, which a slow pipe denies.
        InputStream neverIdle = new BufferedInputStream(in) {
            @Override
            public synchronized int available() {
                return 1;
            }
        };
        return new GZIPInputStream(neverIdle, 1 << 16);
    }

    /** Detects UTF-16 by its byte-order mark, or by a NUL in the same half of most pairs of bytes. */
    private static @Nullable Charset utf16(String head) {
        if (head.length() % 2 != 0 || head.isEmpty()) {
            return null;
        }
        for (int high = 0; high < 2; high++) {
            int ascii = 0;
            for (int i = 0; i < head.length(); i += 2) {
                ascii += head.charAt(i + high) == 0 && head.charAt(i + 1 - high) != 0 ? 1 : 0;
            }
            boolean marked = head.charAt(high) == 0xFE && head.charAt(1 - high) == 0xFF;
            if (marked || (ascii > 1 && ascii > head.length() / 3)) {
                return high == 0 ? UTF_16BE : UTF_16LE;
            }
        }
        return null;
    }

    /** The characters of a reader, encoded as UTF-8. */
    private static final class Utf8Stream extends InputStream {
        private final Reader reader;
        private final char[] chars = new char[1 << 14];
        private byte[] bytes = new byte[0];
        private int next;

        Utf8Stream(Reader reader) {
            this.reader = reader;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (next == bytes.length) {
                int count = reader.read(chars, 0, chars.length - 1);
                if (count < 0) {
                    return -1;
                }
                if (Character.isHighSurrogate(chars[count - 1])) {
                    chars[count++] = (char) reader.read();
                }
                bytes = new String(chars, 0, count).getBytes(UTF_8);
                next = 0;
            }
            int count = Math.min(length, bytes.length - next);
            System.arraycopy(bytes, next, target, offset, count);
            next += count;
            return count;
        }
    }
}
