package dev.orrery.algorithms.dynamo.check;

import static dev.orrery.algorithms.Assertions.present;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.algorithms.dynamo.DynamoServer;
import dev.orrery.algorithms.dynamo.check.Ledger.Entry;
import dev.orrery.algorithms.dynamo.client.ClientOperation;
import dev.orrery.algorithms.dynamo.client.ClientOperation.Outcome;
import dev.orrery.algorithms.dynamo.client.DynamoClient;
import dev.orrery.algorithms.dynamo.version.Siblings.Version;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.ClientProcess;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An invariant of the clients' requests and answers, by key. */
abstract class ClientInvariant implements Invariant {
    private final Map<String, Ledger> ledgers = new TreeMap<>();
    private final Map<NodeId, Begun> pending = new TreeMap<>();
    private final Map<NodeId, DynamoServer> servers = new TreeMap<>();

    /** By server, its last earlier incarnation that had recovered its disk. */
    private final Map<NodeId, DynamoServer> recovered = new TreeMap<>();

    private @Nullable DynamoOptions options;
    private long now;

    /**
     * A pending request, with the state of its key when it was sent.
     *
     * @param begunAt the logical time of the request, as in {@link Ledger#replacedAt}
     * @param current the acknowledged writes that had not been replaced
     * @param latest the writes acknowledged last
     * @param written the write itself, or null for a read
     */
    record Begun(
            long number,
            long begunAt,
            List<Entry> current,
            List<Entry> latest,
            @Nullable Entry written) {}

    @Override
    public final boolean concerns(Process process) {
        return process instanceof DynamoServer
                || (process instanceof ClientProcess client && client.client() instanceof DynamoClient);
    }

    @Override
    public final void booted(NodeId node, Process process) {
        pending.remove(node);
        if (process instanceof DynamoServer server) {
            options = server.options();
            DynamoServer earlier = servers.put(node, server);
            if (earlier != null && earlier.isRunning()) {
                recovered.put(node, earlier);
            }
        }
    }

    @Override
    public final @Nullable String touched(NodeId node, Process process) {
        if (!(process instanceof ClientProcess clientProcess
                && clientProcess.client() instanceof DynamoClient client)) {
            return null;
        }
        Begun open = pending.get(node);
        String message = null;
        for (ClientOperation request : List.of(client.before(), client.latest())) {
            if (open != null && open.number == request.number() && request.outcome() != Outcome.OPEN) {
                message = message == null ? ended(node, request, open) : message;
                pending.remove(node);
                open = null;
            } else if (request.number() > 0 && request.outcome() == Outcome.OPEN && open == null) {
                open = begun(request);
                pending.put(node, open);
            }
        }
        return message;
    }

    private Begun begun(ClientOperation request) {
        Ledger ledger = ledger(request.key());
        boolean writes = !request.f().equals("read");
        List<Entry> current = ledger.current();
        return new Begun(request.number(), ++now, current, ledger.latest(), writes ? begun(ledger, request) : null);
    }

    private Entry begun(Ledger ledger, ClientOperation write) {
        return clocksDecide() ? ledger.begunLater(write.value()) : ledger.begun(write.value(), write.known());
    }

    private @Nullable String ended(NodeId client, ClientOperation request, Begun begun) {
        if (request.outcome() != Outcome.OK) {
            return null;
        }
        Entry written = begun.written;
        if (written != null) {
            ledger(request.key()).acknowledged(written, ++now);
            return clocksDecide() ? written(client, request, written) : null;
        }
        return read(client, request, ledger(request.key()), begun);
    }

    private Ledger ledger(String key) {
        return ledgers.computeIfAbsent(key, each -> new Ledger());
    }

    /** Whether the quorums of each read and each earlier acknowledged write overlap. */
    final boolean quorumsOverlap() {
        return options != null && options.quorumsOverlap();
    }

    private boolean clocksDecide() {
        return options != null && options.clocksDecide();
    }

    /** Returns the versions of a key on all servers. */
    final List<Version> stored(String key) {
        return servers.values().stream()
                .flatMap(server -> server.storage().keyspace().get(key).versions().stream())
                .toList();
    }

    /** Describes an acknowledged write that no server has after a disk was wiped; null if there is none. */
    final @Nullable String wipedWrite() {
        Map<NodeId, DynamoServer> disks = new TreeMap<>(recovered);
        servers.forEach(
                (node, server) -> disks.compute(node, (same, earlier) -> server.isRunning() ? server : earlier));
        if (disks.values().stream().noneMatch(server -> server.storage().disk() > 1)) {
            return null;
        }
        for (Map.Entry<String, Ledger> key : ledgers.entrySet()) {
            List<Object> values = disks.values().stream()
                    .flatMap(server -> server.storage().everything(key.getKey()).values().stream())
                    .toList();
            for (Entry write : key.getValue().current()) {
                if (!Ledger.isFound(write, values)) {
                    return "after a disk was wiped, no server has the acknowledged write of " + write.value + " to key "
                            + key.getKey();
                }
            }
        }
        return null;
    }

    final DynamoOptions options() {
        return present(options, "a server has booted before clients act");
    }

    /** Checks an acknowledged write if clocks decide; returns the violation, or null. */
    @Nullable
    String written(NodeId client, ClientOperation write, Entry entry) {
        return null;
    }

    /** Checks an answered read; returns the violation, or null. */
    @Nullable
    abstract String read(NodeId client, ClientOperation read, Ledger ledger, Begun begun);
}
