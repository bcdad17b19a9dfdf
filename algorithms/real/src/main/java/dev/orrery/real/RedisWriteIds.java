package dev.orrery.real;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The IDs of the writes in Redis, as a bitmap. If several servers act as primaries, the Sentinel with the highest epoch decides. */
final class RedisWriteIds implements Auditor.StoredIds {
    private static final String KEY = "orrery-write-ids";

    /** A Sentinel's belief about the primary. */
    private record Claim(Sockets.Endpoint primary, long epoch) {}

    private final Host host;
    private final RedisServers servers;
    private final Sockets<Resp> sockets;

    RedisWriteIds(Host host, RedisServers servers) {
        this.host = host;
        this.servers = servers;
        sockets = new Sockets<>(host, servers.deployment.nodes, Resp::parse);
    }

    /** Returns the Lua code that stores an ID. */
    static String recording(int id) {
        // Redis counts the bits of a byte from the highest, and BitSet from the lowest.
        return "redis.call('setbit', '" + KEY + "', " + (id ^ (Byte.SIZE - 1)) + ", 1) ";
    }

    @Override
    public Sockets<?> sockets() {
        return sockets;
    }

    @Override
    public void read(Consumer<Result<BitSet>> done) {
        List<NodeId> endpoints = servers.endpoints();
        if (!servers.hasSentinels()) {
            readFrom(Sockets.Endpoint.of(endpoints.get(0), RedisConnection.PORT), done);
            return;
        }
        String question = Resp.command("SENTINEL", "get-master-addr-by-name", RedisConnection.GROUP)
                + Resp.command("SENTINEL", "master", RedisConnection.GROUP);
        List<Result<List<Resp>>> results = new ArrayList<>();
        for (NodeId sentinel : endpoints) {
            sockets.request(
                    Sockets.Endpoint.of(sentinel, RedisConnection.SENTINEL_PORT), question, 2, deadline(), result -> {
                        results.add(result);
                        if (results.size() == endpoints.size()) {
                            results.stream()
                                    .flatMap(RedisWriteIds::claim)
                                    .max(Comparator.comparingLong(Claim::epoch))
                                    .ifPresentOrElse(
                                            claim -> readIfPrimary(claim.primary(), done),
                                            () -> done.accept(Result.failed("no primary is known")));
                        }
                    });
        }
    }

    private static Stream<Claim> claim(Result<List<Resp>> result) {
        List<Resp> responses = result.value();
        if (responses == null || responses.get(0).items().size() != 2) {
            return Stream.empty();
        }
        List<Resp> address = responses.get(0).items();
        Sockets.Endpoint primary = new Sockets.Endpoint(
                address.get(0).string(), Integer.parseInt(address.get(1).string()));
        return responses.get(1).items().stream()
                .map(Resp::string)
                .dropWhile(field -> !field.equals("config-epoch"))
                .skip(1)
                .limit(1)
                .map(epoch -> new Claim(primary, Long.parseLong(epoch)));
    }

    /** Rejects a server that has become a replica, because writes that it has not received yet would count as lost. */
    private void readIfPrimary(Sockets.Endpoint server, Consumer<Result<BitSet>> done) {
        String request = Resp.command("ROLE") + Resp.command("GET", KEY);
        sockets.request(server, request, 2, deadline(), result -> {
            done.accept(result.then(
                    all -> RedisConnection.requirePrimary(all.get(0)).then(role -> ids(all.get(1)))));
        });
    }

    private void readFrom(Sockets.Endpoint primary, Consumer<Result<BitSet>> done) {
        sockets.request(
                primary,
                Resp.command("GET", KEY),
                1,
                deadline(),
                result -> done.accept(result.then(all -> ids(all.get(0)))));
    }

    private static Result<BitSet> ids(Resp bitmap) {
        return bitmap.isError()
                ? Result.failed(bitmap.string())
                : Result.of(BitSet.valueOf(bitmap.string().getBytes(StandardCharsets.ISO_8859_1)));
    }

    private long deadline() {
        return host.clock().monotonic() + Auditor.TIMEOUT_NANOS;
    }
}
