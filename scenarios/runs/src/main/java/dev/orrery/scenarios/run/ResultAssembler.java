package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunDetails;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Extent;
import dev.orrery.scenarios.result.RunResult.Scheduler;
import dev.orrery.scenarios.result.RunResult.Source;
import dev.orrery.scenarios.result.RunResult.SystemFacts;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.RunResult.Versions;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.engine.Digest;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.trace.TraceHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The step that turns a played run into its result: it runs the checks, compares the thresholds, and collects the metrics and warnings. */
final class ResultAssembler {
    private final Subject subject;
    private final PlayedRun played;
    private final RunSetup setup;
    private final Scenario scenario;
    private final @Nullable LockUsage lock;
    private final RequestMetrics requests;
    private final Verdicts verdicts;
    private final List<CheckVerdict> checks;
    private final List<FaultWarning> warnings = new ArrayList<>();

    /** The thresholds whose measured values are only lower bounds. */
    private final List<String> lowerBounds = new ArrayList<>();

    /** Runs the checks. */
    ResultAssembler(Subject subject, PlayedRun played) {
        this.subject = subject;
        this.played = played;
        setup = played.setup();
        scenario = setup.scenario;
        Simulation simulation = setup.simulation();
        WorkloadSpec workload = scenario.workload();
        lock = workload.provider()
                .lockUsage(
                        workload.options(),
                        simulation.history(),
                        setup.cluster().lockTerms(),
                        simulation.now());
        requests = played.requests(lock);
        verdicts = new Verdicts(played);
        checks = played.kind().checks(verdicts, requests.ledger());
    }

    /** Assembles the result of a run that began at a value of {@link System#nanoTime}. Call this once. */
    FinishedRun finish(TraceHeader header, long began) {
        Simulation simulation = setup.simulation();
        ReportFigures figures = new ReportFigures(played, requests);
        LoadBalance balance = needsBalance() ? setup.cluster().balance() : null;
        List<Threshold> thresholds = played.end() == RunEnd.REACHED ? thresholds(balance) : List.of();
        String expected = scenario.expectedFailure().orElse(RunOutcome.PASS);
        RunOutcome outcome = played.kind().outcome(checks, thresholds, expected, verdicts.interrupted());
        // A hunt draws its faults and clients at random, so the scenario's author has nothing to fix.
        if (!subject.scenario().hunt()) {
            warnings.addAll(SettingWarnings.of(played, requests, outcome.verdict(), hasViolation()));
            warnings.addAll(played.kind().warnings());
            if (lock instanceof JobRuns job && job.missed() > 0) {
                SettingWarnings.timedOutJob(requests.ledger()).ifPresent(warnings::add);
            }
        }
        if (outcome.verdict() == Verdict.PASS && !verdicts.notGuaranteed.isEmpty()) {
            warnings.add(SettingWarnings.staleReads(scenario));
        }
        warnings.addAll(figures.plan.warnings(FaultWarning.Topic.STEP));
        RunResult result = new RunResult(
                source(),
                new Scheduler(scenario.schedule(), simulation.chains()),
                outcome,
                extent(began),
                systemFacts(),
                checks,
                OperationCounts.of(simulation.history()),
                figures.latency,
                details(figures, expected).attachedTo(figures.outages),
                figures.zones,
                figures.attempts,
                setup.notes().goals(),
                thresholds,
                figures.plan.withWarnings(warnings),
                setup.reports().reports(),
                figures.messages,
                simulation.digest().checkpoints(),
                figures.metrics,
                figures.capacity,
                figures.exhibits,
                figures.ring,
                Versions.current(Runs.VERSION, setup.cluster().binaries()),
                notices(figures),
                balance,
                figures.breakdown,
                lock,
                setup.options.reports()
                        ? RequestFigures.of(requests.ledger())
                        : RequestFigures.counting(requests.ledger()));
        return new FinishedRun(result, header, played, requests, verdicts.brokenChecks);
    }

    private boolean hasViolation() {
        return checks.stream().anyMatch(check -> check.verdict() == Verdict.FAIL);
    }

    private boolean needsBalance() {
        return setup.options.reports()
                || scenario.thresholds().stream().anyMatch(limit -> limit.kind().isBalance());
    }

    private List<Threshold> thresholds(@Nullable LoadBalance balance) {
        RunMetrics metrics = new RunMetrics(played, requests, setup.notes(), balance, lock);
        List<Threshold> thresholds = new ArrayList<>();
        scenario.thresholds().forEach(limit -> {
            Optional<Measured> value = metrics.measured(Metric.of(limit));
            Threshold result = new ThresholdCheck(limit, metrics).result(value.orElse(null));
            thresholds.add(result);
            if (result.verdict() == Verdict.FAIL && warnings.isEmpty()) {
                SettingWarnings.startup(limit, metrics, requests).ifPresent(warnings::add);
            }
            value.filter(Measured::atLeast).ifPresent(bound -> lowerBounds.add(limit.label()));
        });
        return thresholds;
    }

    private List<String> notices(ReportFigures figures) {
        List<String> notices = setup.reports().notices();
        overlaps().forEach(overlap -> notices.add(overlap.notice()));
        Optional.ofNullable(played.kind().programNotice(setup.simulation())).ifPresent(notices::add);
        notices.addAll(figures.notices);
        if (played.end() != RunEnd.REACHED && !scenario.thresholds().isEmpty()) {
            notices.add(RunResult.THRESHOLDS_SKIPPED);
        }
        return notices;
    }

    private RunDetails details(ReportFigures figures, String expected) {
        boolean termsDiffer = !hasViolation()
                && checks.stream().anyMatch(check -> check.name().equals("election-safety") && check.isPassed());
        return new RunDetails(
                figures.impact,
                overlaps().stream().map(overlap -> overlap.detail(termsDiffer)).toList(),
                setup.options.reports() ? switchedOff(expected) : List.of(),
                verdicts.notGuaranteed,
                lowerBounds,
                figures.unrecovered,
                figures.partialOutages);
    }

    private Source source() {
        return new Source(
                Runs.VERSION,
                scenario.name(),
                scenario.description(),
                subject.overrides().arguments(),
                subject.sha256(),
                setup.seed,
                setup.options.keepGoing());
    }

    private List<RoleOverlap.Overlap> overlaps() {
        if (!setup.options.reports()) {
            return List.of();
        }
        List<RoleOverlap.Overlap> overlaps = new ArrayList<>();
        // Separate groups each elect their own leader.
        if (RunMetrics.isOneGroup(setup.cluster())) {
            setup.notes().leaders.noticeable(setup.simulation().now()).ifPresent(overlaps::add);
        }
        setup.notes().holders.noticeable(setup.simulation().now()).ifPresent(overlaps::add);
        return overlaps;
    }

    private List<String> switchedOff(String expected) {
        SystemSpec system = scenario.system();
        return checks.stream()
                .filter(check -> check.notExercised() != null)
                .map(CheckVerdict::name)
                .filter(name -> system.provider().isSwitchedOff(name, system.options()))
                .filter(name -> !name.equals(expected) && !subject.namedChecks().contains(name))
                .toList();
    }

    private Extent extent(long began) {
        Digest digest = setup.simulation().digest();
        return new Extent(digest.value(), digest.events(), setup.simulation().now(), System.nanoTime() - began);
    }

    private SystemFacts systemFacts() {
        return new SystemFacts(
                scenario.system().provider().name(),
                names(played.kind().systemNodes()),
                names(played.clients()),
                scenario.system().options().texts());
    }

    private static List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }
}
