package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.observe.NoteRecorder;
import dev.orrery.scenarios.run.observe.OperationSteps;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.scenarios.run.observe.ReportKeeper;
import dev.orrery.scenarios.run.observe.RoleTerms;
import dev.orrery.scenarios.run.play.ClientRecord;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.EventRecord;
import dev.orrery.scenarios.run.play.FaultRecord;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.scenarios.run.play.ProgramRecord;
import dev.orrery.scenarios.run.play.RoleRecord;
import dev.orrery.scenarios.run.play.SystemRecord;
import dev.orrery.scenarios.run.play.Usage;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.engine.Digest;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.IneffectiveFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.history.History;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.workload.RetryLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A builder for the record of a run of ten seconds that never took place. Times are in milliseconds, and requests time out after a second. */
final class Records {
    static final long MS = 1_000_000;
    private static final long END = 10_000 * MS;

    private final Scenario scenario;
    private final History history = new History();
    private final List<Request> requests = new ArrayList<>();
    private final List<ExecutedFault> faults = new ArrayList<>();
    private final List<IneffectiveFault> unfired = new ArrayList<>();
    private final NoteRecorder notes = new NoteRecorder();

    /** Starts a record of a Raft scenario with further keys. */
    Records(String keys) {
        String text =
                "name: recorded\nsystem: {name: raft-kv, nodes: {count: 3, zones: [a, b]}}\nduration: 10s\nworkload: {name: register, rate: 10/s, zones: [a, b]}\nchecks: [linearizable]\n"
                        + keys;
        scenario = Objects.requireNonNull(ScenarioReader.read("recorded", text).scenario());
    }

    /** Adds a request every 100 ms for each zone, which takes the given time. It fails from {@code failsFrom} until {@code failsUntil}. */
    Records requests(long failsFrom, long failsUntil, Zone... zones) {
        for (long at = 0; at < 10_000; at += 100) {
            for (int client = 0; client < zones.length; client++) {
                Zone zone = zones[client];
                request(client, zone, (at + 30L * client) * MS, zone.isHit() && at >= failsFrom && at < failsUntil);
            }
        }
        return this;
    }

    /** A zone with one client. */
    record Zone(String name, long latency, boolean isHit) {}

    private void request(int process, Zone zone, long at, boolean fails) {
        String client = "c" + (process + 1);
        long end = at + zone.latency() * MS;
        boolean isFirst = requests.isEmpty();
        String f = isFirst ? "write" : "read";
        history.setZone(client, zone.name());
        int index = history.invoke(process, client, f, null, isFirst ? (Object) 1L : null, at, at);
        if (fails) {
            history.fail(index, "unavailable", end);
        } else {
            history.ok(index, isFirst ? null : (Object) 1L, end);
        }
        requests.add(
                new Request(index, client, f, null, at, at, end, 1000 * MS, 0, fails ? Outcome.FAILED : Outcome.OK, 1));
    }

    Records leader(int node, long from) {
        notes.role(scenario.system().servers().get(node - 1), "leader", from * MS);
        return this;
    }

    /** Records that the scenario's first fault was active in a period; -1 stands for the end of the run. */
    Records fired(long from, long until) {
        faults.add(new ExecutedFault(
                "f1", planned(), from * MS, until < 0 ? ExecutedFault.NEVER : until * MS, List.of(), "a fault"));
        return this;
    }

    Records neverFired() {
        unfired.add(new IneffectiveFault(0, planned(), false, "it was never due"));
        return this;
    }

    private PlannedFault planned() {
        return scenario.faults().faults().get(0);
    }

    MeasuredRun measured() {
        return MeasuredRun.of(new PlayedRun(
                scenario,
                new Seed(1),
                RunEnd.REACHED,
                null,
                0,
                END,
                new EventRecord(0, 0, List.of(), 0, List.of(), List.of(), 0, 0),
                new ClientRecord(
                        history,
                        RequestLedger.of(requests, END),
                        List.of(),
                        Map.of(),
                        f -> false,
                        new RetryLog(),
                        Witness.NONE,
                        null,
                        new OperationSteps(new Digest())),
                new FaultRecord(
                        faults,
                        faults,
                        List.of(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        unfired,
                        List.of(),
                        List.of(),
                        List.of(),
                        FaultPlan.NONE,
                        List.of(),
                        true,
                        Long.MAX_VALUE,
                        Map.of()),
                new RoleRecord(new RoleTerms(), notes, new ReportKeeper(), true),
                new SystemRecord(
                        scenario.system().servers(),
                        List.of(),
                        List.of(),
                        new Usage(Map.of(), new Metrics()),
                        Set.of(),
                        new Metrics(),
                        ClusterHooks.DEFAULTS,
                        (from, to) -> null),
                new ProgramRecord(new ProgramOutput(), List.of(), null),
                new Course.OfWorkload(Map.of(), List.of(), List.of(), List.of())));
    }

    JudgedRun judged() {
        return JudgedRun.of(
                measured(),
                false,
                (changed, events) -> {
                    throw new AssertionError("no rerun is needed");
                },
                Progress.NONE);
    }
}
