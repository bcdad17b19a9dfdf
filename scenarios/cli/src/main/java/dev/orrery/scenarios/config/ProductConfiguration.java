package dev.orrery.scenarios.config;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.form.Flow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of reading a product's configuration files, such as {@code etcd.conf.yml}, a Kubernetes manifest or a start command.
 *
 * @param values the scenario's values, as for {@code --set}
 * @param notes lines that list what was taken and what is not simulated, and count the rest
 * @param warnings lines about settings that the user should change, each with its location and a fix
 * @param unused a warning for each file from which nothing was taken, to print next to the verdict
 * @param voids the inputs that Orrery cannot honour, by name, each with its location and a fix. They prevent a pass
 */
public record ProductConfiguration(
        List<String> values,
        List<String> notes,
        List<String> warnings,
        List<String> unused,
        Map<String, String> voids) {
    /** The result without files. */
    public static final ProductConfiguration NONE =
            new ProductConfiguration(List.of(), List.of(), List.of(), List.of(), Map.of());

    /** Copies the lists. */
    public ProductConfiguration {
        values = List.copyOf(values);
        notes = List.copyOf(notes);
        warnings = List.copyOf(warnings);
        unused = List.copyOf(unused);
        voids = Collections.unmodifiableMap(new LinkedHashMap<>(voids));
    }

    /** Returns the {@code --set} values that change if a few lines in a product's own syntax, such as {@code ttl: 20}, are added to some files. */
    public static List<String> valuesOf(String product, String lines, List<Source> files) {
        List<String> before = read(product, files).values();
        List<Source> changed = new ArrayList<>(files);
        changed.add(new Source(product, lines, 1, true));
        return read(product, changed).values().stream()
                .filter(value -> !before.contains(value) && !value.startsWith(Report.NODES))
                .toList();
    }

    /**
     * Reads files. A later file takes precedence.
     *
     * @param product the product that the scenario specifies; empty to choose it from the files
     * @throws UsageException if a file has a syntax error, or the product cannot be chosen
     */
    public static ProductConfiguration read(String product, List<Source> sources) {
        List<Product> candidates = product.isEmpty()
                ? recognized(sources)
                : Product.ALL.stream()
                        .filter(each -> each.name().equals(product))
                        .toList();
        String files = sources.stream().map(Source::file).collect(Collectors.joining(", "));
        if (candidates.size() > 1) {
            throw new UsageException(files + ": found settings for " + names(candidates)
                    + "; choose the product, for example with --set system.like="
                    + candidates.get(0).name());
        }
        if (candidates.isEmpty()) {
            String problem = files + ": found no simulated setting for " + names(Product.ALL)
                    + "; set system.like to read the file for one product";
            return new ProductConfiguration(List.of(), List.of(), List.of(), List.of(), Map.of(files, problem));
        }
        return read(candidates.get(0), product.isEmpty(), sources);
    }

    private static ProductConfiguration read(Product product, boolean isChosen, List<Source> sources) {
        Report report = new Report();
        List<String> values = new ArrayList<>();
        if (isChosen) {
            values.add("system.like=" + product.name());
            report.note("the scenario has no system.like, so the configuration chose " + product.name());
        }
        List<ProductFile> files = new ArrayList<>();
        for (Source source : sources) {
            ProductFile file = ProductFile.of(source, product);
            List<Product> others = file.isRecognized() ? List.of() : recognized(List.of(source));
            if (others.isEmpty()) {
                report.addAll(file.report());
                files.add(file);
            } else {
                report.voidResult(
                        source.file(),
                        source.file() + " configures " + names(others) + ", but the scenario simulates "
                                + product.name()
                                + ", so the file is ignored; specify another file, or change system.like");
            }
        }
        Reading reading = new Reading(product, files, report);
        values.addAll(reading.options());
        Topology.complete(product, files, values, report);
        List<String> unused = new ArrayList<>();
        for (ProductFile file : files) {
            if (!reading.describe(file)) {
                unused.add("nothing was taken from " + file.name() + ", so the defaults of " + product.name()
                        + " were used instead");
            }
        }
        return new ProductConfiguration(values, report.notes(), report.warnings(), unused, report.voids());
    }

    /** Returns the inputs that Orrery cannot honour, followed by the other warnings. */
    public List<String> allWarnings() {
        return Stream.of(voids.values(), warnings, unused)
                .flatMap(Collection::stream)
                .toList();
    }

    /**
     * Returns this configuration for a scenario, with one more value for the inputs that cannot be honoured.
     *
     * @param conflicts the values that do not fit the scenario, like {@link #voids}
     * @param set the values that the user set, which replace those that Orrery lacks
     */
    ProductConfiguration under(Map<String, String> conflicts, Overrides set) {
        Map<String, String> open = new LinkedHashMap<>(voids);
        open.putAll(conflicts);
        set.arguments().forEach(argument -> open.remove(argument.substring(0, argument.indexOf('='))));
        List<String> all = new ArrayList<>(values);
        if (!open.isEmpty()) {
            all.add("not-simulated=" + open.values().stream().map(Flow::quoted).toList());
        }
        return new ProductConfiguration(all, notes, warnings, unused, open);
    }

    private static List<Product> recognized(List<Source> sources) {
        return Product.ALL.stream()
                .filter(product -> sources.stream()
                        .anyMatch(source -> ProductFile.of(source, product).isRecognized()))
                .toList();
    }

    private static String names(List<Product> products) {
        return products.stream().map(Product::name).collect(Collectors.joining(", "));
    }
}
