package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckProvider;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;

/**
 * The systems, workloads and checks that a scenario may name, in alphabetical order: those on the program's class path, and
 * instances that a program adds.
 *
 * <pre>{@code
 * Catalog catalog = Catalog.onClassPath().with(new MySystem());
 * Scenario scenario = ScenarioReader.read("my.yaml", text, Overrides.NONE, catalog).scenario();
 * }</pre>
 */
public final class Catalog {
    private static final Catalog ON_CLASS_PATH = new Catalog();

    private final Map<String, SystemProvider> systems = new TreeMap<>();
    private final Map<String, WorkloadProvider> workloads = new TreeMap<>();
    private final Map<String, StudyProvider> studies = new TreeMap<>();
    private final Map<String, Check> ownChecks = new TreeMap<>();

    private final List<ScenarioKind> kinds = new ArrayList<>();

    private Catalog(Catalog other) {
        systems.putAll(other.systems);
        workloads.putAll(other.workloads);
        studies.putAll(other.studies);
        ownChecks.putAll(other.ownChecks);
        kinds.addAll(other.kinds);
    }

    private Catalog() {
        ServiceLoader.load(SystemProvider.class).forEach(system -> systems.put(system.name(), system));
        ServiceLoader.load(WorkloadProvider.class).forEach(workload -> workloads.put(workload.name(), workload));
        ServiceLoader.load(StudyProvider.class).forEach(study -> {
            studies.put(study.name(), study);
            study.aliases().forEach(alias -> studies.put(alias, study));
        });
        ServiceLoader.load(ScenarioKind.class).forEach(kinds::add);
        for (CheckProvider provider : ServiceLoader.load(CheckProvider.class)) {
            provider.checks().forEach(check -> ownChecks.put(check.name(), check));
        }
    }

    /** Returns the catalog of the class path, which is searched once. */
    public static Catalog onClassPath() {
        return ON_CLASS_PATH;
    }

    /** Returns the catalog of the class path, with the providers that another loader defines. */
    public static Catalog of(ClassLoader loader) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return new Catalog();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns the catalog for the file that is being read. */
    static Catalog in(Scope scope) {
        return scope.known(Facts.CATALOG).orElse(ON_CLASS_PATH);
    }

    /** Returns the catalog of the class path with the system, the workload and the checks of a scenario. */
    public static Catalog of(Scenario scenario) {
        Catalog catalog = ON_CLASS_PATH
                .with(scenario.system().provider())
                .with(scenario.workload().provider());
        Map<String, Check> usual = defaultChecks(
                scenario.system().provider(),
                scenario.system().options(),
                scenario.workload().provider(),
                scenario.workload().options());
        for (Check check : scenario.checks()) {
            catalog = usual.containsKey(check.name()) ? catalog : catalog.with(check);
        }
        return catalog;
    }

    /** Returns the names of the workloads whose usual operations a system serves, and whose checks it can pass. */
    List<String> workloadsFor(SystemProvider system) {
        return workloads.values().stream()
                .filter(workload ->
                        system.operations().containsAll(workload.mix().parts().keySet()))
                .filter(workload -> workload.everyCheck().stream()
                        .allMatch(check -> SystemHooks.of(system).contradiction(check.name()) == null))
                .map(WorkloadProvider::name)
                .toList();
    }

    /** Returns this catalog with another system, in place of one with the same name. */
    public Catalog with(SystemProvider system) {
        Catalog catalog = new Catalog(this);
        catalog.systems.put(system.name(), system);
        return catalog;
    }

    /** Returns this catalog with another workload, in place of one with the same name. */
    public Catalog with(WorkloadProvider workload) {
        Catalog catalog = new Catalog(this);
        catalog.workloads.put(workload.name(), workload);
        return catalog;
    }

    /** Returns this catalog with another check that any scenario may name, in place of one with the same name. */
    public Catalog with(Check check) {
        Catalog catalog = new Catalog(this);
        catalog.ownChecks.put(check.name(), check);
        return catalog;
    }

    /** Returns the kinds of scenarios besides the usual kind, which has a system and a workload. */
    List<ScenarioKind> kinds() {
        return kinds;
    }

    /** Returns the systems. */
    public Map<String, SystemProvider> systems() {
        return Collections.unmodifiableMap(systems);
    }

    /** Returns the system of that name, which must exist. */
    SystemProvider system(String name) {
        return Optional.ofNullable(systems.get(name)).orElseThrow();
    }

    /** Returns the workload of that name, which must exist. */
    WorkloadProvider workload(String name) {
        return Optional.ofNullable(workloads.get(name)).orElseThrow();
    }

    /** Returns the study of that name, which must exist. */
    StudyProvider study(String name) {
        return Optional.ofNullable(studies.get(name)).orElseThrow();
    }

    /** Returns the studies. */
    public Map<String, StudyProvider> studies() {
        return Collections.unmodifiableMap(studies);
    }

    /** Returns the workloads. */
    public Map<String, WorkloadProvider> workloads() {
        return Collections.unmodifiableMap(workloads);
    }

    /** Returns the checks that belong to no system and no workload. */
    public Map<String, Check> ownChecks() {
        return Collections.unmodifiableMap(ownChecks);
    }

    /**
     * Returns the default checks of a scenario: those of its system and of its workload, and for transactions those of the isolation
     * level and whatever else the system promises about them.
     */
    static Map<String, Check> defaultChecks(
            SystemProvider system, Options systemOptions, WorkloadProvider workload, Options workloadOptions) {
        Map<String, Check> checks = new LinkedHashMap<>();
        workload.checks(workloadOptions).forEach(check -> checks.put(check.name(), check));
        List<String> promised = new ArrayList<>(SystemHooks.of(system).transactionChecks(systemOptions));
        String level = SystemHooks.of(system).isolationLevel(systemOptions);
        if (level != null) {
            promised.add(0, level);
        }
        for (String promise : promised) {
            String name = WorkloadHooks.of(workload).isolationCheck(promise);
            Check check = name == null ? null : onClassPath().ownChecks.get(name);
            if (check != null) {
                checks.put(check.name(), check);
            }
        }
        system.checks().forEach(check -> checks.put(check.name(), check));
        return checks;
    }

    /**
     * Returns all checks and their owners, in alphabetical order. A check whose description depends on the workload, such
     * as linearizable, is listed once for each description.
     */
    public List<Origin> checks() {
        Map<String, Origin> checks = new TreeMap<>();
        systems.values().forEach(system -> system.checks().forEach(check -> add(checks, check, system.name())));
        workloads
                .values()
                .forEach(workload -> workload.everyCheck().forEach(check -> add(checks, check, workload.name())));
        ownChecks.values().forEach(check -> add(checks, check, ""));
        return List.copyOf(checks.values());
    }

    private static void add(Map<String, Origin> checks, Check check, String owner) {
        checks.merge(
                check.name() + "\n" + check.description(),
                new Origin(check, owner),
                (one, other) -> new Origin(one.check(), one.owner() + ", " + other.owner()));
    }

    /**
     * A check and its owners.
     *
     * @param owner the systems and workloads that define the check; empty for a check that any scenario may name
     */
    public record Origin(Check check, String owner) {}
}
