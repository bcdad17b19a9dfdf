package dev.orrery.reports.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Reads text files as people save them: in UTF-8 or UTF-16, with or without a byte-order mark, with any line ends. UTF-16, which redirection
 * with {@code >} in PowerShell produces, is recognized by its byte-order mark, or by a 0 in every other byte at the beginning.
 */
public final class TextFile {
    /** The replacement character, which the JDK decodes from malformed bytes. */
    private static final char REPLACEMENT = '\uFFFD';

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private TextFile() {}

    /** Reports bytes that are not text, with the line of the first one. */
    private static final class NotTextException extends CharacterCodingException {
        private static final long serialVersionUID = 1;

        private final String message;

        NotTextException(String message) {
            this.message = message;
        }

        @Override
        public String getMessage() {
            return message;
        }
    }

    /**
     * Reads a file.
     *
     * @throws CharacterCodingException if it is not text; the message names the first wrong byte and the cure
     */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /**
     * Decodes the bytes of a file. The byte-order mark is removed, and carriage returns become line feeds if there are no line feeds.
     *
     * @throws CharacterCodingException if they are not text; the message names the first wrong byte and the cure
     */
    public static String decode(byte[] bytes) throws CharacterCodingException {
        Charset charset = charset(bytes);
        String text = new String(bytes, charset);
        if (text.indexOf(REPLACEMENT) >= 0) {
            // This takes ten times as long, and is only needed if the text has replacement characters.
            checkEachByte(bytes, charset);
        }
        String lines = text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text;
        return !lines.isEmpty() && lines.charAt(0) == BYTE_ORDER_MARK ? lines.substring(1) : lines;
    }

    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        int first = bytes[0] & 0xFF;
        int second = bytes[1] & 0xFF;
        if ((first == 0xFF && second == 0xFE) || (isAscii(first) && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return (first == 0xFE && second == 0xFF) || (first == 0 && isAscii(second))
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }

    private static boolean isAscii(int unit) {
        return unit > 0 && unit < 0x80;
    }

    private static void checkEachByte(byte[] bytes, Charset charset) throws NotTextException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer before = CharBuffer.allocate(bytes.length);
        CoderResult result = charset.newDecoder().decode(in, before, true);
        if (result.isError()) {
            long line = 1 + before.flip().chars().filter(unit -> unit == '\n').count();
            throw new NotTextException(String.format(
                    Locale.ROOT,
                    "line %d: the byte 0x%02X is not valid %s: save the file as UTF-8",
                    line,
                    bytes[in.position()],
                    charset));
        }
    }
}
