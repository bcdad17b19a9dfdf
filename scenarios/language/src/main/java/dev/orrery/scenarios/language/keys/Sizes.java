package dev.orrery.scenarios.language.keys;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes numbers of bytes: a whole number and a unit, such as {@code 64KiB}. */
public final class Sizes {
    private static final Pattern WORDS = Pattern.compile("([0-9]{1,18})([A-Za-z]*)");
    private static final String PER_SECOND = "/s";
    private static final Pattern FOREIGN_BANDWIDTH = Pattern.compile("([0-9]{1,9}) *([kKmMgG](?:bps|bit|bit/s))?");

    /**
     * The bytes of each unit, in the order in which {@link #format} tries them: large ones first, and powers of two before
     * powers of ten.
     */
    private static final Map<String, Long> UNITS = new LinkedHashMap<>();

    static {
        UNITS.put("TiB", 1L << 40);
        UNITS.put("TB", 1_000_000_000_000L);
        UNITS.put("GiB", 1L << 30);
        UNITS.put("GB", 1_000_000_000L);
        UNITS.put("MiB", 1L << 20);
        UNITS.put("MB", 1_000_000L);
        UNITS.put("KiB", 1L << 10);
        UNITS.put("kB", 1_000L);
        UNITS.put("B", 1L);
    }

    private Sizes() {}

    /**
     * Reads a size.
     *
     * @throws IllegalArgumentException if the text is not a size, or is above 2<sup>63</sup> - 1 bytes
     */
    public static long parse(String text) {
        Matcher words = WORDS.matcher(Scalars.withoutBlanks(text));
        if (!words.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a size: write a number and a unit, such as 64KiB");
        }
        Long unit = UNITS.get(words.group(2));
        if (unit == null) {
            String wrong = words.group(2).isEmpty() ? "has no unit" : "has the unknown unit '" + words.group(2) + "'";
            throw new IllegalArgumentException(
                    "'" + text + "' " + wrong + ": use one of B KiB MiB GiB TiB kB MB GB" + " TB");
        }
        BigInteger bytes = new BigInteger(words.group(1)).multiply(BigInteger.valueOf(unit));
        if (bytes.bitLength() > 63) {
            throw new IllegalArgumentException("'" + text + "' is more than 2^63 - 1 bytes");
        }
        return bytes.longValueExact();
    }

    /** Reads a number of bytes per second, from 1 B/s to 1 TiB/s. */
    static long parsePerSecond(String text) {
        Matcher foreign = FOREIGN_BANDWIDTH.matcher(text);
        if (foreign.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a bandwidth: write " + inBytes(foreign));
        }
        if (!text.endsWith(PER_SECOND)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a bandwidth: write a size per second, such as" + " 1MiB/s");
        }
        long bytes = parse(text.substring(0, text.length() - PER_SECOND.length()));
        if (bytes < 1 || bytes > 1L << 40) {
            throw new IllegalArgumentException("'" + text + "' is out of range: it must be from 1B/s to 1TiB/s");
        }
        return bytes;
    }

    /** Returns the spelling of a {@link #FOREIGN_BANDWIDTH}. In tc and Chaos Mesh, mbps counts bytes; elsewhere it counts bits. */
    private static String inBytes(Matcher foreign) {
        if (foreign.group(2) == null) {
            return "a unit, such as " + foreign.group(1) + "kB/s";
        }
        long amount = Long.parseLong(foreign.group(1));
        for (int i = "kmg".indexOf(Character.toLowerCase(foreign.group(2).charAt(0))); i >= 0; i--) {
            amount *= 1000;
        }
        return format(amount) + "/s if you mean bytes, or " + format(amount / 8) + "/s if you mean bits";
    }

    /** Writes a size in the largest unit in which it is a whole number. */
    static String format(long bytes) {
        for (Map.Entry<String, Long> unit : UNITS.entrySet()) {
            if (bytes != 0 && bytes % unit.getValue() == 0) {
                return bytes / unit.getValue() + unit.getKey();
            }
        }
        return bytes + "B";
    }
}
