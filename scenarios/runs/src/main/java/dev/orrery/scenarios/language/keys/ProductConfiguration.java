package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configuration file of a product, such as {@code etcd.conf.yml}, or the command that starts it. The options of a scenario that follow from it are in
 * the resource {@code configurations.yaml}.
 *
 * <p>YAML, JSON, HCL, properties and flags all give names to values. So a file is read line by line, and what cannot be read does not hide the rest.
 *
 * @param values the values of a scenario that follow, as for {@code --set}; the first names the product
 * @param notes sentences about what was not taken
 */
public record ProductConfiguration(List<String> values, List<String> notes) {
    private static final String FILE = "configurations.yaml";
    private static final String OTHERS = "*";

    /** The end of older names of Cassandra's settings, whose values are numbers. */
    private static final String MILLIS = "-in-ms";

    private static final String NAME = "[\"']?([A-Za-z][\\w.-]*)[\"']?";
    private static final String VALUE = "(\"[^\"]*\"|'[^']*'|[^\\s\"'{}\\[\\],;]+)";
    private static final Pattern FLAG =
            Pattern.compile("(?:^|\\s)-(?:-(?=\\S+[=\\s])|(?=\\S+=))" + NAME + "[=\\s]\\s*(?!-)" + VALUE);
    private static final Pattern PAIR = Pattern.compile(NAME + "\\s*[:=]\\s*" + VALUE);
    private static final Pattern WORDS = Pattern.compile("(?:sentinel\\s+)?" + NAME + "\\s.*?" + VALUE);
    private static final Pattern PLAIN_WORDS = Pattern.compile(NAME + "\\s+[^\\s:=]");

    private static final Pattern COMMENT = Pattern.compile("([#;!*]|//|/\\*).*");

    /** A line with a value only: a section, or a part of a list. */
    private static final Pattern STRUCTURE = Pattern.compile("[\\[\\]{}(),.\\s-]*|\\[\\w+\\]|-\\s.*|" + NAME
            + "\\s*[:=].*|" + NAME + "(\\s+\"[^\"]*\")*\\s*\\{.*|[\"'][^\"']*[\"'][\\]}),\\s]*");

    /** Copies the lists. */
    public ProductConfiguration {
        values = List.copyOf(values);
        notes = List.copyOf(notes);
    }

    /** A setting with its name as the file writes it. */
    private record Setting(String name, String value, int line) {}

    /**
     * Reads a file.
     *
     * @param name the name of the file in notes
     * @param bytes the file, in UTF-8, or in UTF-16 with a byte order mark
     */
    public static ProductConfiguration read(String name, byte[] bytes) {
        List<String> notes = new ArrayList<>();
        Map<String, Setting> settings = settings(name, YamlReader.decode(bytes), notes);
        Mapping products = (Mapping) YamlReader.parse(YamlReader.resource(ProductConfiguration.class, FILE));
        String product = "";
        Set<String> known = new LinkedHashSet<>();
        Mapping options = products;
        for (Entry each : products.entries()) {
            Set<String> keys = new LinkedHashSet<>();
            ((Mapping) each.value()).entries().forEach(option -> keys.addAll(keys(option.value())));
            keys.retainAll(settings.keySet());
            if (keys.size() > known.size()) {
                product = each.key().text();
                known = keys;
                options = (Mapping) each.value();
            }
        }
        if (known.isEmpty()) {
            notes.add(name + " has no setting that Orrery simulates; configuration files are supported for "
                    + String.join(
                            ", ",
                            products.entries().stream()
                                    .map(each -> each.key().text())
                                    .toList()));
            return new ProductConfiguration(List.of(), notes);
        }
        List<String> values = new ArrayList<>(List.of("system.like=" + product));
        for (Entry option : options.entries()) {
            if (keys(option.value()).stream().anyMatch(settings::containsKey)) {
                String path = option.key().text().equals("nodes") ? "system." : "system.options.";
                try {
                    values.add(path + option.key().text() + "=" + value(option.value(), settings));
                } catch (IllegalArgumentException wrong) {
                    notes.add(place(name, option.value(), settings) + wrong.getMessage() + ", so "
                            + option.key().text() + " keeps the default of " + product);
                }
            }
        }
        settings.keySet().removeAll(known);
        if (!settings.isEmpty()) {
            notes.add(name + ": not simulated: "
                    + String.join(
                            ", ", settings.values().stream().map(Setting::name).toList()));
        }
        return new ProductConfiguration(values, notes);
    }

    /** Returns the settings of a file by name, as {@link #normal} writes it. */
    private static Map<String, Setting> settings(String name, String text, List<String> notes) {
        Map<String, Setting> settings = new LinkedHashMap<>();
        List<String> lines = text.replace("\uFEFF", "").lines().toList();
        // Where a sign stands between names and values, a line of mere words is a mistake.
        boolean hasSigns = count(lines, PAIR) > count(lines, PLAIN_WORDS);
        int number = 0;
        for (String raw : lines) {
            number++;
            String line = raw.replace('\u00A0', ' ').replaceFirst("\\s#.*", "").strip();
            String bare = line.replaceFirst("^(Environment=\"?|export\\s|-\\s+)", "");
            boolean hasSeveral = line.startsWith("\"") || line.contains("{");
            Matcher flags = FLAG.matcher(line);
            Matcher pairs = PAIR.matcher(bare);
            Matcher words = WORDS.matcher(line);
            if (COMMENT.matcher(line).matches()) {
                continue;
            }
            if (flags.find()) {
                do {
                    add(settings, flags, number);
                } while (flags.find());
            } else if (hasSeveral ? pairs.find() : pairs.lookingAt()) {
                do {
                    add(settings, pairs, number);
                } while (hasSeveral && pairs.find());
            } else if (!STRUCTURE.matcher(line).matches()) {
                if (!hasSigns && words.matches()) {
                    add(settings, words, number);
                } else {
                    // The line is not quoted, because it may contain a password.
                    notes.add(name + ":" + number + ": this line cannot be parsed, so it is ignored");
                }
            }
        }
        return settings;
    }

    private static long count(List<String> lines, Pattern beginning) {
        return lines.stream()
                .filter(line -> beginning.matcher(line.strip()).lookingAt())
                .count();
    }

    private static void add(Map<String, Setting> settings, Matcher pair, int line) {
        String key = normal(pair.group(1));
        String value = pair.group(2).replaceAll("^[\"']|[\"']$", "").replaceFirst("^([0-9]+)\\.0+$", "$1");
        if (value.matches("null|~")) {
            return;
        }
        boolean hasUnit = key.endsWith(MILLIS);
        settings.put(
                hasUnit ? key.substring(0, key.length() - MILLIS.length()) : key,
                new Setting(pair.group(1), hasUnit ? value + "ms" : value, line));
    }

    /** Returns a name as etcd's files write it; flags, variables of the environment and other products differ. */
    private static String normal(String key) {
        return key.toLowerCase(Locale.ROOT).replace('_', '-').replaceFirst("^etcd-", "");
    }

    /** Returns the keys of a file from which an option is computed. */
    private static List<String> keys(YamlNode rule) {
        if (rule instanceof Mapping words) {
            Entry key = words.entries().get(0);
            Stream<String> further = ((Mapping) key.value())
                    .entries().stream()
                            .filter(word -> word.value() instanceof Mapping)
                            .flatMap(word -> keys(word.value()).stream());
            return Stream.concat(Stream.of(key(key.key().text())), further).toList();
        }
        return Stream.of(((Scalar) rule).text().split("\\.\\.| [-+*] "))
                .filter(factor -> !Character.isDigit(factor.charAt(0)))
                .map(ProductConfiguration::key)
                .toList();
    }

    /** Returns the key in a part of a rule, such as {@code ttl=30}. */
    private static String key(String part) {
        return normal(part.replaceFirst("=.*", ""));
    }

    /** Returns the value that a file has for such a part, or else the default in the part. */
    private static String setting(String part, Map<String, Setting> settings) {
        Setting setting = settings.get(key(part));
        return setting == null ? part.substring(part.indexOf('=') + 1) : setting.value();
    }

    private static String place(String name, YamlNode rule, Map<String, Setting> settings) {
        return keys(rule).stream()
                .flatMap(key -> Stream.ofNullable(settings.get(key)))
                .findFirst()
                .map(setting -> name + ":" + setting.line() + ": ")
                .orElse("");
    }

    private static String value(YamlNode rule, Map<String, Setting> settings) {
        if (rule instanceof Mapping words) {
            Entry key = words.entries().get(0);
            String word = setting(key.key().text(), settings);
            YamlNode meant = ((Mapping) key.value()).find(word.toLowerCase(Locale.ROOT));
            YamlNode other = ((Mapping) key.value()).find(OTHERS);
            if (meant == null && other == null) {
                throw new IllegalArgumentException(Problem.quoted(word) + " is not a valid value for "
                        + key.key().text().replaceFirst("=.*", ""));
            }
            YamlNode chosen = Objects.requireNonNull(meant == null ? other : meant);
            return chosen instanceof Scalar text ? text.text() : value(chosen, settings);
        }
        List<String> ends = new ArrayList<>();
        for (String end : ((Scalar) rule).text().split("\\.\\.", -1)) {
            ends.add(sum(end, settings));
        }
        return String.join("..", ends);
    }

    private static String sum(String terms, Map<String, Setting> settings) {
        if (!terms.contains(" ")) {
            return setting(terms, settings);
        }
        BigDecimal sum = BigDecimal.ZERO;
        for (String term : terms.replace(" - ", " + -1 * ").split(" \\+ ", -1)) {
            BigDecimal product = BigDecimal.ONE;
            for (String factor : term.split(" \\* ", -1)) {
                product = product.multiply(factor(factor, settings));
            }
            sum = sum.add(product);
        }
        if (sum.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("the resulting duration is too long");
        }
        return Durations.format(sum.longValueExact());
    }

    /** Returns a number, a duration in nanoseconds, or the value of a key. */
    private static BigDecimal factor(String factor, Map<String, Setting> settings) {
        if (factor.equals("-1")) {
            return BigDecimal.ONE.negate();
        }
        if (Character.isDigit(factor.charAt(0))) {
            return BigDecimal.valueOf(Durations.parse(factor));
        }
        String value = setting(factor, settings);
        if (!value.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(Problem.quoted(value) + " is not an integer");
        }
        return new BigDecimal(value);
    }
}
