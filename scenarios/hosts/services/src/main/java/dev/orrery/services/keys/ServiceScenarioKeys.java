package dev.orrery.services.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Entries;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.scenarios.language.keys.Facts;
import dev.orrery.scenarios.language.keys.FileForm;
import dev.orrery.scenarios.language.keys.Limits;
import dev.orrery.scenarios.language.keys.Scalars;
import dev.orrery.scenarios.language.keys.ScenarioKeys;
import dev.orrery.scenarios.language.keys.SystemKeys;
import dev.orrery.scenarios.language.keys.WorkloadKeys;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.services.ServiceSystem;
import dev.orrery.services.ServiceSystem.TestSpec;
import dev.orrery.sim.fault.ConnectionReset;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.MembershipFault;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.fault.NetworkFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.service.ServiceHost;
import dev.orrery.sim.system.Options;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The top-level keys of a scenario that has services and a test. */
final class ServiceScenarioKeys {
    /** These names mean something else in a log or in a fault. */
    private static final List<String> RESERVED =
            List.of(SystemSpec.TEST_NODE, "fault", "orrery", "localhost", "servers");

    private static final int MAX_NODES = 200;

    /** A scenario must have a workload, although services do not use it. */
    private static final WorkloadSpec UNUSED = Flow.read(WorkloadKeys.shape(), "{name: register, clients: 1}");

    static final Key<Scenario, String> DIRECTORY = Key.<Scenario, String>of(
                    "directory",
                    FileForm.STRING,
                    scenario -> ServiceSystem.of(scenario).directory(),
                    "The project directory, relative to the scenario file. Mounts and SQL scripts are relative to it.")
            .defaultValue(".")
            .examples(".", "..");
    static final Key<Scenario, Map<String, Service>> SERVICES = Key.<Scenario, Map<String, Service>>of(
                    ServiceScenarios.KEY,
                    new Entries<>(
                            "a mapping from names to services",
                            new Vocabulary("service", ProblemCode.NOT_A_NAME, scope -> Optional.empty()),
                            ServiceKeys.SHAPE),
                    scenario -> ServiceSystem.of(scenario).services(),
                    "The programs under test, and their databases.")
            .required()
            .examples("{cache: {redis: []}}", "{db: {postgres: {}}, api: {command: ./api}}")
            .provides(ServiceScenarioKeys::provideNames);
    private static final Key<Scenario, TestSpec> TEST = Key.<Scenario, TestSpec>of(
                    "test",
                    TestKeys.SHAPE,
                    scenario -> ServiceSystem.of(scenario).test(),
                    "The commands whose exit status is the verdict.")
            .required()
            .examples("./test.sh", "{run: ./load.sh, verify: ./check.sh}");
    private static final Key<Scenario, Long> DURATION = Key.<Scenario, Long>of(
                    "duration",
                    Scalars.DURATION,
                    Scenario::duration,
                    "The virtual time after which all faults are healed. Like the times of faults, it counts from the moment when the services are ready.")
            .defaultValue("30s")
            .examples("10s", "2m")
            .provides((duration, scope) -> scope.provide(Facts.END, duration));
    private static final Key<Scenario, List<String>> CHECKS = Key.<Scenario, List<String>>of(
                    "checks",
                    new ListForm<>("a list of checks", levelOr(), 1, true),
                    scenario -> ServiceSystem.of(scenario).levels(),
                    "The consistency levels that the test's history must have, as in `orrery check --level`.")
            .whenOmitted(List.of(), "the default level of the history's model")
            .examples("[linearizable]", "[sequential]")
            .exampleSiblings("test: {run: ./test.sh, history: /data/ops.jsonl}");

    private static final Key<Scenario, String> EXPECT = Key.<Scenario, String>of(
                    "expect",
                    levelOr(RunOutcome.PASS, StandingCheck.TEST.text(), StandingCheck.PROGRAMS_RUN.text()),
                    scenario -> scenario.expectedFailure().orElse(RunOutcome.PASS),
                    "The expected result: pass, or the check that must fail. That is test, programs-run, or a check of the history.")
            .defaultValue("pass")
            .examples("pass", "test");

    static final Shape<Scenario> SHAPE = Shape.<Scenario>of(
                    "services",
                    "A scenario that tests your own programs has services and a test instead of a system and a workload.",
                    "…")
            .key(ScenarioKeys.NAME)
            .key(ScenarioKeys.DESCRIPTION)
            .key(DIRECTORY)
            .key(SERVICES)
            .key(TEST)
            .key(ScenarioKeys.SEED)
            .key(DURATION)
            .key(ScenarioKeys.NETWORK)
            .key(ScenarioKeys.CLOCK)
            .key(ScenarioKeys.DISK)
            .key(ScenarioKeys.FAULTS)
            .key(ScenarioKeys.NEMESIS)
            .key(CHECKS)
            .key(ScenarioKeys.THRESHOLDS)
            .key(EXPECT)
            .rule(ServiceScenarioKeys::checkNeeds)
            .rule((values, scope) -> Limits.atMost(values, scope, DURATION, Scenario.MAX_DURATION))
            .rule(ScenarioKeys::checkDescription)
            .rule(ServiceScenarioKeys::checkServices)
            .rule(ServiceScenarioKeys::checkFaults)
            .make(ServiceScenarioKeys::scenario);

    private ServiceScenarioKeys() {}

    static @Nullable Scenario read(YamlNode.Mapping root, Scope scope) {
        scope.provide(
                ProgramKeys.DIRECTORY,
                root.find(DIRECTORY.name()) instanceof YamlNode.Scalar path
                        ? ProgramKeys.locate(path.text(), path, scope)
                        : ProgramKeys.locate(".", root, scope));
        return SHAPE.read(root, scope);
    }

    private static void provideNames(Map<String, Service> services, Scope scope) {
        // Faults depend only on the services, so any test will do here.
        ServiceSystem system = new ServiceSystem(".", services, Flow.read(TestKeys.SHAPE, "exit"), List.of());
        scope.provide(Facts.SYSTEM, system);
        scope.provide(Facts.SERVERS, system.nodes());
        scope.provide(Facts.SERVICES, List.of(SystemSpec.TEST_NODE));
        scope.provide(Facts.CLIENTS, 0);
        scope.provide(Facts.ZONES, List.of());
    }

    private static Scenario scenario(Values values, Scope scope) {
        ServiceSystem system = new ServiceSystem(
                scope.known(ProgramKeys.DIRECTORY).orElseThrow(),
                inStartingOrder(values.get(SERVICES)),
                values.get(TEST),
                values.get(CHECKS));
        List<SystemSpec.Node> nodes = system.nodes().stream()
                .map(name -> new SystemSpec.Node(name, null))
                .toList();
        List<PlannedFault> faults = values.get(ScenarioKeys.FAULTS);
        return new Scenario(
                values.get(ScenarioKeys.NAME),
                values.get(ScenarioKeys.DESCRIPTION).strip(),
                new SystemSpec(system, nodes, Options.initial(List.of())),
                Optional.ofNullable(values.find(ScenarioKeys.SEED)),
                values.get(DURATION),
                0,
                Schedule.TIME,
                values.get(ScenarioKeys.NETWORK),
                values.get(ScenarioKeys.CLOCK),
                values.get(ScenarioKeys.DISK),
                Optional.empty(),
                UNUSED,
                new FaultPlan(faults, values.get(ScenarioKeys.NEMESIS).orElse(null), null),
                List.of(),
                List.of(),
                List.of(),
                values.get(ScenarioKeys.THRESHOLDS),
                Optional.of(values.get(EXPECT)).filter(check -> !check.equals(RunOutcome.PASS)),
                false,
                List.of(),
                ReleaseDefaults.CURRENT);
    }

    /** Returns the services that can start, each after its dependencies. */
    private static Map<String, Service> inStartingOrder(Map<String, Service> services) {
        Map<String, Service> ordered = new LinkedHashMap<>();
        Set<String> started;
        do {
            started = new TreeSet<>(ordered.keySet());
            for (Map.Entry<String, Service> each : services.entrySet()) {
                if (started.containsAll(ServiceSystem.dependencies(each.getValue(), services))) {
                    ordered.put(each.getKey(), each.getValue());
                }
            }
        } while (ordered.size() > started.size());
        return Collections.unmodifiableMap(ordered);
    }

    private static void checkServices(Values values, Scope scope) {
        Map<String, Service> services = values.find(SERVICES);
        if (services == null || !(values.at(SERVICES) instanceof YamlNode.Mapping places)) {
            return;
        }
        int nodes = services.values().stream().mapToInt(Service::replicas).sum();
        if (nodes == 0 || nodes > MAX_NODES) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    places,
                    "the services must have from 1 to " + MAX_NODES + " nodes, not " + nodes);
            return;
        }
        int earlier = scope.errors();
        places.entries().forEach(entry -> checkNames(entry.key(), services, scope));
        Set<String> waiting = new LinkedHashSet<>(services.keySet());
        waiting.removeAll(inStartingOrder(services).keySet());
        if (scope.errors() == earlier && !waiting.isEmpty()) {
            scope.problem(
                    ProblemCode.EXCLUDE_EACH_OTHER,
                    values.keyAt(SERVICES),
                    String.join(" and ", waiting)
                            + " can never start, because the dependencies form a cycle: change 'depends_on'");
        }
        ServiceSystem.findHost()
                .map(ServiceHost::warning)
                .ifPresent(warning -> scope.problem(ProblemCode.ODD_OPTIONS, values.keyAt(SERVICES), warning));
    }

    private static void checkNames(YamlNode.Scalar key, Map<String, Service> services, Scope scope) {
        String name = Scalars.NAME.read(key, scope);
        if (name == null) {
            return;
        }
        Service service = Objects.requireNonNull(services.get(name));
        if (RESERVED.contains(name) || SystemKeys.isClientName(name)) {
            scope.problem(ProblemCode.NOT_A_NAME, key, "'" + name + "' is a reserved name: rename the service");
        }
        service.nodes(name).stream()
                .filter(node -> !node.equals(name) && services.containsKey(node))
                .forEach(node -> scope.problem(
                        ProblemCode.GIVEN_TWICE,
                        key,
                        "'" + node + "' is both a replica and a service: rename the service"));
        ServiceSystem.dependencies(service, services).stream()
                .filter(other -> !services.containsKey(other))
                .forEach(other -> scope.unknown(ProblemCode.UNKNOWN_NODE, key, "dependency", other, services.keySet()));
    }

    private static void checkFaults(Values values, Scope scope) {
        String membership = "services have no membership to change: use faults of processes, links, disks or clocks";
        Optional<Nemesis> nemesis = values.find(ScenarioKeys.NEMESIS);
        if (nemesis != null && nemesis.isPresent() && nemesis.get().profile() == Nemesis.Profile.MEMBERSHIP) {
            scope.problem(ProblemCode.NEEDS_ANOTHER_KEY, values.at(ScenarioKeys.NEMESIS), membership);
        }
        List<PlannedFault> faults = values.find(ScenarioKeys.FAULTS);
        if (faults == null || !(values.at(ScenarioKeys.FAULTS) instanceof YamlNode.Sequence places)) {
            return;
        }
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i).fault();
            if (fault.action() instanceof MembershipFault) {
                scope.problem(ProblemCode.NEEDS_ANOTHER_KEY, places.items().get(i), membership);
            } else if (fault.target().nodes().contains(SystemSpec.TEST_NODE)
                    && !(fault instanceof NetworkFault
                            || fault.action() instanceof LinkFault
                            || fault.action() instanceof ConnectionReset)) {
                scope.problem(
                        ProblemCode.UNKNOWN_NODE,
                        places.items().get(i),
                        "only network faults can target the test: to inject this fault into a client, run that client as a service");
            }
        }
    }

    private static Vocabulary levelOr(String... words) {
        return new Vocabulary(
                "check",
                ProblemCode.UNKNOWN_CHECK,
                scope -> Optional.of(Stream.concat(
                                Stream.of(words),
                                HistoryChecker.all().stream().flatMap(model -> model.levels().stream()))
                        .distinct()
                        .toList()),
                () -> JsonText.object(
                        "anyOf",
                        Stream.concat(
                                        Stream.of(words).map(word -> JsonText.object("const", word)),
                                        Stream.of(JsonText.object("type", "string")))
                                .toList()));
    }

    private static void checkNeeds(Values values, Scope scope) {
        TestSpec test = values.find(TEST);
        if (test == null || test.history() != null) {
            return;
        }
        String fix = " needs the test's operations: record them in a file, and name it in 'test.history'";
        if (values.has(CHECKS)) {
            scope.problem(ProblemCode.NEEDS_ANOTHER_KEY, values.keyAt(CHECKS), "'checks'" + fix);
        }
        String expected = values.find(EXPECT);
        if (expected != null && !expected.equals(RunOutcome.PASS) && StandingCheck.named(expected) == null) {
            scope.problem(ProblemCode.EXPECT_NO_CHECK, values.at(EXPECT), "'" + expected + "'" + fix);
        }
        Objects.requireNonNullElse(values.find(ScenarioKeys.THRESHOLDS), List.<Threshold>of()).stream()
                .filter(threshold -> threshold.metric().kind().needsRequests())
                .forEach(threshold -> scope.problem(
                        ProblemCode.NEEDS_ANOTHER_KEY,
                        values.at(ScenarioKeys.THRESHOLDS),
                        "'" + threshold.metric().name() + "'" + fix));
    }
}
