package dev.orrery.reports.input;

import java.util.regex.Pattern;

/** The notations that spreadsheets and data frames use in the cells of tables. */
public final class Cells {
    /** The label of a row that adds up the rows above. */
    public static final Pattern TOTAL = Pattern.compile("(?i)(?:grand )?totals?:?|sum");

    /** The label of a row that summarizes the rows above. */
    public static final Pattern STATISTIC =
            Pattern.compile("(?i)(" + TOTAL + "|average|avg|mean|median|min(imum)?|max(imum)?|std|count|p\\d\\d)\\b.*");

    /** A number with a decimal comma. */
    public static final Pattern DECIMAL_COMMA =
            Pattern.compile("-?(\\d+|[1-9]\\d{0,2}(\\.\\d{3})+),\\d+([eE][-+]?\\d{1,3})?");

    /** A number whose points or commas may separate thousands. */
    public static final Pattern MAYBE_GROUPED = Pattern.compile("-?[1-9]\\d{0,2}([.,]\\d{3})+");

    private Cells() {}

    /** Returns whether a cell shows that its table has decimal commas. */
    public static boolean provesDecimalCommas(String cell, char separator) {
        return DECIMAL_COMMA.matcher(cell).matches()
                && (separator == ';' || !MAYBE_GROUPED.matcher(cell).matches());
    }

    /** Returns whether a cell has no value. */
    public static boolean isMissing(String cell) {
        return cell.isEmpty() || cell.equals("null") || cell.equals("nil") || cell.equals("None");
    }
}
