package dev.orrery.sim.random;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Locale;
import org.apiguardian.api.API;

/**
 * The seed of a run, from which all its random choices are derived.
 *
 * @param value all 64 bits, as an unsigned number
 */
@API(status = STABLE, since = "0.1.0")
public record Seed(long value) {
    /**
     * Parses a seed: decimal, or hexadecimal with {@code 0x}; underscores between digits are allowed.
     *
     * @throws IllegalArgumentException if the text is not such a number or needs more than 64 bits
     */
    public static Seed parse(String text) {
        String digits = text.strip().toLowerCase(Locale.ROOT);
        boolean hex = digits.startsWith("0x");
        if (hex) {
            digits = digits.substring(2);
        }
        if (!digits.matches(hex ? "[0-9a-f]+(_+[0-9a-f]+)*" : "[0-9]+(_+[0-9]+)*")) {
            throw new IllegalArgumentException("'" + text
                    + "' is not a seed: use a number from 0 to 18446744073709551615, or 0x and 16 hex" + " digits");
        }
        try {
            return new Seed(Long.parseUnsignedLong(digits.replace("_", ""), hex ? 16 : 10));
        } catch (NumberFormatException tooLong) {
            throw new IllegalArgumentException("seed '" + text + "' needs more than 64 bits", tooLong);
        }
    }

    /** Returns the key of a named random stream. Streams with different names are independent. */
    public long key(String stream) {
        return Mix.combine(Mix.mix64(value), Mix.hash(stream));
    }

    /** Returns the shortest form, such as {@code 0x2A}. */
    public String brief() {
        return "0x" + Long.toHexString(value).toUpperCase(Locale.ROOT);
    }

    /** Returns all 16 digits, such as {@code 0x000000000000002A}. */
    @Override
    public String toString() {
        String digits = Long.toHexString(value).toUpperCase(Locale.ROOT);
        return "0x" + "0".repeat(16 - digits.length()) + digits;
    }
}
