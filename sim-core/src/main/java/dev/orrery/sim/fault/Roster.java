package dev.orrery.sim.fault;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The servers and the clients of a simulation. Removed nodes are neither. */
final class Roster {
    private final Simulation simulation;
    private final List<NodeId> all = new ArrayList<>();
    private final List<NodeId> fallibleServices = new ArrayList<>();
    private final List<NodeId> resources = new ArrayList<>();

    /** The fallible services that run a test. */
    final List<NodeId> testers = new ArrayList<>();

    /** The fallible services that run a test, and that a partition among the servers does not affect. */
    final List<NodeId> connectedTesters = new ArrayList<>();

    /** Whether the servers are programs, for which a nemesis avoids faults without an effect. */
    boolean hasPrograms;

    /** Whether a nemesis also prefers the programs' leader, and the links that they use. */
    boolean aimsAtPrograms;

    /** The clients and services that take part in the protocol. */
    final List<NodeId> participants = new ArrayList<>();

    /** By name of a stand-in, the client whose requests it sends. */
    final Map<String, NodeId> standIns = new TreeMap<>();

    /** By replica, the name of its service, which selects it whatever role it reports. */
    final Map<NodeId, String> replicas = new TreeMap<>();

    /** By node, the virtual time in nanoseconds at which it took its current role. */
    final Map<NodeId, Long> roleTimes = new TreeMap<>();

    /** The clients and the services. */
    private final BitSet notServers = new BitSet();

    Roster(Simulation simulation) {
        this.simulation = simulation;
    }

    void addServer(NodeId node) {
        all.add(node);
    }

    void markResource(NodeId node) {
        resources.add(node);
    }

    /** Returns the servers that are a lock's protected resource. */
    List<NodeId> resources() {
        return resources;
    }

    /** Returns the servers that count for a minority or a majority: all except a lock's resource. */
    List<NodeId> members() {
        return servers().stream().filter(node -> !resources.contains(node)).toList();
    }

    void addClient(NodeId node) {
        all.add(node);
        notServers.set(node.index());
    }

    /** Returns the node that faults know: the initial client of a stand-in, or else the node itself. */
    NodeId principal(NodeId node) {
        return standIns.getOrDefault(node.name(), node);
    }

    void addService(NodeId node) {
        notServers.set(node.index());
    }

    void addFallibleService(NodeId node) {
        addService(node);
        fallibleServices.add(node);
    }

    /** Returns the services that faults can target by name. */
    List<NodeId> fallibleServices() {
        return fallibleServices;
    }

    /** Returns whether a node shares the servers' network, so that faults between servers affect it. */
    boolean isAmongServers(NodeId node) {
        return isServer(node) || fallibleServices.contains(node);
    }

    /** Returns the clients that take part in the protocol. */
    List<NodeId> participatingClients() {
        return participants.stream().filter(node -> !isAmongServers(node)).toList();
    }

    /** Returns the servers, in the order in which they were added. */
    List<NodeId> servers() {
        return all.stream()
                .filter(node -> isServer(node) && !simulation.isRemoved(node))
                .toList();
    }

    /** Returns the servers whose machines were removed. */
    List<NodeId> removed() {
        return all.stream()
                .filter(node -> isServer(node) && simulation.isRemoved(node))
                .toList();
    }

    List<NodeId> clients() {
        return all.stream()
                .filter(node -> !isServer(node) && !simulation.isRemoved(node))
                .toList();
    }

    /** Returns the clients in a zone. */
    List<NodeId> clientsIn(String zone) {
        return clients().stream()
                .filter(client -> zone.equals(simulation.zone(client)))
                .toList();
    }

    /** Returns whether any client is in a zone. */
    boolean hasClientsInZones() {
        return clients().stream().anyMatch(client -> simulation.zone(client) != null);
    }

    /** Returns whether a node is a server. True also for a node that is just being added, because a stand-in counts as its {@link #principal}. */
    boolean isServer(NodeId node) {
        return !notServers.get(node.index());
    }

    /** Returns whether a node is a service whose program has ended permanently, such as a migration. */
    boolean hasFinished(NodeId node) {
        return replicas.containsKey(node) && simulation.hasFinished(node);
    }

    long roleSince(NodeId node) {
        return roleTimes.getOrDefault(node, 0L);
    }

    boolean isUp(NodeId node) {
        return simulation.process(node) != null;
    }

    /** Returns the node with a name; null if there is none. */
    @Nullable
    NodeId named(String name) {
        for (NodeId node : all) {
            if (node.name().equals(name)) {
                return simulation.isRemoved(node) ? null : node;
            }
        }
        return fallibleServices.stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns the first of the names n1, n2, … that no node ever had. */
    String freeName() {
        int number = 1;
        while (isTaken("n" + number)) {
            number++;
        }
        return "n" + number;
    }

    /** Returns whether a node has this name, or had it before it was removed. */
    boolean isTaken(String name) {
        return named(name) != null || all.stream().anyMatch(node -> node.name().equals(name));
    }
}
