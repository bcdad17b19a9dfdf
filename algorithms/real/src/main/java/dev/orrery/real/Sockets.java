package dev.orrery.real;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.tcp.Connection;
import dev.orrery.tcp.Tcp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client's TCP connections, one for each server. Requests are pipelined, and a timeout closes the connection, as in most client libraries. */
final class Sockets<T> {
    private static final int BUFFER_BYTES = 8192;

    /** The IP address and the port of a server. */
    record Endpoint(String address, int port) {
        static Endpoint of(NodeId node, int port) {
            return new Endpoint(Tcp.hostAddress(node), port);
        }
    }

    private final Host host;
    private final List<NodeId> nodes;
    private final Input.Parser<T> parser;
    private final Tcp tcp;
    private final Timer change;
    private final Map<Endpoint, Link> links = new LinkedHashMap<>();
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private boolean isReceiving;

    Sockets(Host host, List<NodeId> nodes, Input.Parser<T> parser) {
        this.host = host;
        this.nodes = nodes;
        this.parser = parser;
        change = host.timer("sockets", this::exchange);
        tcp = new Tcp(
                host,
                () -> host.clock().monotonic(),
                host.random(),
                nodes,
                host.self().name()) {
            @Override
            public void changed() {
                if (!isReceiving) {
                    change.set(0);
                }
            }
        };
    }

    /** Returns the node that a server has reported by its name or address; null if there is no such node. */
    @Nullable
    NodeId node(String nameOrAddress) {
        return nodes.stream()
                .filter(node -> node.name().equals(nameOrAddress)
                        || Tcp.hostAddress(node).equals(nameOrAddress))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the next request to a server would use an existing connection. */
    boolean isOpen(Endpoint server) {
        return links.containsKey(server);
    }

    /**
     * Sends a request, and calls back once in a later event.
     *
     * @param responses the number of responses that the request causes
     * @param deadline a time on the client's monotonic clock
     */
    void request(Endpoint to, String request, int responses, long deadline, Consumer<Result<List<T>>> done) {
        long timeout = deadline - host.clock().monotonic();
        NodeId node = node(to.address());
        if (timeout <= 0 || node == null) {
            host.after(
                    "give-up",
                    0,
                    () -> done.accept(Result.failed(node == null ? "unknown host " + to.address() : "timeout")));
            return;
        }
        Link link = links.computeIfAbsent(to, first -> new Link(to, node));
        Timer timer = host.timer("timeout", () -> link.close("timeout"));
        timer.set(timeout);
        link.pending.add(
                new Request(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)), responses, timer, done));
        link.send();
    }

    void receive(NodeId from, Message message) {
        isReceiving = true;
        tcp.receive(from, message);
        isReceiving = false;
        exchange();
    }

    void refused(NodeId to, Message message) {
        tcp.refused(to, message);
        exchange();
    }

    private void exchange() {
        List.copyOf(links.values()).forEach(Link::exchange);
    }

    private final class Request {
        final ByteBuffer bytes;
        final int expected;
        final Timer timer;
        final Consumer<Result<List<T>>> done;
        final List<T> responses = new ArrayList<>();

        Request(ByteBuffer bytes, int expected, Timer timer, Consumer<Result<List<T>>> done) {
            this.bytes = bytes;
            this.expected = expected;
            this.timer = timer;
            this.done = done;
        }

        void complete(Result<List<T>> result) {
            timer.cancel();
            done.accept(result);
        }
    }

    private final class Link {
        final Endpoint endpoint;
        final Connection connection;
        final Deque<Request> pending = new ArrayDeque<>();
        final Input input = new Input();

        Link(Endpoint endpoint, NodeId node) {
            this.endpoint = endpoint;
            try {
                connection = tcp.beginConnect(node, endpoint.port());
            } catch (IOException impossible) {
                throw new IllegalStateException(impossible);
            }
        }

        void send() {
            try {
                for (Request request : pending) {
                    while (request.bytes.hasRemaining() && connection.isWritable()) {
                        connection.writeSegment(request.bytes);
                    }
                }
            } catch (IOException broken) {
                // The next read reports it.
                change.set(0);
            }
        }

        void exchange() {
            String error = null;
            try {
                while (error == null && connection.isConnected() && connection.isReadable()) {
                    int count = connection.read(buffer, 0, buffer.length, 0);
                    error = count < 0 ? "the server closed the connection" : null;
                    input.add(buffer, Math.max(0, count));
                }
            } catch (IOException broken) {
                error = String.valueOf(broken.getMessage()).toLowerCase(Locale.ROOT);
            }
            List<Request> completed = new ArrayList<>();
            try {
                for (T response; !pending.isEmpty() && (response = input.next(parser)) != null; ) {
                    Request first = pending.getFirst();
                    first.responses.add(response);
                    if (first.responses.size() == first.expected) {
                        completed.add(pending.remove());
                    }
                }
            } catch (IllegalArgumentException malformed) {
                error = "the server responded in another protocol";
            }
            if (error == null) {
                send();
            } else {
                close(error);
            }
            completed.forEach(request -> request.complete(Result.of(request.responses)));
        }

        void close(String error) {
            links.remove(endpoint, this);
            connection.leave();
            for (Request request; (request = pending.poll()) != null; ) {
                request.complete(request.bytes.position() == 0 ? Result.failed(error) : Result.unknown(error));
            }
        }
    }
}
