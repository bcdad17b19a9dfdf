package dev.orrery.real;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client's way to the primary for a key. It asks the Sentinels or follows the redirections of a cluster, as client libraries do. */
final class RedisConnection {
    static final int PORT = 6379;
    static final int SENTINEL_PORT = 26_379;
    static final int SLOTS = 16_384;

    /** The name under which the Sentinels monitor the primary. */
    static final String GROUP = "main";

    private static final int MAX_REDIRECTIONS = 5;
    private static final long PROBE_PAUSE_NANOS = 50_000_000;

    /** The errors with which Redis rejects a command before it executes it. */
    private static final List<String> REJECTIONS = List.of(
            "READONLY",
            "LOADING",
            "CLUSTERDOWN",
            "TRYAGAIN",
            "NOREPLICAS",
            "MISCONF",
            "MASTERDOWN",
            "OOM",
            "BUSY",
            "NOAUTH",
            "DENIED",
            "MOVED",
            "ASK");

    /** The way in which clients find a primary. */
    enum Discovery {
        FIXED,
        SENTINEL,
        PROBE,
        CLUSTER
    }

    private final Host host;
    private final Sockets<Resp> sockets;
    private final Discovery discovery;
    private final List<NodeId> endpoints;
    private final long replicas;

    /** The known primary of each slot. Without a cluster, there is one slot. */
    private final Sockets.@Nullable Endpoint[] primaries;

    private int next;

    /** Receives each server that has executed a command. */
    Consumer<Sockets.Endpoint> served = server -> {};

    /**
     * Creates a connection.
     *
     * @param endpoints the primary, the Sentinels, the servers to probe, or some nodes of the cluster
     * @param replicas the number of replicas that must acknowledge a write
     */
    RedisConnection(Host host, Sockets<Resp> sockets, Discovery discovery, List<NodeId> endpoints, long replicas) {
        this.host = host;
        this.sockets = sockets;
        this.discovery = discovery;
        this.endpoints = endpoints;
        this.replicas = replicas;
        primaries = new Sockets.Endpoint[discovery == Discovery.CLUSTER ? SLOTS : 1];
        next = discovery == Discovery.FIXED ? 0 : host.self().index();
    }

    /** Returns the hash slot of a key: the CRC16 of the key, or of its hash tag. */
    static int slot(String key) {
        int open = key.indexOf('{');
        int close = key.indexOf('}', open + 1);
        int crc = 0;
        for (byte each : (open >= 0 && close > open + 1 ? key.substring(open + 1, close) : key)
                .getBytes(StandardCharsets.UTF_8)) {
            crc ^= (each & 0xFF) << Byte.SIZE;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc << 1 ^ ((crc & 0x8000) == 0 ? 0 : 0x1021)) & 0xFFFF;
            }
        }
        return crc % SLOTS;
    }

    /** Executes a command about a key, and calls back once in a later event. An error response is a failure. */
    void call(String key, String command, boolean isWrite, long timeoutNanos, Consumer<Result<Resp>> done) {
        int slot = discovery == Discovery.CLUSTER ? slot(key) : 0;
        new Call(slot, command, isWrite, host.clock().monotonic() + timeoutNanos, done).route();
    }

    /** Returns a failure unless a response to {@code ROLE} comes from a primary. */
    static Result<Resp> requirePrimary(Resp role) {
        if (role.isError()) {
            return Result.failed(role.string());
        }
        boolean isPrimary =
                !role.items().isEmpty() && role.items().get(0).string().equals("master");
        return isPrimary ? Result.of(role) : Result.failed("the server is not the primary");
    }

    private void learnSlots(Resp ranges, Sockets.Endpoint asked) {
        Arrays.fill(primaries, null);
        for (Resp range : ranges.items()) {
            List<Resp> primary = range.items().get(2).items();
            // A node that has not met another yet does not know its own address.
            String address = primary.get(0).string().isEmpty()
                    ? asked.address()
                    : primary.get(0).string();
            Arrays.fill(
                    primaries,
                    (int) range.items().get(0).number(),
                    (int) range.items().get(1).number() + 1,
                    new Sockets.Endpoint(address, (int) primary.get(1).number()));
        }
    }

    private final class Call {
        final int slot;
        final String command;
        final boolean isWrite;
        final long deadline;
        final Consumer<Result<Resp>> done;
        int redirections;

        Call(int slot, String command, boolean isWrite, long deadline, Consumer<Result<Resp>> done) {
            this.slot = slot;
            this.command = command;
            this.isWrite = isWrite;
            this.deadline = deadline;
            this.done = done;
        }

        void route() {
            if (discovery == Discovery.FIXED) {
                send(Sockets.Endpoint.of(endpoints.get(0), PORT), /* isAsking= */ false);
            } else if (primaries[slot] == null && discovery == Discovery.PROBE) {
                probe();
            } else if (primaries[slot] == null) {
                discover();
            } else if (discovery == Discovery.SENTINEL && !sockets.isOpen(primaries[slot])) {
                // A Sentinel closes the connections of a server that it demotes, so that clients ask again.
                primaries[slot] = null;
                discover();
            } else {
                send(primaries[slot], /* isAsking= */ false);
            }
        }

        /** Sends the command to the next server, which may be the primary. */
        void probe() {
            Sockets.Endpoint server = Sockets.Endpoint.of(endpoints.get(next++ % endpoints.size()), PORT);
            primaries[slot] = server;
            send(server, /* isAsking= */ false);
        }

        /** Asks the next endpoint for the primary. */
        void discover() {
            boolean isCluster = discovery == Discovery.CLUSTER;
            Sockets.Endpoint asked =
                    Sockets.Endpoint.of(endpoints.get(next++ % endpoints.size()), isCluster ? PORT : SENTINEL_PORT);
            String question = isCluster
                    ? Resp.command("CLUSTER", "SLOTS")
                    : Resp.command("SENTINEL", "get-master-addr-by-name", GROUP);
            sockets.request(asked, question, 1, deadline, result -> {
                Resp response = result.value() == null ? null : result.value().get(0);
                if (response != null && isCluster) {
                    learnSlots(response, asked);
                } else if (response != null && response.items().size() == 2) {
                    checkRole(new Sockets.Endpoint(
                            response.items().get(0).string(),
                            Integer.parseInt(response.items().get(1).string())));
                    return;
                }
                if (primaries[slot] == null) {
                    String reason = response == null ? result.error() : response.string();
                    done.accept(Result.failed("no primary is known" + (reason.isEmpty() ? "" : ": " + reason)));
                } else {
                    route();
                }
            });
        }

        /**
         * Confirms a Sentinel's response, which may be outdated. Client libraries do this only when they connect, so a check with each
         * command would hide their stale reads.
         */
        void checkRole(Sockets.Endpoint server) {
            primaries[slot] = null;
            sockets.request(server, Resp.command("ROLE"), 1, deadline, result -> {
                Result<Resp> role = result.then(all -> requirePrimary(all.get(0)));
                if (role.value() == null) {
                    // The command has not been sent, so even a timeout is a definite failure.
                    done.accept(Result.failed(role.error()));
                } else {
                    primaries[slot] = server;
                    route();
                }
            });
        }

        void send(Sockets.Endpoint server, boolean isAsking) {
            long waitMillis = Math.max(1, (deadline - host.clock().monotonic()) / 2_000_000);
            // A replica rejects writes, but it would serve a read, or the comparison of a compare-and-set.
            boolean checksRole = discovery == Discovery.PROBE;
            String before = isAsking ? Resp.command("ASKING") : checksRole ? Resp.command("ROLE") : "";
            boolean waits = isWrite && replicas > 0;
            String request = before + command + (waits ? Resp.command("WAIT", replicas, waitMillis) : "");
            int first = before.isEmpty() ? 0 : 1;
            sockets.request(server, request, first + (waits ? 2 : 1), deadline, result -> {
                if (result.value() != null && redirects(result.value().get(first))) {
                    return;
                }
                Result<Resp> meant = result.then(all -> {
                    Result<Resp> response = meaning(all.get(first), all.get(all.size() - 1));
                    return checksRole ? requirePrimary(all.get(0)).then(role -> response) : response;
                });
                if (meant.value() == null) {
                    // The primary may have changed.
                    primaries[slot] = null;
                } else {
                    served.accept(server);
                }
                boolean hasTime = host.clock().monotonic() + 2 * PROBE_PAUSE_NANOS < deadline;
                if (discovery == Discovery.PROBE && meant.value() == null && !meant.isUnknown() && hasTime) {
                    host.after("probe", PROBE_PAUSE_NANOS, this::route);
                } else {
                    done.accept(meant);
                }
            });
        }

        /** Follows an error such as {@code MOVED 3999 198.18.0.2:6379}. */
        boolean redirects(Resp response) {
            String[] words = response.string().split("[ :]", -1);
            boolean isAsk = words[0].equals("ASK");
            if (!response.isError()
                    || words.length != 4
                    || !(isAsk || words[0].equals("MOVED"))
                    || ++redirections > MAX_REDIRECTIONS) {
                return false;
            }
            Sockets.Endpoint target = new Sockets.Endpoint(words[2], Integer.parseInt(words[3]));
            if (!isAsk && discovery == Discovery.CLUSTER) {
                primaries[slot] = target;
            }
            send(target, isAsk);
            return true;
        }

        Result<Resp> meaning(Resp response, Resp acknowledged) {
            if (response.isError()) {
                String code = response.string().split(" ", -1)[0];
                return REJECTIONS.contains(code) ? Result.failed(code) : Result.unknown(response.string());
            }
            return isWrite && acknowledged.number() < replicas
                    ? Result.unknown("too few replicas acknowledged the write")
                    : Result.of(response);
        }
    }
}
