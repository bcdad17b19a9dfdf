package dev.orrery.scenarios.explore;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.explore.SequentialClient;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Creates the model of a scenario for an exhaustive search. */
public final class ScenarioModel {
    private ScenarioModel() {}

    /**
     * Returns the model, with the servers of the scenario, some of its clients, and its invariants.
     *
     * @param seed determines the operations of the clients
     * @param bounds the limits of the clients
     * @throws IllegalArgumentException if there are too many nodes
     */
    public static Model of(Scenario scenario, Seed seed, ClientBounds bounds) {
        List<NodeId> servers = scenario.system().servers();
        List<NodeId> nodes = new ArrayList<>(servers);
        List<List<Invocation>> invocations = invocations(scenario, seed, bounds);
        for (int client = 1; client <= invocations.size(); client++) {
            nodes.add(new NodeId(nodes.size(), "c" + client));
        }
        return new Model(
                nodes,
                servers.size(),
                () -> factories(cluster(scenario), servers.size(), invocations),
                invariants(scenario),
                ClusterHooks.of(cluster(scenario)).alike());
    }

    private static Cluster cluster(Scenario scenario) {
        return scenario.system().cluster();
    }

    private static List<List<Invocation>> invocations(Scenario scenario, Seed seed, ClientBounds bounds) {
        Workload workload = scenario.workload().workload(scenario.duration());
        int clients = Math.min(bounds.clients(), scenario.workload().load().clients());
        List<List<Invocation>> invocations = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            List<Invocation> ofClient = new ArrayList<>();
            for (int ordinal = 0; ordinal < bounds.operations(); ordinal++) {
                RandomStream random = new RandomStream(seed.key("explore c" + (client + 1) + " " + ordinal));
                ofClient.add(workload.next(client, ordinal, random));
            }
            invocations.add(ofClient);
        }
        return invocations;
    }

    private static List<ProcessFactory> factories(Cluster cluster, int servers, List<List<Invocation>> invocations) {
        List<ProcessFactory> factories = new ArrayList<>();
        for (int server = 0; server < servers; server++) {
            factories.add(cluster::server);
        }
        for (List<Invocation> ofClient : invocations) {
            factories.add(host -> SequentialClient.of(cluster.client(host), ofClient));
        }
        return factories;
    }

    private static List<Supplier<Invariant>> invariants(Scenario scenario) {
        List<Supplier<Invariant>> invariants = new ArrayList<>();
        for (Check check : scenario.checks()) {
            if (check instanceof Check.OnNodes onNodes) {
                invariants.add(onNodes.make());
            }
        }
        return invariants;
    }
}
