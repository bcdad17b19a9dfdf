package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.sim.fault.PartitionSides;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.system.SystemProvider.EventType;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The names that a scenario may use, defined by its own nodes or by the class path. */
final class Vocabularies {

    /** Systems. */
    static final Vocabulary SYSTEM = new Vocabulary(
            "system",
            ProblemCode.UNKNOWN_SYSTEM,
            scope -> Optional.of(Catalog.in(scope).systems().keySet()),
            () -> described(Catalog.onClassPath().systems(), SystemProvider::description));

    /** Workloads. */
    static final Vocabulary WORKLOAD = new Vocabulary(
            "workload",
            ProblemCode.UNKNOWN_WORKLOAD,
            scope -> Optional.of(Catalog.in(scope).workloads().keySet()),
            () -> described(Catalog.onClassPath().workloads(), WorkloadProvider::description));

    /** Studies on the class path. */
    static final Vocabulary STUDY = new Vocabulary(
            "study",
            ProblemCode.UNKNOWN_STUDY,
            scope -> Optional.of(Catalog.onClassPath().studies().keySet()),
            () -> described(Catalog.onClassPath().studies(), StudyProvider::description));

    /** Servers, including those that the faults read so far add. */
    static final Vocabulary SERVER = new Vocabulary(
            "server",
            ProblemCode.UNKNOWN_NODE,
            scope -> scope.known(Facts.SERVERS)
                    .map(initial -> Stream.concat(
                                    initial.stream(), scope.known(Facts.ADDED_SERVERS).orElse(List.of()).stream())
                            .toList()));

    /** Servers and clients. */
    static final Vocabulary NODE = new Vocabulary("node", ProblemCode.UNKNOWN_NODE, Vocabularies::nodes);

    /** The words for one side of a partition. */
    static final Vocabulary SIDE = new Vocabulary(
            "node or role",
            ProblemCode.UNKNOWN_NODE,
            scope -> nodes(scope)
                    .flatMap(nodes -> scope.known(Facts.SYSTEM)
                            .map(system -> Stream.of(List.of(PartitionSides.SERVERS), system.roles(), nodes)
                                    .flatMap(Collection::stream)
                                    .toList())));

    /** The targets of a nemesis. */
    static final Vocabulary SERVER_OR_ROLE = new Vocabulary(
            "server or role",
            ProblemCode.UNKNOWN_NODE,
            scope -> scope.known(Facts.SERVERS)
                    .flatMap(servers -> scope.known(Facts.SYSTEM)
                            .map(system -> Stream.concat(system.roles().stream(), servers.stream())
                                    .toList())));

    /** Zones of the clients. */
    static final Vocabulary CLIENT_ZONE = new Vocabulary(
            "client zone",
            ProblemCode.UNKNOWN_ZONE,
            scope -> Optional.of(scope.known(Facts.CLIENT_ZONES).orElse(List.of())));

    /** Zones of the servers and the clients. */
    static final Vocabulary ZONE = new Vocabulary("zone", ProblemCode.UNKNOWN_ZONE, Vocabularies::zones);

    /** Zones of the servers, the clients, and the servers that faults add. */
    static final Vocabulary LINKED_ZONE = new Vocabulary(
            "zone",
            ProblemCode.UNKNOWN_ZONE,
            scope -> scope.known(Facts.ZONES).map(known -> ZoneLinks.in(scope).zones()));

    /** Roles of the system's nodes. */
    static final Vocabulary ROLE = new Vocabulary(
            "role", ProblemCode.UNKNOWN_ROLE, scope -> scope.known(Facts.SYSTEM).map(system -> system.roles()));

    /** Events that the system reports. */
    static final Vocabulary EVENT = new Vocabulary(
            "event",
            ProblemCode.UNKNOWN_EVENT,
            scope -> scope.known(Facts.SYSTEM)
                    .map(system -> system.events().stream().map(EventType::name).toList()));

    /** Operations of the workload. */
    static final Vocabulary OPERATION = new Vocabulary(
            "operation",
            ProblemCode.UNKNOWN_OPERATION,
            scope -> scope.known(Facts.WORKLOAD)
                    .map(workload -> workload.mix().parts().keySet()));

    /** Checks that fit the system and the workload. */
    static final Vocabulary CHECK =
            new Vocabulary("check", ProblemCode.UNKNOWN_CHECK, scope -> scope.known(Facts.CHECKS));

    private Vocabularies() {}

    private static Optional<Collection<String>> nodes(Scope scope) {
        return scope.known(Facts.SERVERS)
                .flatMap(servers -> scope.known(Facts.CLIENTS).map(clients -> {
                    Set<String> names = new LinkedHashSet<>(servers);
                    scope.known(Facts.ADDED_SERVERS).ifPresent(names::addAll);
                    scope.known(Facts.SERVICES).ifPresent(names::addAll);
                    for (int client = 1; client <= clients; client++) {
                        names.add("c" + client);
                    }
                    return names;
                }));
    }

    private static Optional<Collection<String>> zones(Scope scope) {
        return scope.known(Facts.ZONES).map(zones -> {
            Set<String> all = new LinkedHashSet<>(zones);
            scope.known(Facts.CLIENT_ZONES).ifPresent(all::addAll);
            return all;
        });
    }

    private static <T> Map<String, Object> described(Map<String, T> providers, Function<T, String> description) {
        Map<String, String> descriptions = new LinkedHashMap<>();
        providers.forEach((name, provider) -> descriptions.put(name, description.apply(provider)));
        return descriptions.isEmpty() ? JsonText.object("type", "string") : Choice.oneOf(descriptions);
    }
}
