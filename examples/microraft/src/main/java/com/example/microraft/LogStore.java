package com.example.microraft;

import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The storage of a server: a log of all that MicroRaft persists, in order. A record on the disk is only the index of an object in a list that
 * belongs to the cluster, so nothing needs to be serialized, but records are lost and torn as they would be with their contents.
 */
final class LogStore implements RaftStore {
    private final Host host;
    private final WriteAheadLog log;
    private final List<Object> objects;

    LogStore(Host host, WriteAheadLog log, List<Object> objects) {
        this.host = host;
        this.log = log;
        this.objects = objects;
    }

    private record Truncation(long fromIndex) {}

    private void append(Object persisted) {
        log.append(ByteBuffer.allocate(Integer.BYTES).putInt(objects.size()).array());
        objects.add(persisted);
    }

    @Override
    public void flush() {
        host.block(log::sync);
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) {
        append(endpoint);
        flush();
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        append(members);
        flush();
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) {
        append(term);
        flush();
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        entries.forEach(this::append);
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
        append(chunk);
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        append(new Truncation(index));
    }

    /** Does nothing, as the next two: old records do no harm. */
    @Override
    public void truncateLogEntriesUntil(long index) {}

    @Override
    public void deleteSnapshotChunks(long index, int count) {}

    /** Returns the state that the records of an earlier process add up to; null if there is not enough for one. */
    static @Nullable RestoredRaftState restore(Recovery recovery, List<Object> objects) {
        RaftEndpointPersistentState endpoint = null;
        RaftGroupMembersView members = null;
        RaftTermPersistentState term = new DefaultRaftModelFactory()
                .createRaftTermPersistentStateBuilder()
                .setTerm(0)
                .build();
        SnapshotEntry snapshot = null;
        TreeMap<Long, LogEntry> entries = new TreeMap<>();
        TreeMap<Long, TreeMap<Integer, SnapshotChunk>> chunks = new TreeMap<>();
        for (byte[] bytes : recovery.records()) {
            Object persisted = objects.get(ByteBuffer.wrap(bytes).getInt());
            if (persisted instanceof RaftEndpointPersistentState last) {
                endpoint = last;
            } else if (persisted instanceof RaftGroupMembersView last) {
                members = last;
            } else if (persisted instanceof RaftTermPersistentState last) {
                term = last;
            } else if (persisted instanceof LogEntry entry) {
                entries.put(entry.getIndex(), entry);
            } else if (persisted instanceof Truncation truncation) {
                entries.tailMap(truncation.fromIndex(), true).clear();
            } else if (persisted instanceof SnapshotChunk chunk) {
                TreeMap<Integer, SnapshotChunk> parts =
                        chunks.computeIfAbsent(chunk.getIndex(), index -> new TreeMap<>());
                parts.put(chunk.getSnapshotChunkIndex(), chunk);
                if (parts.size() == chunk.getSnapshotChunkCount()) {
                    snapshot = snapshot(chunk, List.copyOf(parts.values()));
                    entries.headMap(chunk.getIndex(), true).clear();
                }
            }
        }
        return endpoint == null || members == null
                ? null
                : new RestoredRaftState(endpoint, members, term, snapshot, new ArrayList<>(entries.values()));
    }

    private static SnapshotEntry snapshot(SnapshotChunk last, List<SnapshotChunk> all) {
        return new DefaultRaftModelFactory()
                .createSnapshotEntryBuilder()
                .setIndex(last.getIndex())
                .setTerm(last.getTerm())
                .setSnapshotChunks(all)
                .setGroupMembersView(last.getGroupMembersView())
                .build();
    }
}
