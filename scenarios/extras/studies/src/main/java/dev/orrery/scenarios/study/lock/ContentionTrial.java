package dev.orrery.scenarios.study.lock;

import dev.orrery.algorithms.transaction.lock.DeadlockPolicy;
import dev.orrery.algorithms.transaction.lock.LockMode;
import dev.orrery.algorithms.transaction.lock.LockRules;
import dev.orrery.algorithms.transaction.lock.LockTable;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The model of Tay, Goodman and Suri (1985): a constant number of transactions, each of which locks a number of random items one after the
 * other, acts on each for a while, and then commits. Nothing else is scarce. A transaction that is aborted begins again with the same items,
 * after a pause as long as a transaction.
 */
final class ContentionTrial implements LockTable.Listener {
    private static final NodeId SERVER = new NodeId(0, "server");
    /** The mean time of an action, in units of time. */
    private static final long ACTION = 1_000_000;

    private static final long WARM_UP = 400 * ACTION;

    private final int locks;
    private final int items;
    private final RandomStream random;
    private final LockTable table;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::order));
    private final List<Worker> workers = new ArrayList<>();
    private long now;
    private long numbers;
    private long commits;
    private long aborts;
    private long waits;

    /**
     * The result of a trial.
     *
     * @param throughput the transactions that commit in the mean time of an action
     * @param aborts the mean number of aborts before a transaction commits
     * @param waits the mean number of waits for a lock before a transaction commits
     */
    record Outcome(double throughput, double aborts, double waits) {}

    /** The end of an action or of a pause; ignored if the transaction was aborted meanwhile. */
    private record Event(long time, long order, Worker worker, TransactionId transaction) {}

    /** One transaction at a time. The number of its identity is that of the worker plus a multiple of the number of workers. */
    private static final class Worker {
        private TransactionId id = new TransactionId(0, SERVER, 0);
        private List<Long> wanted = List.of();
        private int locked;
    }

    ContentionTrial(DeadlockPolicy policy, int transactions, int locks, int items, long key) {
        this.locks = locks;
        this.items = items;
        random = new RandomStream(key);
        table = new LockTable(policy, new LockRules(), this);
        for (int i = 0; i < transactions; i++) {
            workers.add(new Worker());
        }
    }

    /** @param actions the length of the measurement, in mean times of an action */
    Outcome measure(long actions) {
        workers.forEach(this::beginNew);
        while (now < WARM_UP + actions * ACTION) {
            Event next = events.remove();
            now = next.time();
            if (next.transaction().equals(next.worker().id)) {
                proceed(next.worker());
            }
        }
        double ended = Math.max(1, commits);
        return new Outcome(commits / (double) actions, aborts / ended, waits / ended);
    }

    private void beginNew(Worker worker) {
        List<Long> wanted = new ArrayList<>();
        while (wanted.size() < locks) {
            long item = random.below(items);
            if (!wanted.contains(item)) {
                wanted.add(item);
            }
        }
        worker.wanted = wanted;
        begin(worker, now, 0);
    }

    private void begin(Worker worker, long age, long pause) {
        worker.id = new TransactionId(age, SERVER, workers.indexOf(worker) + workers.size() * numbers++);
        worker.locked = 0;
        schedule(worker, pause);
    }

    private void schedule(Worker worker, long mean) {
        long delay = mean == 0 ? 0 : Distribution.exponential(mean).sample(random);
        events.add(new Event(now + delay, numbers++, worker, worker.id));
    }

    private void proceed(Worker worker) {
        if (worker.locked == locks) {
            commits += now < WARM_UP ? 0 : 1;
            table.release(worker.id);
            beginNew(worker);
        } else if (table.acquire(worker.id, worker.wanted.get(worker.locked), LockMode.EXCLUSIVE)) {
            act(worker);
        } else {
            waits += now < WARM_UP ? 0 : 1;
        }
    }

    private void act(Worker worker) {
        worker.locked++;
        schedule(worker, ACTION);
    }

    private Worker worker(TransactionId transaction) {
        return workers.get((int) (transaction.number() % workers.size()));
    }

    @Override
    public void granted(TransactionId transaction, Object object) {
        act(worker(transaction));
    }

    @Override
    public void aborted(TransactionId victim, Object object, String reason, @Nullable TransactionId older) {
        aborts += now < WARM_UP ? 0 : 1;
        begin(worker(victim), victim.age(), locks * ACTION);
    }
}
