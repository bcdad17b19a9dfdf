package dev.orrery.reports.latency;

import dev.orrery.reports.latency.LogComparison.Change;
import dev.orrery.reports.latency.RequestTable.Server;
import dev.orrery.reports.latency.SymptomTable.Cell;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The search for the one server that explains the difference between two logs: it has changed, and the others together have not. */
record ServerChanges(LogAnalysis before, LogAnalysis after) {
    /** Returns the change in latency of the server that explains it. */
    Optional<Change> latency() {
        Cell allBefore = sum(before.serverLatencies.values());
        Cell allAfter = sum(after.serverLatencies.values());
        List<Change> changes = new ArrayList<>();
        after.serverLatencies.forEach((server, now) -> {
            Cell othersBefore = allBefore.minus(before.serverLatencies.getOrDefault(server, new Cell()));
            Cell othersNow = allAfter.minus(now);
            // A server that joined is compared with the servers that were there.
            Cell old = before.serverLatencies.getOrDefault(server, allBefore);
            if (differ(old, now)
                    && othersBefore.requests > 0
                    && othersNow.requests > 0
                    && !differ(othersBefore, othersNow)) {
                changes.add(new Change(
                        (double) now.requests,
                        "The server " + shown(server) + (now.mean() > old.mean() ? " slowed down" : " sped up")
                                + ": its mean latency "
                                + (before.serverLatencies.containsKey(server)
                                        ? "went " + means(old, now)
                                        : "is " + mean(now))
                                + ", while the other servers went " + means(othersBefore, othersNow) + "."));
            }
        });
        return changes.stream().max(Comparator.comparingDouble(Change::affected));
    }

    /** Returns the change in the error rate of the server that explains it. */
    Optional<Change> errors() {
        List<Change> changes = new ArrayList<>();
        for (LogAnalysis.ServerLoad load : after.servers) {
            RequestCounts now = load.group().counts();
            RequestCounts old = counts(before, load.server()::equals);
            RequestCounts othersBefore = counts(before, other -> !other.equals(load.server()));
            RequestCounts othersNow = counts(after, other -> !other.equals(load.server()));
            if (load.server().isResponder()
                    && othersNow.due() > 0
                    && differ(old, now)
                    && !differ(othersBefore, othersNow)) {
                changes.add(new Change(
                        (double) Math.max(old.missed(), now.missed()),
                        "The error rate of the server " + shown(load.server()) + " went " + rates(old, now)
                                + ", while the other servers went " + rates(othersBefore, othersNow) + "."));
            }
        }
        return changes.stream().max(Comparator.comparingDouble(Change::affected));
    }

    private boolean differ(Cell one, Cell other) {
        double evidence = ChangeTest.evidence(Symptom.SLOW, one, other, ChangeTest.MIN_FACTOR)
                + ChangeTest.evidence(Symptom.SLOW, other, one, ChangeTest.MIN_FACTOR);
        return evidence >= ChangeTest.SIGNIFICANT * Math.max(before.correlation, after.correlation);
    }

    private static boolean differ(RequestCounts one, RequestCounts other) {
        return ChangeTest.sharesDiffer(one.missed(), one.due(), other.missed(), other.due());
    }

    private static Cell sum(Collection<Cell> cells) {
        Cell sum = new Cell();
        cells.forEach(sum::add);
        return sum;
    }

    private static RequestCounts counts(LogAnalysis log, Predicate<Server> isIncluded) {
        return log.servers.stream()
                .filter(load -> load.server().isResponder() && isIncluded.test(load.server()))
                .map(load -> load.group().counts())
                .reduce(RequestCounts.NONE, RequestCounts::plus);
    }

    private static String shown(Server server) {
        return RequestGroup.shown(server.toString());
    }

    private static String means(Cell old, Cell now) {
        return "from " + mean(old) + " to " + mean(now);
    }

    private static String mean(Cell cell) {
        return Durations.brief(Math.round(cell.meanNanos()));
    }

    private static String rates(RequestCounts old, RequestCounts now) {
        return "from " + RequestGroup.percent(old.missed(), old.due()) + " to "
                + RequestGroup.percent(now.missed(), now.due());
    }
}
