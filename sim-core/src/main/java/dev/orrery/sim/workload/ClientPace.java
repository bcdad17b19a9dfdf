package dev.orrery.sim.workload;

import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The times at which a client invokes its operations. It survives crashes of the client. Times are in virtual nanoseconds. */
final class ClientPace {
    private static final int OPERATION = 1;
    private static final int GAP = 2;
    private static final long SPIN_PAUSE_NANOS = 1_000_000;

    /** The time of the next operation of a client that has finished. */
    static final long NEVER = Long.MAX_VALUE;

    /** The time of the next operation when the load has ended. Unlike {@link #NEVER}, it does not cancel the final reads. */
    static final long AFTER_THE_RUN = Long.MAX_VALUE / 2;

    private final Load load;
    private final int client;

    /** The position of this client in each round of constant arrivals. */
    int position;

    private final LongSupplier seed;
    /** The ordinals of the operations to invoke; empty for all. */
    private final NavigableSet<Long> turns;

    /** The source of the arrivals if the clients share them; null if this client has its own arrivals. */
    private final @Nullable ArrivalQueue queue;

    /** The index in the queue of the arrival at {@link #arrivedAt}. */
    private long taken;

    private final RandomStream draws = new RandomStream(0);
    /** The seed from which the key was derived. */
    private long root;

    private long key;
    private long ordinal = -1;
    private long intendedAt;
    /** The intended time of the latest operation that did not follow directly from the one before it. */
    private long arrivedAt;

    /** Whether the arrival at {@link #arrivedAt} has yet to be sent. */
    private boolean isPending;

    /** Whether the workload chooses the times, so that the load has no arrivals. */
    private boolean isOverridden;

    /** Whether an {@link ElasticClient} assigns the requests, so that this pace has no arrivals. */
    private boolean isAssigned;

    private long downSince = NEVER;
    private long droppedAt = NEVER;

    /** The arrivals that restarts of the client have skipped. */
    private final List<Unsent> skipped = new ArrayList<>();

    /**
     * An arrival that was never sent.
     *
     * @param droppedAt the time from which the client no longer meant to send it, or {@link #NEVER}
     * @param count the number of consecutive arrivals that it stands for
     */
    record Unsent(long ordinal, long dueAt, long droppedAt, long count) {}

    /**
     * Creates the pace of a client before its first operation.
     *
     * @param client number of the client, from 0
     * @param seed supplier of the present seed, called before each draw
     * @param turns ordinals of the operations to invoke; empty for all
     */
    ClientPace(Load load, int client, LongSupplier seed, NavigableSet<Long> turns, @Nullable ArrivalQueue queue) {
        this.queue = queue;
        this.load = load;
        this.client = client;
        this.position = client;
        this.seed = seed;
        this.turns = turns;
        key(seed.getAsLong());
    }

    /** Returns the pace of a process to which an {@link ElasticClient} assigns the arrivals of this pace. */
    ClientPace assigned(boolean hasFinalReads) {
        ClientPace pace = new ClientPace(load, client, seed, turns, null);
        pace.isAssigned = true;
        pace.isOverridden = true;
        pace.arrivedAt = hasFinalReads ? AFTER_THE_RUN : NEVER;
        return pace;
    }

    /** Returns the ordinals of a client's operations; only {@link #NEVER} if it has none and others have. */
    static NavigableSet<Long> turns(List<OperationId> only, String client) {
        TreeSet<Long> ordinals = new TreeSet<>();
        for (OperationId turn : only) {
            if (turn.client().equals(client)) {
                ordinals.add(turn.number() - 1);
            }
        }
        if (ordinals.isEmpty() && !only.isEmpty()) {
            ordinals.add(NEVER);
        }
        return ordinals;
    }

    int client() {
        return client;
    }

    long ordinal() {
        return ordinal;
    }

    /** Returns the intended time of the present operation. */
    long intendedAt() {
        return intendedAt;
    }

    /** Replaces the intended time of the present operation. */
    void schedule(long time) {
        intendedAt = time;
    }

    /** Records that the current operation was sent. */
    void sent() {
        isPending = false;
    }

    /** Records that the workload chooses the times of this client. */
    void override() {
        isOverridden = true;
    }

    /** Records that the client has dropped its backlog. */
    void drop(long now) {
        droppedAt = Math.min(droppedAt, now);
    }

    /** Records that the client's process has ended. */
    void stop(long now) {
        downSince = now;
    }

    /** Returns the time at which the client's process ended; {@link #NEVER} while it runs. */
    long downSince() {
        return downSince;
    }

    /**
     * Returns the arrivals of an open loop that were due before a time and have not been sent.
     *
     * @param bounds the times that no batch may span
     * @param entries the approximate maximum length of the list. A longer backlog is divided into batches
     */
    List<Unsent> unsent(NavigableSet<Long> bounds, long until, int entries) {
        if (isOverridden || !(load instanceof Load.Open open) || open.arrival() == Load.Arrival.STAGGER) {
            return List.of();
        }
        List<Unsent> unsent = new ArrayList<>(skipped);
        if (queue == null) {
            copy().addBacklog(unsent, open, bounds, until, entries);
        } else if (turns.isEmpty()) {
            if (isPending) {
                unsent.add(new Unsent(ordinal, arrivedAt, Math.min(droppedAt, downSince), 1));
            }
            unsent.addAll(queue.unsent(client, bounds, until, entries));
        }
        unsent.removeIf(arrival -> arrival.dueAt() >= until);
        return unsent;
    }

    /** Returns a pace at the same arrival, which can move ahead without affecting the client. */
    private ClientPace copy() {
        ClientPace copy = new ClientPace(load, client, seed, turns, null);
        copy.ordinal = ordinal;
        copy.arrivedAt = arrivedAt;
        copy.isPending = isPending;
        copy.downSince = downSince;
        copy.droppedAt = droppedAt;
        return copy;
    }

    private void addBacklog(List<Unsent> unsent, Load.Open open, NavigableSet<Long> bounds, long until, int entries) {
        long span = turns.isEmpty() ? (until - arrivedAt) / entries : 0;
        if (!isPending) {
            ordinal++;
            nextTime(until);
        }
        while (arrivedAt < until && (turns.isEmpty() || (ordinal <= turns.last() && turns.last() != NEVER))) {
            long gap = open.at(arrivedAt).rate().gap() * open.clients();
            long bound = Math.min(until, Objects.requireNonNullElse(bounds.higher(arrivedAt), until));
            long count = Math.max(1, Math.min(span, bound - arrivedAt) / gap);
            while (open.after(arrivedAt, (count - 1) * gap) >= bound) {
                count = (count + 1) / 2;
            }
            // Each client picks another member of its batches, so that their errors cancel out.
            long member = count * (2L * client + 1) / (2L * open.clients());
            if (turns.isEmpty() || turns.contains(ordinal)) {
                unsent.add(new Unsent(
                        ordinal + member, open.after(arrivedAt, member * gap), Math.min(droppedAt, downSince), count));
            }
            arrivedAt = open.after(arrivedAt, (count - 1) * gap);
            ordinal += count;
            nextTime(until);
        }
    }

    /** Creates the current operation. */
    Invocation invocation(Workload workload) {
        RandomStream random = queue != null && isPending ? queue.draws(taken) : draws(ordinal);
        return workload.next(client, workload instanceof LogReplay ? taken : ordinal, random);
    }

    /** Returns the random stream of an operation, from its beginning. */
    RandomStream draws(long ofOrdinal) {
        draws.seek(Mix.combine(Mix.combine(key(), OPERATION), ofOrdinal));
        return draws;
    }

    /** Returns the time of the first operation after a boot. */
    long first(long now) {
        downSince = NEVER;
        if (isAssigned) {
            return arrivedAt;
        }
        if (ordinal < 0 && queue == null && load instanceof Load.Open open && open.arrival() == Load.Arrival.CONSTANT) {
            // Spread the first operations of the clients, instead of invoking all at once.
            ordinal = 0;
            int turn = open.inPairs() ? client - client % 2 : position;
            intendedAt = open.after(now, open.at(now).rate().gap() * turn);
            arrivedAt = intendedAt;
            isPending = true;
            return skipOthers();
        }
        // An arrival that is still to come survives the boot. Otherwise each boot would delay all later arrivals.
        boolean isToCome = ordinal >= 0 && load instanceof Load.Open && intendedAt == arrivedAt && intendedAt > now;
        if (isPending && !isToCome && (turns.isEmpty() || turns.contains(ordinal))) {
            skipped.add(new Unsent(ordinal, arrivedAt, Math.min(now, droppedAt), 1));
        }
        return isToCome ? skipOthers() : next(now);
    }

    /** Ends the present operation; returns the time of the next one. */
    long next(long now) {
        ordinal++;
        long next = nextTime(now);
        // Without think time, requests that are rejected instantly would stop virtual time.
        boolean tookNoTime = load instanceof Load.Closed && ordinal > 0 && next == intendedAt;
        intendedAt = tookNoTime ? next + SPIN_PAUSE_NANOS : next;
        return skipOthers();
    }

    /** Ends the present operation; the next one follows from it, and is invoked now, unless instant retries would stop virtual time. */
    long atOnce(long now, boolean failedAgain) {
        ordinal++;
        intendedAt = failedAgain && now == intendedAt ? now + SPIN_PAUSE_NANOS : now;
        return skipOthers();
    }

    /** Skips to the next operation to invoke, without taking time; returns its intended time. */
    private long skipOthers() {
        if (turns.isEmpty()) {
            return intendedAt;
        }
        Long turn = turns.ceiling(ordinal);
        if (turn == null || turn == NEVER) {
            return NEVER;
        }
        while (ordinal < turn) {
            ordinal++;
            intendedAt = nextTime(intendedAt);
        }
        return intendedAt;
    }

    private long nextTime(long now) {
        if (queue != null) {
            taken = queue.taken();
            arrivedAt = queue.take();
            isPending = true;
            return arrivedAt;
        }
        if (load instanceof Load.Open open) {
            arrivedAt = open.after(arrivedAt, gap(open));
            isPending = true;
            if (open.arrival() == Load.Arrival.STAGGER) {
                arrivedAt = Math.max(arrivedAt, now);
                return open.isOver(arrivedAt) ? AFTER_THE_RUN : arrivedAt;
            }
            return arrivedAt;
        }
        return now + ((Load.Closed) load).think().sample(drawGap());
    }

    private long gap(Load.Open open) {
        long mean = open.at(arrivedAt).rate().gap() * open.clients();
        return switch (open.arrival()) {
            case CONSTANT -> mean;
            case POISSON, STAGGER -> Distribution.exponential(mean).sample(drawGap());
        };
    }

    private long drawGap() {
        return Mix.combine(Mix.combine(key(), GAP), ordinal);
    }

    /** Returns the random key of the client for the present seed. */
    private long key() {
        long now = seed.getAsLong();
        return now == root ? key : key(now);
    }

    private long key(long newRoot) {
        root = newRoot;
        key = new Seed(newRoot).key("client c" + (client + 1));
        return key;
    }
}
