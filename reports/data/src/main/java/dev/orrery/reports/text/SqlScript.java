package dev.orrery.reports.text;

import dev.orrery.reports.input.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/** The reader of the scripts that initialize a database. */
public final class SqlScript {
    private static final Pattern COMMENT = Pattern.compile("(?s)--[^\r\n]*|/\\*.*?\\*/");

    private SqlScript() {}

    /** Reads a script in any supported encoding. */
    public static String read(InputStream in) throws IOException {
        return TextDecoder.decode(TextFile.bytes(in), COMMENT);
    }
}
