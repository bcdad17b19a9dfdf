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
import java.util.function.LongFunction;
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
 * @param past the events that may have influenced the end of the outage, or else the end of the last operation
 */
public record SlowOperations(@Nullable Outage outage, List<Waiting> operations, List<Event> events, CausalPast past) {
    static final int MAX_OPERATIONS = 3;

    /** The maximum number of requests that are listed for an operation: the first ones and the last. */
    private static final int MAX_REQUESTS = 5;

    private static final int MAX_EVENTS = 16;

    private static final List<String> EXCLUSIONS = List.of("server-down", "server-up");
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

    /** The operations to describe, and the period in virtual nanoseconds whose events are listed. */
    record Choice(@Nullable Outage outage, List<Operation> operations, long from, long to) {

        /** Chooses the operations that waited the longest in an outage. */
        static Choice during(Outage outage, FinishedRun run) {
            List<Operation> operations =
                    outage.operations().stream().map(run.history()::get).toList();
            long from = operations.stream().mapToLong(Operation::intendedAt).reduce(outage.from(), Math::min);
            return new Choice(outage, operations, from, outage.to());
        }

        /** Chooses the slowest operations of a run that match a condition. */
        static Choice ofAll(FinishedRun run, Predicate<Operation> condition) {
            List<Operation> slowest =
                    slowest(run.history().operations().stream().filter(condition), run);
            long from = slowest.stream().mapToLong(Operation::intendedAt).min().orElse(0);
            return new Choice(null, slowest, from, lastEnd(slowest, run));
        }

        /** Chooses the slowest of some operations, with all events until the last of them. */
        static Choice of(List<Operation> operations, FinishedRun run) {
            return new Choice(null, slowest(operations.stream(), run), 0, lastEnd(operations, run));
        }
    }

    /** Describes the chosen operations, for which it reads the run's events until their end. */
    static SlowOperations of(Choice choice, ExplainedRun recorded) {
        FinishedRun run = recorded.run();
        List<String> active = run.result().plan().effective().stream()
                .filter(fault -> fault.at() <= choice.from()
                        && Objects.requireNonNullElse(fault.until(), Long.MAX_VALUE) > choice.from())
                .map(fault -> fault.id())
                .toList();
        List<Wait> waits = choice.operations().stream()
                .map(operation -> new Wait(operation, end(operation, run)))
                .toList();
        List<Event> events = new ArrayList<>();
        long until = Math.max(choice.to(), lastEnd(choice.operations(), run));
        Trace read = recorded.readUntil(until, (trace, event) -> {
            waits.forEach(wait -> wait.read(trace, event));
            long time = trace.time(event);
            if (time < choice.from()
                    ? trace.startsFault(event, active)
                    : time <= choice.to() && isOfInterest(trace, event)) {
                events.add(CausalPast.event(trace, event));
            }
        });
        return new SlowOperations(
                choice.outage(),
                waits.stream().map(Wait::describe).toList(),
                events.subList(Math.max(0, events.size() - MAX_EVENTS), events.size()),
                until == 0 ? CausalPast.until(run.trace(), Long.MAX_VALUE) : CausalPast.until(read, choice.to()));
    }

    private static List<Operation> slowest(Stream<Operation> operations, FinishedRun run) {
        return operations
                .sorted(Comparator.comparingLong(operation -> operation.intendedAt() - end(operation, run)))
                .limit(MAX_OPERATIONS)
                .toList();
    }

    private static long lastEnd(List<Operation> operations, FinishedRun run) {
        return operations.stream()
                .mapToLong(operation -> end(operation, run))
                .max()
                .orElse(0);
    }

    private static long end(Operation operation, FinishedRun run) {
        return operation.outcome() == Outcome.OPEN ? run.result().extent().virtualNanos() : operation.completedAt();
    }

    /** The messages that a client sent to servers while its operation was open, with their results. */
    private static final class Wait {
        private final Operation operation;
        private final long end;
        private final Map<Long, Request> sent = new TreeMap<>();
        private final Map<String, Long> unanswered = new TreeMap<>();
        private boolean isOver;

        Wait(Operation operation, long end) {
            this.operation = operation;
            this.end = end;
        }

        void read(Trace trace, long event) {
            if (isOver || trace.time(event) < operation.invokedAt()) {
                return;
            }
            boolean isClient = trace.node(event).equals(operation.client());
            if (trace.time(event) > end
                    || (trace.operation(event) == operation.index() && trace.kind(event) != TraceKind.INVOKE)) {
                isOver = true;
            } else if (trace.kind(event) == TraceKind.SEND && isClient) {
                sent.put(
                        event,
                        new Request(
                                trace.time(event), trace.peer(event), "no response while the client waited for it"));
                unanswered.put(trace.peer(event), event);
            } else if (trace.kind(event) == TraceKind.DROP && sent.containsKey(trace.message(event))) {
                setResult(trace.message(event), at -> "lost: " + trace.dropReason(event));
            } else if (trace.kind(event) == TraceKind.RECV && isClient) {
                // A server that batches its work can respond without a chain of causes from the request.
                Long request = requestOf(trace, event)
                        .filter(cause -> sent.containsKey(cause) || operation.outcome() != Outcome.OK)
                        .orElse(unanswered.get(trace.peer(event)));
                if (request != null) {
                    unanswered.remove(trace.peer(event), request);
                    setResult(request, at -> answer(trace, at, event));
                }
            }
        }

        /** Sets the result of a request of this operation, given the time at which it was sent. */
        private void setResult(long request, LongFunction<String> result) {
            sent.computeIfPresent(request, (event, old) -> new Request(old.at(), old.server(), result.apply(old.at())));
        }

        Waiting describe() {
            List<Request> requests = new ArrayList<>(sent.values());
            int leftOut = Math.max(0, requests.size() - MAX_REQUESTS);
            if (leftOut > 0) {
                requests.subList(MAX_REQUESTS - 1, requests.size() - 1).clear();
            }
            return new Waiting(operation, end - operation.intendedAt(), requests, leftOut);
        }
    }

    /** Returns the request to the same server that caused a response. It may belong to an operation that the client has given up. */
    private static Optional<Long> requestOf(Trace trace, long response) {
        return Stream.iterate(response, cause -> cause >= Math.max(1, trace.first()), trace::cause)
                .filter(cause ->
                        trace.kind(cause) == TraceKind.SEND && trace.node(cause).equals(trace.node(response)))
                .findFirst()
                .filter(request -> trace.peer(request).equals(trace.peer(response)));
    }

    /** Returns a received message as it is described in the trace, without empty fields: {@code ClientReply {"status":"OK"}}. */
    private static String answer(Trace trace, long sentAt, long event) {
        return "response after " + Durations.brief(trace.time(event) - sentAt) + ": "
                + EMPTY_FIELD.matcher(trace.messageText(event)).replaceAll("");
    }

    /** Returns whether an event is a fault, a crash, a restart, an election or the decision of a proxy. */
    private static boolean isOfInterest(Trace trace, long event) {
        return switch (trace.kind(event)) {
            case FAULT, HEAL, CRASH, RESTART -> true;
            case STATE -> RoleRank.of(trace.role(event)) == RoleRank.FIRST;
            case NOTE -> EXCLUSIONS.contains(trace.note(event));
            default -> false;
        };
    }
}
