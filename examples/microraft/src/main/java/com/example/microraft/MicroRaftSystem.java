package com.example.microraft;

import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The system {@code microraft} for scenarios. */
public final class MicroRaftSystem implements SystemProvider {
    private static final Option<String> CLOCK = Option.choice(
            "clock",
            "time-of-day",
            List.of("time-of-day", "monotonic"),
            "The clock that MicroRaft gets. Its default is the time of day, which may jump.");

    @Override
    public String name() {
        return "microraft";
    }

    @Override
    public String description() {
        return "Registers on MicroRaft, an implementation of Raft for Java, as it is on Maven Central.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(CLOCK);
    }

    @Override
    public List<String> operations() {
        return List.of("read", "write", "cas");
    }

    @Override
    public List<String> roles() {
        return List.of("leader", "follower", "candidate");
    }

    @Override
    public List<EventType> events() {
        return List.of(
                new EventType("damaged", "", "A server does not start, because its log has lost durable records."));
    }

    @Override
    public List<Check> checks() {
        return List.of();
    }

    @Override
    public boolean converges() {
        return true;
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        return new Group(servers, options.get(CLOCK).equals("monotonic"));
    }

    /** A group of servers in one run. */
    private static final class Group implements Cluster {
        private final List<NodeId> servers;
        private final boolean monotonic;
        private final List<Object> objects = new ArrayList<>();
        private final Map<NodeId, MicroRaftServer> running = new TreeMap<>();
        private @Nullable NodeId leader;
        /** The virtual time in nanoseconds at which the last leader ended its office; far in the future while it leads. */
        private long leaderUntil;

        Group(List<NodeId> servers, boolean monotonic) {
            this.servers = servers;
            this.monotonic = monotonic;
        }

        @Override
        public Process server(Host host) {
            MicroRaftServer server = new MicroRaftServer(host, servers, monotonic, objects);
            running.put(host.self(), server);
            return server;
        }

        @Override
        public Client client(Host host) {
            return new MicroRaftClient(host, servers);
        }

        @Override
        public Observer observer() {
            return new Observer() {
                @Override
                public void role(NodeId node, String role, long at) {
                    if (role.equals("leader")) {
                        leader = node;
                        leaderUntil = Long.MAX_VALUE;
                    } else {
                        down(node, at);
                    }
                }

                @Override
                public void down(NodeId node, long at) {
                    if (node.equals(leader)) {
                        leader = null;
                        leaderUntil = at;
                    }
                }
            };
        }

        @Override
        public StallReason stallReason() {
            return (from, to) -> leaderUntil < to ? "no leader since " + Durations.format(leaderUntil) : null;
        }

        @Override
        public List<Disagreement> disagreements(List<NodeId> healed) {
            List<Disagreement> found = new ArrayList<>();
            Map<Object, Object> first = values(healed.get(0));
            for (NodeId other : healed.subList(1, healed.size())) {
                TreeSet<Object> keys = new TreeSet<>(first.keySet());
                keys.addAll(values(other).keySet());
                for (Object key : keys) {
                    Object one = first.get(key);
                    Object two = values(other).get(key);
                    if (!Objects.equals(one, two)) {
                        found.add(new Disagreement(
                                key.toString(), healed.get(0) + " has " + one + " and " + other + " has " + two));
                    }
                }
            }
            return found;
        }

        private Map<Object, Object> values(NodeId server) {
            return Objects.requireNonNull(running.get(server)).values();
        }
    }
}
