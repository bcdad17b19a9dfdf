package dev.orrery.scenarios;

import dev.orrery.scenarios.SystemSpec.Node;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.MembershipFault;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.PartitionSides;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.OperationId;
import dev.orrery.sim.workload.Rate;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Removes servers and clients from a scenario, with everything that refers only to them. The others keep their names and their random choices. */
public final class NodeRemoval {
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    private NodeRemoval() {}

    /** Returns the scenario with only some of its servers. */
    public static Scenario withServers(Scenario scenario, List<Node> nodes) {
        List<String> removed = scenario.system().nodes().stream()
                .filter(node -> !nodes.contains(node))
                .map(Node::name)
                .toList();
        return removed.isEmpty()
                ? scenario
                : withoutNodes(scenario.withSystem(scenario.system().withNodes(nodes)), removed);
    }

    /** Returns the scenario with only the first clients, each of which keeps its request rate. */
    public static Scenario withClients(Scenario scenario, int clients) {
        Load load = scenario.workload().load();
        List<String> removed = IntStream.rangeClosed(clients + 1, load.clients())
                .mapToObj(client -> "c" + client)
                .toList();
        Load smaller = load instanceof Load.Open open ? open(open, clients) : closed(load, clients);
        return withoutNodes(scenario.withWorkload(scenario.workload().withLoad(smaller)), removed);
    }

    private static Load closed(Load load, int clients) {
        return new Load.Closed(clients, ((Load.Closed) load).think());
    }

    private static Load open(Load.Open open, int clients) {
        List<Load.Stage> stages = open.stages().stream()
                .map(stage -> new Load.Stage(slower(stage.rate(), clients, open.clients()), stage.length()))
                .toList();
        return open.withClients(clients).withStages(stages);
    }

    /**
     * Returns the total rate at which each client keeps its own rate. It is given per second or, if that is not an
     * integer, per minute or hour.
     */
    private static Rate slower(Rate rate, int clients, int before) {
        long count = rate.count() * clients;
        long per = rate.per();
        for (int times : List.of(1, 60, 3600)) {
            if (count * times % before == 0 && per * times <= HOUR_NANOS) {
                return new Rate(count * times / before, per * times);
            }
        }
        return new Rate(Math.max(1, count / before), per);
    }

    /** Returns the scenario without the deliveries, operations and faults of removed nodes. */
    public static Scenario withoutNodes(Scenario scenario, Collection<String> removed) {
        NetworkConfig network = scenario.network();
        List<Delivery> deliveries = network.deliveries().stream()
                .filter(delivery -> !removed.contains(delivery.from()) && !removed.contains(delivery.to()))
                .toList();
        List<OperationId> turns = scenario.workload().only().stream()
                .filter(turn -> !removed.contains(turn.client()))
                .toList();
        FaultPlan plan = scenario.faults();
        List<PlannedFault> faults = plan.faults().stream()
                .map(planned -> without(planned, removed))
                .flatMap(Optional::stream)
                .toList();
        return withoutEmptyZones(scenario.withNetwork(new NetworkConfig(
                        network.latency(), network.loss(), network.duplicate(), network.distances(), deliveries))
                .withWorkload(scenario.workload()
                        .withOnly(turns)
                        .withPlanned(scenario.workload().planned().stream()
                                .filter(operation -> !removed.contains(operation.client()))
                                .toList()))
                .withFaults(new FaultPlan(faults, plan.nemesis(), without(plan.heal(), removed))));
    }

    /** Returns the scenario without the distances and faults of zones that have no nodes, and without other unused zones. */
    public static Scenario withoutEmptyZones(Scenario scenario) {
        Set<String> inhabited = new LinkedHashSet<>(scenario.workload().zones().names());
        scenario.system().nodes().stream()
                .map(Node::zone)
                .filter(Objects::nonNull)
                .forEach(inhabited::add);
        for (PlannedFault planned : scenario.faults().faults()) {
            if (planned.fault().action() instanceof MembershipFault.AddNode added && added.zone() != null) {
                inhabited.add(added.zone());
            }
        }
        NetworkConfig network = scenario.network();
        NetworkConfig near = new NetworkConfig(
                network.latency(),
                network.loss(),
                network.duplicate(),
                network.distances().stream()
                        .filter(distance -> inhabited.contains(distance.zone()) && inhabited.contains(distance.other()))
                        .toList(),
                network.deliveries());
        List<PlannedFault> faults = scenario.faults().faults().stream()
                .filter(planned -> planned.fault().target().zone() == null
                        || inhabited.contains(planned.fault().target().zone()))
                .toList();
        boolean isUsed = ClientZones.used(scenario.system(), near, faults)
                .containsAll(scenario.workload().zones().names());
        return scenario.withFaults(new FaultPlan(
                        faults, scenario.faults().nemesis(), scenario.faults().heal()))
                .withNetwork(near)
                .withWorkload(isUsed ? scenario.workload() : scenario.workload().withZones(ClientZones.NONE));
    }

    /** Returns the fault with only these of its targets; empty if it affects none of them. */
    public static Optional<PlannedFault> among(PlannedFault planned, List<String> nodes) {
        return retaining(planned, nodes::contains);
    }

    /** Returns the fault without these nodes; empty if it affects no others. */
    private static Optional<PlannedFault> without(PlannedFault planned, Collection<String> removed) {
        return retaining(planned, node -> !removed.contains(node));
    }

    /** Returns the heal without these nodes in its core. */
    private static @Nullable Heal without(@Nullable Heal heal, Collection<String> removed) {
        return heal == null || heal.core().equals(Heal.ALL)
                ? heal
                : new Heal(heal.at(), filter(heal.core(), node -> !removed.contains(node)), heal.convergeWithin());
    }

    private static Optional<PlannedFault> retaining(PlannedFault planned, Predicate<String> isRetained) {
        Target target = planned.fault().target();
        Fault fault = planned.fault();
        if (!target.nodes().isEmpty()) {
            List<String> nodes = filter(target.nodes(), isRetained);
            if (nodes.isEmpty()) {
                return Optional.empty();
            }
            fault = fault.aimedAt(new Target(nodes, null, null, false, target.mode(), target.value()));
        }
        if (fault instanceof Partition partition && !partition.groups().isEmpty()) {
            List<List<String>> groups = partition.groups().stream()
                    .map(group -> filter(group, isRetained))
                    .filter(group -> !group.isEmpty())
                    .toList();
            if (groups.isEmpty() || PartitionSides.of(groups).contains(List.of())) {
                return Optional.empty();
            }
            fault = partition.withGroups(groups);
        }
        return Optional.of(new PlannedFault(fault, planned.timing(), planned.length()));
    }

    private static List<String> filter(List<String> nodes, Predicate<String> isRetained) {
        return nodes.stream().filter(isRetained).toList();
    }
}
