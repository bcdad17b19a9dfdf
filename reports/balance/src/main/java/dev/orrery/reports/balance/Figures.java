package dev.orrery.reports.balance;

import dev.orrery.reports.text.Format;
import dev.orrery.sim.history.ControlCharacters;
import java.util.Locale;

/** The notation of a load-balance report. It is ASCII, so that terminals and pages can share it. */
final class Figures {
    private Figures() {}

    /** Formats a load relative to the fair share, such as {@code 1.25x}. */
    static String times(double ratio) {
        return String.format(Locale.ROOT, "%.2fx", ratio);
    }

    /** Formats a fraction, such as {@code 12.5%}. */
    static String percent(double fraction) {
        return fraction > 0 && fraction < 0.0005 ? "<0.1%" : String.format(Locale.ROOT, "%.1f%%", 100 * fraction);
    }

    /** Formats a size with decimal units, such as {@code 12.3 MB}. */
    static String bytes(long bytes) {
        int unit = Math.min(5, (Long.toString(bytes).length() - 1) / 3);
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %cB", bytes / Math.pow(1000, unit), " kMGTP".charAt(unit));
    }

    /** Shortens a key and escapes its control characters. */
    static String key(String key) {
        return ControlCharacters.escape(Format.brief(key, 70));
    }
}
