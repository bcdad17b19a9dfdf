package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.WaitShare;
import dev.orrery.scenarios.run.measure.RequestWaits;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.latency.Wait;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The periods and the waits of generated scenarios agree with their histories and traces. A seed generates a scenario, and runs it. */
@Tag("seeds")
final class ImpactPropertiesTest {
    private static final long MILLI = 1_000_000;

    private static final List<String> SYSTEMS = List.of(
            "system: {name: raft-kv, nodes: 3}\nworkload: {name: register, mix: {read: 1, write: 1}, %s}",
            "system: {name: dynamo-kv, nodes: 4}\nworkload: {name: mv-register, mix: {read: 1, write: 1}, %s}",
            "system: {name: load-balancer, nodes: 3}\ncpu: {cores: 1, service-time: 30ms}\nworkload: {name: requests, %s}",
            "system: {name: multi-paxos-kv, nodes: 3}\nworkload: {name: register, mix: {read: 1, write: 1}, %s}",
            "system: {name: redlock, servers: 3}\nworkload: {name: critical-section, options: {length: 10ms}, %s}",
            "system: {name: lock-db, nodes: 3}\nworkload: {name: bank, %s}");

    private static final List<String> FAULTS = List.of(
            "kill: {target: %s}",
            "stop: {target: %s}",
            "pause: {target: %s}",
            "partition: {target: %s}",
            "delay: {by: 70ms, target: %s}",
            "loss: {percent: 40%%, peers: all, target: %s}");

    static LongStream seeds() {
        return LongStream.range(0, Boolean.getBoolean("orrery.allSeeds") ? 240 : SYSTEMS.size());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void periodsAddUpToTheRequests(long seed) {
        FinishedRun run = run(seed, "");
        assertEquals(
                run.result().requests().counts(),
                run.result().impact().periods().stream()
                        .map(ImpactPeriod::requests)
                        .reduce(RequestCounts.NONE, RequestCounts::plus));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void failuresOfEachPeriodAreThoseOfTheHistory(long seed) {
        // The steps of a lock count as one request, which the history does not show.
        FinishedRun run = run(seed % SYSTEMS.size() == 4 ? seed + 1 : seed, "");
        long timeout = run.executedScenario().workload().timeout();
        Map<Long, Long> expected = new TreeMap<>();
        for (Request request : run.requests().ledger().due()) {
            Operation operation = request.wasSent() ? run.history().get(request.index()) : null;
            if ((operation != null && operation.outcome() != Operation.Outcome.OPEN)
                    ? operation.outcome() != Operation.Outcome.OK
                            || operation.completedAt() - operation.intendedAt() > timeout
                    : request.missed()) {
                expected.merge(periodStart(run, request), request.count(), Long::sum);
            }
        }
        Map<Long, Long> actual = new TreeMap<>();
        run.result().impact().periods().stream()
                .filter(period -> period.missed() > 0)
                .forEach(period -> actual.put(period.from(), period.missed()));
        assertEquals(expected, actual);
    }

    private static long periodStart(FinishedRun run, Request request) {
        NavigableSet<Long> cuts = new TreeSet<>(List.of(0L, Long.MAX_VALUE));
        run.effectiveFaults().forEach(fault -> cuts.addAll(List.of(fault.at(), fault.activeUntil())));
        long due = request.dueAt();
        long own = requireNonNull(cuts.floor(due));
        long next = requireNonNull(cuts.higher(due));
        long wait = Math.min(request.latency(), request.timeout());
        long fastest = run.requests().ledger().all().stream()
                .filter(other -> other.succeeded() && other.dueAt() >= own && other.endedAt() < next)
                .mapToLong(Request::latency)
                .min()
                .orElse(0);
        boolean isUnderAFault =
                run.effectiveFaults().stream().anyMatch(fault -> fault.at() <= due && due < fault.activeUntil());
        long inFlight = isUnderAFault ? Math.min(wait / 2, 2 * fastest) : wait / 2;
        long reach = due + (request.missed() && wait < request.timeout() ? wait : inFlight);
        return run.effectiveFaults().stream()
                .mapToLong(ExecutedFault::at)
                .filter(at -> at <= reach)
                .reduce(own, Math::max);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void waitsAddUpToTheLatency(long seed) {
        FinishedRun run = run(seed, "");
        for (Request request : harmed(run)) {
            assertEquals(
                    request.latency(),
                    waits(run, request).stream().mapToLong(Wait::nanos).sum(),
                    request::toString);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachFailedOrSlowRequestHasTheSameWeight(long seed) {
        for (ImpactPeriod period : run(seed, "").result().impact().periods()) {
            if (period.missed() + period.slow() > 0) {
                assertEquals(
                        (double) (period.missed() + period.slow()),
                        WaitShare.total(requireNonNull(period.harm()).waits()) / (double) WaitShare.REQUEST,
                        0.01,
                        period::toString);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void laterFaultChangesNoRequestThatHadEnded(long seed) {
        long later = 8000 * MILLI;
        FinishedRun without = run(seed, "");
        FinishedRun with = run(seed, "{pause: all, at: 8s, for: 1s}");
        assertEquals(waitsUntil(later, without), waitsUntil(later, with));
        // The row after a fault ends with its last slow request, which can be later without the pause.
        Map<Long, RequestCounts> ended = failuresUntil(later, without);
        Map<Long, RequestCounts> endedWithPause = failuresUntil(later, with);
        endedWithPause
                .keySet()
                .removeIf(from -> !ended.containsKey(from)
                        && without.result().impact().periods().stream()
                                .anyMatch(period -> period.from() == from
                                        && period.harm() != null
                                        && period.harm().end() >= later));
        assertEquals(ended, endedWithPause);
    }

    private static List<List<Wait>> waitsUntil(long time, FinishedRun run) {
        return harmed(run).stream()
                .filter(request -> request.endedAt() < time && request.wasSent())
                .map(request -> waits(run, request))
                .toList();
    }

    /** Returns the requests of the periods that ended so early that their requests had ended too. */
    private static Map<Long, RequestCounts> failuresUntil(long time, FinishedRun run) {
        long open = run.requests().ledger().all().stream()
                .filter(request -> request.endedAt() >= time)
                .mapToLong(Request::arrivedAt)
                .reduce(time, Math::min);
        Map<Long, RequestCounts> counts = new TreeMap<>();
        run.result().impact().periods().stream()
                .filter(period -> period.missed() > 0
                        && period.countedUntil() != null
                        && period.countedUntil() >= 0
                        && period.countedUntil() < open)
                .forEach(period -> counts.put(period.from(), period.requests()));
        return counts;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void namedNodeWasOnThePathOfTheRequest(long seed) {
        FinishedRun run = run(seed, "");
        List<Request> harmed = harmed(run);
        for (int i = 0; i < harmed.size(); i += 1 + harmed.size() / 20) {
            Set<String> path = path(run.trace(), harmed.get(i));
            for (Wait wait : waits(run, harmed.get(i))) {
                assertTrue(wait.node().isEmpty() || path.contains(wait.node()), () -> wait + " is not among " + path);
            }
        }
    }

    /** Returns the receivers of the messages that a client caused during a request, by the causes in the trace. */
    private static Set<String> path(Trace trace, Request request) {
        BitSet caused = new BitSet();
        Set<String> nodes = new TreeSet<>();
        for (long event = trace.first(); event <= trace.last() && trace.time(event) <= request.endedAt(); event++) {
            if (trace.time(event) >= request.sentAt()
                    && (trace.node(event).equals(request.client()) || caused.get((int) trace.cause(event)))) {
                caused.set((int) event);
                nodes.add(trace.kind(event) == TraceKind.SEND ? trace.peer(event) : request.client());
            }
        }
        return nodes;
    }

    private static List<Request> harmed(FinishedRun run) {
        return run.requests()
                .ledger()
                .only(request -> request.missed() || request.latency() >= 100 * MILLI)
                .due();
    }

    private static List<Wait> waits(FinishedRun run, Request request) {
        return new RequestWaits(run.measured().played()).of(request);
    }

    private static FinishedRun run(long seed, String lastFault) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> faults = new ArrayList<>();
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            faults.add("{%s, at: %dus%s}"
                    .formatted(
                            FAULTS.get(random.nextInt(FAULTS.size()))
                                    .formatted(List.of("n1", "n2", "[n2, n3]", "[n1, n2]")
                                            .get(random.nextInt(4))),
                            random.nextInt(1_500_000, 5_000_000),
                            random.nextInt(8) == 0 ? "" : ", for: " + random.nextInt(50, 2500) + "ms"));
        }
        faults.add(lastFault);
        faults.remove("");
        String load = "rate: %d/s, timeout: %dms".formatted(random.nextInt(8, 40), random.nextInt(300, 1500));
        String text = "name: generated\nduration: 10s\nwarm-up: 1s\nnetwork: {latency: 1ms..4ms}\nfaults: " + faults
                + "\n" + SYSTEMS.get((int) (seed % SYSTEMS.size())).formatted(load);
        var read = ScenarioReader.read("generated", text);
        return Runs.run(
                Subject.of(requireNonNull(read.scenario(), () -> text + read.problems()), text),
                new Seed(seed),
                RunOptions.DEFAULT.keepGoing(true).recording(new Recording.Last(1 << 19)));
    }
}
