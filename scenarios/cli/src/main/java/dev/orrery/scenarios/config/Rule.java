package dev.orrery.scenarios.config;

import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An evaluation of a rule in {@code configurations.yaml}, which describes the syntax. */
final class Rule {
    /** The longest duration that a rule may yield: a year, in nanoseconds. */
    private static final BigDecimal MAX_DURATION = BigDecimal.valueOf(Durations.parse("8760h"));

    private final Product product;
    private final Map<String, String> given;
    private final Set<String> used = new LinkedHashSet<>();

    /** @param given the values in the files, by key */
    Rule(Product product, Map<String, String> given) {
        this.product = product;
        this.given = given;
    }

    /** Returns the keys in the files that the evaluation used. */
    Set<String> used() {
        return used;
    }

    /**
     * Returns the result; empty if the rule does not apply.
     *
     * @throws ArithmeticException if a duration is too long
     */
    Optional<String> apply(YamlNode rule) {
        return value(rule).filter(value -> !used.isEmpty());
    }

    /** Returns whether a rule yields true, from the files or from the defaults. */
    boolean holds(YamlNode rule) {
        return value(rule).filter("true"::equals).isPresent();
    }

    private Optional<String> value(YamlNode rule) {
        return switch (rule) {
            case Sequence alternatives ->
                alternatives.items().stream()
                        .map(this::value)
                        .flatMap(Optional::stream)
                        .findFirst();
            case Mapping table -> {
                Entry selector = table.entries().get(0);
                Mapping cases = (Mapping) selector.value();
                yield expression(selector.key().text())
                        .flatMap(word ->
                                Optional.ofNullable(cases.find(word)).or(() -> Optional.ofNullable(cases.find("*"))))
                        .flatMap(this::value);
            }
            case Scalar scalar -> {
                String text = scalar.text();
                yield text.contains(";") ? Optional.of(text) : expression(text);
            }
        };
    }

    private Optional<String> expression(String text) {
        String[] ends = text.split("\\.\\.", 2);
        if (ends.length == 2) {
            return expression(ends[0]).flatMap(low -> expression(ends[1]).map(high -> low + ".." + high));
        }
        String[] sides = text.split(" < ", 2);
        if (sides.length == 2) {
            return sum(sides[0]).flatMap(left -> sum(sides[1]).map(right -> String.valueOf(left.compareTo(right) < 0)));
        }
        if (!text.contains(" ")) {
            return operand(text);
        }
        return sum(text)
                .map(sum -> isDuration(text.substring(0, text.indexOf(' '))) ? duration(sum) : sum.toPlainString());
    }

    private Optional<BigDecimal> sum(String terms) {
        BigDecimal sum = BigDecimal.ZERO;
        for (String term : terms.replace(" - ", " + -1 * ").split(" \\+ ", -1)) {
            BigDecimal result = BigDecimal.ONE;
            for (String factor : term.split(" \\* ", -1)) {
                Optional<String> value = operand(factor);
                if (value.isEmpty()) {
                    return Optional.empty();
                }
                result = result.multiply(
                        isDuration(factor) ? BigDecimal.valueOf(Durations.parse(factor)) : new BigDecimal(value.get()));
            }
            sum = sum.add(result);
        }
        return Optional.of(sum);
    }

    /** Returns the value of a key, or the word itself if it is not a key. */
    private Optional<String> operand(String word) {
        if (given.containsKey(word)) {
            used.add(word);
            return Optional.of(given.get(word));
        }
        return product.keys().stream()
                .filter(key -> key.name().equals(word))
                .findFirst()
                .map(Key::fallback)
                .orElse(Optional.of(word));
    }

    private static boolean isDuration(String word) {
        return word.matches("[0-9.]+[a-z]+");
    }

    private static String duration(BigDecimal nanos) {
        if (nanos.compareTo(MAX_DURATION) > 0) {
            throw new ArithmeticException();
        }
        return Durations.format(nanos.longValue());
    }
}
