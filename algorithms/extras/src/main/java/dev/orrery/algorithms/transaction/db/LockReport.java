package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records which transactions wait for each other, are in doubt, or are aborted, for the report of a run, and for the reasons of outages.
 * It does not influence the run. Unless it observes one, it does without the clients' names and the numbers by key.
 */
final class LockReport implements Observer {
    private static final int LISTED_WAITS = 15;
    private static final int LISTED_KEYS = 5;
    private static final int REMEMBERED = 20_000;
    /** The minimum length of a wait that explains an outage. */
    private static final long LONG_WAIT_NANOS = 100_000_000;

    private static final String FOR_A_LOCK = "for a lock";
    private static final String FOR_A_DECISION = "for a decision (in doubt)";

    /** The observed run; null if there is none. */
    private @Nullable Simulation simulation;
    /** The latest transactions. */
    private final Map<TransactionId, Course> courses = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<TransactionId, Course> eldest) {
            return size() > REMEMBERED;
        }
    };

    private final Set<NodeId> down = new TreeSet<>();
    /** By server, the waits that have not ended. */
    private final Map<NodeId, Map<TransactionId, Wait>> open = new TreeMap<>();

    private final List<Wait> longest = new ArrayList<>();
    private final Map<NodeId, Long> inDoubt = new TreeMap<>();
    private final Peaks waiting = new Peaks();
    private final Map<String, Aborts> aborts = new TreeMap<>();
    private final List<Abort> abortsInOrder = new ArrayList<>();
    private final LongSupplier clock;

    /** @param clock returns the virtual time in nanoseconds */
    LockReport(LongSupplier clock) {
        this.clock = clock;
    }

    private record Abort(long at, String cause) {}

    /** The long waits that have ended. */
    private final List<Wait> longWaits = new ArrayList<>();

    /** A transaction, with the servers that did not answer it in time. */
    private static final class Course {
        final String client;
        String silent = "";

        Course(String client) {
            this.client = client;
        }
    }

    /** The aborted transactions with the same cause, in all and by key. */
    private static final class Aborts {
        final Map<String, Long> byKey = new TreeMap<>();
        long count;

        /** Returns the keys with most aborts. */
        String keys() {
            return byKey.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .limit(LISTED_KEYS)
                    .map(key -> key.getKey() + " (" + key.getValue() + ")")
                    .collect(Collectors.joining(", "));
        }
    }

    /**
     * A transaction that waits for a lock.
     *
     * @param from virtual nanoseconds
     * @param nanos its length; until its end, 0
     * @param reason the servers for which the holder of the lock waited; may be empty
     */
    private record Wait(
            TransactionId transaction,
            TransactionId holder,
            @Nullable Object key,
            NodeId server,
            long from,
            long nanos,
            String reason,
            String end) {}

    @Override
    public void enters(Simulation observed) {
        simulation = observed;
    }

    @Override
    public void state(NodeId node, String name, long value, long at) {
        if (name.equals("in-doubt")) {
            waiting.add(FOR_A_DECISION, value - inDoubt.getOrDefault(node, 0L), at);
            inDoubt.put(node, value);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        state(node, "in-doubt", 0, at);
    }

    /** Called when a server failed that no other one replaces. */
    void failed(NodeId server) {
        down.add(server);
        loseLocks(server);
    }

    /** Called when a server, or the next leader of a group, begins to serve. */
    void begins(NodeId server) {
        down.remove(server);
        loseLocks(server);
    }

    private void loseLocks(NodeId server) {
        List.copyOf(open.getOrDefault(server, Collections.emptyMap()).keySet())
                .forEach(transaction -> waited(server, transaction, "server failed"));
    }

    /** Called when a transaction begins, or begins again with another identity. */
    void begins(TransactionId transaction, NodeId client) {
        if (simulation != null) {
            courses.put(transaction, new Course(client.name()));
        }
    }

    /** Called when servers have not answered a transaction for some time. */
    void isUnanswered(TransactionId transaction, Set<NodeId> participants) {
        Course course = courses.get(transaction);
        if (course != null) {
            course.silent = participants.stream().map(this::withState).collect(Collectors.joining(", "));
        }
    }

    private String withState(NodeId server) {
        return server + (down.contains(server) ? " (down)" : "");
    }

    private String client(TransactionId transaction) {
        Course course = courses.get(transaction);
        return course == null ? transaction.toString() : course.client;
    }

    /** Called when a transaction begins to wait for the lock of a key. */
    void waits(NodeId server, TransactionId transaction, @Nullable Object key, Collection<TransactionId> holders) {
        if (holders.isEmpty()) {
            return;
        }
        TransactionId first = holders.iterator().next();
        Wait wait = new Wait(transaction, first, key, server, clock.getAsLong(), 0, "", "");
        Wait earlier = open.computeIfAbsent(server, none -> new TreeMap<>()).putIfAbsent(transaction, wait);
        if (earlier == null) {
            waiting.add(FOR_A_LOCK, 1, clock.getAsLong());
        }
    }

    /** Called when a transaction no longer waits on a server; does nothing if it did not wait. */
    void waited(NodeId server, TransactionId transaction, String end) {
        Wait wait = open.getOrDefault(server, Collections.emptyMap()).remove(transaction);
        if (wait != null) {
            waiting.add(FOR_A_LOCK, -1, clock.getAsLong());
            Wait ended = ended(wait, end);
            keepLongest(longest, ended);
            if (ended.nanos() >= LONG_WAIT_NANOS) {
                longWaits.add(ended);
            }
        }
    }

    /** Called when a transaction has released its locks on a server, after it had some or waited for them for a time in nanoseconds. */
    void released(NodeId server, TransactionId transaction, long nanos) {
        waited(server, transaction, "aborted");
        if (simulation != null) {
            Metrics.record(simulation.metrics().histogram("locks-held", server.name()), nanos);
        }
    }

    private Wait ended(Wait wait, String end) {
        NodeId coordinator = wait.holder().coordinator();
        Course holder = courses.get(wait.holder());
        String reason = down.contains(coordinator)
                ? "decision of " + withState(coordinator)
                : holder == null ? "" : holder.silent;
        return new Wait(
                wait.transaction(),
                wait.holder(),
                wait.key(),
                wait.server(),
                wait.from(),
                clock.getAsLong() - wait.from(),
                reason,
                end);
    }

    private static void keepLongest(List<Wait> waits, Wait next) {
        int last = waits.size() - 1;
        if (last + 1 == LISTED_WAITS && waits.get(last).nanos() >= next.nanos()) {
            return;
        }
        waits.add(next);
        waits.sort(Comparator.comparingLong(Wait::nanos).reversed());
        if (waits.size() > LISTED_WAITS) {
            waits.remove(LISTED_WAITS);
        }
    }

    /** Called when a coordinator aborts a transaction, which may begin again. */
    void aborted(AbortReason reason) {
        abortsInOrder.add(new Abort(clock.getAsLong(), reason.cause()));
        if (simulation == null) {
            return;
        }
        Aborts same = aborts.computeIfAbsent(reason.cause(), first -> new Aborts());
        same.count++;
        if (reason.key() != null) {
            same.byKey.merge(String.valueOf(reason.key()), 1L, Long::sum);
        }
    }

    /** Explains an outage by the transactions that were aborted or waited for locks meanwhile; returns null if there are none. */
    @Nullable
    String reasonBetween(long from, long to) {
        String aborted = abortsBetween(from, to);
        return aborted == null ? waitsBetween(from, to) : aborted;
    }

    private @Nullable String waitsBetween(long from, long to) {
        List<Wait> all = new ArrayList<>(longWaits);
        open.values().forEach(server -> server.values().forEach(wait -> all.add(ended(wait, ""))));
        List<Wait> during = all.stream()
                .filter(wait -> wait.from() < to && wait.from() + wait.nanos() > from)
                .filter(wait -> wait.nanos() >= LONG_WAIT_NANOS)
                .toList();
        long transactions = during.stream().map(Wait::transaction).distinct().count();
        long longest = during.stream().mapToLong(Wait::nanos).max().orElse(0);
        return transactions == 0
                ? null
                : transactions + (transactions == 1 ? " transaction" : " transactions")
                        + " waited for locks, for up to " + Durations.brief(longest);
    }

    private @Nullable String abortsBetween(long from, long to) {
        Map<String, Long> byCause = abortsInOrder.stream()
                .filter(abort -> abort.at() >= from && abort.at() <= to)
                .collect(Collectors.groupingBy(Abort::cause, TreeMap::new, Collectors.counting()));
        long all = byCause.values().stream().mapToLong(Long::longValue).sum();
        return byCause.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> (all == 1 ? "1 transaction was" : all + " transactions were") + " aborted, "
                        + (most.getValue() == all ? "" : "most ") + "because of: " + most.getKey())
                .orElse(null);
    }

    /** Returns the charts and tables, without those that would be empty. */
    List<Exhibit> exhibits() {
        List<Exhibit> exhibits = new ArrayList<>();
        List<Wait> waits = new ArrayList<>(longest);
        open.values()
                .forEach(server -> server.values().forEach(wait -> keepLongest(waits, ended(wait, "still waiting"))));
        if (!waits.isEmpty()) {
            exhibits.add(new Exhibit.Table(
                    "longest-waits",
                    "The longest waits for locks",
                    List.of("At#", "Client", "Waited#", "For", "Which waited for", "Key", "On", "End"),
                    waits.stream().map(this::row).toList()));
        }
        List<Exhibit.Curve> curves = waiting.curves();
        if (!curves.isEmpty()) {
            exhibits.add(new Exhibit.Curves("waiting", "Waiting transactions", "transactions", curves));
        }
        if (!aborts.isEmpty()) {
            exhibits.add(new Exhibit.Table(
                    "aborts",
                    "Aborted transactions",
                    List.of("Cause", "Transactions#", "Keys"),
                    aborts.entrySet().stream()
                            .sorted(Comparator.comparingLong(cause -> -cause.getValue().count))
                            .map(cause -> List.of(
                                    cause.getKey(),
                                    String.valueOf(cause.getValue().count),
                                    cause.getValue().keys()))
                            .toList()));
        }
        return exhibits;
    }

    private List<String> row(Wait wait) {
        return List.of(
                Durations.brief(wait.from()),
                client(wait.transaction()),
                Durations.brief(wait.nanos()),
                client(wait.holder()),
                wait.reason(),
                String.valueOf(wait.key()),
                wait.server().name(),
                wait.end());
    }
}
