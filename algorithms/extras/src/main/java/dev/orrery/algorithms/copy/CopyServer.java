package dev.orrery.algorithms.copy;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.copy.CopyMessage.Copy;
import dev.orrery.algorithms.copy.CopyMessage.Disconnected;
import dev.orrery.algorithms.copy.CopyMessage.Position;
import dev.orrery.algorithms.copy.CopyMessage.Resignation;
import dev.orrery.algorithms.copy.CopyMessage.Stored;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.algorithms.statemachine.Sessions;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.node.Timer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A server that holds the data, as the primary or as a replica. Its {@link Failover} assigns the role. */
final class CopyServer implements Process {
    private static final long SECOND = 1_000_000_000L;

    final Host host;
    final List<NodeId> servers;
    final List<NodeId> others;
    final CopyOptions options;
    final ConfirmedWrites confirmed;
    final Replicas replicas;
    private final Failover failover;
    private final Timer heartbeat;

    private @Nullable CopyLog log;
    private Sessions state = empty();

    /** The term of the primary that this server follows or is. */
    private long term;

    /** The value of {@link Entry#term} for the entries that this server accepts as the primary. */
    private long entryTerm;

    private boolean isPrimary;
    private @Nullable NodeId primary;

    /** The latest primary that this server has followed or been. */
    private @Nullable NodeId lastPrimary;

    /** The term whose primary has resigned; later messages from it do not count. */
    private long resigned;

    /** The time until which this replica keeps waiting for its previous primary. */
    private long switchesAt;

    /** Whether the latest background sync or snapshot has failed. */
    boolean cannotSave;

    /** The responses that wait until enough servers have all entries before them. */
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** The index up to which the primary itself counts as having the log. */
    private long own;

    /** Whether the primary's latest sync has failed, so that a read would wait until the next write. */
    private boolean hasSyncFailed;

    private String lost = "";

    private record Waiting(long index, NodeId client, ClientReply reply) {}

    CopyServer(
            Host host,
            List<NodeId> servers,
            CopyOptions options,
            ConfirmedWrites confirmed,
            Function<CopyServer, Failover> failover) {
        this.host = host;
        this.servers = servers;
        this.others =
                servers.stream().filter(server -> !server.equals(host.self())).toList();
        this.options = options;
        this.confirmed = confirmed;
        this.replicas = new Replicas(host, options);
        this.failover = failover.apply(this);
        this.heartbeat = host.timer("heartbeat", this::beat);
    }

    private static Sessions empty() {
        return new Sessions(new KeyValueStore(), new EffectListener() {
            @Override
            public void tookEffect(Command command, long place) {}

            @Override
            public void answeredRead(Command command, long place) {}
        });
    }

    boolean isPrimary() {
        return isPrimary;
    }

    long term() {
        return term;
    }

    Position position(CopyLog open) {
        return new Position(isPrimary, Entry.plain(open.term(open.last())), open.bytes());
    }

    /** Describes the acknowledged writes that this server has discarded; empty if there are none. */
    String lost() {
        return lost;
    }

    @Override
    public void start() {
        host.role("recovering");
        CopyLog.open(host.disk(), this::opened);
    }

    private void opened(@Nullable Recovery recovery, @Nullable DiskError error) {
        if (recovery == null) {
            host.after("open-again", SECOND, this::start);
            return;
        }
        if (recovery.damage() != null) {
            host.role("halted");
            host.note("log-damaged");
            return;
        }
        CopyLog open = CopyLog.of(recovery.log(), recovery.records(), options.storage());
        log = open;
        confirmed.opened(host.self(), open);
        replay(open);
        term = Math.max(open.agreed(), Entry.plain(open.term(open.last())));
        host.role("copy");
        failover.start(open);
        if (options.saveEvery() > 0) {
            host.after("save", options.saveEvery(), () -> save(open));
        }
    }

    private void save(CopyLog open) {
        open.sync(error -> {
            cannotSave = error != null;
            host.after("save", cannotSave ? SECOND : options.saveEvery(), () -> save(open));
        });
    }

    private void replay(CopyLog whole) {
        state = empty();
        long index = 0;
        for (Entry entry : whole.from(1, Integer.MAX_VALUE)) {
            apply(entry, ++index);
        }
    }

    private @Nullable Object apply(Entry entry, long index) {
        return entry.command() == null ? null : state.apply(entry.command(), index);
    }

    @Override
    public void receive(NodeId from, Message message) {
        CopyLog open = log;
        if (open == null) {
            return;
        }
        switch (message) {
            case ClientRequest request -> serve(from, request.command(), open);
            case Copy copy -> copy(from, copy, open);
            case Stored stored -> stored(from, stored, open);
            case Resignation resignation -> resigned(from, resignation, open);
            case Disconnected _ -> {
                replicas.disconnected(from);
                primary = from.equals(primary) ? null : primary;
            }
            default -> failover.receive(from, message, open);
        }
    }

    @Override
    public void stop() {
        if (log != null) {
            log.flush();
        }
        if (options.handsOver() && isPrimary) {
            failover.handOver();
        } else if (options.handsOver() && primary != null) {
            host.send(primary, new Resignation(term, primary));
        }
    }

    @Override
    public void closeSockets() {
        if (isPrimary && options.switchAfter().max() > 0) {
            others.forEach(other -> host.send(other, new Disconnected()));
        } else if (!isPrimary && primary != null && options.inSync() == 1) {
            host.send(primary, new Disconnected());
        }
    }

    private void resigned(NodeId from, Resignation resignation, CopyLog open) {
        if (resignation.term() != term) {
            return;
        }
        if (isPrimary) {
            inSyncChangedIf(replicas.drop(from));
        } else if (from.equals(primary)) {
            resigned = term;
            primary = null;
            failover.receive(from, resignation, open);
        }
    }

    private void serve(NodeId client, Command command, CopyLog open) {
        boolean isRead = state.isReadOnly(command);
        if (options.readsAnywhere() && !isPrimary && isRead) {
            host.send(client, ClientReply.ok(command.sequenceNum(), state.answer(command, open.last())));
            return;
        }
        if (!isPrimary || isCutOff() || (!isRead && rejectsWrites())) {
            host.send(client, ClientReply.notLeader(command.sequenceNum(), isPrimary ? null : primary));
            return;
        }
        Object answer = isRead ? state.answer(command, open.last()) : take(new Entry(entryTerm, command), open);
        // A read waits for the writes that it may have seen.
        waiting.add(new Waiting(open.last(), client, ClientReply.ok(command.sequenceNum(), answer)));
        confirm();
        if (!isRead) {
            replicas.sendNew(open);
        } else if (hasSyncFailed) {
            storeOwn(open);
        }
    }

    private boolean rejectsWrites() {
        return cannotSave
                || (options.minReplicas() > 0 && replicas.heardWithin(options.maxLag()) < options.minReplicas());
    }

    /** Appends an entry as the primary. */
    private @Nullable Object take(Entry entry, CopyLog open) {
        open.append(entry);
        storeOwn(open);
        return apply(entry, open.last());
    }

    private void storeOwn(CopyLog open) {
        long index = open.last();
        long startedIn = entryTerm;
        hasSyncFailed = false;
        whenDurable(open, error -> {
            hasSyncFailed = error != null;
            if (error == null && startedIn == entryTerm) {
                own = Math.max(own, index);
                confirm();
            }
        });
    }

    private void whenDurable(CopyLog open, Disk.Done done) {
        if (options.durable()) {
            open.sync(done);
        } else {
            done.done(null);
        }
    }

    /** Sends the responses whose entries enough servers have. */
    void confirm() {
        while (isPrimary
                && !waiting.isEmpty()
                && own >= waiting.element().index()
                && replicas.have(waiting.element().index())) {
            Waiting done = waiting.remove();
            host.send(done.client(), done.reply());
        }
    }

    private void inSyncChangedIf(boolean changed) {
        if (changed) {
            failover.inSyncChanged();
        }
        confirm();
    }

    private void beat() {
        CopyLog open = log;
        if (!isPrimary || open == null) {
            return;
        }
        if (isCutOff()) {
            stepDown();
            return;
        }
        inSyncChangedIf(replicas.dropLagging());
        replicas.sendAgain(open);
        heartbeat.set(options.heartbeat());
    }

    /** Returns whether a majority of the servers may have another primary by now, which this primary must not contradict. */
    private boolean isCutOff() {
        return options.fencing()
                && failover.needsMajority()
                && replicas.heardWithin(options.renewTimeout()) < servers.size() / 2;
    }

    void stepDown() {
        host.note("primary-stopped", "term", term);
        follow(term, null);
    }

    private void copy(NodeId from, Copy copy, CopyLog open) {
        if (copy.term() == resigned) {
            return;
        }
        long known = Math.max(term, open.agreed());
        if (copy.term() < known) {
            host.send(from, new Stored(known, 0, false, copy.sentAt()));
            return;
        }
        if (isPrimary && !failover.yields()) {
            return;
        }
        if (isPrimary || copy.term() > term || primary == null) {
            follow(copy.term(), from);
        }
        failover.heardFrom(from);
        if (switchesAt != 0 && host.clock().monotonic() < switchesAt) {
            host.send(from, new Stored(term, 0, true, copy.sentAt()));
            return;
        }
        if (open.term(copy.before()) != copy.termBefore()) {
            host.send(from, new Stored(term, commonEnd(copy.before(), open), false, copy.sentAt()));
            return;
        }
        long index = copy.before();
        for (Entry entry : copy.entries()) {
            index++;
            if (open.term(index) != entry.term()) {
                discard(index, open);
                holds(open.last() == index - 1, "a log has no gap");
                open.append(entry);
                apply(entry, index);
            }
        }
        long last = index;
        long now = term;
        whenDurable(open, error -> {
            if (error == null) {
                host.send(from, new Stored(now, last, true, copy.sentAt()));
            }
        });
    }

    /** Returns an index at which this log may still be equal to the primary's log, which differs at the given index. */
    private static long commonEnd(long different, CopyLog open) {
        long index = Math.min(open.last(), different - 1);
        long other = open.term(different);
        while (index > 0 && open.term(index) == other) {
            index--;
        }
        return index;
    }

    /** Discards the entries from an index on, which the current primary does not have. */
    private void discard(long index, CopyLog open) {
        List<Entry> removed = open.truncate(index);
        if (removed.isEmpty()) {
            return;
        }
        host.note("writes-discarded", "count", removed.size());
        lost = lost.isEmpty() ? confirmed.describeLost(removed) : lost;
        replay(open);
    }

    /** Makes this server a replica of a primary, or of none if it is null. */
    void follow(long newTerm, @Nullable NodeId newPrimary) {
        boolean waits = !isPrimary
                && primary != null
                && !primary.equals(newPrimary)
                && options.switchAfter().max() > 0;
        switchesAt = waits
                ? host.clock().monotonic()
                        + host.random()
                                .between(
                                        options.switchAfter().min(),
                                        options.switchAfter().max())
                : 0;
        term = newTerm;
        primary = newPrimary;
        lastPrimary = newPrimary == null ? lastPrimary : newPrimary;
        isPrimary = false;
        heartbeat.cancel();
        waiting.forEach(each ->
                host.send(each.client(), ClientReply.notLeader(each.reply().sequenceNum(), newPrimary)));
        waiting.clear();
        host.role("copy");
        host.state("term", term);
        failover.followed();
    }

    private void stored(NodeId from, Stored stored, CopyLog open) {
        if (stored.term() > term && failover.yields()) {
            follow(stored.term(), null);
        }
        if (!isPrimary || stored.term() != term) {
            return;
        }
        long confirmedTo = waiting.isEmpty() ? open.last() : waiting.element().index() - 1;
        inSyncChangedIf(replicas.heard(from, stored, confirmedTo));
        replicas.continueWith(from, stored, open);
    }

    /** Makes this server the primary after it has won an election. */
    void promote(long won, CopyLog open) {
        becomePrimary(won, won, open, List.of());
    }

    /**
     * Makes this server the primary by the decision of monitors or a lock service. It may have been the primary in this term before.
     *
     * @param inSync the replicas that writes must wait for from the start
     */
    void appoint(long newTerm, CopyLog open, List<NodeId> inSync) {
        host.note("leader-elected", "term", newTerm);
        if (lastPrimary != null && !lastPrimary.equals(host.self())) {
            host.note("leader-changed", "term", newTerm);
        }
        becomePrimary(newTerm, newTerm | (host.random().next() >>> 33 << 32), open, inSync);
    }

    private void becomePrimary(long newTerm, long newEntryTerm, CopyLog open, List<NodeId> inSync) {
        term = newTerm;
        entryTerm = newEntryTerm;
        isPrimary = true;
        primary = host.self();
        lastPrimary = primary;
        own = 0;
        replicas.reset(term, others, open);
        replicas.inherit(inSync);
        confirmed.promoted(host.self(), term, open);
        failover.promoted(term);
        host.role("primary");
        host.state("term", term);
        take(new Entry(entryTerm, null), open);
        replicas.sendNew(open);
        heartbeat.set(options.heartbeat());
    }

    @Override
    public void describe(StatePanel panel) {
        panel.show("term", term);
        panel.show("writes", log == null ? 0 : log.last());
    }
}
