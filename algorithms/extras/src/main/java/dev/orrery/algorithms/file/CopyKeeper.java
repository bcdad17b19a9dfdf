package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.FileMessage.Compare;
import dev.orrery.algorithms.file.FileMessage.Differences;
import dev.orrery.algorithms.file.FileMessage.Fetch;
import dev.orrery.algorithms.file.FileMessage.Fetched;
import dev.orrery.algorithms.file.FileMessage.Held;
import dev.orrery.algorithms.file.FileMessage.Offer;
import dev.orrery.algorithms.file.FileMessage.Outcome;
import dev.orrery.algorithms.file.FileMessage.Unused;
import dev.orrery.sim.metrics.Counter;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.node.Timer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores missing copies and frees surplus ones. At intervals, each server compares digests of its blocks with those of the other owners, offers
 * them the blocks of digests that differ, and they fetch what they lack. It also offers the blocks that it should not have, since servers have joined
 * or left. Such a copy is freed only when all owners have confirmed theirs in one round and under the present view, since they may have lost or freed
 * them after an earlier confirmation.
 */
final class CopyKeeper {
    private static final int BUCKETS = 32;
    private static final int BATCH = 128;
    private static final int MAX_FETCHES = 16;
    /** The number of grace periods after which no server has a block any more that was freed elsewhere. */
    private static final int GRACES = 4;

    private final Host host;
    private final BlockStore store;
    private final FileOptions options;
    private final FileRules rules;
    private final Timer round;
    private final Counter copiedBlocks;
    private final Counter copiedBytes;
    /** By bucket: the blocks of this server, each with its place in the order in which they came. */
    private final List<Map<BlockId, Long>> buckets = new ArrayList<>();
    /** By other owner: the digests of the blocks that both should have. */
    private final Map<NodeId, long[]> digests = new TreeMap<>();
    /** The blocks for which this server is not an owner, with the owners that have confirmed their copies. */
    private final Map<BlockId, Set<NodeId>> surplus = new LinkedHashMap<>();
    /** The blocks to fetch, each with a server that has offered it. */
    private final Map<BlockId, NodeId> wanted = new LinkedHashMap<>();

    /** The blocks that no file has, with the time at which they were freed. Others may still have copies, which must not come back from there. */
    private final Map<BlockId, Long> freed = new LinkedHashMap<>();

    private final Set<BlockId> fetching = new LinkedHashSet<>();
    private @Nullable BlockRing ring;
    private long nextPlace;
    private boolean isFull;

    CopyKeeper(Host host, BlockStore store, FileOptions options, FileRules rules) {
        this.host = host;
        this.store = store;
        this.options = options;
        this.rules = rules;
        round = host.timer("compare-copies", this::round);
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            buckets.add(new LinkedHashMap<>());
        }
        copiedBlocks = host.metrics().counter("copied-blocks", host.self().name());
        copiedBytes = host.metrics().counter("copied-bytes", host.self().name());
    }

    /** Begins after a random part of an interval, so that the servers do not all compare at once. */
    void start() {
        round.set(host.random().between(1, options.repairEvery()));
    }

    void useRing(BlockRing newer) {
        ring = newer;
        digests.clear();
        Map<BlockId, Set<NodeId>> before = new LinkedHashMap<>(surplus);
        surplus.clear();
        store.ids().forEach(this::added);
        if (!rules.countsOnlyCurrentView()) {
            before.keySet().retainAll(surplus.keySet());
            surplus.putAll(before);
        }
    }

    void added(BlockId id) {
        buckets.get(bucket(id)).computeIfAbsent(id, first -> nextPlace++);
        if (ring == null) {
            return;
        }
        List<NodeId> owners = ring.owners(id);
        if (owners.contains(host.self())) {
            surplus.remove(id);
            change(id, owners);
        } else {
            surplus.computeIfAbsent(id, first -> new TreeSet<>());
        }
    }

    void removed(BlockId id) {
        buckets.get(bucket(id)).remove(id);
        surplus.remove(id);
        if (ring != null) {
            List<NodeId> owners = ring.owners(id);
            if (owners.contains(host.self())) {
                change(id, owners);
            }
        }
    }

    private void change(BlockId id, List<NodeId> owners) {
        long hash = id.hash();
        for (NodeId owner : owners) {
            if (!owner.equals(host.self())) {
                digests.computeIfAbsent(owner, first -> new long[BUCKETS])[bucket(id)] ^= hash;
            }
        }
    }

    /** Uses other bits of the hash than the ring, since owners have whole ranges of it. */
    private static int bucket(BlockId id) {
        return (int) (id.hash() & (BUCKETS - 1));
    }

    /** Returns the number of blocks that this server has, although others own them. */
    int surplus() {
        return surplus.size();
    }

    private void round() {
        round.set(options.repairEvery());
        isFull = false;
        BlockRing current = ring;
        if (current == null) {
            return;
        }
        long epoch = current.view().epoch();
        digests.forEach((owner, own) -> {
            Compare compare = new Compare(epoch, Arrays.stream(own).boxed().toList());
            ask(owner, compare, answer -> {
                if (answer instanceof Differences differences && differences.epoch() == epoch) {
                    offer(current, owner, sharedWith(current, owner, differences.buckets()));
                }
            });
        });
        Map<NodeId, List<BlockId>> offers = new TreeMap<>();
        surplus.forEach((id, confirmed) -> {
            if (rules.countsOnlyThisRound()) {
                confirmed.clear();
            }
            for (NodeId owner : current.owners(id)) {
                offers.computeIfAbsent(owner, first -> new ArrayList<>()).add(id);
            }
        });
        offers.forEach((owner, ids) -> offer(current, owner, ids));
    }

    private void ask(NodeId server, Message request, Consumer<Message> then) {
        host.request(server, request, options.blockTimeout(), new Response() {
            @Override
            public void answered(Message answer) {
                then.accept(answer);
            }

            @Override
            public void failed(Failure failure) {
                // The next round asks again.
            }
        });
    }

    /** Returns the blocks in some buckets that another server should have too, the oldest first. */
    private List<BlockId> sharedWith(BlockRing current, NodeId owner, List<Integer> different) {
        Map<Long, BlockId> shared = new TreeMap<>();
        for (int i = 0; i < buckets.size(); i++) {
            if (different.contains(i)) {
                buckets.get(i).forEach((id, place) -> {
                    List<NodeId> owners = current.owners(id);
                    if (owners.contains(owner) && owners.contains(host.self())) {
                        shared.put(place, id);
                    }
                });
            }
        }
        return List.copyOf(shared.values());
    }

    /** Answers which digests differ; none if the other server has another view. */
    void compared(NodeId from, Compare compare, Reply reply) {
        if (ring == null || compare.epoch() != ring.view().epoch()) {
            return;
        }
        long[] own = digests.getOrDefault(from, new long[BUCKETS]);
        List<Integer> different = new ArrayList<>();
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            if (compare.digests().get(bucket) != own[bucket]) {
                different.add(bucket);
            }
        }
        reply.with(new Differences(compare.epoch(), different));
    }

    private void offer(BlockRing current, NodeId owner, List<BlockId> ids) {
        for (int from = 0; from < ids.size(); from += BATCH) {
            List<BlockId> batch = List.copyOf(ids.subList(from, Math.min(ids.size(), from + BATCH)));
            ask(owner, new Offer(current.view().epoch(), batch), answer -> {
                if (answer instanceof Held held) {
                    confirmed(current, owner, batch, held);
                }
            });
        }
    }

    private void confirmed(BlockRing asked, NodeId owner, List<BlockId> offered, Held held) {
        boolean isCurrent = asked.equals(ring) && held.epoch() == asked.view().epoch();
        if (!isCurrent && rules.countsOnlyCurrentView()) {
            host.sometimes("the ring changes while copies are counted");
            return;
        }
        for (BlockId id : held.held()) {
            Set<NodeId> confirmed = surplus.get(id);
            if (confirmed != null) {
                confirmed.add(owner);
                if (confirmed.size() >= options.copies()) {
                    store.remove(id, "all owners had acknowledged their replicas");
                }
            }
        }
        if (held.isFull()) {
            offerElsewhere(asked, owner, offered, held.held());
        }
    }

    /** Offers the blocks for which an owner has no space to the servers that follow the owners on the ring. */
    private void offerElsewhere(BlockRing asked, NodeId owner, List<BlockId> offered, List<BlockId> held) {
        host.sometimes("an owner has no space for its copy of a block");
        Map<NodeId, List<BlockId>> offers = new TreeMap<>();
        for (BlockId id : offered) {
            List<NodeId> owners = asked.owners(id);
            int place = owners.indexOf(owner);
            int substitute = options.copies() + place;
            if (place >= 0 && !held.contains(id) && owners.contains(host.self()) && substitute < asked.candidates()) {
                offers.computeIfAbsent(asked.candidate(id, substitute), first -> new ArrayList<>())
                        .add(id);
            }
        }
        offers.forEach((server, ids) -> ask(server, new Offer(asked.view().epoch(), ids), answer -> {}));
    }

    /** Confirms the offered blocks that are durable here, and fetches the others. */
    void offered(NodeId from, Offer offer, Reply reply) {
        if (ring == null || (offer.epoch() != ring.view().epoch() && rules.countsOnlyCurrentView())) {
            return;
        }
        List<BlockId> held = new ArrayList<>();
        for (BlockId id : offer.ids()) {
            if (store.contains(id)) {
                held.add(id);
            } else if (!freed.containsKey(id)) {
                wanted.putIfAbsent(id, from);
            }
        }
        reply.with(new Held(
                offer.epoch(), held, isFull && held.size() < offer.ids().size()));
        fetch();
    }

    /** Frees blocks that no file has, and tells the other owners. One that does not hear of it finds out by itself. */
    void freeEverywhere(List<BlockId> ids) {
        Map<NodeId, List<BlockId>> byOwner = new TreeMap<>();
        for (BlockId id : ids) {
            for (NodeId owner : ring == null ? List.<NodeId>of() : ring.owners(id)) {
                byOwner.computeIfAbsent(owner, first -> new ArrayList<>()).add(id);
            }
        }
        free(ids);
        byOwner.remove(host.self());
        byOwner.forEach((owner, unused) -> host.send(owner, new Unused(unused)));
    }

    void free(List<BlockId> ids) {
        long now = host.clock().monotonic();
        ids.forEach(id -> {
            store.remove(id, "the metadata servers had not listed the block as used");
            freed.put(id, now);
        });
        Iterator<Long> oldest = freed.values().iterator();
        while (oldest.hasNext() && oldest.next() < now - GRACES * options.grace()) {
            oldest.remove();
        }
    }

    private void fetch() {
        while (fetching.size() < MAX_FETCHES && !wanted.isEmpty()) {
            Map.Entry<BlockId, NodeId> next = wanted.entrySet().iterator().next();
            BlockId id = next.getKey();
            NodeId source = next.getValue();
            wanted.remove(id);
            if (store.contains(id) || !fetching.add(id)) {
                continue;
            }
            host.request(source, new Fetch(id), options.blockTimeout(), new Response() {
                @Override
                public void answered(Message answer) {
                    Block block = answer instanceof Fetched fetched ? fetched.block() : null;
                    if (block == null || !block.isWhole()) {
                        done(id);
                    } else {
                        store.put(block, outcome -> stored(block, outcome));
                    }
                }

                @Override
                public void failed(Failure failure) {
                    done(id);
                }
            });
        }
    }

    private void stored(Block block, Outcome outcome) {
        if (outcome == Outcome.DURABLE) {
            copiedBlocks.increment();
            copiedBytes.add(block.size());
        }
        isFull |= outcome == Outcome.FULL;
        done(block.id());
    }

    private void done(BlockId id) {
        fetching.remove(id);
        fetch();
    }
}
