package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import dev.orrery.scenarios.language.ZonedNodes;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@linkplain Profile profiles} that a scenario names to its tree. What the scenario says itself remains. What comes from a profile has the
 * place of its name, so that messages point there.
 */
final class ProfileMerge {
    private static final String SYSTEM = "system";
    private static final String NODES = "nodes";
    private static final String SERVERS = "servers";
    private static final String OPTIONS = "options";
    private static final String ZONE = "zone";
    private static final String ZONES = "zones";
    private static final String BETWEEN = "between";

    private static final String REGIONS = "regions";

    private final Scope scope;
    private final ReleaseDefaults defaults;

    ProfileMerge(Scope scope, ReleaseDefaults defaults) {
        this.scope = scope;
        this.defaults = defaults;
    }

    /** Returns the tree of a scenario with its profiles. Names that are unknown remain, for the form of their key to report them. */
    YamlNode applyTo(YamlNode root) {
        if (!(root instanceof Mapping whole)) {
            return root;
        }
        Mapping scenario = whole;
        if (scenario.find(SYSTEM) instanceof Mapping system
                && system.find(SystemKeys.LIKE.name()) instanceof Scalar like
                && system.find("name") == null) {
            Mapping product = Profile.PRODUCT.find(like.text());
            if (product != null) {
                Mapping known = system.mappingHere(system.entries().stream()
                        .filter(entry -> entry.value() != like)
                        .toList());
                scenario = merge(with(scenario, SYSTEM, known), (Mapping) at(like, product));
            }
        }
        YamlNode profile = scenario.find(ScenarioKeys.PROFILE.name());
        if (profile instanceof Mapping parts) {
            scenario = merge(scenario, Profile.DISK, parts.find("disk"));
            profile = parts.find("name");
        }
        return merge(scenario, Profile.PLACE, profile);
    }

    private Mapping merge(Mapping scenario, Profile kind, @Nullable YamlNode named) {
        Mapping found = named instanceof Scalar name ? kind.find(name.text()) : null;
        if (named == null || found == null) {
            return scenario;
        }
        Mapping system = scenario.find(SYSTEM) instanceof Mapping own ? own : null;
        Mapping part = (Mapping) at(named, found);
        if (scenario.find("warm-up") == null
                && part.find("warm-up") instanceof Scalar warmUp
                && isTooLong("warm-up", warmUp, scenario)) {
            note(scenario, named, "sets a warm-up of " + warmUp.text() + ", but the run is too short for it");
        }
        List<String> places = part.texts("workload", ZONES);
        if (!places.isEmpty() && system != null) {

            List<String> own = ZonedNodes.zones(system.find(nodesKey(system)));
            if (own.size() > places.size()) {
                scope.problem(
                        ProblemCode.UNKNOWN_ZONE,
                        named,
                        "the servers are in " + own.size() + " zones, but this profile has " + places.size()
                                + ": use fewer zones, or configure 'network' yourself");
                return scenario;
            }
            part = (Mapping) Objects.requireNonNull(renamed(part, places, zoneNames(scenario, named, part, own)));
        }
        return merge(scenario, withKnownOptions(part, system, scenario, named));
    }

    /**
     * Returns the scenario's name for each place of a profile. A place's own name, or its region's, selects that place. Other names get the
     * remaining places in alphabetical order, so the order of the servers never matters.
     */
    private Map<String, String> zoneNames(Mapping scenario, YamlNode named, Mapping profile, List<String> servers) {
        List<String> places = profile.texts("workload", ZONES);
        List<String> regions = profile.find(REGIONS) == null ? places : profile.texts(REGIONS);
        Map<String, String> names = new TreeMap<>();
        if (!defaults.placesZonesByName()) {
            (servers.isEmpty() ? places : servers).forEach(zone -> names.put(places.get(names.size()), zone));
            return names;
        }
        Set<String> zones = new LinkedHashSet<>(servers);
        zones.addAll(ZonedNodes.zones(scenario.find("workload")));
        List<String> others = new ArrayList<>();
        for (String zone : zones) {
            int index = Math.max(places.indexOf(zone), regions.indexOf(zone));
            if (index < 0 || names.putIfAbsent(places.get(index), zone) != null) {
                others.add(zone);
            }
        }
        List<String> free =
                places.stream().filter(place -> !names.containsKey(place)).toList();
        if (Collections.disjoint(others, servers)) {
            // Clients stay in a place without servers, so that topologies are compared under the same load.
            List<String> style = Collections.disjoint(zones, regions) ? places : regions;
            boolean hasTooFewClients =
                    scenario.texts("workload", "clients").stream().anyMatch(n -> n.matches("[12]"));
            if (servers.isEmpty() || !hasTooFewClients) {
                free.forEach(place -> names.put(place, style.get(places.indexOf(place))));
            }
            return names;
        }
        List<String> guesses = new ArrayList<>();
        for (String zone : others.stream().limit(free.size()).sorted().toList()) {
            String place = free.get(guesses.size());
            names.put(place, zone);
            guesses.add(zone + " is its " + regions.get(places.indexOf(place)));
        }
        if (scenario.at("network", "distances") == null) {
            note(scenario, named, "has other zone names, so " + Counted.listed(guesses));
        }
        return names;
    }

    private static void note(Mapping scenario, YamlNode profile, String text) {
        Invocation.note(String.join("", scenario.texts("name")) + ": " + ((Scalar) profile).text() + " " + text);
    }

    private static String nodesKey(Mapping system) {
        return system.find(SERVERS) == null ? NODES : SERVERS;
    }

    private Optional<SystemProvider> provider(@Nullable Mapping system) {
        return system != null && system.find("name") instanceof Scalar name
                ? Optional.ofNullable(Catalog.in(scope).systems().get(name.text()))
                : Optional.empty();
    }

    /** Returns a part with other names of its zones, which stand only in lists; null for the distance of a zone without a name. */
    private static @Nullable YamlNode renamed(YamlNode node, List<String> zones, Map<String, String> names) {
        return switch (node) {
            case Mapping mapping -> {
                List<Entry> entries = new ArrayList<>();
                for (Entry entry : mapping.entries()) {
                    YamlNode value = Objects.requireNonNull(renamed(entry.value(), zones, names));
                    if (entry.key().text().equals(BETWEEN)
                            && ((Sequence) value).items().size() < 2) {
                        yield null;
                    }
                    // A single zone has no distances.
                    if (!(value instanceof Sequence left && left.items().isEmpty())) {
                        entries.add(new Entry(entry.key(), value));
                    }
                }
                yield mapping.mappingHere(entries);
            }
            case Sequence list -> {
                List<YamlNode> items = new ArrayList<>();
                for (YamlNode item : list.items()) {
                    YamlNode other = item instanceof Scalar zone && zones.contains(zone.text())
                            ? Optional.ofNullable(names.get(zone.text()))
                                    .map(item::scalarHere)
                                    .orElse(null)
                            : renamed(item, zones, names);
                    if (other != null) {
                        items.add(other);
                    }
                }
                yield list.listHere(items);
            }
            case Scalar _ -> node;
        };
    }

    /** Returns a part without the options that the scenario's system does not have, and reports them in a note. */
    private Mapping withKnownOptions(Mapping part, @Nullable Mapping system, Mapping scenario, YamlNode named) {
        if (!(part.find(SYSTEM) instanceof Mapping own) || !(own.find(OPTIONS) instanceof Mapping options)) {
            return part;
        }
        Optional<SystemProvider> provider = provider(system).filter(each -> defaults.takesProfileOptions(each.name()));
        List<String> known = provider.map(SystemProvider::options).orElse(List.of()).stream()
                .map(Option::name)
                .toList();
        List<Entry> left = options.entries().stream()
                .filter(entry -> known.contains(entry.key().text()))
                .toList();
        List<String> dropped = options.entries().stream()
                .map(entry -> entry.key().text())
                .filter(name -> !known.contains(name))
                .toList();
        if (provider.isPresent() && !dropped.isEmpty()) {
            note(
                    scenario,
                    named,
                    "sets " + Counted.listed(dropped) + ", which "
                            + provider.get().name() + " does not have");
        }
        return with(part, SYSTEM, with(own, OPTIONS, options.mappingHere(left)));
    }

    /** Returns a mapping with the keys of another one that it does not have. */
    private Mapping merge(Mapping own, Mapping other) {
        Mapping merged = own;
        for (Entry entry : other.entries()) {
            String key = entry.key().text();
            YamlNode value = own.find(key.equals(ZONES) && own.find(ZONE) != null ? ZONE : key);
            if (key.equals(NODES)) {
                merged = with(merged, nodesKey(own), inZones(own, (Mapping) entry.value()));
            } else if (value == null
                    && !List.of(Profile.ABOUT, REGIONS).contains(key)
                    && !isTooLong(key, entry.value(), own)) {
                merged = with(merged, key, entry.value());
            } else if (value instanceof Mapping inner
                    && entry.value() instanceof Mapping more
                    && more.find("distribution") == null) {
                merged = with(merged, key, merge(inner, more));
            }
        }
        return merged;
    }

    /** Returns whether a value is a warm-up that would last as long as the whole run. */
    private static boolean isTooLong(String key, YamlNode value, Mapping scenario) {
        if (!key.equals("warm-up") || !(scenario.find("duration") instanceof Scalar duration)) {
            return false;
        }
        try {
            return Durations.parse(((Scalar) value).text()) >= Durations.parse(duration.text());
        } catch (IllegalArgumentException invalid) {
            return true;
        }
    }

    /** Returns servers that take turns in the zones of a profile, unless the scenario has zones. */
    private YamlNode inZones(Mapping system, Mapping profile) {
        YamlNode nodes = system.find(nodesKey(system));
        if (nodes == null || nodes instanceof Scalar) {
            int usual = provider(system)
                    .map(known -> SystemHooks.of(known).defaultNodes(Options.initial(known.options())))
                    .orElse(5);
            YamlNode count = nodes == null ? profile.scalarHere(Integer.toString(usual)) : nodes;
            return with(profile, "count", count);
        }
        if (!(nodes instanceof Sequence list) || !ZonedNodes.zones(nodes).isEmpty()) {
            return nodes;
        }
        List<String> zones = profile.texts(ZONES);
        List<YamlNode> servers = new ArrayList<>();
        for (YamlNode node : list.items()) {
            YamlNode zone = profile.scalarHere(zones.get(servers.size() % zones.size()));
            Mapping server = node instanceof Mapping known
                    ? known
                    : node.mappingHere(List.of(new Entry(node.scalarHere("name"), node)));
            servers.add(with(server, ZONE, zone));
        }
        return list.listHere(servers);
    }

    private static Mapping with(Mapping mapping, String key, YamlNode value) {
        List<Entry> entries = new ArrayList<>(mapping.entries());
        if (mapping.find(key) == null) {
            entries.add(new Entry(value.scalarHere(key), value));
        }
        entries.replaceAll(entry -> entry.key().text().equals(key) ? new Entry(entry.key(), value) : entry);
        return mapping.mappingHere(entries);
    }

    /** Returns a node at another place. */
    private static YamlNode at(YamlNode place, YamlNode node) {
        return switch (node) {
            case Scalar scalar ->
                new Scalar(scalar.text(), scalar.plain(), place.line(), place.column(), place.length());
            case Sequence list -> {
                List<YamlNode> items =
                        list.items().stream().map(item -> at(place, item)).toList();
                yield place.listHere(items);
            }
            case Mapping mapping -> {
                List<Entry> entries = mapping.entries().stream()
                        .map(entry -> new Entry((Scalar) at(place, entry.key()), at(place, entry.value())))
                        .toList();
                yield place.mappingHere(entries);
            }
        };
    }
}
