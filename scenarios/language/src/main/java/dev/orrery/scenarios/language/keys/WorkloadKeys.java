package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.WorkloadSpec.Keys;
import dev.orrery.scenarios.WorkloadSpec.Keys.Kind;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Alias;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Entries;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.random.KeyDistribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.TimedRequest;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import dev.orrery.sim.workload.shared.Requests;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Keys of the clients' operations: {@code workload: {name: register, clients: 8, rate: 200/s, mix: {read: 60, write: 40}}}.
 */
public final class WorkloadKeys {

    /** The maximum number of requests for all named keys together. */
    private static final long MAX_REQUESTS = 10_000_000_000_000_000L;

    private static final Choice<Kind> KINDS = new Choice<Kind>("distribution")
            .word("uniform", Kind.UNIFORM, "All keys are equally likely.")
            .word("zipfian", Kind.ZIPFIAN, "A few keys are very frequent, and most are rare.")
            .word("latest", Kind.LATEST, "Like zipfian, but the most recently added keys are the most frequent.")
            .word("hotspot", Kind.HOTSPOT, "A hot set of keys gets most of the operations.")
            .alias("zipf", "zipfian");

    private static final Key<Keys, Integer> COUNT = Key.<Keys, Integer>of(
                    "count",
                    Scalars.count(1, KeyDistribution.MAX_RANKED_KEYS),
                    keys -> keys.names().isEmpty() ? keys.count() : null,
                    "The number of keys.")
            .defaultValue("16")
            .examples("1", "100");

    private static final Key<Keys, Kind> DISTRIBUTION = Key.<Keys, Kind>of(
                    "distribution",
                    KINDS,
                    Keys::kind,
                    "The distribution from which keys are chosen. The names" + " follow YCSB.")
            .defaultValue("uniform")
            .examples("zipfian", "latest");

    private static final Key<Keys, Integer> HOT = Key.<Keys, Integer>of(
                    "hot",
                    Scalars.count(1, KeyDistribution.MAX_RANKED_KEYS),
                    Keys::hot,
                    "For hotspot: the number of hot keys, counted from the first.")
            .defaultValue("1")
            .examples("2", "8")
            .exampleSiblings("distribution: hotspot");

    private static final Key<Keys, Probability> HOT_SHARE = Key.<Keys, Probability>of(
                    "hot-share",
                    Scalars.PERCENT,
                    Keys::hotShare,
                    "For hotspot: the percentage of operations on hot" + " keys.")
            .defaultValue("80%")
            .examples("50%", "95%")
            .exampleSiblings("distribution: hotspot");

    private static final Key<Keys, List<String>> NAMES = Key.<Keys, List<String>>of(
                    "names",
                    new ListForm<>("a list of keys", FileForm.STRING, 1, true),
                    keys -> keys.names().isEmpty() ? null : keys.names(),
                    "Explicit key names to use instead of numbers. The register and mv-register workloads send these"
                            + " strings to the system, so the names determine placement on a hash ring. A key file"
                            + " is stored in this form.")
            .defaultDescription("integers starting at 0")
            .examples("[cart, stock]", "[cart, stock, price]");

    private static final Key<Keys, List<Long>> REQUESTS = Key.<Keys, List<Long>>of(
                    "requests",
                    new ListForm<>("a list of integers", Scalars.number(1, MAX_REQUESTS), 1, false),
                    keys -> keys.requests().stream().allMatch(count -> count == 1) ? null : keys.requests(),
                    "The relative number of requests for each of the names.")
            .defaultDescription("all keys are equally popular")
            .examples("[9, 1]", "[1, 9]")
            .exampleSiblings("names: [cart, stock]");

    private static final Shape<Keys> KEYS = Shape.<Keys>of(
                    "keys",
                    "The keys that the operations access. You can write a count alone, such as `keys: 1000`.",
                    "workload: {name: register, keys: {…}}")
            .key(COUNT)
            .key(DISTRIBUTION)
            .key(HOT)
            .key(HOT_SHARE)
            .key(NAMES)
            .key(REQUESTS)
            .atMostOne(List.of(NAMES, COUNT))
            .atMostOne(List.of(NAMES, DISTRIBUTION))
            .shortForm(List.of(COUNT, DISTRIBUTION))
            .rule(WorkloadKeys::checkHotspot)
            .rule(WorkloadKeys::checkRequests)
            .make(WorkloadKeys::keys);

    private static final Key<WorkloadSpec, String> NAME = Key.<WorkloadSpec, String>of(
                    "name",
                    Vocabularies.WORKLOAD,
                    workload -> workload.provider().name(),
                    "The name of the workload. `orrery list workloads` lists the available workloads.")
            .required()
            .examples("register", "register")
            .provides((name, scope) -> {
                scope.provide(Facts.WORKLOAD, Catalog.in(scope).workload(name));
                scope.provide(Facts.CLIENTS, Load.DEFAULT_CLIENTS);
            });

    static final Key<WorkloadSpec, Long> TIMEOUT = Key.<WorkloadSpec, Long>of(
                    "timeout",
                    Scalars.DURATION,
                    WorkloadSpec::timeout,
                    "The time after which a client gives up on an operation.")
            .defaultValue("1s")
            .defaultDescription(
                    "at least 1s, and twice the longest of these: a limit on latency, a timeout of the system"
                            + " or the driver with its retries, and a critical section at its default rate. For a scheduled job, 1s")
            .alwaysWritten()
            .examples("5ms", "2s")
            .exampleSiblings("name: register");

    static final Key<WorkloadSpec, Keys> KEYS_KEY = Key.<WorkloadSpec, Keys>of(
                    "keys",
                    KeyFileKeys.orKeyFile(KEYS),
                    workload -> ignores(workload.provider(), "keys") ? null : workload.keys(),
                    "The keys that the operations access.")
            .defaultValue("{}")
            .examples("{count: 1}", "{count: 100, distribution: zipfian}", "{file: access.log}")
            .exampleSiblings("name: register");

    private static final Key<WorkloadSpec, Map<String, Long>> MIX = Key.<WorkloadSpec, Map<String, Long>>of(
                    "mix",
                    new Entries<>("a mapping of operations to weights", Vocabularies.OPERATION, Scalars.WEIGHT),
                    workload -> workload.mix().equals(workload.provider().mix())
                            ? null
                            : workload.mix().parts(),
                    "The weight of each operation. Omitted operations are not invoked.")
            .defaultDescription("the workload's own mix")
            .examples("{read: 90, write: 10}", "{read: 60, write: 30, cas: 10}")
            .exampleSiblings("name: register");

    private static final Key<WorkloadSpec, Map<String, String>> OPTIONS = Key.<WorkloadSpec, Map<String, String>>of(
                    "options",
                    new OptionsForm(
                            "workload", scope -> scope.known(Facts.WORKLOAD).map(WorkloadProvider::options)),
                    WorkloadKeys::specifiedOptions,
                    "The options of the workload. `orrery list workloads -v` shows them with their defaults.")
            .allowEmpty()
            .defaultValue("{}")
            .examples("{linearizable-steps: 1}", "{linearizable-steps: 1000000}")
            .exampleSiblings("name: register");

    private WorkloadKeys() {}

    /** Returns the form of {@code workload}. */
    public static Shape<WorkloadSpec> shape() {
        Shape<WorkloadSpec> shape = Shape.<WorkloadSpec>of(
                        "workload",
                        "The operations that clients send, and their rate. You can write the name alone, such as"
                                + " `workload: register`.",
                        "workload: {…}")
                .key(NAME)
                .shortForm(List.of(NAME))
                .alias(Alias.of("distribution", "keys", "distribution"));
        LoadKeys.addTo(shape);
        ClientKeys.addTo(shape);
        return shape.key(TIMEOUT)
                .key(KEYS_KEY)
                .key(ArrivalKeys.ARRIVALS)
                .key(MIX)
                .key(OPTIONS)
                .key(DriverKeys.DRIVER)
                .key(PlannedOperationKeys.OPERATIONS)
                .rule(DriverKeys::checkTimes)
                .rule(ArrivalKeys::check)
                .rule(WorkloadKeys::checkMix)
                .rule(WorkloadKeys::checkOptions)
                .rule((values, scope) -> checkEffects(shape.keys(), values, scope))
                .condition(() ->
                        OptionsForm.conditions("name", Catalog.onClassPath().workloads(), WorkloadProvider::options))
                .make((values, scope) -> {
                    List<TimedRequest> arrivals = values.find(ArrivalKeys.ARRIVALS);
                    WorkloadProvider provider =
                            arrivals == null ? Catalog.in(scope).workload(values.get(NAME)) : new Requests(arrivals);
                    Map<String, Long> mix = values.find(MIX);
                    Options options = options(provider, values.get(OPTIONS), scope);
                    WorkloadSpec workload = new WorkloadSpec(
                            provider,
                            LoadKeys.load(
                                    values, provider, WorkloadHooks.of(provider).exclusiveNanos(options)),
                            values.get(LoadKeys.ONLY),
                            timeout(values, WorkloadHooks.of(provider).exclusiveNanos(options)),
                            ignores(provider, "keys") ? Flow.read(KEYS, "{}") : values.get(KEYS_KEY),
                            mix == null ? provider.mix() : new OperationMix(mix),
                            options,
                            ClientKeys.zones(values),
                            values.get(DriverKeys.DRIVER),
                            values.get(PlannedOperationKeys.OPERATIONS));
                    return LoadKeys.withDefaultClients(workload, values);
                });
    }

    /** Returns the timeout. Under the default load, it leaves time to wait for another client's exclusive work. */
    private static long timeout(Values values, long exclusiveNanos) {
        return values.has(TIMEOUT) || !LoadKeys.isDefault(values)
                ? values.get(TIMEOUT)
                : Math.max(values.get(TIMEOUT), Durations.plus(exclusiveNanos, exclusiveNanos));
    }

    private static Options options(WorkloadProvider workload, Map<String, String> chosen, Scope scope) {
        Options options = Options.of(workload.options(), chosen);
        return scope.known(Facts.SYSTEM_OPTIONS)
                .map(system -> WorkloadHooks.of(workload)
                        .fit(options, system, scope.known(Facts.END).orElse(Long.MAX_VALUE)))
                .orElse(options);
    }

    /** Returns the options to write. A value that equals the usual default is kept, because this system may imply another default. */
    private static Map<String, String> specifiedOptions(WorkloadSpec workload) {
        Map<String, String> texts = workload.options().texts();
        workload.provider().options().stream()
                .filter(option -> !workload.options().isChosen(option)
                        || option.ignoredBecauseOf(workload.options()).isPresent())
                .forEach(option -> texts.remove(option.name()));
        return texts;
    }

    /** Returns whether a key under {@code workload} has no effect on a workload. */
    static boolean ignores(WorkloadProvider workload, String key) {
        return WorkloadHooks.of(workload).ignoredKeys().contains(key)
                || switch (key) {
                    case "rate", "think", "stages", "arrival" ->
                        WorkloadHooks.of(workload).setsOwnPace();
                    case "dispatch" -> ignores(workload, "rate");
                    case "mix" -> workload.mix().parts().size() == 1;
                    default -> false;
                };
    }

    private static Keys keys(Values values) {
        List<String> names = values.find(NAMES);
        List<Long> requests = values.find(REQUESTS);
        return names == null
                ? new Keys(values.get(COUNT), values.get(DISTRIBUTION), values.get(HOT), values.get(HOT_SHARE))
                : Keys.named(names, requests == null ? Collections.nCopies(names.size(), 1L) : requests);
    }

    private static void checkRequests(Values values, Scope scope) {
        List<String> names = values.find(NAMES);
        List<Long> requests = values.find(REQUESTS);
        if (requests == null) {
            return;
        }
        if (!values.has(NAMES)) {
            scope.problem(ProblemCode.NEEDS_ANOTHER_KEY, values.keyAt(REQUESTS), "'requests' needs 'names'");
        } else if (names != null && names.size() != requests.size()) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    values.at(REQUESTS),
                    "'requests' must have one number for each of the " + names.size() + " names");
        } else if (requests.stream().reduce(0L, (sum, more) -> Math.min(sum + more, MAX_REQUESTS + 1)) > MAX_REQUESTS) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    values.at(REQUESTS),
                    "the requests must add up to at most " + MAX_REQUESTS);
        }
    }

    private static void checkHotspot(Values values, Scope scope) {
        Kind kind = values.find(DISTRIBUTION);
        for (Key<Keys, ?> key : List.of(HOT, HOT_SHARE)) {
            if (kind != null && kind != Kind.HOTSPOT && values.has(key)) {
                scope.problem(
                        ProblemCode.NEEDS_ANOTHER_KEY,
                        values.keyAt(key),
                        "'" + key + "' has an effect only with the hotspot distribution");
            }
        }
        Integer hot = values.find(HOT);
        Integer count = values.find(COUNT);
        if (hot != null && count != null && hot > count) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    values.at(HOT),
                    "'hot' must be at most " + count + ", the number of keys");
        }
    }

    private static void checkOptions(Values values, Scope scope) {
        WorkloadProvider workload = scope.known(Facts.WORKLOAD).orElse(null);
        Integer clients = scope.known(Facts.CLIENTS).orElse(null);
        Map<String, String> chosen = values.find(OPTIONS);
        if (workload == null || clients == null || chosen == null) {
            return;
        }
        Options options = options(workload, chosen, scope);
        scope.known(Facts.SYSTEM_OPTIONS)
                .map(system -> WorkloadHooks.of(workload).doubt(options, system))
                .ifPresent(doubt ->
                        scope.problem(ProblemCode.ODD_OPTIONS, OptionsForm.place(values.at(OPTIONS), doubt), doubt));
        String objection = workload.validate(clients, options);
        if (objection != null) {
            scope.problem(ProblemCode.WRONG_OPTION, OptionsForm.place(values.at(OPTIONS), objection), objection);
        }
        SystemProvider system = scope.known(Facts.SYSTEM).orElse(null);
        if (system != null
                && SystemHooks.of(system).sendsWholeTransactions()
                && WorkloadHooks.of(workload).isInteractive(options)) {
            scope.problem(
                    ProblemCode.ODD_OPTIONS,
                    values.at(OPTIONS),
                    "the system " + system.name() + " receives each transaction as a single request, so its steps"
                            + " are not spread over time, and it commits even if its client would abort it. To make"
                            + " transactions overlap, use list-append or rw-register without 'pause', with more"
                            + " clients and fewer keys");
        }
    }

    private static void checkEffects(List<Key<WorkloadSpec, ?>> keys, Values values, Scope scope) {
        WorkloadProvider workload = scope.known(Facts.WORKLOAD).orElse(null);
        for (Key<WorkloadSpec, ?> key : keys) {
            if (workload != null && values.has(key) && ignores(workload, key.name())) {
                boolean isPace = List.of(LoadKeys.RATE, LoadKeys.THINK, LoadKeys.STAGES, LoadKeys.ARRIVAL)
                        .contains(key);
                String reason = isPace
                        ? "the options of " + workload.name() + " decide when its clients act"
                        : "the workload " + workload.name() + " does not use it";
                scope.problem(
                        ProblemCode.NEEDS_ANOTHER_KEY,
                        values.keyAt(key),
                        "'" + key + "' has no effect, because " + reason + ": remove '" + key + "'");
            }
        }
    }

    private static void checkMix(Values values, Scope scope) {
        WorkloadProvider workload = scope.known(Facts.WORKLOAD).orElse(null);
        SystemProvider system = scope.known(Facts.SYSTEM).orElse(null);
        Map<String, Long> chosen = values.find(MIX);
        if (chosen != null && chosen.values().stream().allMatch(part -> part == 0)) {
            scope.problem(ProblemCode.NOT_A_NUMBER, values.at(MIX), "'mix' must have a weight greater than 0");
        }
        if (workload == null || system == null || (chosen == null && values.has(MIX))) {
            return;
        }
        Map<String, Long> mix = chosen == null ? workload.mix().parts() : chosen;
        mix.forEach((operation, parts) -> {
            if (parts > 0 && !system.operations().contains(operation)) {
                List<String> others = Catalog.in(scope).workloadsFor(system);
                YamlNode at = values.has(MIX) ? place(values.at(MIX), operation) : values.at(NAME);
                scope.problem(
                        ProblemCode.NOT_SERVED,
                        at,
                        "the system " + system.name() + " does not support the operation '" + operation + "', only "
                                + String.join(", ", system.operations())
                                + (others.isEmpty() ? "" : "; it supports the workloads " + String.join(", ", others))
                                + servedMix(mix, system));
            }
        });
    }

    /** Returns a clause with the mix without the operations that a system does not serve; empty if fewer than two remain. */
    private static String servedMix(Map<String, Long> mix, SystemProvider system) {
        List<String> served = mix.entrySet().stream()
                .filter(part -> part.getValue() > 0 && system.operations().contains(part.getKey()))
                .map(part -> part.getKey() + ": " + part.getValue())
                .toList();
        return served.size() < 2 ? "" : "; to use this workload, write 'mix: {" + String.join(", ", served) + "}'";
    }

    private static YamlNode place(YamlNode mapping, String key) {
        if (mapping instanceof YamlNode.Mapping entries) {
            for (YamlNode.Entry entry : entries.entries()) {
                if (entry.key().text().equals(key)) {
                    return entry.key();
                }
            }
        }
        return mapping;
    }
}
