package dev.orrery.junit.example;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A store in memory, whose first server is the primary: it sends each write to the others, its backups, without waiting for them. */
public final class Store implements Server {
    record Read(Long key) implements Message {}

    record Write(Long key, Long value) implements Message {}

    record Value(@Nullable Long value) implements Message {}

    private final Host host;
    private final List<NodeId> servers;
    private final Map<Long, Long> values = new TreeMap<>();

    /** Creates a server that has no values yet. */
    public Store(Host host, List<NodeId> servers) {
        this.host = host;
        this.servers = servers;
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (message instanceof Write write) {
            values.put(write.key(), write.value());
        }
    }

    @Override
    public void receive(NodeId from, Message request, Reply reply) {
        if (request instanceof Read read) {
            reply.with(new Value(values.get(read.key())));
        } else if (request instanceof Write write) {
            receive(from, write);
            servers.stream().filter(server -> !server.equals(host.self())).forEach(server -> host.send(server, write));
            reply.with(new Value(write.value()));
        }
    }

    /**
     * A client that writes to the primary.
     *
     * @param readers the servers from which it reads
     */
    public record StoreClient(Host host, NodeId primary, List<NodeId> readers) implements Client {
        /** Creates a client with a bug: it also reads from backups, which may be stale. */
        public static StoreClient ofAll(Host host, List<NodeId> servers) {
            return new StoreClient(host, servers.get(0), servers);
        }

        /** Creates a client that reads from the primary. */
        public static StoreClient ofPrimary(Host host, List<NodeId> servers) {
            return new StoreClient(host, servers.get(0), servers.subList(0, 1));
        }

        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            if (operation.key() instanceof Long key && operation.value() instanceof Long value) {
                host.request(primary, new Write(key, value), timeoutNanos, completion.fromAnswer(answer -> null));
            } else if (operation.key() instanceof Long key) {
                NodeId reader = host.random().pick(readers);
                host.request(
                        reader, new Read(key), timeoutNanos, completion.fromAnswer(answer -> ((Value) answer).value()));
            }
        }
    }
}
