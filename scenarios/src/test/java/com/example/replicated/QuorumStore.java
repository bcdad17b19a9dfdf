package com.example.replicated;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.List;

/** The system {@code quorum-store}, for the reads and writes of the {@code register} workload. */
public final class QuorumStore implements SystemProvider {
    @Override
    public String name() {
        return "quorum-store";
    }

    @Override
    public String description() {
        return "A linearizable key-value store with majority quorums, write-back and a write-ahead log on each replica.";
    }

    @Override
    public List<String> operations() {
        return List.of("read", "write");
    }

    @Override
    public List<String> roles() {
        return List.of("recovering", "replica", "halted");
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        return new Cluster() {
            @Override
            public Process server(Host host) {
                return new Replica(host);
            }

            @Override
            public Client client(Host host) {
                return new QuorumClient(host, servers);
            }
        };
    }
}
