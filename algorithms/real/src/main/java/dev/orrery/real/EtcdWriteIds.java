package dev.orrery.real;

import dev.orrery.sim.node.Host;
import java.util.BitSet;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * The IDs of the writes in etcd, with one key for each. A read asks only for the newest known key and later keys. If that key still has its
 * revision, the history before it is unchanged too. Otherwise, all keys are read again.
 */
final class EtcdWriteIds implements Auditor.StoredIds {
    private static final String PREFIX = "orrery-write-ids/";

    /** The first key after all keys with the prefix. */
    private static final String END = "orrery-write-ids0";

    private record Stored(int id, long revision) {
        static final Stored NONE = new Stored(-1, 0);
    }

    private final Host host;
    private final EtcdConnection connection;
    private final BitSet known = new BitSet();
    private Stored newest = Stored.NONE;

    EtcdWriteIds(Host host, Deployment deployment) {
        this.host = host;
        connection = new EtcdConnection(host, deployment);
    }

    /** Returns the request of a transaction that stores an ID. */
    static String recording(int id) {
        return "{\"request_put\":{\"key\":" + EtcdConnection.bytes(PREFIX + id) + "}}";
    }

    @Override
    public Sockets<?> sockets() {
        return connection.sockets;
    }

    @Override
    public void read(Consumer<Result<BitSet>> done) {
        String range = "{\"key\":" + EtcdConnection.bytes(PREFIX) + ",\"range_end\":" + EtcdConnection.bytes(END)
                + ",\"min_mod_revision\":" + newest.revision() + "}";
        connection.call("kv/range", range, host.clock().monotonic() + Auditor.TIMEOUT_NANOS, result -> {
            if (result.value() == null || add(result.value().path("kvs"))) {
                done.accept(result.then(response -> Result.of(known)));
            } else {
                known.clear();
                newest = Stored.NONE;
                read(done);
            }
        });
    }

    /** Adds the IDs of some keys, and returns whether they continue the known history. */
    private boolean add(JsonNode keys) {
        Stored before = newest;
        boolean continues = before.equals(Stored.NONE);
        for (JsonNode key : keys) {
            Stored stored = new Stored(
                    Integer.parseInt(EtcdConnection.text(key.path("key")).substring(PREFIX.length())),
                    key.path("mod_revision").asLong());
            known.set(stored.id());
            continues |= stored.equals(before);
            newest = stored.revision() > newest.revision() ? stored : newest;
        }
        return continues;
    }
}
