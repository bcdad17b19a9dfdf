package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters from texts on the command line. */
public final class Converters {
    private Converters() {}

    /** Registers the converters for the types that have only one notation. */
    public static void addTo(CommandLine orrery) {
        orrery.registerConverter(Seed.class, text -> parse(text, Seed::parse));
        orrery.registerConverter(SeedRange.class, text -> parse(text, SeedRange::parse));
        orrery.registerConverter(Shard.class, text -> parse(text, Shard::parse));
        orrery.registerConverter(ShrinkBudget.class, text -> parse(text, ShrinkBudget::parse));
    }

    /** Reads a duration such as {@code 250ms}, into nanoseconds. */
    public static final class ToDuration implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return parse(text, Durations::parse);
        }
    }

    /** Parses an argument, and reports an {@link IllegalArgumentException} as a usage error. */
    public static <T> T parse(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(String.valueOf(wrong.getMessage()));
        }
    }
}
