package dev.orrery.reports.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.regex.Pattern;

/** The check that the content of a {@link TextStream} is text, with the line and column of an invalid byte. */
public final class TextDecoder {
    /** The message for a file with NUL bytes. */
    public static final String HAS_NUL =
            "this file has NUL bytes, so it is not UTF-8 text; extract an archive, save a spreadsheet as CSV,"
                    + " convert UTF-16 to UTF-8, or remove stray NUL bytes with tr -d '\\000'";

    /** The number of bytes in which archives, spreadsheets and UTF-16 have a NUL. A later NUL may be part of a value. */
    private static final int HEADER_BYTES = 128;

    private static final Pattern NOTHING = Pattern.compile("\\z");
    private static final char INVALID = '\uFFFD';

    private TextDecoder() {}

    static boolean startsAsBinary(String text) {
        return text.lastIndexOf(0, HEADER_BYTES) >= 0;
    }

    /** Decodes UTF-8. Carriage returns become line feeds if there are no line feeds. */
    public static String decode(byte[] bytes) throws NotTextException {
        return decode(bytes, NOTHING);
    }

    /** Decodes as {@link #decode(byte[])} does, but accepts invalid bytes where a pattern matches, such as in comments. */
    public static String decode(byte[] bytes, Pattern tolerated) throws NotTextException {
        String text = decodeLeniently(bytes);
        if (startsAsBinary(text)) {
            throw new NotTextException("", HAS_NUL);
        }
        if (text.indexOf(INVALID) < 0 || Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes)) {
            return text;
        }
        int invalid = tolerated
                .matcher(text)
                .replaceAll(found -> " ".repeat(found.group().length()))
                .indexOf(INVALID);
        if (invalid >= 0) {
            throw new NotTextException(
                    text.substring(0, invalid), "this line is not valid UTF-8: save the file as UTF-8");
        }
        return text;
    }

    /** Decodes as {@link #decode(byte[])} does, but replaces invalid bytes with U+FFFD. */
    public static String decodeLeniently(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        // A caller that has read a file itself may pass its mark.
        text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        return text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text;
    }
}
