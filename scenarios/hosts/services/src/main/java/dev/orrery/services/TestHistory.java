package dev.orrery.services;

import dev.orrery.reports.input.TextDecoder;
import dev.orrery.scenarios.history.CheckRequest;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.history.HistoryFile;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Reading;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.service.ServiceHost;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The operations that the test of services has recorded, which become the run's history. Times are in nanoseconds. */
final class TestHistory {
    /** The margin for timestamps that are rounded to seconds. */
    private static final long ROUNDING = 1_000_000_000;

    /** The advice for a test whose operations cannot be related to the faults. */
    static final String RECORD_TIMES =
            "record each operation's start and end by the wall clock, as times since 1970 with at least milliseconds";

    private final ServiceSystem system;
    private final Simulation simulation;
    private final ProgramOutput output;
    private final ServiceCluster cluster;
    private final String path;
    private final List<Check.OnHistory> checks = new ArrayList<>();

    private @Nullable String problem = "the test did not finish";
    private boolean isPlaced;

    /** The time at which the verification started. */
    private long verifyAt = Long.MAX_VALUE;

    /** The file's content before the verification. */
    private byte @Nullable [] beforeVerify;

    /** The file's content when the first fault started; null before that. */
    private byte @Nullable [] beforeFirstFault;

    TestHistory(ServiceSystem system, Simulation simulation, ProgramOutput output, ServiceCluster cluster) {
        this.cluster = cluster;
        this.system = system;
        this.simulation = simulation;
        this.output = output;
        path = Objects.requireNonNull(system.test().history());
    }

    /** Notes how much the test had recorded when the first fault started. */
    void noteFirstFault(NodeId test, FaultInjector faults) {
        if (beforeFirstFault == null && !faults.executed().isEmpty()) {
            byte[] bytes = simulation.file(test, path);
            beforeFirstFault = bytes == null ? new byte[0] : bytes;
        }
    }

    void verificationStarts(NodeId test) {
        verifyAt = simulation.now();
        beforeVerify = Objects.requireNonNullElse(simulation.file(test, path), new byte[0]);
    }

    /**
     * Reads the history from the test's disk, or from the programs' output.
     *
     * @param toRunTime converts the test's wall clock, counted from its value at the start of the run, to virtual time
     */
    void read(NodeId test, LongUnaryOperator toRunTime) {
        if (path.equals(ServiceSystem.TestSpec.OUTPUT)) {
            PrintedHistory printed = new PrintedHistory(output, cluster::original);
            problem = printed.problem();
            if (problem == null) {
                check(printed.text(), time -> time, malformed -> printed.source(malformed.line()));
            }
            return;
        }
        byte[] bytes = simulation.file(test, path);
        if (bytes == null) {
            problem = "the test did not write " + path
                    + (simulation.nodes().stream().anyMatch(node -> simulation.file(node, path) != null)
                            ? ". A service did, but a crash can lose its files: print the events instead, and set 'history: output'"
                            : "");
            return;
        }
        int kept = beforeVerify == null ? 0 : beforeVerify.length;
        if (kept > 0 && !Arrays.equals(beforeVerify, Arrays.copyOf(bytes, kept))) {
            problem = "verify overwrote the operations that run had recorded in " + path
                    + ": open the file for appending";
            return;
        }
        check(
                TextDecoder.decodeLeniently(bytes),
                toRunTime,
                malformed -> path + ":" + malformed.line() + ":" + malformed.column());
        Reading fields = simulation.history().reading();
        boolean hasOwnClock = !isPlaced && (fields == null || !fields.time().isEmpty());
        if (problem == null && hasOwnClock && kept > 0 && bytes.length > kept) {
            problem = "run and verify both wrote " + path + ", but share only the wall clock: record times since 1970";
        }
    }

    private void check(
            String text, LongUnaryOperator toRunTime, Function<UnreadableHistoryException, String> location) {
        try {
            HistoryFile file =
                    HistoryFile.read(new HistoryText(text), Optional.empty()).orElse(null);
            if (file == null || file.history().size() == 0) {
                problem = path + " has no operations in a format that `orrery check` reads";
                return;
            }
            long origin = file.history().origin() - ServiceHost.START_NANOS;
            HistoryFile named = request(null).withKnownNames(file);
            String model = system.test().model();
            cluster.secrets().hide(named.history(), model != null && new Models().isProvided(model));
            simulation.replaceHistory(placed(named.history(), time -> toRunTime.applyAsLong(origin + time)));
            system.levels().forEach(level -> checks.add(request(level).forRun(named)));
            if (checks.isEmpty()) {
                checks.add(request(null).forRun(named));
            }
            // Only this level needs the marks. With any other, they would weaken the default level of the saved
            // history.
            if (checks.stream().anyMatch(check -> check.name().equals(HistoryChecker.EVENTUAL))) {
                markFinalReads(simulation.history());
            }
            problem = null;
        } catch (UnreadableHistoryException malformed) {
            problem = location.apply(malformed) + ": " + cluster.secrets().hide(malformed.what());
        } catch (UsageException unfit) {
            problem = path + ": " + unfit.getMessage() + "\nin a scenario, 'test.model' sets the model";
        }
    }

    /** Marks the reads that the verification made. Services may print their own reads at the same time. */
    private void markFinalReads(History history) {
        boolean isPrinted = path.equals(ServiceSystem.TestSpec.OUTPUT);
        int earlier = isPlaced ? 0 : operationsIn(beforeVerify);
        history.operations().stream()
                .skip(earlier)
                .filter(operation -> !isPlaced || operation.invokedAt() > verifyAt - ROUNDING)
                .filter(operation -> !isPrinted || PrintedHistory.isOfTest(operation.client()))
                .filter(operation ->
                        operation.f().equals("read") || operation.f().equals("get"))
                .forEach(read -> history.markFinal(read.index()));
    }

    private CheckRequest request(@Nullable String level) {
        return new CheckRequest(system.test().model(), level, null, CheckRequest.DEFAULT_STEPS, /* blind= */ true);
    }

    /** Returns a history in the run's times, with the run's faults. If its times are not from the wall clock, only their order is kept. */
    private History placed(History recorded, LongUnaryOperator toRunTime) {
        long end = simulation.now();
        isPlaced = recorded.isTimed()
                && toRunTime.applyAsLong(recorded.get(0).invokedAt()) > -ROUNDING
                && toRunTime.applyAsLong(recorded.lastAt()) < end + ROUNDING;
        if (!isPlaced) {
            recorded.setWithoutClock();
            return recorded;
        }
        History placed = recorded.withTimes(time -> Math.max(0, Math.min(end, toRunTime.applyAsLong(time))));
        placed.takeFaults(simulation.history());
        return placed;
    }

    /** Returns the requests that started before a time. The test's timeouts are unknown, so any long wait without success counts as a timeout. */
    RequestLedger ledger(long until) {
        List<Request> requests = new ArrayList<>();
        for (Operation operation : isPlaced ? simulation.history().operations() : List.<Operation>of()) {
            long waited = (operation.completedAt() == Operation.NEVER ? until : operation.completedAt())
                    - operation.intendedAt();
            long timeout =
                    operation.outcome() == Operation.Outcome.OK ? Long.MAX_VALUE : Math.max(waited, Outages.MIN_NANOS);
            if (operation.invokedAt() <= until) {
                requests.add(HistoryRequests.of(operation, timeout, until, Request.Outcome.OVERDUE));
            }
        }
        return RequestLedger.of(requests, until);
    }

    /** Returns why the history cannot be checked; null if it can. */
    @Nullable
    String problem() {
        return problem;
    }

    /** Returns whether the history's times are the run's times. */
    boolean isPlaced() {
        return isPlaced;
    }

    /** Returns the checks that the scenario asks for, or that fit the history. */
    List<Check.OnHistory> checks() {
        return checks;
    }

    /** Counts the operations in the lines that were complete at the first fault. If that is impossible, all may be that old. */
    int operationsAtFirstFault() {
        return operationsIn(beforeFirstFault);
    }

    private static int operationsIn(byte @Nullable [] content) {
        if (content == null) {
            return Integer.MAX_VALUE;
        }
        String text = TextDecoder.decodeLeniently(content);
        try {
            return HistoryFile.read(new HistoryText(text.substring(0, text.lastIndexOf('\n') + 1)), Optional.empty())
                    .map(file -> file.history().size())
                    .orElse(0);
        } catch (UnreadableHistoryException unfinished) {
            return Integer.MAX_VALUE;
        }
    }
}
