package dev.orrery.play.standin;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The stand-in for {@link String#format}, in the root locale. TeaVM's formatter rounds differently from the JDK's, and would add tables of
 * languages and currencies to the download.
 *
 * <p>It supports the conversions {@code s c d x X f n %}, the flags {@code - + 0 ,}, a width, and a precision for {@code f}.
 */
public final class Formats {
    /** The flags, the width, the precision and the letter of a conversion. */
    private static final Pattern CONVERSION = Pattern.compile("%([-+0,]*)([0-9]*)(\\.[0-9]+)?(.)");

    private static final int DEFAULT_DECIMALS = 6;

    private Formats() {}

    /** See {@link String#format(Locale, String, Object...)}. */
    public static String format(Locale ignored, String format, @Nullable Object... arguments) {
        return formatted(format, arguments);
    }

    /** See {@link String#format(String, Object...)}. */
    public static String format(String format, @Nullable Object... arguments) {
        return formatted(format, arguments);
    }

    /** See {@link String#formatted}. */
    public static String formatted(String format, @Nullable Object... arguments) {
        Iterator<@Nullable Object> remaining = Arrays.asList(arguments).iterator();
        StringBuilder result = new StringBuilder();
        Matcher conversion = CONVERSION.matcher(format);
        int copied = 0;
        while (conversion.find()) {
            result.append(format, copied, conversion.start());
            result.append(
                    switch (conversion.group(4)) {
                        case "%" -> "%";
                        case "n" -> "\n";
                        default -> padded(converted(remaining.next(), conversion), conversion);
                    });
            copied = conversion.end();
        }
        return result.append(format, copied, format.length()).toString();
    }

    private static String converted(@Nullable Object argument, MatchResult conversion) {
        if (argument == null) {
            return "null";
        }
        String flags = conversion.group(1);
        return switch (conversion.group(4)) {
            case "s" -> argument.toString();
            case "c" -> argument instanceof Integer codePoint ? JdkMethods.toString(codePoint) : argument.toString();
            case "d" -> withFlags(argument.toString(), flags);
            case "x" -> hexadecimal((Number) argument);
            case "X" -> hexadecimal((Number) argument).toUpperCase(Locale.ROOT);
            case "f" -> withFlags(decimal(((Number) argument).doubleValue(), conversion.group(3)), flags);
            default -> throw new IllegalArgumentException("the browser build cannot format " + conversion.group());
        };
    }

    private static String hexadecimal(Number number) {
        return switch (number) {
            case Byte value -> Integer.toHexString(value & 0xFF);
            case Short value -> Integer.toHexString(value & 0xFFFF);
            case Integer value -> Integer.toHexString(value);
            default -> Long.toHexString(number.longValue());
        };
    }

    private static String decimal(double number, @Nullable String precision) {
        String shortest = Double.toString(number);
        if (!Double.isFinite(number)) {
            return shortest;
        }
        int decimals = precision == null ? DEFAULT_DECIMALS : Integer.parseInt(precision.substring(1));
        BigDecimal magnitude = new BigDecimal(shortest).abs().setScale(decimals, RoundingMode.HALF_UP);
        // A negative number keeps its sign if it is rounded to zero.
        return (shortest.startsWith("-") ? "-" : "") + magnitude.toPlainString();
    }

    /** Adds the thousands separators and the plus sign that the flags ask for. */
    private static String withFlags(String number, String flags) {
        if (number.equals("NaN")) {
            return number;
        }
        StringBuilder result = new StringBuilder(number);
        int sign = signLength(number);
        if (flags.contains(",") && !number.endsWith("Infinity")) {
            int point = number.contains(".") ? number.indexOf('.') : number.length();
            for (int index = point - 3; index > sign; index -= 3) {
                result.insert(index, ',');
            }
        }
        return (flags.contains("+") && sign == 0 ? "+" : "") + result;
    }

    private static String padded(String value, MatchResult conversion) {
        String flags = conversion.group(1);
        int width = conversion.group(2).isEmpty() ? 0 : Integer.parseInt(conversion.group(2));
        int missing = Math.max(0, width - value.length());
        if (flags.contains("0")) {
            int sign = signLength(value);
            return value.substring(0, sign) + "0".repeat(missing) + value.substring(sign);
        }
        return flags.contains("-") ? value + " ".repeat(missing) : " ".repeat(missing) + value;
    }

    private static int signLength(String number) {
        return number.startsWith("-") || number.startsWith("+") ? 1 : 0;
    }
}
