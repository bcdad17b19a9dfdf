package dev.orrery.junit;

import dev.orrery.junit.Trial.ClientFactory;
import dev.orrery.junit.Trial.ServerFactory;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * The system that a test gives as factories of servers and clients.
 *
 * @param classes receives the classes of the processes, for messages about their code
 */
record TrialSystem(
        String name,
        ServerFactory servers,
        @Nullable ClientFactory clients,
        List<String> operations,
        List<String> roles,
        List<EventType> events,
        List<Check> checks,
        Set<Class<?>> classes)
        implements SystemProvider {

    /** The parts of the system that the test has given so far. */
    static final class Builder {
        private final String name;
        final Set<Class<?>> classes = new ConcurrentSkipListSet<>(Comparator.comparing(Class::getName));
        final List<EventType> events = new ArrayList<>();
        final List<Check> checks = new ArrayList<>();
        final Map<String, ServerFactory> programs = new LinkedHashMap<>();
        List<String> roles = List.of();

        @Nullable
        ServerFactory servers;

        @Nullable
        ClientFactory clients;

        Builder(String name) {
            this.name = name;
        }

        boolean isGiven() {
            return servers != null || clients != null;
        }

        /**
         * Returns the system.
         *
         * @param operations all operations that a workload may invoke, since the clients do not declare theirs
         * @throws IllegalStateException if it has no servers
         */
        TrialSystem build(List<String> operations) {
            if (servers == null) {
                throw new IllegalStateException("the trial has no servers: add them, such as .servers(3, Store::new)");
            }
            return new TrialSystem(
                    name, servers, clients, operations, roles, List.copyOf(events), List.copyOf(checks), classes);
        }
    }

    @Override
    public String description() {
        return "The system under test.";
    }

    @Override
    public Cluster cluster(List<NodeId> initial, Options options) {
        List<NodeId> ids = List.copyOf(initial);
        return new Cluster() {
            @Override
            public Process server(Host host) {
                Process process = Objects.requireNonNull(servers.create(host, ids), "the server factory returned null");
                classes.add(process.getClass());
                return process;
            }

            @Override
            public Client client(Host host) {
                Client client = Objects.requireNonNull(
                        Objects.requireNonNull(clients).create(host, ids), "the client factory returned null");
                classes.add(client.getClass());
                return new GuardedClient(host, client);
            }
        };
    }
}
