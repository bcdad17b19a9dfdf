package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.explain.CausalPast.Event;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations that waited the longest, with the servers that their clients asked, and what happened to servers meanwhile.
 *
 * @param outage the total or partial outage in which they waited; null if there was none
 * @param operations the slowest operations, the slowest first
 * @param events the faults, crashes, restarts and elections around it, in the order of time
 */
public record SlowOperations(@Nullable Outage outage, List<Waiting> operations, List<Event> events) {
    static final int MAX_OPERATIONS = 3;

    /** The maximum number of requests that are listed for an operation: the first ones and the last. */
    private static final int MAX_REQUESTS = 5;

    private static final int MAX_EVENTS = 16;

    private static final Pattern EXCLUSION = Pattern.compile("\\bserver-(down|up)\\b");
    private static final Pattern EMPTY_FIELD = Pattern.compile(",\"\\w+\":null");

    /** Keeps copies of the lists. */
    public SlowOperations {
        operations = List.copyOf(operations);
        events = List.copyOf(events);
    }

    /**
     * An operation whose client waited.
     *
     * @param operation the operation
     * @param nanos the time that it waited, until the end of the run if it was never answered
     * @param requests the messages that its client sent for it, in order
     * @param leftOut the number of requests before the last one that are omitted
     */
    public record Waiting(Operation operation, long nanos, List<Request> requests, int leftOut) {
        /** Keeps a copy of the list. */
        public Waiting {
            requests = List.copyOf(requests);
        }
    }

    /**
     * A message of a client to a server.
     *
     * @param at virtual time in nanoseconds
     * @param server the receiver
     * @param result the answer, the reason why the message was lost, or {@code no answer}
     */
    public record Request(long at, String server, String result) {}

    /** Returns the operations that waited the longest in an outage. */
    static SlowOperations during(Outage outage, FinishedRun run) {
        List<Operation> operations =
                outage.operations().stream().map(run.history()::get).toList();
        long from = operations.stream().mapToLong(Operation::intendedAt).reduce(outage.from(), Math::min);
        return new Finder(run).describe(outage, operations, from, outage.to());
    }

    /** Returns the slowest operations of a run that match a condition. */
    static SlowOperations ofAll(FinishedRun run, Predicate<Operation> condition) {
        Finder finder = new Finder(run);
        List<Operation> slowest =
                finder.slowest(run.history().operations().stream().filter(condition));
        return finder.describe(
                null,
                slowest,
                slowest.stream().mapToLong(Operation::intendedAt).min().orElse(0),
                slowest.stream().mapToLong(finder::end).max().orElse(0));
    }

    /** Returns some operations, those that took the longest first, with all events until the last of them. */
    static SlowOperations of(List<Operation> operations, FinishedRun run) {
        Finder finder = new Finder(run);
        long end = operations.stream().mapToLong(finder::end).max().orElse(0);
        return finder.describe(null, finder.slowest(operations.stream()), 0, end);
    }

    private static final class Finder {
        private final FinishedRun run;
        private final Trace trace;

        Finder(FinishedRun run) {
            this.run = run;
            this.trace = run.trace();
        }

        SlowOperations describe(@Nullable Outage outage, List<Operation> operations, long from, long to) {
            return new SlowOperations(
                    outage, operations.stream().map(this::waiting).toList(), events(from, to, activeAt(from)));
        }

        List<Operation> slowest(Stream<Operation> operations) {
            return operations
                    .sorted(Comparator.comparingLong(this::nanos).reversed())
                    .limit(MAX_OPERATIONS)
                    .toList();
        }

        private List<String> activeAt(long time) {
            return run.result().plan().effective().stream()
                    .filter(fault ->
                            fault.at() <= time && Objects.requireNonNullElse(fault.until(), Long.MAX_VALUE) > time)
                    .map(fault -> fault.id())
                    .toList();
        }

        private long end(Operation operation) {
            return operation.outcome() == Outcome.OPEN ? run.result().extent().virtualNanos() : operation.completedAt();
        }

        private long nanos(Operation operation) {
            return end(operation) - operation.intendedAt();
        }

        private Waiting waiting(Operation operation) {
            List<Request> requests = new ArrayList<>(requests(operation));
            int leftOut = Math.max(0, requests.size() - MAX_REQUESTS);
            if (leftOut > 0) {
                requests.subList(MAX_REQUESTS - 1, requests.size() - 1).clear();
            }
            return new Waiting(operation, nanos(operation), requests, leftOut);
        }

        /** Returns the messages that a client sent to servers while its operation was open, with their results. */
        private List<Request> requests(Operation operation) {
            List<Long> sent = new ArrayList<>();
            Map<Long, String> results = new TreeMap<>();
            Map<String, Long> unanswered = new TreeMap<>();
            for (long event = trace.first(); event <= trace.last() && trace.time(event) <= end(operation); event++) {
                if (trace.time(event) < operation.invokedAt()) {
                    continue;
                }
                boolean isClient = trace.node(event).equals(operation.client());
                if (trace.operation(event) == operation.index() && trace.kind(event) != TraceKind.INVOKE) {
                    break;
                }
                if (trace.kind(event) == TraceKind.SEND && isClient) {
                    sent.add(event);
                    unanswered.put(trace.peer(event), event);
                } else if (trace.kind(event) == TraceKind.DROP && sent.contains(trace.message(event))) {
                    String words = trace.words(event);
                    results.put(trace.message(event), "lost: " + words.substring(words.lastIndexOf(": ") + 2));
                } else if (trace.kind(event) == TraceKind.RECV && isClient) {
                    // A server that batches its work can respond without a chain of causes from the request.
                    Long request = requestOf(event)
                            .filter(cause -> sent.contains(cause) || operation.outcome() != Outcome.OK)
                            .orElse(unanswered.get(trace.peer(event)));
                    if (request != null) {
                        unanswered.remove(trace.peer(event), request);
                        results.put(request, answer(request, event));
                    }
                }
            }
            return sent.stream()
                    .map(event -> new Request(
                            trace.time(event),
                            trace.peer(event),
                            results.getOrDefault(event, "no response while the client waited for it")))
                    .toList();
        }

        /** Returns the request to the same server that caused a response. It may belong to an operation that the client has given up. */
        private Optional<Long> requestOf(long response) {
            return Stream.iterate(response, cause -> cause >= Math.max(1, trace.first()), trace::cause)
                    .filter(cause -> trace.kind(cause) == TraceKind.SEND
                            && trace.node(cause).equals(trace.node(response)))
                    .findFirst()
                    .filter(request -> trace.peer(request).equals(trace.peer(response)));
        }

        /** Returns a received message as it is described in the trace, without empty fields: {@code ClientReply {"status":"OK"}}. */
        private String answer(long request, long event) {
            String words = trace.words(event);
            String received = " receives ";
            int begin = words.indexOf(received) + received.length();
            return "response after " + Durations.brief(trace.time(event) - trace.time(request)) + ": "
                    + EMPTY_FIELD
                            .matcher(words.substring(begin, words.lastIndexOf(" from ")))
                            .replaceAll("");
        }

        /** Returns the faults, crashes and restarts in a period, the elections, the decisions of proxies, and the faults that had begun before. */
        private List<Event> events(long from, long to, List<String> active) {
            List<Event> events = new ArrayList<>();
            for (long event = trace.first(); event <= trace.last() && trace.time(event) <= to; event++) {
                if (trace.time(event) >= from ? isOfInterest(event) : trace.startsFault(event, active)) {
                    events.add(CausalPast.event(trace, event));
                }
            }
            return events.size() <= MAX_EVENTS ? events : events.subList(events.size() - MAX_EVENTS, events.size());
        }

        private boolean isOfInterest(long event) {
            return switch (trace.kind(event)) {
                case FAULT, HEAL, CRASH, RESTART -> true;
                case STATE -> {
                    String words = trace.words(event);
                    yield trace.isRole(event)
                            && RoleRank.of(words.substring(words.lastIndexOf(' ') + 1)) == RoleRank.FIRST;
                }
                case NOTE -> EXCLUSION.matcher(trace.words(event)).find();
                default -> false;
            };
        }
    }
}
