package dev.orrery.scenarios.language;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The short forms that are expanded early, because overrides and profiles add keys to them, such as {@code system: redlock}. */
public final class ShortForms {
    /** Rows of systems, an option, and its aliases. An alias has exactly the option's meaning. */
    private static final String OPTION_ALIASES = """
            dynamo-kv                              | replicas       | n rf replication-factor
            dynamo-kv                              | read-quorum    | r
            dynamo-kv                              | write-quorum   | w
            dynamo-kv                              | sloppy         | sloppy-quorum
            dynamo-kv                              | vnodes         | virtual-nodes num-tokens
            raft-kv                                | heartbeat      | heartbeat-interval
            raft-kv                                | snapshot-after | snapshot-count snapshot-every
            raft-kv                                | pre-vote       | prevote
            redlock                                | ttl            | lease
            redlock                                | durable        | persistence
            central-lock raft-lock raft-lease-lock | lease          | ttl
            """;

    private ShortForms() {}

    /** Returns a scenario's tree with mappings for a system name, a workload name, a heal time and a key count, and with standard option names. */
    public static YamlNode expand(YamlNode root) {
        return expand("", root, false);
    }

    /** Expands a tree after an override, whose alias replaces the option that it stands for. */
    static YamlNode expandChanged(YamlNode root) {
        return expand("", root, true);
    }

    /** Returns the options of a system by their aliases. */
    public static Map<String, String> optionAliases(String system) {
        Map<String, String> options = new LinkedHashMap<>();
        OPTION_ALIASES
                .lines()
                .map(row -> row.split(" +\\| ", -1))
                .filter(row -> List.of(row[0].split(" ", -1)).contains(system))
                .forEach(row -> List.of(row[2].split(" ", -1)).forEach(alias -> options.put(alias, row[1])));
        return options;
    }

    /** Renames aliases. An alias beside its option stays unless it replaces that option, so that the validator rejects it. */
    private static Mapping withStandardNames(Mapping options, String system, boolean replaces) {
        Map<String, String> aliases = optionAliases(system);
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (Entry entry : options.entries()) {
            Scalar key = entry.key();
            String name = aliases.getOrDefault(key.text(), key.text());
            if (!replaces && (options.find(name) != null || entries.containsKey(name))) {
                name = key.text();
            }
            entries.put(name, new Entry(key.scalarHere(name), entry.value()));
        }
        return options.mappingHere(List.copyOf(entries.values()));
    }

    private static YamlNode expand(String path, YamlNode node, boolean replaces) {
        if (path.equals(".system")
                && node instanceof Mapping system
                && system.find("name") instanceof Scalar name
                && system.find("options") instanceof Mapping options) {
            List<Entry> entries = system.entries().stream()
                    .map(entry -> entry.key().text().equals("options")
                            ? new Entry(entry.key(), withStandardNames(options, name.text(), replaces))
                            : entry)
                    .toList();
            return node.mappingHere(entries);
        }
        if (node instanceof Mapping mapping && (path.isEmpty() || path.equals(".workload"))) {
            List<Entry> entries = mapping.entries().stream()
                    .map(entry -> new Entry(
                            entry.key(), expand(path + "." + entry.key().text(), entry.value(), replaces)))
                    .toList();
            return node.mappingHere(entries);
        }
        if (!(node instanceof Scalar word) || word.text().isEmpty()) {
            return node;
        }
        return switch (path) {
            case ".system" -> under(isProduct(word.text()) ? "like" : "name", word);
            case ".heal" -> under("at", word);
            case ".workload" -> under("name", word);
            case ".workload.keys" -> word.text().matches("[0-9]+") ? under("count", word) : word;
            default -> word;
        };
    }

    private static boolean isProduct(String name) {
        return TextFile.resource(ShortForms.class, "keys/products.yaml").contains("\n" + name + ":");
    }

    /** Returns a mapping with one entry, at the position of its value. */
    public static Mapping under(String key, YamlNode value) {
        Scalar name = value.scalarHere(key);
        return value.mappingHere(List.of(new Entry(name, value)));
    }
}
