package com.example.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.example.replicated.Protocol.Found;
import com.example.replicated.Protocol.Query;
import com.example.replicated.Protocol.Store;
import com.example.replicated.Protocol.Stored;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A server that keeps the latest version of each key in memory and in a write-ahead log. */
final class Replica implements Process {
    private static final Duration REOPEN_DELAY = Duration.ofMillis(50);
    private static final int APPENDS_PER_COMPACTION = 8;

    private final Host host;
    /** The versions in the log, including versions that are not synced yet. */
    private final Map<String, Version> logged = new TreeMap<>();
    /** The synced versions. Queries see only these, because a crash must not undo what a client has read. */
    private final Map<String, Version> durable = new TreeMap<>();

    private @Nullable WriteAheadLog log;
    private int appends;

    Replica(Host host) {
        this.host = host;
    }

    @Override
    public void start() {
        host.role("recovering");
        WriteAheadLog.open(host.disk(), "versions", (recovery, _) -> {
            if (recovery == null) {
                host.after("reopen", REOPEN_DELAY, this::start);
            } else if (recovery.damage() != null) {
                host.role("halted");
            } else {
                recover(recovery);
            }
        });
    }

    private void recover(Recovery recovery) {
        for (byte[] record : recovery.records()) {
            ByteBuffer buffer = ByteBuffer.wrap(record);
            Version version = new Version(buffer.getLong(), buffer.getLong(), buffer.getLong());
            durable.put(UTF_8.decode(buffer).toString(), version);
        }
        logged.putAll(durable);
        log = recovery.log();
        host.role("replica");
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (log == null) {
            return;
        }
        switch (message) {
            case Query(long id, String key) ->
                host.send(from, new Found(id, durable.getOrDefault(key, Version.INITIAL)));
            case Store request -> store(from, request, log);
            default -> {}
        }
    }

    private void store(NodeId client, Store request, WriteAheadLog file) {
        String key = request.key();
        Version version = request.version();
        if (!version.isNewerThan(durable.getOrDefault(key, Version.INITIAL))) {
            host.send(client, new Stored(request.id()));
            return;
        }
        if (version.isNewerThan(logged.getOrDefault(key, Version.INITIAL))) {
            logged.put(key, version);
            file.append(encode(key, version));
            appends++;
        }
        // After an error, the client resends its request, which starts another sync.
        Disk.Done acknowledge = error -> {
            if (error == null) {
                durable.merge(key, version, Version::max);
                host.send(client, new Stored(request.id()));
            }
        };
        if (appends < APPENDS_PER_COMPACTION) {
            file.sync(acknowledge);
        } else {
            appends = 0;
            file.rewrite(encodeAll(logged), acknowledge);
        }
    }

    private static List<byte[]> encodeAll(Map<String, Version> versions) {
        return versions.entrySet().stream()
                .map(entry -> encode(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static byte[] encode(String key, Version version) {
        byte[] name = key.getBytes(UTF_8);
        return ByteBuffer.allocate(3 * Long.BYTES + name.length)
                .putLong(version.counter())
                .putLong(version.writeId())
                .putLong(Objects.requireNonNull(version.value()))
                .put(name)
                .array();
    }

    @Override
    public void describe(StatePanel panel) {
        durable.forEach((key, version) -> panel.show("key " + key, version));
    }
}
