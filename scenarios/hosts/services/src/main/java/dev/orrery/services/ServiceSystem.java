package dev.orrery.services;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Secrets;
import dev.orrery.scenarios.result.RunResult.SystemFacts;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.service.ServiceHost;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Linux;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SetupException;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The system of a scenario with {@code services} and a {@code test}. It has no built-in clients, so the scenario's workload is not used.
 *
 * @param directory the project directory, against which mounts and scripts are resolved
 * @param services the services by name, each after those that it depends on
 * @param levels the checks of the test's history; empty for the default of its model
 */
public record ServiceSystem(String directory, Map<String, Service> services, TestSpec test, List<String> levels)
        implements SystemProvider, SystemHooks {
    /** The name of this system in results. */
    public static final String NAME = SystemFacts.TESTED_BY_COMMANDS;

    /**
     * The commands whose exit status is the verdict.
     *
     * @param run runs during the faults
     * @param verify runs after the faults
     * @param timeout the virtual nanoseconds for each wait: for the services, for {@code run} after the faults, and for {@code verify}
     * @param history the file in which the commands record their operations, or {@link #OUTPUT}
     * @param model the model of that history; null to detect it
     * @param reachesAllSides whether a partition that does not name the test leaves its links intact
     */
    public record TestSpec(
            @Nullable String run,
            @Nullable String verify,
            Service.Inputs inputs,
            long timeout,
            @Nullable String history,
            @Nullable String model,
            boolean reachesAllSides) {
        /** The value of {@code history} for events in the output of all programs. */
        public static final String OUTPUT = "output";
    }

    /** Collects the values that no output may show. Any program can learn and print the values of another. */
    Secrets secrets() {
        Secrets secrets = new Secrets(value -> services.entrySet().stream()
                .anyMatch(each -> each.getKey().equals(value)
                        || each.getValue().nodes(each.getKey()).contains(value)));
        List<Service.Inputs> inputs = new ArrayList<>(List.of(test.inputs()));
        List<@Nullable String> texts = new ArrayList<>(Arrays.asList(test.run(), test.verify()));
        for (Service service : services.values()) {
            inputs.add(service.inputs());
            texts.addAll(Arrays.asList(service.command(), service.prepare()));
            texts.addAll(service.redis() == null ? List.of() : service.redis());
            texts.addAll(
                    service.postgres() == null ? List.of() : service.postgres().settings());
        }
        for (Service.Inputs each : inputs) {
            each.environment().forEach(secrets::add);
            texts.addAll(each.environment().values());
            texts.addAll(each.files().values());
        }
        texts.stream().filter(Objects::nonNull).forEach(secrets::addPasswords);
        return secrets;
    }

    /** Returns the system of a scenario that has services. */
    public static ServiceSystem of(Scenario scenario) {
        return (ServiceSystem) scenario.system().provider();
    }

    /** Returns the host for native programs; empty if it is not on the class path. */
    public static Optional<ServiceHost> findHost() {
        Iterator<ServiceHost> hosts = ServiceLoader.load(ServiceHost.class).iterator();
        return hosts.hasNext() ? Optional.of(hosts.next()) : Optional.empty();
    }

    /** Returns the host for native programs, or throws a {@link SetupException}. */
    public static ServiceHost host() {
        Linux.require("services");
        return findHost()
                .orElseThrow(() -> new SetupException(
                        "services cannot run here: use the command line, or add orrery-programs to the test's dependencies",
                        /* isUnsupported= */ false));
    }

    /** Returns the services that must be ready before a service starts. By default, a command waits for PostgreSQL and Redis. */
    public static List<String> dependencies(Service service, Map<String, Service> all) {
        if (service.dependsOn() != null) {
            return service.dependsOn();
        }
        return all.entrySet().stream()
                .filter(other -> service.command() != null && other.getValue().command() == null)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the host names of all replicas of all services. */
    public List<String> nodes() {
        return services.entrySet().stream()
                .flatMap(each -> each.getValue().nodes(each.getKey()).stream())
                .toList();
    }

    @Override
    public Optional<String> projectDirectory() {
        return Optional.of(directory);
    }

    /** Returns the checksums of the mounted files and the SQL scripts, by their paths. */
    @Override
    public SortedMap<String, String> projectChecksums() {
        Set<String> paths = new TreeSet<>(test.inputs().mounts());
        for (Service service : services.values()) {
            paths.addAll(service.inputs().mounts());
            if (service.postgres() != null) {
                paths.addAll(service.postgres().sql());
            }
        }
        return host().checksums(List.copyOf(paths), directory);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "Your own services, which your own test judges.";
    }

    @Override
    public List<String> operations() {
        return List.of();
    }

    /** Returns the declared roles, and the services that have several replicas, so that a fault can target any of them. */
    @Override
    public List<String> roles() {
        Stream<String> replicated = services.entrySet().stream()
                .filter(each -> each.getValue().replicas() > 1)
                .map(Map.Entry::getKey);
        return Stream.concat(
                        replicated, services.values().stream().flatMap(service -> service.roles().keySet().stream()))
                .distinct()
                .toList();
    }

    @Override
    public boolean reports(String metric, Options options) {
        return metric.equals(MetricKind.SEVERAL_LEADERS.word());
    }

    @Override
    public boolean hasBuiltInClients() {
        return false;
    }

    @Override
    public boolean runsPrograms() {
        return true;
    }

    @Override
    public boolean hasSlowRuns() {
        return true;
    }

    @Override
    public boolean hasInterchangeableServers() {
        return false;
    }

    /** Returns false, because an earlier fault may hit the test's set-up, and services need not survive every kind of kill. */
    @Override
    public boolean allowsHarsherFaults() {
        return false;
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        return new ServiceCluster(this);
    }
}
