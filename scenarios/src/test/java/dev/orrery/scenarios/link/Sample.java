package dev.orrery.scenarios.link;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Lambdas and records of each kind; returns their results. */
public final class Sample implements Supplier<List<Object>> {
    private final List<Object> results = new ArrayList<>();

    private record Empty() {}

    private record All(
            boolean z,
            byte b,
            char c,
            short s,
            int i,
            long j,
            float f,
            double d,
            @Nullable String text) {
        static All with(double d, @Nullable String text) {
            return new All(true, (byte) -2, 'c', (short) -4, 5, Long.MIN_VALUE, -0f, d, text);
        }
    }

    private interface Greeter {
        private String name() {
            return "private in an interface";
        }

        default Supplier<String> greeting() {
            return this::name;
        }
    }

    @Override
    public List<Object> get() {
        conversions();
        calls(1L << 40, 0.5);
        records();
        return results;
    }

    private void conversions() {
        ToIntFunction<Character> widenedCharacter = Math::abs;
        ToLongFunction<Integer> widenedResult = Integer::signum;
        IntToDoubleFunction widenedArgument = Math::sqrt;
        Function<String, Object> boxedResult = String::length;
        ToIntFunction<List<Integer>> unboxedResult = Sample::first;
        LongConsumer boxedArgument = results::add;
        Consumer<Long> unusedResult = new AtomicLong()::addAndGet;
        boxedArgument.accept(7);
        unusedResult.accept(1L);
        results.addAll(List.of(
                widenedCharacter.applyAsInt('a'),
                widenedResult.applyAsLong(-3),
                widenedArgument.applyAsDouble(9),
                boxedResult.apply("four"),
                unboxedResult.applyAsInt(List.of(8))));
    }

    private static <T> T first(List<T> list) {
        return list.get(0);
    }

    private void calls(long large, double half) {
        Supplier<Object> captures = () -> large + half + results.size();
        Function<String, StringBuilder> creates = StringBuilder::new;
        IntFunction<int[]> array = int[]::new;
        Function<List<?>, Integer> ofInterface = List::size;
        Supplier<Supplier<String>> constant = () -> () -> "";
        results.addAll(List.of(
                captures.get(),
                creates.apply("made").toString(),
                array.apply(3).length,
                ofInterface.apply(List.of(1, 2)),
                constant.get().equals(constant.get()),
                new Greeter() {}.greeting().get()));
    }

    private void records() {
        List<Object> all = List.of(
                new Empty(),
                new Empty(),
                All.with(0.0, null),
                All.with(-0.0, null),
                All.with(0.0, "a"),
                All.with(Double.NaN, "a"),
                All.with(Double.NaN, "a"));
        for (Object one : all) {
            results.add(one.hashCode());
            results.add(one.toString());
            all.forEach(other -> results.add(one.equals(other)));
        }
    }
}
