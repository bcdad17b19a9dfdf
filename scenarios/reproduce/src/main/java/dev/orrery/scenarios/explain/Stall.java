package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceKind;
import dev.orrery.sim.trace.TraceStep;
import dev.orrery.sim.trace.TraceStep.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The period without progress that a liveness check has found. What still changes in its second half, such as the term during endless
 * elections, is no progress.
 *
 * @param progress the last step that increased another value on a stalled server, or else changed one
 * @param round one round of the exchange that has repeated since; empty if the servers are idle
 * @param repeats the number of rounds
 * @param messages one step for each message that the stalled servers keep receiving from a server
 */
public record Stall(TraceStep progress, List<TraceStep> round, int repeats, List<TraceStep> messages) {
    private static final int MAX_ROUND = 6;

    /**
     * Finds the stall of the servers that a violation names, or else of all servers.
     *
     * @return empty if these servers never changed their state, or were only late
     */
    static Optional<Stall> of(Trace trace, List<TraceStep> steps, CheckVerdict verdict, List<String> clients) {
        Set<String> servers = steps.stream()
                .map(TraceStep::node)
                .filter(node -> !node.isEmpty() && !clients.contains(node))
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> named = Stream.of(verdict.brief().split("[^\\w-]+", -1))
                .filter(servers::contains)
                .toList();
        long violated = Objects.requireNonNullElse(verdict.at(), Long.MAX_VALUE);
        long from = 0;
        long until = trace.time(trace.last());
        long lastRequest = 0;
        for (long event = trace.first(); event <= trace.last(); event++) {
            TraceKind kind = trace.kind(event);
            long time = trace.time(event);
            lastRequest = trace.operation(event) >= 0 ? time : lastRequest;
            // Requests may succeed while a single server is stalled.
            boolean isSuccess = kind == TraceKind.OK && named.isEmpty();
            if (time < violated && (isSuccess || kind == TraceKind.FAULT || kind == TraceKind.HEAL)) {
                from = time;
            } else if (time > violated && isSuccess) {
                until = Math.min(until, time);
            }
        }
        if (named.isEmpty() && lastRequest > from) {
            // Without requests, even a working system is idle.
            until = Math.min(until, lastRequest);
        }
        return of(steps, servers, named.isEmpty() ? servers : named, from + (until - from) / 2, until)
                .filter(stall -> stall.progress().at() <= violated);
    }

    /** Finds the stall of some servers, whose second half is between two virtual times in nanoseconds. */
    static Optional<Stall> of(
            List<TraceStep> steps, Set<String> servers, Collection<String> stalled, long middle, long until) {
        List<TraceStep> own = steps.stream()
                .filter(step -> stalled.contains(step.node()) && !step.isFault() && step.at() < until)
                .toList();
        List<TraceStep> late = own.stream().filter(step -> step.at() >= middle).toList();
        Set<String> restless = late.stream()
                .flatMap(step -> step.changes().stream().map(change -> value(step, change)))
                .collect(Collectors.toSet());
        List<TraceStep> repeated = repeated(late);
        List<TraceStep> messages = repeated.stream()
                .filter(step -> step.kind() == TraceKind.RECV
                        && step.cause() >= 0
                        && servers.contains(steps.get(step.cause()).node()))
                .limit(MAX_ROUND)
                .toList();
        Function<Predicate<Change>, Optional<TraceStep>> lastWith = counts -> own.reversed().stream()
                .filter(step -> step.changes().stream()
                        .anyMatch(change -> counts.test(change) && !restless.contains(value(step, change))))
                .findFirst();
        return lastWith.apply(change -> StepTraits.direction(change) > 0)
                .or(() -> lastWith.apply(_ -> true))
                .map(progress -> repeated.isEmpty()
                        ? new Stall(progress, List.of(), 0, messages)
                        : new Stall(
                                progress,
                                round(steps, repeated.getFirst()),
                                repeats(own, progress, repeated.getFirst()),
                                messages));
    }

    private static String value(TraceStep step, Change change) {
        return step.node() + " " + StepTraits.shape(change.name());
    }

    /** Returns what steps of different rounds have in common. */
    private static String kind(TraceStep step) {
        return step.node() + " " + step.trigger().replaceFirst(" \\{.*}", "").replaceAll("(?<!\\w)\\d+", "")
                + (step.changes().isEmpty() ? "" : " with changes");
    }

    /**
     * Returns the first step of each kind that repeats, the most typical first. Changes of state come before messages, and messages before
     * timers, so that heartbeats hide nothing.
     */
    private static List<TraceStep> repeated(List<TraceStep> late) {
        Map<String, List<TraceStep>> byKind =
                late.stream().collect(Collectors.groupingBy(Stall::kind, LinkedHashMap::new, Collectors.toList()));
        return byKind.values().stream()
                .filter(alike -> alike.size() > 1)
                .sorted(Comparator.<List<TraceStep>, Boolean>comparing(
                                alike -> alike.getFirst().changes().isEmpty())
                        .thenComparing(alike -> alike.getFirst().kind() != TraceKind.RECV)
                        .thenComparingInt(alike -> -alike.size()))
                .map(List::getFirst)
                .toList();
    }

    private static int repeats(List<TraceStep> own, TraceStep progress, TraceStep typical) {
        return (int) own.stream()
                .filter(step -> step.number() > progress.number() && kind(step).equals(kind(typical)))
                .count();
    }

    /** Returns a step with its causes back to a timer, and with its consequences, until they repeat. */
    private static List<TraceStep> round(List<TraceStep> steps, TraceStep typical) {
        Set<String> kinds = new HashSet<>(List.of(kind(typical)));
        List<TraceStep> round = new ArrayList<>(List.of(typical));
        while (round.size() < MAX_ROUND / 2
                && round.getFirst().kind() != TraceKind.TIMER_FIRE
                && round.getFirst().cause() >= 0
                && kinds.add(kind(steps.get(round.getFirst().cause())))) {
            round.addFirst(steps.get(round.getFirst().cause()));
        }
        Set<Integer> causes = new HashSet<>(List.of(steps.indexOf(typical)));
        for (int i = steps.indexOf(typical) + 1; i < steps.size() && round.size() < MAX_ROUND; i++) {
            TraceStep step = steps.get(i);
            if (causes.contains(step.cause()) && step.kind() != TraceKind.TIMER_FIRE && kinds.add(kind(step))) {
                causes.add(i);
                round.add(step);
            }
        }
        return round;
    }
}
