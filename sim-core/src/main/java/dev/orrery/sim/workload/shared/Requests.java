package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.LogReplay;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.TimedRequest;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.List;

/**
 * The workload {@code requests}: independent requests that change nothing, such as HTTP GET requests. The argument of a request is a list
 * with a unique ID and, as far as they are known, the service time in nanoseconds, the service time of a cache miss, and the number and size
 * of the cache entry.
 *
 * @param arrivals the requests to replay, in the order of time; empty to generate requests from the rate and the keys
 */
public record Requests(List<TimedRequest> arrivals) implements WorkloadProvider, WorkloadHooks {
    /** The name of the only operation. */
    public static final String OPERATION = "request";

    /** Copies the list. */
    public Requests {
        arrivals = List.copyOf(arrivals);
    }

    /** Creates the workload without a log. */
    public Requests() {
        this(List.of());
    }

    @Override
    public String name() {
        return "requests";
    }

    @Override
    public String description() {
        return "Clients send independent requests for keys, such as URLs, to a load balancer. The requests arrive at a rate, or"
                + " at the times of an access log.";
    }

    @Override
    public OperationMix mix() {
        return OperationMix.of(OPERATION, 1);
    }

    @Override
    public boolean usesKeyNames() {
        return true;
    }

    @Override
    public boolean setsOwnPace() {
        return !arrivals.isEmpty();
    }

    @Override
    public List<Check> checks(Options options) {
        return List.of(new Check.OnHistory(
                "echo",
                "Every response has the ID of its request. Errors and latency are not checked: use thresholds to limit them.",
                EchoCheck::new));
    }

    @Override
    public boolean hasIndependentRequests(Options options) {
        return true;
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        if (!arrivals.isEmpty()) {
            return new Replay(arrivals);
        }
        return (client, ordinal, random) -> new Invocation(
                OPERATION, config.keys().key(random.next()), List.of(1 + client + ordinal * config.clients()));
    }

    private record Replay(List<TimedRequest> arrivals) implements LogReplay {
        @Override
        public Invocation next(int client, long ordinal, RandomStream random) {
            TimedRequest request = arrivals.get((int) ordinal);
            return new Invocation(
                    OPERATION, request.key().isEmpty() ? null : request.key(), argument(ordinal + 1, request));
        }

        private static List<Long> argument(long id, TimedRequest request) {
            TimedRequest.Cached cached = request.cached();
            if (cached != null) {
                return List.of(
                        id,
                        request.workNanos(),
                        cached.missNanos(),
                        cached.entry().id(),
                        cached.entry().size());
            }
            return request.workNanos() == TimedRequest.NO_WORK ? List.of(id) : List.of(id, request.workNanos());
        }
    }
}
