package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current primary, as a monitor or a lock service keeps it on disk. Initially it is the first server. */
final class Decision {
    private static final long RETRY_NANOS = 1_000_000_000L;

    long term = 1;
    NodeId primary;

    /** The latest term in which a monitor has voted. */
    long voted;

    /** The replicas that have every acknowledged write, according to the primary. */
    List<NodeId> inSync = List.of();

    /** Whether the fields were read from disk. */
    boolean isRecovered;

    private final Host host;
    private final List<NodeId> servers;
    private @Nullable WriteAheadLog file;
    private long written;
    private long synced;

    Decision(Host host, List<NodeId> servers) {
        this.host = host;
        this.servers = servers;
        this.primary = servers.get(0);
    }

    void load(Runnable loaded) {
        WriteAheadLog.open(host.disk(), "decision", (recovery, error) -> {
            if (recovery == null) {
                host.after("open-again", RETRY_NANOS, () -> load(loaded));
            } else if (recovery.damage() == null) {
                recovery.records().forEach(record -> ByteReader.readAll(record, this::read));
                file = recovery.log();
                loaded.run();
            }
        });
    }

    boolean isLoaded() {
        return file != null;
    }

    private void read(ByteReader in) {
        isRecovered = true;
        term = in.getLong();
        voted = in.getLong();
        primary = servers.get((int) in.getLong());
        List<NodeId> replicas = new ArrayList<>();
        for (long left = in.getLong(); left > 0; left--) {
            replicas.add(servers.get((int) in.getLong()));
        }
        inSync = replicas;
    }

    /** Writes the fields to disk, and runs an action if they have become durable. */
    void save(Runnable saved) {
        if (file == null) {
            return;
        }
        ByteWriter out = new ByteWriter();
        out.putLong(term);
        out.putLong(voted);
        out.putLong(servers.indexOf(primary));
        out.putLong(inSync.size());
        inSync.forEach(replica -> out.putLong(servers.indexOf(replica)));
        file.append(out.toByteArray());
        long number = ++written;
        file.sync(error -> {
            if (error == null) {
                synced = Math.max(synced, number);
                saved.run();
            }
        });
    }

    /** Runs an action once a crash cannot undo the latest save. */
    void whenSaved(Runnable action) {
        if (synced == written) {
            action.run();
        } else {
            save(action);
        }
    }
}
