package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.ClientZones;
import dev.orrery.scenarios.ClockSpec;
import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.ByKind;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.FinalReads;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The top-level keys of a scenario. */
public final class ScenarioKeys {

    /** The value of {@code expect} for a run without a failure. */
    private static final String PASS = "pass";

    public static final Key<Scenario, String> NAME = Key.<Scenario, String>of(
                    "name",
                    Scalars.NAME,
                    Scenario::name,
                    "The name of the scenario, used in results and for its run" + " directory.")
            .required()
            .examples("raft-leader-isolated", "my-first-scenario");

    public static final Key<Scenario, String> DESCRIPTION = Key.<Scenario, String>of(
                    "description",
                    Scalars.TEXT,
                    Scenario::description,
                    "The purpose of the scenario, in a sentence or two.")
            .whenOmitted("", "none")
            .examples("The leader is partitioned three times.", "\"Power fails: what was not synced is lost.\"");

    private static final Key<Scenario, SystemSpec> SYSTEM = Key.<Scenario, SystemSpec>of(
                    "system", SystemKeys.SHAPE, SystemKeys::written, "The system under test.")
            .required()
            .examples("{name: raft-kv, nodes: 3}", "{name: raft-kv, nodes: 5}")
            .readFirst()
            .provides((system, scope) -> scope.provide(Facts.SYSTEM_OPTIONS, system.options()));

    /** The name of a place, and of a disk. */
    static final Key<Scenario, String> PROFILE = Key.<Scenario, String>of(
                    "profile",
                    new ByKind<>(
                            "a profile name such as aws-three-zones, or a mapping such as {name: lan, disk: hdd}",
                            Profile.PLACE.vocabulary("profile"),
                            WorldKeys.profile(),
                            name -> Profile.PLACE.vocabulary("profile")),
                    scenario -> null,
                    "An environment with measured values for 'network', 'disk' and 'cpu', and matching timeouts."
                            + " Values that you set in the scenario take precedence. Servers and clients without a"
                            + " zone are spread over the environment's zones. `orrery explain aws-three-zones` shows"
                            + " the values and their sources.")
            .defaultDescription("none: times are useful only for comparisons")
            .examples("lan", "aws-three-zones", "{name: lan, disk: hdd}");

    public static final Key<Scenario, Seed> SEED = Key.<Scenario, Seed>of(
                    "seed",
                    Scalars.SEED,
                    scenario -> scenario.seed().orElse(null),
                    "The seed of the run. A seed on the command line overrides it.")
            .defaultDescription("chosen at random for each run, and printed")
            .examples("42", "0x2B")
            .readFirst()
            .provides((seed, scope) -> scope.provide(Facts.SEED, seed));

    private static final Key<Scenario, Long> DURATION = Key.<Scenario, Long>of(
                    "duration",
                    Scalars.DURATION,
                    Scenario::duration,
                    "The virtual time in which requests are measured, at most 720h. The run then continues until these"
                            + " requests have ended, and until its checks can decide.")
            .defaultValue("60s")
            .examples("2s", "3s")
            .readFirst()
            .provides((duration, scope) -> scope.provide(Facts.END, duration));

    private static final Key<Scenario, Long> WARM_UP = Key.<Scenario, Long>of(
                    "warm-up",
                    Scalars.TIME,
                    Scenario::warmUp,
                    "The initial period to exclude from latencies, outages and thresholds, for example while caches"
                            + " fill. Checks apply from the start of the run.")
            .whenOmitted(
                    Scenario.UNTIL_FIRST_SUCCESS,
                    "until the first success, but a limit on unavailable covers that time")
            .examples("100ms", "1s")
            .exampleSiblings("thresholds: {op-latency.max: \"< 9s\"}");

    private static final Key<Scenario, Schedule> SCHEDULER = Key.<Scenario, Schedule>of(
                    "scheduler",
                    SchedulerKeys.FORM,
                    Scenario::schedule,
                    "The order in which events are handled. After the heal, events are always handled in virtual"
                            + " time order.")
            .defaultValue("time")
            .examples("time", "{name: pct, window: 20ms}", "pct");

    public static final Key<Scenario, NetworkConfig> NETWORK = Key.<Scenario, NetworkConfig>of(
                    "network",
                    WorldKeys.network(),
                    Scenario::network,
                    "The behaviour of all links while no fault is active.")
            .defaultValue("{}")
            .allowEmpty()
            .examples("{latency: 500us}", "{latency: {distribution: lognormal, median: 1ms, p99: 8ms}, loss: 0.1%}")
            // Deliveries may name servers that faults add.
            .readLast();

    public static final Key<Scenario, ClockSpec> CLOCK = Key.<Scenario, ClockSpec>of(
                    "clock", WorldKeys.clock(), Scenario::clock, "The initial clock skew and drift.")
            .defaultValue("{}")
            .allowEmpty()
            .examples("{drift: 200ppm}", "{skew: 20ms, drift: 50000ppm}");

    public static final Key<Scenario, DiskConfig> DISK = Key.<Scenario, DiskConfig>of(
                    "disk", WorldKeys.disk(), Scenario::disk, "The latency and capacity of all disks.")
            .defaultValue("{}")
            .allowEmpty()
            .examples("{sync: 2ms}", "{write: 100us, sync: 5ms}");

    private static final Key<Scenario, CpuConfig> CPU = Key.<Scenario, CpuConfig>of(
                    "cpu",
                    CpuKeys.shape(),
                    scenario -> scenario.cpu().orElse(null),
                    "The CPU capacity of each server. Without this key, processing a message takes no time, so a"
                            + " busy server is as fast as an idle one.")
            .defaultDescription("unlimited CPU")
            .examples("{service-time: 1ms}", "{cores: 4, service-time: 200us, per-kilobyte: 10us, queue: 1000}")
            .readFirst()
            .provides((cpu, scope) -> scope.provide(Facts.CPU, cpu));

    private static final Key<Scenario, WorkloadSpec> WORKLOAD = Key.<Scenario, WorkloadSpec>of(
                    "workload",
                    WorkloadKeys.shape(),
                    Scenario::workload,
                    "The operations that clients send, and their rate.")
            .required()
            .examples("{name: register, clients: 2}", "{name: register, clients: 8, rate: 200/s}")
            .readFirst()
            .provides(ScenarioKeys::provideChecks);

    public static final Key<Scenario, List<PlannedFault>> FAULTS = Key.<Scenario, List<PlannedFault>>of(
                    "faults",
                    FaultKeys.LIST,
                    scenario -> scenario.faults().faults(),
                    "The planned faults. Each entry has a key for the fault type, and a start time.")
            .whenOmitted(List.of(), "no planned faults")
            .allowEmpty()
            .examples(
                    "[{partition: {target: {nodes: [n1]}}, at: 1s, for: 1s}]",
                    "[{pause: {target: {role: leader}}, every: 900ms, for: 300ms}]");

    public static final Key<Scenario, Optional<Nemesis>> NEMESIS = Key.<Scenario, Optional<Nemesis>>of(
                    "nemesis",
                    NemesisKeys.FORM,
                    scenario -> Optional.ofNullable(scenario.faults().nemesis()),
                    "A generator of random faults, in addition to the planned faults.")
            .defaultValue("off")
            .examples("partitions", "{profile: crashes, intensity: 60%}");

    private static final Key<Scenario, Heal> HEAL = Key.<Scenario, Heal>of(
                    "heal",
                    HealKeys.SHAPE,
                    scenario -> scenario.faults().heal(),
                    "The end of the faults. The system must then make progress.")
            .defaultDescription(
                    "faults last until the end of the run, or until the load ends if clients make final" + " reads")
            .examples("{at: 1500ms, converge-within: 1s}", "{at: 2s, core: [n1, n2], converge-within: 1s}")
            .exampleSiblings("faults: [{partition: {target: {nodes: [n1]}}, at: 500ms}]")
            .readFirst()
            .provides((heal, scope) -> scope.provide(Facts.HEAL, heal));

    private static final Key<Scenario, List<String>> CHECKS = Key.<Scenario, List<String>>of(
                    "checks",
                    new ListForm<>("a list of checks", new CheckForm(), 1, true),
                    ScenarioKeys::chosenChecks,
                    "The properties to check, named as in the literature. `orrery list checks` lists them.")
            .defaultDescription("all checks of the system and the workload")
            .examples("[linearizable]", "[election-safety]");

    private static final Key<Scenario, List<String>> GOALS = Key.<Scenario, List<String>>of(
                    "goals",
                    new ListForm<>("a list of events", Vocabularies.EVENT, 0, true),
                    Scenario::goals,
                    "System events that must occur in at least one run of a sweep. Use goals to confirm that the"
                            + " scenario reaches the states that it is meant to test.")
            .whenOmitted(List.of(), "none")
            .allowEmpty()
            .examples("[leader-elected]", "[leader-elected, election-started]");

    public static final Key<Scenario, List<Threshold>> THRESHOLDS = Key.<Scenario, List<Threshold>>of(
                    "thresholds",
                    new ThresholdsForm(),
                    Scenario::thresholds,
                    "Limits on metrics that a run must meet in addition to its checks. `orrery list metrics`"
                            + " defines them. You can also limit the count of an event, such as leader-changed.")
            .whenOmitted(List.of(), "none")
            .allowEmpty()
            .examples("{op-latency.p99: \"< 500ms\"}", "{unavailable: \"< 8s\", throughput: \"> 20/s\"}");

    private static final Key<Scenario, String> EXPECT = Key.<Scenario, String>of(
                    "expect",
                    new TextForm<>(
                            "pass or a check name",
                            ProblemCode.EXPECT_NO_CHECK,
                            text -> text,
                            text -> text,
                            JsonText.object("type", "string")),
                    scenario -> scenario.expectedFailure().orElse(PASS),
                    "The expected result: pass, or the name of the check that must fail. Specify a check to keep a"
                            + " known bug as a regression test.")
            .defaultValue("pass")
            .examples("pass", "linearizable");

    private static final Key<Scenario, Boolean> HUNT = Key.<Scenario, Boolean>of(
                    "hunt",
                    Scalars.FLAG,
                    Scenario::hunt,
                    "Whether each run derives a random variation of the scenario from its seed. This varies the"
                            + " faults, the load, the network, and any options that the scenario does not set."
                            + " Seed 0 and every 20th seed run as written, and only they judge the thresholds.")
            .defaultValue("false")
            .examples("true", "false");

    private static final Key<Scenario, List<String>> NOT_SIMULATED = Key.<Scenario, List<String>>of(
                    "not-simulated",
                    new ListForm<>("a list of strings", Scalars.TEXT, 0, false),
                    Scenario::notSimulated,
                    "The settings of your real system that the model omits. With any of them, a run can fail but cannot"
                            + " pass. `--config` fills in this list.")
            .whenOmitted(List.of(), "none")
            .allowEmpty()
            .examples("[forceSync is off]", "[n3 is an arbiter]");

    /** The form of a scenario: the root of the table of keys. */
    public static final Shape<Scenario> SHAPE = Shape.<Scenario>of(
                    "scenario",
                    "A scenario describes a system, a workload, faults, and the properties that must" + " hold.",
                    "…")
            .key(NAME)
            .key(DESCRIPTION)
            .key(SYSTEM)
            .key(PROFILE)
            .key(SEED)
            .key(DURATION)
            .key(WARM_UP)
            .key(SCHEDULER)
            .key(NETWORK)
            .key(CLOCK)
            .key(DISK)
            .key(CPU)
            .key(WORKLOAD)
            .key(FAULTS)
            .key(NEMESIS)
            .key(HEAL)
            .key(CHECKS)
            .key(GOALS)
            .key(THRESHOLDS)
            .key(EXPECT)
            .key(HUNT)
            .key(NOT_SIMULATED)
            .rule((values, scope) -> Limits.atMost(values, scope, DURATION, Scenario.MAX_DURATION))
            .rule((values, scope) -> {
                Long warmUp = values.find(WARM_UP);
                Long duration = values.find(DURATION);
                if (warmUp != null && duration != null && warmUp >= duration) {
                    scope.problem(
                            ProblemCode.TOO_LATE,
                            values.at(WARM_UP),
                            "'warm-up' is " + Durations.format(warmUp)
                                    + ", but must be shorter than the run, which lasts " + Durations.format(duration));
                }
            })
            .rule(ScenarioKeys::checkClientZones)
            .rule(ScenarioKeys::checkDistances)
            .rule(ScenarioKeys::checkCores)
            .rule(ScenarioKeys::checkDescription)
            .rule(ScenarioKeys::checkExpectation)
            .rule(ScenarioKeys::checkThatSomethingIsChecked)
            .rule(ScenarioKeys::checkFaultsEnd)
            .rule(ScenarioKeys::checkFinalReads)
            .rule(ScenarioKeys::checkClocks)
            .rule(ScenarioKeys::checkThatSystemFits)
            .rule(ScenarioKeys::checkNeeds)
            .rule(ScenarioKeys::checkWarmUp)
            .rule((values, scope) -> HealKeys.checkServers(values.at(HEAL), scope))
            .make(ScenarioKeys::scenario);

    private ScenarioKeys() {}

    private static Scenario scenario(Values values, Scope scope) {
        List<PlannedFault> faults = values.get(FAULTS);
        String expect = values.get(EXPECT);
        Optional<Nemesis> nemesis = values.get(NEMESIS);
        WorkloadSpec workload = workload(values);
        Heal heal = values.find(HEAL);
        FinalReads last = finalReads(values);
        if (heal == null && last != null && (nemesis.isPresent() || !faults.isEmpty())) {
            heal = new Heal(last.loadUntil(), Heal.ALL, HealKeys.CONVERGE_NANOS);
        }
        if (heal != null && !HealKeys.hasLimit(values.at(HEAL))) {
            heal = new Heal(heal.at(), heal.core(), DefaultWaits.convergeWithin(values.get(SYSTEM), workload));
        }
        return new Scenario(
                values.get(NAME),
                values.get(DESCRIPTION).strip(),
                values.get(SYSTEM),
                Optional.ofNullable(values.find(SEED)),
                values.get(DURATION),
                values.get(WARM_UP),
                values.get(SCHEDULER),
                values.get(NETWORK),
                values.get(CLOCK),
                values.get(DISK),
                Optional.ofNullable(values.find(CPU)),
                workload,
                new FaultPlan(faults, nemesis.orElse(null), heal),
                checks(values.get(SYSTEM), values.get(WORKLOAD), values.find(CHECKS), Catalog.in(scope)),
                Objects.requireNonNullElse(values.find(CHECKS), List.of()),
                values.get(GOALS),
                values.get(THRESHOLDS),
                expect.equals(PASS) ? Optional.empty() : Optional.of(expect),
                values.get(HUNT),
                values.get(NOT_SIMULATED),
                ReleaseDefaults.CURRENT);
    }

    /** Returns the workload. Only the whole scenario determines its default timeout. */
    private static WorkloadSpec workload(Values values) {
        WorkloadSpec workload = values.get(WORKLOAD);
        return values.at(WORKLOAD).at(WorkloadKeys.TIMEOUT.name()) != null
                        || workload.hooks().needsFixedTimeout()
                ? workload
                : workload.withTimeout(DefaultWaits.timeout(
                        values.get(SYSTEM), workload, values.get(THRESHOLDS), values.get(DURATION)));
    }

    private static List<Check> checks(
            SystemSpec system, WorkloadSpec workload, @Nullable List<String> chosen, Catalog catalog) {
        Map<String, Check> usual =
                Catalog.defaultChecks(system.provider(), system.options(), workload.provider(), workload.options());
        if (chosen == null) {
            return List.copyOf(usual.values());
        }
        Map<String, Check> all = new LinkedHashMap<>(catalog.ownChecks());
        all.putAll(usual);
        // Standing checks always run, so they are not listed here.
        return chosen.stream()
                .filter(name -> StandingCheck.named(name) == null)
                .map(all::get)
                .toList();
    }

    private static @Nullable List<String> chosenChecks(Scenario scenario) {
        List<String> names = scenario.checks().stream().map(Check::name).toList();
        Map<String, Check> usual = Catalog.defaultChecks(
                scenario.system().provider(),
                scenario.system().options(),
                scenario.workload().provider(),
                scenario.workload().options());
        if (scenario.listedChecks().isEmpty() && names.equals(List.copyOf(usual.keySet()))) {
            return null;
        }
        StandingCheck standing =
                scenario.faults().heal() == null ? StandingCheck.NO_EXCEPTION : StandingCheck.AVAILABILITY;
        return names.isEmpty() ? List.of(standing.text()) : names;
    }

    /** Makes the checks of the system and the workload known to keys that are read later. */
    private static void provideChecks(WorkloadSpec workload, Scope scope) {
        scope.known(Facts.SYSTEM).ifPresent(system -> {
            Options options = scope.known(Facts.SYSTEM_OPTIONS).orElseGet(() -> Options.initial(system.options()));
            Map<String, Check> usual = Catalog.defaultChecks(system, options, workload.provider(), workload.options());
            Set<String> names = new LinkedHashSet<>(usual.keySet());
            names.addAll(Catalog.in(scope).ownChecks().keySet());
            scope.provide(Facts.DEFAULT_CHECKS, usual.keySet());
            scope.provide(Facts.CHECKS, names);
        });
    }

    private static void checkClientZones(Values values, Scope scope) {
        WorkloadSpec workload = values.find(WORKLOAD);
        SystemSpec system = values.find(SYSTEM);
        NetworkConfig network = values.find(NETWORK);
        List<PlannedFault> faults = values.find(FAULTS);
        if (workload != null && system != null && network != null && faults != null) {
            ClientKeys.checkZones(workload, ClientZones.used(system, network, faults), values.at(WORKLOAD), scope);
        }
    }

    private static void checkDistances(Values values, Scope scope) {
        WorkloadSpec workload = values.find(WORKLOAD);
        SystemSpec system = values.find(SYSTEM);
        NetworkConfig network = values.find(NETWORK);
        YamlNode distances = values.at(NETWORK).at("distances");
        if (workload != null && system != null && network != null && distances != null) {
            ZoneLinks.check(system, workload, network, distances, scope);
        }
    }

    private static void checkCores(Values values, Scope scope) {
        SystemSpec system = values.find(SYSTEM);
        if (system != null && !values.has(CPU) && system.nodes().stream().anyMatch(node -> node.cores() > 0)) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.at(SYSTEM),
                    "a server's 'cores' has no effect without 'cpu', because CPU is then unlimited: add 'cpu: {}'");
        }
    }

    public static void checkDescription(Values values, Scope scope) {
        if (values.at(DESCRIPTION) instanceof YamlNode.Scalar text && text.cut()) {
            scope.problem(
                    ProblemCode.CUT_TEXT,
                    text,
                    "the description ends here, because # starts a comment: put the string in quotes");
        }
    }

    private static void checkExpectation(Values values, Scope scope) {
        String expected = values.find(EXPECT);
        List<String> chosen = values.find(CHECKS);
        if (expected == null || expected.equals(PASS) || (chosen == null && values.has(CHECKS))) {
            return;
        }
        scope.known(Facts.DEFAULT_CHECKS).ifPresent(usual -> {
            Set<String> names = new LinkedHashSet<>(chosen == null ? usual : chosen);
            if (values.has(HEAL)) {
                names.add(StandingCheck.AVAILABILITY.text());
                names.add(StandingCheck.CONVERGENCE.text());
            }
            names.add(StandingCheck.NO_EXCEPTION.text());
            if (!names.contains(expected)
                    && scope.known(Facts.CHECKS)
                            .filter(checks -> checks.contains(expected))
                            .isPresent()) {
                scope.problem(
                        ProblemCode.EXPECT_NO_CHECK,
                        values.at(EXPECT),
                        "'" + expected + "' is not among this scenario's 'checks': add it there");
            } else if (!names.contains(expected)) {
                names.add(PASS);
                scope.unknown(ProblemCode.EXPECT_NO_CHECK, values.at(EXPECT), "expectation", expected, names);
            }
        });
    }

    private static void checkThatSomethingIsChecked(Values values, Scope scope) {
        boolean nothing = !values.has(CHECKS)
                && !values.has(HEAL)
                && scope.known(Facts.DEFAULT_CHECKS)
                        .filter(usual -> usual.isEmpty())
                        .isPresent();
        if (nothing) {
            scope.problem(
                    ProblemCode.NOTHING_CHECKED,
                    values.keyAt(SYSTEM),
                    "neither the system nor the workload has a check, and the scenario lists none");
        }
    }

    private static void checkClocks(Values values, Scope scope) {
        SystemSpec system = values.find(SYSTEM);
        if (system == null) {
            return;
        }
        ClockErrors errors = new ClockErrors(system, scope);
        ClockSpec clock = values.find(CLOCK);
        Long duration = values.find(DURATION);
        if (clock != null && duration != null && values.has(CLOCK)) {
            errors.check(clock, duration, values.at(CLOCK));
        }
        List<PlannedFault> faults = values.find(FAULTS);
        if (faults != null && values.at(FAULTS) instanceof YamlNode.Sequence places) {
            errors.check(faults, places);
        }
        Optional<Nemesis> nemesis = values.find(NEMESIS);
        if (nemesis != null) {
            nemesis.ifPresent(random -> errors.check(random, values.at(NEMESIS)));
        }
    }

    private static void checkThatSystemFits(Values values, Scope scope) {
        SystemSpec system = values.find(SYSTEM);
        if (system == null) {
            return;
        }
        UnfitSystem unfit = new UnfitSystem(system, scope);
        WorkloadSpec workload = values.find(WORKLOAD);
        if (workload != null) {
            unfit.checkZones(workload.zones().names(), values.keyAt(SYSTEM));
        }
        List<String> chosen = values.find(CHECKS);
        if (chosen != null) {
            unfit.checkGuarantees(chosen, values.at(CHECKS));
        } else if (!values.has(CHECKS)) {
            scope.known(Facts.DEFAULT_CHECKS).ifPresent(usual -> unfit.checkGuarantees(usual, values.keyAt(WORKLOAD)));
        }
        List<PlannedFault> faults = values.find(FAULTS);
        if (faults != null && values.at(FAULTS) instanceof YamlNode.Sequence places) {
            unfit.checkSupport(faults, places);
            if (PASS.equals(values.find(EXPECT))) {
                unfit.checkWipes(faults, places);
            }
        }
    }

    private static void checkNeeds(Values values, Scope scope) {
        SystemSpec system = values.find(SYSTEM);
        WorkloadSpec workload = values.find(WORKLOAD);
        if (system == null || workload == null) {
            return;
        }
        Needs needs = new Needs(system, workload, scope);
        List<String> chosen = values.find(CHECKS);
        if (chosen != null && values.at(CHECKS) instanceof YamlNode.Sequence places) {
            needs.checkChecks(checks(system, workload, chosen, Catalog.in(scope)), places);
        }
        if (values.has(THRESHOLDS) && values.at(THRESHOLDS) instanceof YamlNode.Mapping thresholds) {
            needs.checkThresholds(thresholds);
        }
    }

    /** Warns about the first listed fault that starts before the measurements do. */
    private static void checkWarmUp(Values values, Scope scope) {
        Long warmUp = values.find(WARM_UP);
        List<PlannedFault> faults = values.find(FAULTS);
        if (warmUp == null
                || warmUp <= 0
                || faults == null
                || !(values.at(FAULTS) instanceof YamlNode.Sequence places)) {
            return;
        }
        // A profile's key and value both have the position of the profile's name.
        boolean isImplied = values.keyAt(WARM_UP).column() == values.at(WARM_UP).column();
        for (int i = 0; i < faults.size(); i++) {
            long start = switch (faults.get(i).timing()) {
                case Timing.At at -> at.time();
                case Timing.Every every -> every.first();
                case Timing.When _ -> warmUp;
            };
            DurationRange length = faults.get(i).length();
            boolean isInitialCondition =
                    start == 0 && faults.get(i).fault().lasts() && (length == null || length.min() > warmUp);
            if (start < warmUp && !isInitialCondition) {
                scope.problem(
                        ProblemCode.FAULT_IN_WARM_UP,
                        places.items().get(i),
                        "this fault starts at " + Durations.format(start) + ", but measurements exclude the warm-up of "
                                + Durations.format(warmUp) + (isImplied ? " that 'like' or 'profile' implies" : "")
                                + ": start it later, or set a shorter 'warm-up'");
                return;
            }
        }
    }

    /** Returns the end of the load and the faults, if clients read once more after them; otherwise null. */
    private static @Nullable FinalReads finalReads(Values values) {
        WorkloadSpec workload = values.find(WORKLOAD);
        Long duration = values.find(DURATION);
        return workload == null || duration == null
                ? null
                : workload.workload(duration).finalReads();
    }

    /** A read that a fault makes incomplete would look like a loss of data. */
    private static void checkFinalReads(Values values, Scope scope) {
        FinalReads last = finalReads(values);
        List<PlannedFault> faults = values.find(FAULTS);
        if (last == null) {
            return;
        }
        Heal heal = values.find(HEAL);
        boolean isHealed =
                heal == null || (heal.at() <= last.loadUntil() && heal.core().equals(Heal.ALL));
        boolean isTooLate = heal == null
                && faults != null
                && faults.stream()
                        .anyMatch(fault -> fault.timing() instanceof Timing.At at && at.time() > last.loadUntil());
        if (!isHealed || isTooLate) {
            scope.problem(
                    ProblemCode.TOO_LATE,
                    values.at(isHealed ? FAULTS : HEAL),
                    "clients make their final reads at " + Durations.brief(last.at())
                            + ", and all servers must be healthy from " + Durations.brief(last.loadUntil())
                            + " onwards: end the faults on all servers by then");
        }
    }

    /** Warns of faults without an end in a run that does not heal. */
    private static void checkFaultsEnd(Values values, Scope scope) {
        List<PlannedFault> faults = values.find(FAULTS);
        if (values.has(HEAL) || faults == null || !(values.at(FAULTS) instanceof YamlNode.Sequence places)) {
            return;
        }
        for (int i = 0; i < faults.size(); i++) {
            if (FaultKeys.isEndless(faults.get(i))) {
                scope.problem(
                        ProblemCode.LASTS_TO_THE_END,
                        places.items().get(i),
                        "the fault '" + faults.get(i).fault().kind() + "' has no 'for', and the scenario has no heal");
            }
        }
    }
}
