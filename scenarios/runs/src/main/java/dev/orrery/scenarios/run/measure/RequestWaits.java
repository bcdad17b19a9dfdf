package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.WaitShare;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.latency.CriticalPaths;
import dev.orrery.sim.latency.Wait;
import dev.orrery.sim.latency.Wait.Kind;
import dev.orrery.sim.request.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The places at which the failed and slow requests of a run waited. Only a run with reports records them. */
public record RequestWaits(PlayedRun played) {
    /** Returns the waits of a request, whose sum is its latency; empty if they are unknown. */
    public List<Wait> of(Request request) {
        CriticalPaths paths = played.clients().paths();
        List<Wait> waits =
                new ArrayList<>(paths != null && request.wasSent() ? paths.waitsOf(request.index()) : List.of());
        if (waits.isEmpty() && request.endedAt() > request.sentAt()) {
            return waits;
        }
        if (request.sentAt() > request.dueAt()) {
            waits.add(new Wait(Kind.BUSY_CLIENT, "", "", "", request.sentAt() - request.dueAt()));
        }
        return waits.isEmpty() ? List.of(new Wait(Kind.CLIENT, "", "", "", 0)) : waits;
    }

    /** Returns the places of some requests, the largest first. Each request has the same weight, so long timeouts do not dominate. */
    List<WaitShare> shares(List<Request> requests) {
        return WaitShare.sum(requests.stream().flatMap(this::shares));
    }

    private Stream<WaitShare> shares(Request request) {
        // A client that works on its own does not wait.
        List<Wait> waits = of(request).stream()
                .filter(wait -> request.workNanos() == 0 || (wait.kind() != Kind.CLIENT && wait.kind() != Kind.BACKOFF))
                .toList();
        long total = waits.stream().mapToLong(Wait::nanos).sum();
        return waits.stream().map(wait -> {
            double share = total == 0 ? 1.0 / waits.size() : wait.nanos() / (double) total;
            long weight = Math.round(share * WaitShare.REQUEST) * Math.max(1, request.count());
            return new WaitShare(wait.kind(), wait.node(), wait.role(), setting(wait.timer()), weight);
        });
    }

    /** Returns the name of a timer that a user can set; empty for others. The driver's timeout replaces the system's, but its timer keeps the name. */
    private String setting(String timer) {
        if (timer.equals("client-retry")
                && played.scenario().workload().driver().attemptTimeoutNanos() > 0) {
            return "attempt-timeout";
        }
        boolean isOption = !timer.isEmpty()
                && played.scenario().system().provider().options().stream()
                        .anyMatch(option -> option.name().equals(timer));
        return isOption || timer.equals(WaitShare.REQUEST_TIMER) ? timer : "";
    }
}
