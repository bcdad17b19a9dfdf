package dev.orrery.scenarios.config;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.output.FolderException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The configuration files that a user applies to a scenario. */
public final class ConfigurationFiles {

    private static final String LIKE = "system.like=";
    private static final String QUORUM = "system.options.write-quorum";

    private ConfigurationFiles() {}

    /**
     * Reads the files for the product of a scenario in which some values are set.
     *
     * @throws UsageException if a file has a syntax error, or does not fit the scenario
     */
    public static ProductConfiguration read(List<Source> sources, String scenario, Overrides set) {
        ProductConfiguration configuration = product(scenario, set)
                .map(product -> ProductConfiguration.read(product, sources))
                .orElse(ProductConfiguration.NONE);
        rejectNamedSystem(configuration, scenario, set);
        return configuration.under(quorumsForOtherReplicas(configuration, scenario, set), set);
    }

    /** Finds the quorums from a consistency level, which count on three replicas, in a scenario with another number. */
    private static Map<String, String> quorumsForOtherReplicas(
            ProductConfiguration configuration, String scenario, Overrides set) {
        boolean hasOther = root(scenario, set)
                                .map(root -> root.at("system", "options", "replicas"))
                                .orElse(null)
                        instanceof Scalar replicas
                && !replicas.text().equals("3");
        return hasOther
                        && configuration.values().stream()
                                .anyMatch(value -> value.startsWith(QUORUM) && !value.endsWith("=1"))
                ? Map.of(
                        QUORUM,
                        "the consistency level is translated for three replicas, but the scenario has another number;"
                                + " add --set for " + QUORUM + " and system.options.read-quorum")
                : Map.of();
    }

    /** Rejects files that chose a product if the scenario already has a system by name. */
    private static void rejectNamedSystem(ProductConfiguration configuration, String scenario, Overrides set) {
        String chosen = configuration.values().stream()
                .filter(value -> value.startsWith(LIKE))
                .map(value -> value.substring(LIKE.length()))
                .findFirst()
                .orElse("");
        if (root(scenario, set).map(root -> root.find("system")).orElse(null) instanceof Mapping system
                && system.find("name") instanceof Scalar name
                && !chosen.isEmpty()) {
            throw new UsageException("--config: the settings are for " + chosen + ", but the scenario's system.name is "
                    + name.text() + "; replace system.name with `like: " + chosen + "`, or specify another file");
        }
    }

    /**
     * Reads the text of a file.
     *
     * @throws UsageException if the file cannot be read
     */
    public static Source source(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return Source.of(file.toString(), TextFile.bytes(in, YamlReader.MAX_BYTES));
        } catch (IOException unreadable) {
            throw new UsageException(FolderException.of("read", file, unreadable));
        }
    }

    /** Returns the value of {@code system.like}, or "" if it is omitted; empty if the scenario is invalid, which its reader reports. */
    private static Optional<String> product(String scenario, Overrides set) {
        return root(scenario, set)
                .flatMap(root ->
                        root.find("system") instanceof Mapping system && system.find("like") instanceof Scalar like
                                ? Profile.system(like.text()).map(known -> like.text())
                                : Optional.of(""));
    }

    private static Optional<Mapping> root(String scenario, Overrides set) {
        byte[] bytes = scenario.getBytes(StandardCharsets.UTF_8);
        return YamlReader.read("", bytes, set).root() instanceof Mapping root ? Optional.of(root) : Optional.empty();
    }
}
