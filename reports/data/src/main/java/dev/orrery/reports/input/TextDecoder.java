package dev.orrery.reports.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The decoder of text as people save it: in UTF-8 or UTF-16, with or without a byte-order mark. */
public final class TextDecoder {
    static final String ARCHIVE =
            "this is an archive or a spreadsheet, and only gzip is unpacked; extract it, or save it as CSV";

    /** The signatures of zip (and so of xlsx), xz, zstd, lz4 and 7z. */
    private static final List<String> SIGNATURES =
            List.of("PK\3\4", "\u00fd7zXZ\0", "(\u00b5/\u00fd", "\4\"M\u0018", "7z\u00bc\u00af");

    private static final Pattern ASCII_LINE = Pattern.compile("[ -~\t\r]++\n[^\\x00]");

    private TextDecoder() {}

    /** Decodes a file. The byte-order mark is removed, and carriage returns become line feeds if there are no line feeds. */
    public static String decode(byte[] bytes) throws NotTextException {
        if (isArchive(head(bytes))) {
            throw new NotTextException(1, 1, ARCHIVE);
        }
        String text = decodeLeniently(bytes);
        if (text.indexOf('\uFFFD') >= 0) {
            // This takes ten times as long, and is only needed if the text has replacement characters.
            checkEachByte(bytes);
        }
        return text;
    }

    /** Decodes a file as {@link #decode(byte[])} does, but accepts invalid UTF-8 where a pattern matches, such as in comments. */
    public static String decode(byte[] bytes, Pattern tolerated) throws NotTextException {
        if (!charset(head(bytes)).equals(UTF_8)) {
            return decode(bytes);
        }
        String code = tolerated
                .matcher(new String(bytes, ISO_8859_1))
                .replaceAll(found -> found.group().replaceAll("[^\r\n]", " "));
        decode(code.getBytes(ISO_8859_1));
        return decodeLeniently(bytes);
    }

    /** Decodes a file as {@link #decode(byte[])} does, but replaces invalid bytes with U+FFFD. */
    public static String decodeLeniently(byte[] bytes) {
        return normalized(new String(bytes, charset(head(bytes))));
    }

    /** Converts a stream from UTF-16 to UTF-8. */
    static InputStream toUtf8(InputStream in, Charset charset) {
        Reader reader = new InputStreamReader(in, charset.newDecoder());
        char[] chars = new char[1 << 14];
        return new BlockStream() {
            @Override
            @Nullable
            ByteBuffer nextBlock() throws IOException {
                try {
                    // The decoder writes both halves of a surrogate pair or neither.
                    int count = reader.read(chars);
                    return count < 0 ? null : ByteBuffer.wrap(new String(chars, 0, count).getBytes(UTF_8));
                } catch (CharacterCodingException invalid) {
                    throw new CorruptInputException(
                            "the rest of the file is not valid " + charset + ": save the file as UTF-8", invalid);
                }
            }
        };
    }

    /** Detects the encoding from the start of a file, which has one character per byte. */
    static Charset charset(String head) {
        if (head.startsWith("\u00ff\u00fe")) {
            return UTF_16LE;
        }
        if (head.startsWith("\u00fe\u00ff") || isUnmarkedUtf16(head, 0)) {
            return UTF_16BE;
        }
        return isUnmarkedUtf16(head, 1) ? UTF_16LE : UTF_8;
    }

    /** Returns whether the high byte is NUL in most pairs of bytes, or in the first pair and in a line feed. */
    private static boolean isUnmarkedUtf16(String head, int high) {
        // PowerShell appends UTF-16 to a file in any encoding.
        if (head.indexOf(0) < 0 || ASCII_LINE.matcher(head).lookingAt()) {
            return false;
        }
        int narrow = 0;
        boolean hasLineFeed = false;
        for (int i = 0; i + 1 < head.length(); i += 2) {
            char low = head.charAt(i + 1 - high);
            if (head.charAt(i + high) == 0 && low != 0) {
                narrow++;
                hasLineFeed |= low == '\n';
            }
        }
        return narrow > 1 && (narrow > head.length() / 3 || (hasLineFeed && head.indexOf(0) == high));
    }

    static boolean isArchive(String head) {
        boolean isBzip2 = head.startsWith("BZh") && head.startsWith("1AY&SY", 4);
        boolean isTar = head.startsWith("\0ustar", 256);
        return isBzip2 || isTar || SIGNATURES.stream().anyMatch(head::startsWith);
    }

    private static String head(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, TextStream.HEAD_BYTES), ISO_8859_1);
    }

    private static String normalized(String text) {
        String lines = text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text;
        return lines.startsWith("\uFEFF") ? lines.substring(1) : lines;
    }

    private static void checkEachByte(byte[] bytes) throws NotTextException {
        Charset charset = charset(head(bytes));
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer valid = CharBuffer.allocate(bytes.length);
        if (charset.newDecoder().decode(in, valid, true).isError()) {
            String before = normalized(valid.flip().toString());
            throw new NotTextException(
                    1 + (int) before.chars().filter(unit -> unit == '\n').count(),
                    1 + before.codePointCount(before.lastIndexOf('\n') + 1, before.length()),
                    String.format(
                            Locale.ROOT,
                            "the byte 0x%02X is not valid %s: save the file as UTF-8",
                            bytes[in.position()],
                            charset.name()));
        }
    }
}
