package dev.orrery.scenarios.cli.options;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/**
 * A part of a sweep that is divided into several.
 *
 * @param part the number of the part, from 1
 * @param of the number of parts
 */
public record Shard(int part, int of) {
    /** The whole sweep. */
    public static final Shard WHOLE = new Shard(1, 1);

    private static final Pattern FORM = Pattern.compile("([0-9]{1,6})/([0-9]{1,6})");

    /** Reads a part such as {@code 2/4}. */
    static Shard parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new TypeConversionException(
                    "'" + text + "' is not a valid shard: specify the part and the number of parts, such as 2/4");
        }
        Shard shard = new Shard(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
        if (shard.part < 1 || shard.part > shard.of) {
            throw new TypeConversionException("part " + text + " does not exist: parts are numbered from 1");
        }
        return shard;
    }
}
