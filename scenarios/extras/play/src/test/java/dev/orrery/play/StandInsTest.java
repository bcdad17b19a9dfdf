package dev.orrery.play;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.play.standin.CRC32C;
import dev.orrery.play.standin.Fdlibm;
import dev.orrery.play.standin.Formats;
import dev.orrery.play.standin.JdkMethods;
import dev.orrery.play.standin.MessageDigest;
import dev.orrery.play.standin.PlainNumbers;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.core.io.NumberInput;

/** Stand-ins for parts of the JDK give the same results. */
@Tag("long")
@Tag("browser")
class StandInsTest {
    private static final int SAMPLES = 200_000;

    private final RandomStream random = new RandomStream(new Seed(7).key("stand-ins"));

    /** Returns any number, or one of the size that simulations use. */
    private double number() {
        long bits = random.next();
        return (bits & 1) == 0 ? Double.longBitsToDouble(bits) : (bits >> 11) * 0x1.0p-53 * (1 << (bits & 15));
    }

    private void assertSame(DoubleUnaryOperator expected, DoubleUnaryOperator actual) {
        for (int i = 0; i < SAMPLES; i++) {
            double x = number();
            assertEquals(expected.applyAsDouble(x), actual.applyAsDouble(x), () -> "of " + x);
        }
    }

    private void assertSame(DoubleBinaryOperator expected, DoubleBinaryOperator actual) {
        for (int i = 0; i < SAMPLES; i++) {
            double x = number();
            double y = number();
            assertEquals(expected.applyAsDouble(x, y), actual.applyAsDouble(x, y), () -> "of " + x + " and " + y);
        }
    }

    @Test
    void functionsAgreeInEachBit() {
        assertSame(StrictMath::log, Fdlibm::log);
        assertSame(StrictMath::log1p, Fdlibm::log1p);
        assertSame(StrictMath::exp, Fdlibm::exp);
        assertSame(StrictMath::pow, Fdlibm::pow);
        assertSame((x, y) -> StrictMath.scalb(x, (int) y % 2200), (x, y) -> Fdlibm.scalb(x, (int) y % 2200));
    }

    @Test
    void upperHalvesOfProductsAgree() {
        for (int i = 0; i < SAMPLES; i++) {
            long x = random.next();
            long y = random.next() >> (i & 63);
            assertEquals(Math.multiplyHigh(x, y), JdkMethods.multiplyHigh(x, y), () -> x + " × " + y);
        }
    }

    @Test
    void largeIntegersAgree() {
        for (int i = 0; i < 1000; i++) {
            String text = random.next() + Long.toUnsignedString(random.next());
            assertEquals(NumberInput.parseBigInteger(text, true), PlainNumbers.parseBigInteger(text, true));
            assertEquals(
                    NumberInput.parseBigIntegerWithRadix(text, 16, true),
                    PlainNumbers.parseBigIntegerWithRadix(text, 16, true));
        }
    }

    @Test
    void checksumsAgree() throws ReflectiveOperationException, java.security.NoSuchAlgorithmException {
        for (int length = 0; length < 300; length++) {
            byte[] bytes = new byte[length];
            for (int i = 0; i < length; i++) {
                bytes[i] = (byte) random.next();
            }
            assertArrayEquals(
                    java.security.MessageDigest.getInstance("SHA-256").digest(bytes),
                    MessageDigest.getInstance("SHA-256").digest(bytes));
            var expected = new java.util.zip.CRC32C();
            expected.update(bytes);
            CRC32C actual = new CRC32C();
            actual.update(bytes);
            assertEquals(expected.getValue(), actual.getValue());
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // The formats are test data, not constants.
    private static void assertSameFormat(String format, Object... arguments) {
        assertEquals(String.format(Locale.ROOT, format, arguments), Formats.formatted(format, arguments), format);
    }

    @Test
    void formattedNumbersAgree() {
        for (int i = 0; i < 2000; i++) {
            long integer = random.next() >> (i & 63);
            for (String format : List.of("%d", "%,d", "%+d", "%03d", "%7d", "%-7d", "%x", "%04x", "%016X")) {
                assertSameFormat(format, integer);
                assertSameFormat(format, (int) integer);
                assertSameFormat(format, (short) integer);
                assertSameFormat(format, (byte) integer);
            }
            assertSameDecimals(number());
        }
        DoubleStream.of(1.125, 0.45, 999.5, 0.0, -0.0, -0.001, Double.NaN, Double.NEGATIVE_INFINITY)
                .forEach(StandInsTest::assertSameDecimals);
    }

    private static void assertSameDecimals(double number) {
        for (String format : List.of("%f", "%.1f", "%.2f", "%,.0f", "%+,.2f", "%9.3f")) {
            assertSameFormat(format, number);
        }
    }

    @Test
    void formattedStringsAgree() {
        assertSameFormat("%s, %4s and %-4s: %d%% of $1", List.of(1), "a", "%s", 5);
        assertSameFormat("'%c' or '%c'", 'a', 0x1F600);
        assertEquals("null\n", Formats.formatted("%s%n", new Object[1]));
    }

    @Test
    void unsupportedFormatIsRejected() {
        assertEquals(
                "the browser build cannot format %.2e",
                assertThrows(IllegalArgumentException.class, () -> Formats.formatted("%.2e", 1.0))
                        .getMessage());
    }

    @Test
    void textsAgree() {
        for (String text : new String[] {"", "\n", "a", "a\n", "a\r\nb\n\nc", "\n\n"}) {
            assertEquals(text.lines().toList(), JdkMethods.lines(text).toList());
        }
        assertEquals(-1L, JdkMethods.parseUnsignedLong("ffffffffffffffff", 16));
        assertEquals("a b c", JdkMethods.replaceAll("a\r\nb\nc", "\\R", " "));
    }
}
