package dev.orrery.reports.trace;

import dev.orrery.reports.document.JsonText;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/** Writer of JSON that can be embedded in HTML: characters of markup are escaped. */
public final class Json {
    private static final int MAX_DIGITS = 15;

    /** The character with which a string begins that stands for a number; no other string begins with it. */
    private static final String EXACT = "\\u0001";

    private static final JsonFactory ASCII = JsonFactory.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .build();

    private Json() {}

    /** Returns a map, list, string, number, boolean or null as JSON. */
    public static String of(@Nullable Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = ASCII.createGenerator(ObjectWriteContext.empty(), text)) {
            JsonText.write(value, generator);
        }
        // JSON has these characters only inside strings.
        return text.toString().replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
    }

    /**
     * Returns the same JSON with all long integers as strings that begin with {@link #EXACT}. A browser reads numbers as
     * {@code double} with 53 bits, and would change the last digits of client ids.
     */
    static String withExactNumbers(String json) {
        StringBuilder out = null;
        int copied = 0;
        boolean inText = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (inText) {
                i += c == '\\' ? 1 : 0;
                inText = c != '"';
            } else if (c == '"') {
                inText = true;
            } else if (c == '-' || isDigit(c)) {
                int end = endOfNumber(json, i + 1);
                if (end - i > MAX_DIGITS && isWhole(json, i, end)) {
                    out = out == null ? new StringBuilder() : out;
                    out.append(json, copied, i)
                            .append('"')
                            .append(EXACT)
                            .append(json, i, end)
                            .append('"');
                    copied = end;
                }
                i = end - 1;
            }
        }
        return out == null ? json : out.append(json, copied, json.length()).toString();
    }

    private static int endOfNumber(String json, int from) {
        int end = from;
        while (end < json.length() && (isDigit(json.charAt(end)) || "+-.eE".indexOf(json.charAt(end)) >= 0)) {
            end++;
        }
        return end;
    }

    private static boolean isWhole(String json, int from, int end) {
        for (int i = from + 1; i < end; i++) {
            if (!isDigit(json.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
