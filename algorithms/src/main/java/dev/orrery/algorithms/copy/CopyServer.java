package dev.orrery.algorithms.copy;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.copy.CopyMessage.Candidacy;
import dev.orrery.algorithms.copy.CopyMessage.Copy;
import dev.orrery.algorithms.copy.CopyMessage.Resignation;
import dev.orrery.algorithms.copy.CopyMessage.Stored;
import dev.orrery.algorithms.copy.CopyMessage.Support;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.algorithms.statemachine.LeaderWatch;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A server, which is the primary or a copy. */
final class CopyServer implements Process {
    /** The maximum number of entries in a message. */
    private static final int BATCH = 256;

    private static final long SECOND = 1_000_000_000L;

    /** The time after a resignation until its successor asks to be promoted. By then, all copies should know of it. */
    private static final long SUCCESSION = SECOND / 10;

    private final Host host;
    private final List<NodeId> others;
    private final boolean isFirst;
    private final CopyOptions options;
    private final ConfirmedWrites confirmed;
    private final LeaderWatch watch;
    private final Timer heartbeat;

    private @Nullable CopyLog log;
    private Sessions state = empty();

    /** The term of the primary that this server follows or is. */
    private long term;

    private boolean isPrimary;
    private @Nullable NodeId primary;

    /** The term whose primary has resigned; later messages from it do not count. */
    private long resigned;

    /** The term for which this server asks to be promoted; 0 if it does not. */
    private long candidacy;

    private final Set<NodeId> supporters = new TreeSet<>();

    /** The primary's knowledge of each copy. */
    private final Map<NodeId, Progress> copies = new TreeMap<>();

    /** The answers that wait until enough servers have all entries before them. */
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** The index up to which the primary itself counts as having the log. */
    private long own;

    private long discarded;
    private String lost = "";

    /** A copy: the next entry to send, the last one that it has, and the times of the latest message that it has answered and of its last stop. */
    private static final class Progress {
        long next;
        long stored;
        long heardAt;
        boolean isInSync;
        long leftAt;
    }

    private record Waiting(long index, NodeId client, ClientReply reply, boolean isWrite) {}

    CopyServer(Host host, List<NodeId> servers, CopyOptions options, ConfirmedWrites confirmed) {
        this.host = host;
        this.others =
                servers.stream().filter(server -> !server.equals(host.self())).toList();
        this.isFirst = host.self().equals(servers.get(0));
        this.options = options;
        this.confirmed = confirmed;
        this.watch = new LeaderWatch(host, options.failoverAfter(), this::stand);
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

    /** Returns the number of writes that this server has discarded. */
    long discarded() {
        return discarded;
    }

    /** Returns whether this server is the primary. */
    boolean isPrimary() {
        return isPrimary;
    }

    /** Returns whether this server replicates the log of another one. */
    boolean isFollowing() {
        return !isPrimary && primary != null;
    }

    /** Returns the confirmed writes among them in words; empty if there are none. */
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
        log = CopyLog.of(recovery.log(), recovery.records());
        replay(log);
        term = Math.max(log.agreed(), log.term(log.last()));
        host.role("copy");
        watch.restart();
        if (isFirst && term == 0) {
            // As an operator names the first primary.
            host.after("first-primary", options.heartbeat(), this::stand);
        }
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
        if (message instanceof ClientRequest request) {
            serve(from, request.command(), open);
        } else if (message instanceof Copy copy) {
            copy(from, copy, open);
        } else if (message instanceof Stored stored) {
            stored(from, stored, open);
        } else if (message instanceof Candidacy candidate) {
            judge(from, candidate, open);
        } else if (message instanceof Resignation resignation && resignation.term() == term) {
            resigned(from, resignation);
        } else if (message instanceof Support support && support.term() == candidacy && supporters.add(from)) {
            promoteIfSupported(open);
        }
    }

    @Override
    public void stop() {
        if (!options.handsOver()) {
            return;
        }
        if (!isPrimary) {
            others.stream()
                    .filter(other -> other.equals(primary))
                    .forEach(known -> host.send(known, new Resignation(term, known)));
            return;
        }
        copies.entrySet().stream()
                .max(Comparator.comparingLong(copy -> copy.getValue().stored))
                .ifPresent(next -> others.forEach(other -> host.send(other, new Resignation(term, next.getKey()))));
    }

    private void resigned(NodeId from, Resignation resignation) {
        Progress copy = copies.get(from);
        if (isPrimary && copy != null) {
            copy.isInSync = false;
            copy.leftAt = host.clock().monotonic();
            confirm();
        } else if (from.equals(primary)) {
            resigned = term;
            primary = null;
            watch.forget();
            if (resignation.next().equals(host.self())) {
                host.after("succeed", SUCCESSION, this::stand);
            }
        }
    }

    private void serve(NodeId client, Command command, CopyLog open) {
        if (options.readsAnywhere() && !isPrimary && state.isReadOnly(command)) {
            host.send(client, ClientReply.ok(command.sequenceNum(), state.answer(command, open.last())));
            return;
        }
        if (!isPrimary || isCutOff()) {
            host.send(client, ClientReply.notLeader(command.sequenceNum(), isPrimary ? null : primary));
            return;
        }
        boolean isRead = state.isReadOnly(command);
        Object answer;
        if (isRead) {
            answer = state.answer(command, open.last());
        } else {
            answer = take(new Entry(term, command), open);
        }
        // A read waits for the writes that it may have seen.
        waiting.add(new Waiting(open.last(), client, ClientReply.ok(command.sequenceNum(), answer), !isRead));
        confirm();
        if (!isRead) {
            sendToAll(open);
        }
    }

    /** Appends an entry as the primary. */
    private @Nullable Object take(Entry entry, CopyLog open) {
        open.append(entry);
        long index = open.last();
        whenDurable(open, error -> {
            if (error == null) {
                own = Math.max(own, index);
                confirm();
            }
        });
        return apply(entry, index);
    }

    private void whenDurable(CopyLog open, Disk.Done done) {
        if (options.durable()) {
            open.sync(done);
        } else {
            done.done(null);
        }
    }

    private void confirm() {
        while (isPrimary && !waiting.isEmpty() && isStored(waiting.element().index())) {
            Waiting done = waiting.remove();
            if (done.isWrite()) {
                confirmed.add(term, done.index());
            }
            host.send(done.client(), done.reply());
        }
    }

    private boolean isStored(long index) {
        return own >= index
                && copies.values().stream().filter(copy -> copy.stored >= index).count() >= options.copies()
                && (!options.inSync()
                        || copies.values().stream().allMatch(copy -> copy.stored >= index || !copy.isInSync));
    }

    /** Leaves out the copies that do not answer, so that writes no longer wait for them. */
    private void leaveOutSilent() {
        long oldest = host.clock().monotonic() - options.failoverAfter().min();
        copies.values().forEach(copy -> copy.isInSync &= copy.heardAt > oldest);
        confirm();
    }

    private void sendToAll(CopyLog open) {
        copies.forEach((copy, progress) -> send(copy, progress, open));
    }

    private void send(NodeId copy, Progress progress, CopyLog open) {
        List<Entry> entries = open.from(progress.next, BATCH);
        long before = progress.next - 1;
        progress.next += entries.size();
        host.send(
                copy,
                new Copy(term, before, open.term(before), entries, host.clock().monotonic()));
    }

    private void beat() {
        CopyLog open = log;
        if (!isPrimary || open == null) {
            return;
        }
        if (isCutOff()) {
            host.note("primary-stopped", "term", term);
            follow(term, null);
            return;
        }
        if (options.inSync()) {
            leaveOutSilent();
        }
        copies.forEach((copy, progress) -> {
            // What was sent since its last answer may be lost.
            progress.next = progress.stored + 1;
            send(copy, progress, open);
        });
        heartbeat.set(options.heartbeat());
    }

    /** Returns whether a majority of servers may have another primary by now, which this one must not contradict. */
    private boolean isCutOff() {
        long now = host.clock().monotonic();
        long heard = copies.values().stream()
                .filter(copy -> now - copy.heardAt < options.failoverAfter().min() / 2)
                .count();
        return options.fencing() && heard < majorityOfOthers();
    }

    /** Returns the number of other servers that are a majority together with this one. */
    private int majorityOfOthers() {
        return others.size() - others.size() / 2;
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
        if (isPrimary || copy.term() > term || primary == null) {
            follow(copy.term(), from);
        }
        watch.heardFrom(from);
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

    /** Returns an index at which this log may still be equal to the primary's, which differs at another one. */
    private static long commonEnd(long different, CopyLog open) {
        long index = Math.min(open.last(), different - 1);
        long other = open.term(different);
        while (index > 0 && open.term(index) == other) {
            index--;
        }
        return index;
    }

    /** Discards the entries from an index on, which the present primary does not have. */
    private void discard(long index, CopyLog open) {
        List<Entry> removed = open.truncate(index);
        if (removed.isEmpty()) {
            return;
        }
        List<Command> told = new ArrayList<>();
        for (int i = 0; i < removed.size(); i++) {
            Command command = removed.get(i).command();
            if (command != null && confirmed.contains(removed.get(i).term(), index + i)) {
                told.add(command);
            }
        }
        discarded += removed.size();
        host.note("writes-discarded", "count", removed.size());
        if (!told.isEmpty()) {
            Command first = told.get(0);
            lost = told.size() + (told.size() == 1 ? " acknowledged write" : " acknowledged writes") + " that "
                    + primary + " never received, starting with a " + first.f() + " of " + first.value() + " to "
                    + first.key();
        }
        replay(open);
    }

    private void follow(long newTerm, @Nullable NodeId newPrimary) {
        term = newTerm;
        primary = newPrimary;
        isPrimary = false;
        candidacy = 0;
        heartbeat.cancel();
        waiting.forEach(each ->
                host.send(each.client(), ClientReply.notLeader(each.reply().sequenceNum(), newPrimary)));
        waiting.clear();
        host.role("copy");
        host.state("term", term);
        watch.restart();
    }

    private void stored(NodeId from, Stored stored, CopyLog open) {
        if (stored.term() > term) {
            follow(stored.term(), null);
            return;
        }
        Progress progress = copies.get(from);
        if (!isPrimary || progress == null || stored.term() < term) {
            return;
        }
        progress.heardAt = Math.max(progress.heardAt, stored.sentAt());
        if (stored.isEqual()) {
            progress.stored = Math.max(progress.stored, stored.last());
            long confirmedTo =
                    waiting.isEmpty() ? open.last() : waiting.element().index() - 1;
            progress.isInSync |= progress.stored >= confirmedTo && stored.sentAt() > progress.leftAt;
            confirm();
            if (isPrimary && progress.next <= open.last()) {
                send(from, progress, open);
            }
        } else {
            progress.next = Math.max(1, Math.min(progress.next, stored.last() + 1));
            send(from, progress, open);
        }
    }

    /** Asks to be promoted, since there is no primary. */
    private void stand() {
        CopyLog open = log;
        if (open == null) {
            return;
        }
        candidacy = Math.max(term, open.agreed()) + 1;
        supporters.clear();
        watch.restart();
        others.forEach(other -> host.send(other, new Candidacy(candidacy, open.last(), open.term(open.last()))));
        promoteIfSupported(open);
    }

    /** Agrees that a copy is promoted, unless there is a primary, or another copy is to be promoted in this term. */
    private void judge(NodeId from, Candidacy candidate, CopyLog open) {
        long lastTerm = open.term(open.last());
        boolean isBehind =
                candidate.lastTerm() < lastTerm || (candidate.lastTerm() == lastTerm && candidate.last() < open.last());
        if (isPrimary
                || watch.hearsFromLeader()
                || candidate.term() <= Math.max(term, open.agreed())
                || (options.latest() && isBehind)) {
            return;
        }
        candidacy = 0;
        open.agree(candidate.term());
        open.sync(error -> {
            if (error == null) {
                host.send(from, new Support(candidate.term()));
            }
        });
    }

    private void promoteIfSupported(CopyLog open) {
        if (candidacy <= open.agreed() || supporters.size() < majorityOfOthers()) {
            return;
        }
        long won = candidacy;
        open.agree(won);
        open.sync(error -> {
            if (error == null && open.agreed() == won && term < won) {
                promote(won, open);
            }
        });
    }

    private void promote(long won, CopyLog open) {
        term = won;
        candidacy = 0;
        isPrimary = true;
        primary = host.self();
        own = 0;
        copies.clear();
        for (NodeId other : others) {
            Progress progress = new Progress();
            progress.next = open.last() + 1;
            progress.heardAt = host.clock().monotonic();
            copies.put(other, progress);
        }
        watch.elected(term);
        host.role("primary");
        host.state("term", term);
        take(new Entry(term, null), open);
        sendToAll(open);
        heartbeat.set(options.heartbeat());
    }

    @Override
    public void describe(StatePanel panel) {
        panel.show("term", term);
        panel.show("writes", log == null ? 0 : log.last());
    }
}
