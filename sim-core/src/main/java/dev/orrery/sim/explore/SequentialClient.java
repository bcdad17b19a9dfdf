package dev.orrery.sim.explore;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The process of a client in a search: sends a fixed list of requests, each after the previous one has completed. */
public class SequentialClient implements Process {
    /** Any value will do, since a client's timers never fire in a search. */
    private static final long TIMEOUT_NANOS = 1_000_000_000;

    private final Client client;
    private final List<Invocation> requests;
    private int sent;

    private SequentialClient(Client client, List<Invocation> requests) {
        this.client = client;
        this.requests = List.copyOf(requests);
    }

    /** Creates the process of a client; it is {@link Fingerprinted} if the client is. */
    public static Process of(Client client, List<Invocation> requests) {
        return client instanceof Fingerprinted
                ? new WithFingerprint(client, requests)
                : new SequentialClient(client, requests);
    }

    private static final class WithFingerprint extends SequentialClient implements Fingerprinted {
        private WithFingerprint(Client client, List<Invocation> requests) {
            super(client, requests);
        }

        @Override
        public void fingerprint(Fingerprint into) {
            into.part(client()).number(sent());
        }
    }

    @Override
    public void start() {
        sendNext();
    }

    private void sendNext() {
        if (sent < requests.size()) {
            client.invoke(requests.get(sent++), TIMEOUT_NANOS, new Completed());
        }
    }

    private final class Completed implements Completion {
        @Override
        public void ok(@Nullable Object answer) {
            sendNext();
        }

        @Override
        public void fail(String why) {
            sendNext();
        }

        @Override
        public void info(String why) {
            sendNext();
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        client.receive(from, message);
    }

    @Override
    public void refused(NodeId to, Message message) {
        client.refused(to, message);
    }

    Client client() {
        return client;
    }

    int sent() {
        return sent;
    }
}
