package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.compare.Variant;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.Rate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that can happen to a cluster.
 *
 * @param name a sentence that says it, with {@code $zone} if it concerns each zone
 * @param faults the value of {@code faults}, with {@code $begin} for the time and {@code $leader} for the target; empty if only the load changes
 * @param load the factor by which the load grows; 1 if it does not
 * @param peak the time in nanoseconds after which the load is as before; 0 if it stays
 * @param helps values that may help, as for {@code --set}
 */
public record Situation(String name, String faults, int load, long peak, List<String> helps) {
    private static final String FILE = "situations.yaml";
    private static final String BEGIN = "$begin";
    private static final String ZONE = "$zone";
    private static final String LEADER = "$leader";
    private static final String WHILE = "$while";

    /** The roles of the server whose loss clients notice most. */
    private static final List<String> LEADERS = List.of("leader", "primary");

    /** The time from the end of the warm-up to the situation, in nanoseconds. */
    private static final long BEFORE = 5_000_000_000L;

    /** The least time from the situation to the end. */
    private static final long AFTER = 25_000_000_000L;

    /** The same as a multiple of the warm-up, since who is slow to begin is slow to recover. */
    private static final int WARM_UPS = 6;

    /** The warm-up of a scenario that has none: after it, most systems have a leader. */
    private static final long WARM_UP = 3_000_000_000L;

    /** The keys whose effects would mix with those of a situation. */
    private static final List<String> OWN_PLANS = List.of("faults", "nemesis", "heal", "goals", "expect", "scheduler");

    /** Keeps copies of the lists. */
    public Situation {
        helps = List.copyOf(helps);
    }

    /** Returns all situations, in the order of tables. */
    public static List<Situation> all() {
        String text = YamlReader.resource(Situation.class, FILE);
        return ((Mapping) YamlReader.parse(text))
                .entries().stream().map(Situation::of).toList();
    }

    private static Situation of(Entry entry) {
        Mapping keys = (Mapping) entry.value();
        return new Situation(
                entry.key().text(),
                keys.find("faults") instanceof Scalar faults ? faults.text() : "",
                keys.find("load") instanceof Scalar factor ? Integer.parseInt(factor.text()) : 1,
                keys.find("for") instanceof Scalar peak ? Durations.parse(peak.text()) : 0,
                texts(keys.find("helps")));
    }

    static List<String> texts(@Nullable YamlNode list) {
        return list instanceof Sequence items
                ? items.items().stream().map(item -> ((Scalar) item).text()).toList()
                : List.of();
    }

    /** Returns a cluster to which nothing happens, for as long as the situations last; empty if it plans something for later. */
    public static Optional<Variant> usual(Subject cluster) {
        return with("baseline", cluster, List.of());
    }

    /** Returns a cluster in this situation, once for each zone if it concerns zones; nothing if its system cannot get there. */
    public List<Variant> of(Subject cluster) {
        Stream<String> zones = cluster.scenario().system().nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.zone()))
                .distinct();
        return (name.contains(ZONE) ? zones : Stream.of(""))
                .flatMap(zone -> in(cluster, zone).stream())
                .toList();
    }

    private Optional<Variant> in(Subject cluster, String zone) {
        String sentence = name.replace(ZONE, zone);
        if (load > 1) {
            // Clients that wait for answers are always as many, so they cannot do more for a time.
            boolean canGrow = peak == 0 || cluster.scenario().workload().load() instanceof Load.Open;
            return canGrow ? with(sentence, cluster, grown(cluster)) : Optional.empty();
        }
        String begin = Durations.format(begin(cluster));
        List<String> roles = cluster.scenario().system().provider().roles();
        Optional<String> leader = LEADERS.stream().filter(roles::contains).findFirst();
        String target = leader.map(role -> "{role: " + role + "}").orElse("{mode: one}");
        String planned = faults.replace(ZONE, zone)
                .replace(BEGIN, begin)
                .replace(WHILE, Durations.format(faultNanos(cluster)))
                .replace(LEADER, target);
        return with(
                leader.isEmpty() ? sentence.replace("the leader", "a server") : sentence,
                cluster,
                List.of("faults=" + planned));
    }

    private static long warmUp(Subject cluster) {
        long own = cluster.scenario().warmUp();
        return own == 0 ? WARM_UP : own;
    }

    private static long begin(Subject cluster) {
        return warmUp(cluster) + BEFORE;
    }

    private static long after(Subject cluster) {
        return Math.max(AFTER, WARM_UPS * warmUp(cluster));
    }

    /** Returns the time for which a fault lasts, in nanoseconds. */
    public static long faultNanos(Subject cluster) {
        return after(cluster) * 2 / 5;
    }

    /** Returns the values for a greater load: a higher rate, or more clients if they wait for answers. */
    private List<String> grown(Subject cluster) {
        Load usual = cluster.scenario().workload().load();
        if (!(usual instanceof Load.Open open)) {
            return List.of("workload.clients=" + (long) load * usual.clients());
        }
        Rate rate = open.stages().get(open.stages().size() - 1).rate();
        Rate more = new Rate(rate.count() * load, rate.per());
        String before = "{rate: " + rate + ", for: " + Durations.format(begin(cluster)) + "}, ";
        String later = peak == 0
                ? "{rate: " + more + ", for: 1h}"
                : "{rate: " + more + ", for: " + Durations.format(peak) + "}, {rate: " + rate + ", for: 1h}";
        List<String> values = new ArrayList<>(List.of("workload.stages=[" + before + later + "]"));
        if (((Mapping) YamlReader.parse(cluster.text())).find("workload") instanceof Mapping keys
                && keys.find("rate") != null) {
            values.add("workload.rate=null");
        }
        return values;
    }

    /** Returns a cluster with some values and without plans of its own; empty if one of the values is invalid. */
    static Optional<Variant> with(String name, Subject cluster, List<String> values) {
        Mapping keys = (Mapping) YamlReader.parse(cluster.text());
        List<String> all = new ArrayList<>();
        OWN_PLANS.stream()
                .filter(key -> keys.find(key) != null)
                .map(key -> key + "=null")
                .forEach(all::add);
        all.add("warm-up=" + Durations.format(warmUp(cluster)));
        all.add("duration=" + Durations.format(begin(cluster) + after(cluster)));
        all.addAll(values);
        return changed(name, cluster, all);
    }

    /** Returns a cluster with some values; empty if one of them is invalid. */
    public static Optional<Variant> changed(String name, Subject cluster, List<String> values) {
        Overrides overrides = new Overrides(values);
        Scenario scenario = ScenarioReader.read(name, cluster.text(), overrides, Catalog.onClassPath())
                .scenario();
        return scenario == null
                ? Optional.empty()
                : Optional.of(new Variant(name, Subject.of(scenario, cluster.text(), overrides)));
    }
}
