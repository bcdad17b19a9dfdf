package dev.orrery.scenarios.assess;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.assess.FailureMode.Evidence;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.node.Roles;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.Rate;
import dev.orrery.sim.workload.shared.Requests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that can happen to any cluster. {@code situations.yaml} explains the placeholders in its name and faults.
 *
 * @param name a sentence that describes it
 * @param faults the value of {@code faults}; empty if only the load changes
 * @param load the factor by which the load grows; 1 if it does not
 * @param peak the time in nanoseconds after which the load is as before; 0 if it stays
 * @param helps values that may help, as for {@code --set}
 */
public record Situation(String name, String faults, int load, long peak, List<String> helps) {
    private static final String FILE = "situations.yaml";
    private static final String ZONE = "$zone";
    private static final String WHILE = "$while";
    private static final String SECOND = "$then";
    private static final String REPLICAS = "$replicas";
    private static final String LOCK_SERVICE = "lock-service";

    /** The roles of the servers that do not lead. */
    private static final List<String> FOLLOWERS = List.of("follower", "copy", "replica");

    /** The keys whose effects would mix with a situation's. */
    private static final List<String> OWN_PLANS = List.of("faults", "nemesis", "heal", "goals", "expect", "scheduler");

    /** Keeps copies of the lists. */
    public Situation {
        helps = List.copyOf(helps);
    }

    /** Returns all situations, in the order of tables. */
    public static List<Situation> all() {
        String text = TextFile.resource(Situation.class, FILE);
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
                keys.texts("helps"));
    }

    /** Returns the baseline without faults, followed by each situation for a cluster; empty if the cluster plans something after the runs end. */
    public static List<FailureMode> modes(Subject cluster, Timing timing, Product product) {
        boolean isReal = cluster.scenario().system().provider() instanceof NativeSystem;
        Optional<Subject> baseline = with(cluster, timing, timing.end(), List.of());
        if (baseline.isEmpty()) {
            return List.of();
        }
        List<FailureMode> modes = new ArrayList<>();
        modes.add(new FailureMode("baseline", baseline.get(), 0, isReal ? Evidence.REAL : Evidence.MODELLED, ""));
        List<String> zones = cluster.scenario().system().nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.zone()))
                .distinct()
                .toList();
        for (Situation situation : all()) {
            for (String zone : situation.name.contains(ZONE) && !zones.isEmpty() ? zones : List.of("")) {
                modes.add(situation.in(cluster, zone, timing, product, isReal));
            }
        }
        return modes;
    }

    private FailureMode in(Subject cluster, String zone, Timing timing, Product product, boolean isReal) {
        SystemSpec system = cluster.scenario().system();
        Optional<String> leader = role(system, Roles.LEADERS);
        String sentence = fill(zone.isEmpty() ? name.replace("zone " + ZONE, "a zone") : name, zone, timing);
        if (leader.isEmpty()) {
            sentence = sentence.replace("the leader loses its majority", "a majority loses power")
                    .replace("the leader", "a server");
        }
        String obstacle = obstacle(cluster.scenario(), zone);
        if (obstacle != null) {
            return FailureMode.skipped(sentence, Evidence.NOT_APPLICABLE, obstacle);
        }
        String unknown = isReal
                ? load > 1 ? "real servers take no virtual time to compute" : null
                : product.doubt(load > 1 ? Product.LOAD : name, Timing.failoverTimeout(cluster.scenario()));
        if (unknown != null) {
            return FailureMode.skipped(sentence, Evidence.CANNOT_SAY, unknown);
        }
        String planned = fill(faults, zone, timing)
                .replace("$leader", leader.map(role -> "{role: " + role + "}").orElse("{mode: one}"))
                .replace(
                        "$servers",
                        "{nodes: "
                                + system.nodes().stream()
                                        .map(SystemSpec.Node::name)
                                        .toList() + "}")
                .replace(REPLICAS, followers(system, system.nodes().size() - 1))
                .replace("$followers", followers(system, (system.serverCount() + 1) / 2))
                .replace("$follower", followers(system, 1));
        long lastStart = faults.contains(SECOND) ? timing.second() : timing.begin();
        Optional<Subject> subject = with(
                cluster,
                timing,
                timing.end() + lastStart - timing.begin(),
                load > 1 ? grown(cluster, timing) : List.of("faults=" + planned));
        if (subject.isEmpty()) {
            return FailureMode.skipped(sentence, Evidence.CANNOT_SAY, "the system does not support it");
        }
        Evidence modelled = product.validated().contains(name)
                        && cluster.scenario().notSimulated().isEmpty()
                ? Evidence.VALIDATED
                : Evidence.MODELLED;
        return new FailureMode(
                sentence,
                subject.get(),
                faults.contains(WHILE) ? lastStart + timing.fault() : 0,
                isReal ? Evidence.REAL : modelled,
                "");
    }

    private static String fill(String text, String zone, Timing timing) {
        return text.replace(ZONE, zone)
                .replace("$begin", Durations.format(timing.begin()))
                .replace(SECOND, Durations.format(timing.second()))
                .replace("$briefly", Durations.format(timing.pause()))
                .replace(WHILE, Durations.format(timing.fault()));
    }

    /** Returns the reason why this situation does not apply to a cluster, or null. */
    private @Nullable String obstacle(Scenario cluster, String zone) {
        SystemSpec system = cluster.system();
        int servers = system.serverCount();
        if (name.contains(ZONE) && zone.isEmpty()) {
            return "the servers have no zones";
        } else if ((faults.contains(LOCK_SERVICE) || faults.contains(REPLICAS))
                && !system.hooks()
                        .fallibleServices(system.nodes().size(), system.options())
                        .contains(LOCK_SERVICE)) {
            return "there is no lock service";
        } else if (servers == 1 && (faults.contains("$follower") || faults.contains("partition"))) {
            return "there is only one server";
        } else if (servers < 3 && faults.contains("minority")) {
            return "there are fewer than three servers";
        } else if (name.contains("follower") && role(system, FOLLOWERS).isEmpty()) {
            return "there are no followers";
        }
        // The number of clients that wait for responses is fixed for the whole run.
        if (load > 1 && cluster.workload().provider() instanceof Requests requests && requests.setsOwnPace()) {
            return "the workload replays a log";
        }
        return peak > 0 && !(cluster.workload().load() instanceof Load.Open) ? "the workload has no rate" : null;
    }

    private static Optional<String> role(SystemSpec system, List<String> roles) {
        return roles.stream().filter(system.provider().roles()::contains).findFirst();
    }

    /** Returns the target for a number of followers. */
    private static String followers(SystemSpec system, int count) {
        if (role(system, Roles.LEADERS).filter("primary"::equals).isPresent()) {
            // The first server starts as the primary, and the second is the synchronous standby, if there is one.
            return "{nodes: "
                    + system.nodes().stream()
                            .skip(1)
                            .limit(count)
                            .map(SystemSpec.Node::name)
                            .toList() + "}";
        }
        return role(system, FOLLOWERS)
                .map(role -> "{role: " + role + ", mode: fixed, value: " + count + "}")
                .orElse("{mode: majority}");
    }

    /** Returns the values for a greater load: a higher rate, or more clients if they wait for answers. */
    private List<String> grown(Subject cluster, Timing timing) {
        Load usual = cluster.scenario().workload().load();
        if (!(usual instanceof Load.Open open)) {
            return List.of("workload.clients=" + (long) load * usual.clients());
        }
        Rate rate = open.stages().get(open.stages().size() - 1).rate();
        Rate more = new Rate(rate.count() * load, rate.per());
        String before = "{rate: " + rate + ", for: " + Durations.format(timing.begin()) + "}, ";
        String later = peak == 0
                ? "{rate: " + more + ", for: 1h}"
                : "{rate: " + more + ", for: " + Durations.format(peak) + "}, {rate: " + rate + ", for: 1h}";
        List<String> values = new ArrayList<>(List.of("workload.stages=[" + before + later + "]"));
        if (YamlReader.parse(cluster.text()).at("workload", "rate") != null) {
            values.add("workload.rate=null");
        }
        return values;
    }

    /** Returns a cluster with some values and without its own plans; empty if a value is invalid. */
    private static Optional<Subject> with(Subject cluster, Timing timing, long end, List<String> values) {
        Mapping keys = (Mapping) YamlReader.parse(cluster.text());
        List<String> all = new ArrayList<>();
        OWN_PLANS.stream()
                .filter(key -> keys.find(key) != null)
                .map(key -> key + "=null")
                .forEach(all::add);
        all.add("warm-up=" + Durations.format(timing.warmUp()));
        all.add("duration=" + Durations.format(end));
        String patience = cluster.scenario().workload().options().texts().get("patience");
        if (patience != null) {
            // A lock is not deadlocked while the fault itself blocks it.
            all.add("workload.options.patience="
                    + Durations.format(Durations.plus(Durations.parse(patience), timing.fault())));
        }
        all.addAll(values);
        return changed(cluster, all);
    }

    /** Returns a cluster with some values, as for {@code --set}; empty if a value is invalid. */
    public static Optional<Subject> changed(Subject cluster, List<String> values) {
        Overrides overrides = new Overrides(values);
        return Optional.of(ScenarioReader.read(
                        cluster.scenario().name(), cluster.text(), overrides, Catalog.onClassPath()))
                .filter(reading -> !reading.has(ProblemCode.CUTS_OFF_NO_NODE))
                .map(ScenarioReader.Reading::scenario)
                .map(scenario -> Subject.of(scenario, cluster.text(), overrides));
    }
}
