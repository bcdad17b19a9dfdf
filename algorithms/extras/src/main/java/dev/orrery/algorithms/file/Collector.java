package dev.orrery.algorithms.file;

import dev.orrery.algorithms.statemachine.SessionClient;
import dev.orrery.sim.metrics.Counter;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Frees the blocks of a server that no file has. It lists the blocks first, without those that may belong to an append that is still running, and then
 * asks the metadata servers which of them are used. Before it frees the others, it has an entry written to the log after which no append can add them
 * to a file. So not even an append that was delayed for long loses its blocks: it is refused, and its client begins again.
 */
final class Collector {
    /** The least number of attempts to send a request before it times out. */
    private static final int ATTEMPTS = 4;

    private final Host host;
    private final BlockStore store;
    private final CopyKeeper copies;
    private final FileOptions options;
    private final FileRules rules;
    private final SessionClient names;
    private final Timer round;
    private final Counter freedBlocks;
    /** The blocks of this round that were not looked up yet. */
    private List<BlockId> left = List.of();

    private final List<BlockId> unused = new ArrayList<>();

    Collector(
            Host host,
            BlockStore store,
            CopyKeeper copies,
            List<NodeId> metadataServers,
            FileOptions options,
            FileRules rules) {
        this.host = host;
        this.store = store;
        this.copies = copies;
        this.options = options;
        this.rules = rules;
        long retryNanos = Math.min(options.deadAfter() / 2, options.grace() / ATTEMPTS);
        names = new SessionClient(host, metadataServers, retryNanos, Namespace::isRead);
        round = host.timer("collect", this::round);
        freedBlocks = host.metrics().counter("freed-blocks", host.self().name());
    }

    void start() {
        round.set(host.random().between(1, options.grace()));
    }

    void receive(NodeId from, Message message) {
        names.receive(from, message);
    }

    private void round() {
        store.scrub();
        if (left.isEmpty() && unused.isEmpty()) {
            left = store.olderThan(options.grace());
        }
        lookUp();
    }

    private void lookUp() {
        if (left.isEmpty()) {
            release();
            return;
        }
        List<BlockId> page = List.copyOf(left.subList(0, Math.min(Namespace.PAGE, left.size())));
        ask("used", rules.readsAllReferences() ? page : left, answer -> {
            long count = (Long) answer.get(0);
            Set<BlockId> used = new LinkedHashSet<>(BlockId.of(answer.subList(1, answer.size())));
            int listed = (int) Math.min(rules.readsAllReferences() ? count : left.size(), left.size());
            for (BlockId id : left.subList(0, listed)) {
                if (!used.contains(id)) {
                    unused.add(id);
                }
            }
            left = left.subList(listed, left.size());
            lookUp();
        });
    }

    private void release() {
        if (unused.isEmpty()) {
            round.set(options.grace());
        } else if (rules.invalidatesLateAppends()) {
            ask("release", unused, answer -> free(BlockId.of(answer)));
        } else {
            free(List.copyOf(unused));
        }
    }

    private void free(List<BlockId> ids) {
        unused.clear();
        freedBlocks.add(ids.size());
        copies.freeEverywhere(ids);
        round.set(options.grace());
    }

    /**
     * Asks the metadata servers. Without an answer, the round resumes later at this request: if it began again, a server with many pages would
     * rarely finish one on a network that loses messages.
     */
    private void ask(String f, List<BlockId> ids, Consumer<List<?>> then) {
        names.invoke(new Invocation(f, null, BlockId.toValue(ids)), options.grace(), new Completion() {
            @Override
            public void ok(@Nullable Object answer) {
                if (answer instanceof List<?> list) {
                    then.accept(list);
                } else {
                    round.set(options.grace());
                }
            }

            @Override
            public void fail(String why) {
                round.set(options.grace());
            }

            @Override
            public void info(String why) {
                round.set(options.grace());
            }
        });
    }
}
