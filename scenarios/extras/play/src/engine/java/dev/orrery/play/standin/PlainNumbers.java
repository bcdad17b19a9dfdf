package dev.orrery.play.standin;

import java.math.BigInteger;

/** Jackson's parsers of large integers without their fast variants, whose tables would enlarge the download. */
public final class PlainNumbers {
    private PlainNumbers() {}

    /** Parses a decimal integer. */
    public static BigInteger parseBigInteger(String text, boolean useFastParser) {
        return new BigInteger(text);
    }

    /** Parses an integer in a radix. */
    public static BigInteger parseBigIntegerWithRadix(String text, int radix, boolean useFastParser) {
        return new BigInteger(text, radix);
    }
}
