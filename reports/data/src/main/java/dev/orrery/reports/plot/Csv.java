package dev.orrery.reports.plot;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes comma-separated values after RFC 4180, but with {@code \n} as line end. A text that a spreadsheet would take for a
 * formula, such as {@code =1+1}, is prefixed with an apostrophe, which spreadsheets do not show.
 */
public final class Csv {
    private static final MathContext DIGITS = new MathContext(9);

    private static final Pattern FORMULA = Pattern.compile("[=+\\-@\t\r].+", Pattern.DOTALL);
    private static final Pattern NUMBER = Pattern.compile("[+-]?[\\d.,]+([eE][+-]?\\d+)?%?");

    private static final Pattern SPECIAL = Pattern.compile("[,\"\n\r]");

    private final StringBuilder text = new StringBuilder();

    /** Begins a table with its header. */
    public Csv(String... head) {
        row((Object[]) head);
    }

    /** Adds a row. A fraction is written with at most nine digits. */
    public Csv row(Object... cells) {
        text.append(Arrays.stream(cells).map(Csv::cell).collect(Collectors.joining(",")))
                .append('\n');
        return this;
    }

    private static String cell(Object value) {
        if (value instanceof Double number) {
            return Double.isFinite(number)
                    ? new BigDecimal(number, DIGITS).stripTrailingZeros().toPlainString()
                    : "";
        }
        String written = value.toString();
        if (FORMULA.matcher(written).matches() && !NUMBER.matcher(written).matches()) {
            written = "'" + written;
        }
        return SPECIAL.matcher(written).find() ? '"' + written.replace("\"", "\"\"") + '"' : written;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
