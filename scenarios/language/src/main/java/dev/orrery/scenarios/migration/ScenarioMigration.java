package dev.orrery.scenarios.migration;

import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The conversion of a scenario. Its text has no format version, so check names and flags are converted in every scenario. */
final class ScenarioMigration {
    private ScenarioMigration() {}

    static YamlNode convert(Mapping stored, ReleaseDefaults defaults) {
        YamlNode scenario = changed(stored, "checks", ScenarioMigration::checks);
        scenario = changed(scenario, "expect", ScenarioMigration::checks);
        if (defaults.compareTo(ReleaseDefaults.UNTIL_0_7) <= 0) {
            scenario = changed(scenario, "heal", heal -> withDefault(heal, "at", "core", "random-quorum"));
        }
        if (defaults.compareTo(ReleaseDefaults.UNTIL_0_5) <= 0) {
            scenario = changed(scenario, "test", test -> withDefault(test, "run", "reaches-all-sides", "false"));
        }
        if (defaults == ReleaseDefaults.UNTIL_0_4) {
            scenario = changed(scenario, "workload", ScenarioMigration::withFiveClients);
        }
        if (stored.texts("system", "name").stream().anyMatch(name -> name.startsWith("real-etcd"))) {
            scenario = changed(scenario, "system.options.flags", ScenarioMigration::withoutCommas);
        }
        return scenario;
    }

    private static YamlNode checks(YamlNode node) {
        if (node instanceof Sequence list) {
            return list.listHere(
                    list.items().stream().map(ScenarioMigration::checks).toList());
        }
        return withText(node, StoredNames::check);
    }

    /** A count for each zone already fixes the number of clients. */
    private static YamlNode withFiveClients(YamlNode workload) {
        return workload.at("zones") instanceof Mapping ? workload : withDefault(workload, "name", "clients", "5");
    }

    /** Version 0.3.0 wrote a comma and a space between the flags of etcd. */
    private static YamlNode withoutCommas(YamlNode flags) {
        return withText(flags, text -> text.replaceAll(",\\s+", " "));
    }

    private static YamlNode withText(YamlNode node, UnaryOperator<String> change) {
        return node instanceof Scalar scalar && !change.apply(scalar.text()).equals(scalar.text())
                ? scalar.scalarHere(change.apply(scalar.text()))
                : node;
    }

    /** Adds a key that is missing. A value that is no mapping is the short form of the main key. */
    static YamlNode withDefault(YamlNode node, String mainKey, String key, String value) {
        if (node.at(key) != null) {
            return node;
        }
        List<Entry> entries = new ArrayList<>(
                node instanceof Mapping mapping
                        ? mapping.entries()
                        : List.of(new Entry(node.scalarHere(mainKey), node)));
        entries.add(new Entry(node.scalarHere(key), node.scalarHere(value)));
        return node.mappingHere(entries);
    }

    /** Changes the value at a path, if there is one. */
    static YamlNode changed(YamlNode node, String path, UnaryOperator<YamlNode> change) {
        if (!(node instanceof Mapping mapping)) {
            return node;
        }
        String[] keys = path.split("\\.", 2);
        UnaryOperator<YamlNode> below = keys.length == 1 ? change : value -> changed(value, keys[1], change);
        return node.mappingHere(mapping.entries().stream()
                .map(entry ->
                        entry.key().text().equals(keys[0]) ? new Entry(entry.key(), below.apply(entry.value())) : entry)
                .toList());
    }
}
