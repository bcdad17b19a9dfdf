package dev.orrery.scenarios.config;

import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A reading of a product's files: it selects a value for each key, applies the rules, and reports on each setting. */
final class Reading {
    private final Product product;
    private final Report report;
    private final Variables variables;

    /** The setting that is in effect for each key, and its parsed value. */
    private final Map<String, Setting> settings = new LinkedHashMap<>();

    private final Map<String, String> values = new LinkedHashMap<>();
    private final Set<String> usedKeys = new HashSet<>();

    /** The files that have a valid value for each key. */
    private final Map<String, Set<String>> suppliers = new LinkedHashMap<>();

    Reading(Product product, List<ProductFile> files, Report report) {
        this.product = product;
        this.report = report;
        variables = new Variables(
                files.stream().flatMap(file -> file.settings().stream()).toList());
        for (ProductFile file : files) {
            file.settings().forEach(setting -> product.key(setting).ifPresent(key -> take(key, setting)));
        }
        for (ProductFile file : files) {
            for (Setting count : file.counts()) {
                // One service is often an excerpt, so it neither contradicts a member list nor shows the cluster's
                // size.
                if (!count.value().equals("1")
                        || !(settings.containsKey(count.name()) || count.name().equals(Product.MEMBERS))) {
                    product.key(count).ifPresent(key -> count(key, count));
                }
            }
        }
        if ("0".equals(values.get(Product.MEMBERS))) {
            settings.remove(Product.MEMBERS);
            values.remove(Product.MEMBERS);
        }
    }

    /** Takes the number of pods or services, unless the product's own settings have the number. */
    private void count(Key key, Setting count) {
        Setting listed = settings.get(key.name());
        if (listed == null) {
            take(key, count);
        } else if (!listed.word().equals(count.word())) {
            report.voidResult(
                    Report.NODES,
                    count.place() + ": the number of pods or services differs from the number of servers at "
                            + listed.place() + "; to choose, add --set system.nodes=N");
        }
    }

    private void take(Key key, Setting written) {
        if (written.value().equals(LineSyntax.EMPTY) || written.value().isEmpty()) {
            return;
        }
        Setting setting = variables.resolve(written, report);
        Optional<String> value = key.parse(setting);
        String start = setting.place() + ": " + key.name();
        String input = key.name().equals(Product.MEMBERS) ? Report.NODES : key.name();
        if (value.isEmpty()) {
            report.voidResult(
                    input,
                    start + " is ignored, because "
                            + (setting.value().contains("$")
                                    ? "its value comes from a variable or template; render the file, or add a file that defines the variable"
                                    : "Orrery cannot use its value; write " + key.expected()));
            return;
        }
        key.raised(setting)
                .ifPresent(floor ->
                        report.warn(start + " is below the minimum, so the product and the simulation use " + floor));
        suppliers.computeIfAbsent(key.name(), name -> new HashSet<>()).add(setting.file());
        Setting earlier = settings.get(key.name());
        if (earlier != null && value.get().equals(values.get(key.name()))) {
            return;
        }
        if (earlier != null
                && earlier.file().equals(setting.file())
                && earlier.scope() == setting.scope()
                && earlier.name().equals(setting.name())) {
            report.note(start + " replaces the value in line " + earlier.line());
        } else if (earlier != null) {
            report.voidResult(
                    input,
                    start + " differs from the value at " + earlier.place()
                            + ", but all simulated servers have the same settings; make the values equal, or remove one");
        }
        settings.put(
                key.name(),
                key.raised(setting)
                        .map(floor -> setting.as(setting.name(), floor))
                        .orElse(setting));
        values.put(key.name(), value.get());
    }

    /** Returns the scenario's values, as for {@code --set}. */
    List<String> options() {
        List<String> options = new ArrayList<>();
        for (Entry option : product.entries("options")) {
            String name = option.key().text();
            Rule rule = new Rule(product, values);
            try {
                rule.apply(option.value()).ifPresent(value -> {
                    options.add((name.equals("nodes") ? "system." : "system.options.") + name + "=" + value);
                    usedKeys.addAll(rule.used());
                });
            } catch (ArithmeticException tooLong) {
                report.voidResult(
                        name,
                        place(rule) + ": the resulting duration is longer than a year, so " + name
                                + " keeps its default; check the unit");
            }
        }
        for (YamlNode warning :
                product.warnings().map(all -> ((Sequence) all).items()).orElse(List.of())) {
            Rule rule = new Rule(product, values);
            rule.apply(warning).ifPresent(text -> report.warn(place(rule) + ": " + text));
        }
        return options;
    }

    private String place(Rule rule) {
        return Objects.requireNonNull(settings.get(rule.used().iterator().next()))
                .place();
    }

    /** Reports what {@link #options} took from a file, and what it did not take. Returns whether it took anything. */
    boolean describe(ProductFile file) {
        List<String> taken = new ArrayList<>();
        List<String> idle = new ArrayList<>();
        settings.entrySet().stream()
                .filter(entry -> entry.getValue().file().equals(file.name()))
                .sorted(Comparator.comparingInt(entry -> entry.getValue().line()))
                .forEach(entry -> {
                    String line = " (line " + entry.getValue().line() + ")";
                    if (usedKeys.contains(entry.getKey())) {
                        taken.add(
                                entry.getKey() + "=" + entry.getValue().value().strip() + line);
                    } else {
                        idle.add(entry.getKey() + line);
                    }
                });
        Map<String, String> notSimulated = new LinkedHashMap<>();
        int others = 0;
        for (Setting setting : file.settings()) {
            checkVoids(setting);
            if (product.key(setting).isPresent() || variables.isReferenced(setting)) {
                continue;
            }
            Optional<String> name = product.notSimulated(setting);
            name.ifPresent(known -> notSimulated.putIfAbsent(known, known + " (line " + setting.line() + ")"));
            others += name.isPresent() ? 0 : 1;
            product.mentioned(setting)
                    .ifPresent(key -> report.voidResult(
                            key.name(),
                            setting.place() + ": " + key.name()
                                    + " is ignored here, because Orrery does not read it at this"
                                    + " path or in this form; check its spelling and indentation, or remove it"));
        }
        list(file, "took ", taken);
        list(file, "no effect with the other settings: ", idle);
        list(file, "not simulated: ", List.copyOf(notSimulated.values()));
        if (others > 0) {
            report.note(file.name() + ": ignored " + others + (others == 1 ? " other setting" : " other settings"));
        }
        return suppliers.entrySet().stream()
                        .anyMatch(key -> usedKeys.contains(key.getKey())
                                && key.getValue().contains(file.name()))
                || (!usedKeys.isEmpty() && file.settings().stream().anyMatch(variables::isReferenced));
    }

    private void checkVoids(Setting setting) {
        // A later value may have replaced a simulated setting.
        Optional<Setting> taken = product.key(setting).map(key -> settings.get(key.name()));
        for (Entry entry : product.voids()) {
            String name = entry.key().text();
            if (taken.isPresent()
                    ? product.key(setting).orElseThrow().name().equals(name)
                    : product.sets(setting, name)) {
                Setting actual = taken.orElseGet(() -> variables.resolve(setting, report));
                for (YamlNode each : entry.value() instanceof Sequence all ? all.items() : List.of(entry.value())) {
                    Mapping rule = (Mapping) each;
                    YamlNode condition = rule.find("if");
                    if (actual.word().matches(Product.text(rule, "when"))
                            && (condition == null || new Rule(product, values).holds(condition))) {
                        String what = taken.isPresent() ? name + "=" + actual.word() : name;
                        report.voidResult(actual, what, Product.text(rule, "why"));
                    }
                }
            }
        }
    }

    private void list(ProductFile file, String label, List<String> items) {
        if (!items.isEmpty()) {
            report.note(file.name() + ": " + label + String.join(", ", items));
        }
    }
}
