package dev.orrery.sim.check.model;

import dev.orrery.sim.check.model.EtcdRequest.Condition;
import dev.orrery.sim.check.model.EtcdRequest.Delete;
import dev.orrery.sim.check.model.EtcdRequest.Keys;
import dev.orrery.sim.check.model.EtcdRequest.Put;
import dev.orrery.sim.check.model.EtcdRequest.Step;
import dev.orrery.sim.check.model.EtcdResponse.Found;
import dev.orrery.sim.check.model.EtcdResponse.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The keys of etcd in one revision. It is never changed after it was created.
 *
 * @param revision the number of changes so far, from 1
 * @param compacted the oldest revision that can be read
 * @param entries the keys with their values
 * @param leases the leases that exist
 */
record EtcdStore(long revision, long compacted, TreeMap<String, Entry> entries, TreeSet<Long> leases) {
    /** The store before the first request. Even revision 0 can be compacted. */
    static final EtcdStore EMPTY = new EtcdStore(1, -1, new TreeMap<>(), new TreeSet<>());

    private static final long NO_LEASE = 0;

    /**
     * The value of a key.
     *
     * @param revision the revision in which it was written
     * @param version the number of writes since the key was created
     * @param lease the lease with which the key is deleted; 0 for none
     */
    record Entry(String value, long revision, long version, long lease) {}

    /** A store with the response that led to it. */
    record Applied(EtcdStore store, EtcdResponse response) {}

    /** Returns the store after a request, and the response. */
    Applied apply(EtcdRequest request) {
        return switch (request) {
            case EtcdRequest.Range range -> new Applied(this, read(range));
            case EtcdRequest.Transaction transaction -> apply(transaction);
            case EtcdRequest.Grant grant -> {
                TreeSet<Long> granted = new TreeSet<>(leases);
                granted.add(grant.lease());
                yield withRevision(new EtcdStore(revision, compacted, entries, granted));
            }
            case EtcdRequest.Revoke revoke -> revoke(revoke.lease());
            case EtcdRequest.Compact compact ->
                compact.revision() <= compacted || compact.revision() > revision
                        ? new Applied(this, EtcdResponse.refused())
                        : new Applied(
                                new EtcdStore(revision, compact.revision(), entries, leases),
                                EtcdResponse.incomplete(EtcdResponse.UNKNOWN));
            // The revision of a defragmentation is that of one member, which may lag behind.
            case EtcdRequest.Defragment _ -> new Applied(this, EtcdResponse.incomplete(EtcdResponse.UNKNOWN));
        };
    }

    private static Applied withRevision(EtcdStore after) {
        return new Applied(after, EtcdResponse.incomplete(after.revision()));
    }

    private EtcdResponse read(EtcdRequest.Range range) {
        if (range.revision() > revision || (range.revision() != 0 && range.revision() < compacted)) {
            return EtcdResponse.refused();
        }
        boolean isPast = range.revision() != 0 && range.revision() != revision;
        return isPast
                ? EtcdResponse.incomplete(revision)
                : new EtcdResponse(revision, false, true, true, List.of(find(range.keys(), entries)));
    }

    private Applied apply(EtcdRequest.Transaction transaction) {
        boolean holds = transaction.conditions().stream().allMatch(this::holds);
        TreeMap<String, Entry> after = transaction.isReadOnly() ? entries : new TreeMap<>(entries);
        boolean changed = false;
        List<Result> results = new ArrayList<>();
        for (Step step : holds ? transaction.success() : transaction.failure()) {
            long deleted = 0;
            Result result = null;
            switch (step) {
                case Keys keys -> result = find(keys, after);
                case Delete delete -> {
                    deleted = after.remove(delete.key()) == null ? 0 : 1;
                    changed |= deleted > 0;
                }
                case Put put
                when put.lease() == NO_LEASE || leases.contains(put.lease()) -> {
                    Entry before = after.get(put.key());
                    long version = before == null ? 1 : before.version() + 1;
                    after.put(put.key(), new Entry(put.value(), revision + 1, version, put.lease()));
                    changed = true;
                }
                case Put _ -> {}
            }
            results.add(result == null ? new Result(List.of(), 0, deleted) : result);
        }
        EtcdStore store = changed ? new EtcdStore(revision + 1, compacted, after, leases) : this;
        return new Applied(store, new EtcdResponse(store.revision, false, true, holds, results));
    }

    private boolean holds(Condition condition) {
        Entry entry = entries.get(condition.key());
        return condition.version() > 0
                ? entry != null && entry.version() == condition.version()
                : (entry == null ? 0 : entry.revision()) == condition.revision();
    }

    private Applied revoke(long lease) {
        TreeMap<String, Entry> rest = new TreeMap<>(entries);
        boolean changed = rest.values().removeIf(entry -> lease != NO_LEASE && entry.lease() == lease);
        TreeSet<Long> remaining = new TreeSet<>(leases);
        remaining.remove(lease);
        return withRevision(new EtcdStore(changed ? revision + 1 : revision, compacted, rest, remaining));
    }

    private static Result find(Keys keys, TreeMap<String, Entry> entries) {
        List<Found> found = new ArrayList<>();
        long count = 0;
        for (Map.Entry<String, Entry> entry :
                entries.tailMap(keys.start(), true).entrySet()) {
            if (!keys.contains(entry.getKey())) {
                break;
            }
            count++;
            if (keys.limit() == 0 || count <= keys.limit()) {
                Entry value = entry.getValue();
                found.add(new Found(entry.getKey(), value.value(), value.revision(), value.version()));
            }
        }
        return new Result(found, count, 0);
    }

    @Override
    public String toString() {
        return "revision " + revision
                + entries.entrySet().stream()
                        .map(entry ->
                                ", " + entry.getKey() + " " + entry.getValue().value())
                        .collect(Collectors.joining());
    }
}
