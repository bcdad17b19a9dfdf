package dev.orrery.reports.plot;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;

/** Sizes and short forms of the labels in charts. Sizes are estimates, so that laying out a chart needs no font. */
public final class Labels {
    private static final List<String> PREFIXES = List.of("M", "G", "T", "P");

    /** The first code point of the East Asian scripts, whose characters are twice as wide. */
    private static final int FIRST_WIDE = 0x2E80;

    private Labels() {}

    /** Returns the width of a label in pixels, erring on the wide side. */
    public static double width(String label) {
        return label.codePoints().mapToDouble(Labels::width).sum();
    }

    private static double width(int letter) {
        if (letter >= FIRST_WIDE || "mwMW@%…".indexOf(letter) >= 0) {
            return 11.5;
        }
        if ("iljtfrI.,:;/|!'()[]- ".indexOf(letter) >= 0) {
            return 4.4;
        }
        return Character.isUpperCase(letter) ? 8.4 : 7.1;
    }

    /** Returns the width of the widest label in pixels. */
    static double widest(List<String> labels) {
        return labels.stream().mapToDouble(Labels::width).max().orElse(0);
    }

    /** Shortens labels to a width in pixels. The ellipsis goes where it keeps the most labels distinct. */
    public static List<String> shortened(List<String> labels, double width) {
        List<String> best = labels;
        long mostDistinct = -1;
        for (double head : new double[] {0.5, 0.25, 0.75, 0, 1}) {
            List<String> candidate =
                    labels.stream().map(label -> shortened(label, width, head)).toList();
            long distinct = candidate.stream().distinct().count();
            if (distinct > mostDistinct) {
                best = candidate;
                mostDistinct = distinct;
            }
        }
        return best;
    }

    private static String shortened(String label, double width, double head) {
        if (width(label) <= width) {
            return label;
        }
        int[] letters = label.codePoints().toArray();
        double room = width - width('…');
        double used = 0;
        int from = 0;
        while (used + width(letters[from]) <= head * room) {
            used += width(letters[from++]);
        }
        int to = letters.length;
        while (used + width(letters[to - 1]) <= room) {
            used += width(letters[--to]);
        }
        return new String(letters, 0, from) + "…" + new String(letters, to, letters.length - to);
    }

    /** Formats a measured value with three significant digits, or as an integer if it is between 1,000 and a million. */
    public static String value(double value) {
        double size = Math.abs(value);
        return tick(
                size >= 1e3 && size < 1e6 ? Math.rint(value) : new BigDecimal(value, new MathContext(3)).doubleValue());
    }

    /** Formats a round number: {@code 0.25}, {@code 20,000}, {@code 1.5M} or {@code 1e-6}. */
    static String tick(double number) {
        DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(Locale.ROOT);
        double size = Math.abs(number);
        if (size > 0 && size < 0.99e-4) {
            return new DecimalFormat("0.##E0", symbols).format(number).replace('E', 'e');
        }
        int prefix = -1;
        double unit = 1;
        for (double next = 1e6; size >= next && prefix + 1 < PREFIXES.size(); next *= 1e3) {
            unit = next;
            prefix++;
        }
        return new DecimalFormat("#,##0.######", symbols).format(number / unit)
                + (prefix < 0 ? "" : PREFIXES.get(prefix));
    }
}
