package dev.orrery.scenarios.cli.output;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.result.AttemptFigures;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.CapacityFigures.ServerLoad;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Extent;
import dev.orrery.scenarios.result.RunResult.Goal;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LoadBalance.Load;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of a run, as text: the scenario, each check with its evidence, figures, and the verdict.
 *
 * <pre>
 * raft-leader-isolated  raft-kv, 5 nodes, 8 clients, 60s virtual, seed 0x2A
 *   ✓ election-safety      3 terms with a leader
 *   - lease-safety         not exercised: no read was served under a lease
 *   ✗ leader-completeness  at 12.25ms, event 4812
 *       n4 leads term 3 without entry 7, which was committed in term 2
 *   latency     p50 8.6ms  p99 210ms  p99.9 1.02s  max 1.02s
 *   operations  3,871 ok  52 failed  77 unknown
 *   faults      3 partition, 5 kill
 *   60s virtual in 0.42s (143x), 184,211 events, digest 0x9F3C21AA00000000
 * FAILED  leader-completeness failed
 * </pre>
 */
final class RunSummary {
    /** The maximum number of terms in the sum of a latency's parts. */
    private static final int MAX_TERMS = 4;

    private static final String INDENT = TextLayout.INDENT;

    /** The maximum number of faults that are listed one by one; all of them are in the result. */
    private static final int MAX_LISTED = 3;

    /** The percentage of retries among all attempts from which on they are reported. */
    private static final int MIN_RETRY_PERCENT = 5;

    private final RunResult result;
    private final StatusSymbols symbols;
    private final List<String> lines = new ArrayList<>();

    private RunSummary(RunResult result, StatusSymbols symbols) {
        this.result = result;
        this.symbols = symbols;
    }

    /** Returns the first line, which is known before the run. */
    static String heading(Subject subject, Seed seed, StatusSymbols symbols) {
        return heading(subject, "seed " + seed.brief(), symbols);
    }

    /** Returns the first line for several seeds. */
    static String heading(Subject subject, String seeds, StatusSymbols symbols) {
        Scenario scenario = subject.scenario();
        Overrides overrides = subject.overrides();
        List<String> profiles = Profile.namedIn(subject.text());
        return symbols.strong(scenario.name())
                + (overrides.isEmpty() ? "" : " with " + String.join(", ", overrides.arguments())) + "  "
                + scenario.system().provider().name()
                + (profiles.isEmpty() ? "" : " like " + String.join(", ", profiles)) + ", "
                + Numbers.count(scenario.system().nodes().size(), "node") + ", "
                + Numbers.count(scenario.workload().load().clients(), "client") + ", "
                + Durations.format(scenario.duration()) + " virtual, " + seeds;
    }

    /** Returns the lines between the first one and the verdict. */
    static List<String> body(RunResult result, StatusSymbols symbols) {
        RunSummary summary = new RunSummary(result, symbols);
        summary.addChecks();
        summary.addThresholds();
        summary.addOutages();
        summary.lines.addAll(LockSummary.lines(result));
        summary.addFigures();
        summary.addBalance();
        summary.addCapacity();
        summary.addFaults();
        summary.addExtent();
        summary.addGuarantee();
        return summary.lines;
    }

    /** Returns a line with the reason for each check that {@link #body} only lists as not exercised. */
    static List<String> reasonsNotExercised(RunResult result, StatusSymbols symbols) {
        List<CheckVerdict> checks = groupedChecks(result);
        int width = longestName(checks);
        return checks.stream()
                .map(check ->
                        INDENT + symbols.unviolated(TextLayout.padded(check.name(), width), "", check.notExercised()))
                .toList();
    }

    /** Returns a line if the scenario has thresholds and the run stopped before they were evaluated. */
    static List<String> skippedThresholds(Scenario scenario, RunResult result) {
        if (scenario.thresholds().isEmpty() || !result.thresholds().isEmpty()) {
            return List.of();
        }
        boolean stoppedAtViolation = result.outcome().verdict() == Verdict.FAIL
                && !result.outcome().interrupted()
                && !result.source().keepGoing();
        return List.of(TextLayout.field(
                "thresholds",
                "not evaluated, because the run "
                        + (stoppedAtViolation ? "stopped at a violation (see --keep-going)" : "ended early")));
    }

    /** Returns the lines directly above the verdict: the faults that the run did not test. */
    static List<String> warnings(RunResult result, StatusSymbols symbols) {
        return symbols.warnings(
                result.plan().warnings().stream().map(FaultWarning::text).toList());
    }

    /** Returns the last line: the verdict. */
    static String verdict(RunResult result, StatusSymbols symbols) {
        RunOutcome outcome = result.outcome();
        if (outcome.interrupted()) {
            return symbols.uncertain("INTERRUPTED") + "  at "
                    + Durations.brief(result.extent().virtualNanos())
                    + (outcome.verdict() == Verdict.FAIL ? ", after " + outcome.reason() : "");
        }
        if (outcome.expected()) {
            return outcome.expect().equals(RunOutcome.PASS)
                    ? symbols.success("PASSED") + "  " + passedChecks(result) + longestOutage(result)
                    : symbols.expectedFailure(outcome.expect() + " failed");
        }
        if (outcome.verdict() == Verdict.INCONCLUSIVE) {
            return symbols.uncertain("INCONCLUSIVE") + "  " + result.reason();
        }
        return symbols.failure("FAILED") + "  " + result.reason();
    }

    private static String passedChecks(RunResult result) {
        int untested = result.notExercised().size();
        int passed = result.checks().size() - untested;
        return passed == 0
                ? "but no check was exercised"
                : Numbers.count(passed, "check") + (untested == 0 ? "" : " (" + untested + " more not exercised)");
    }

    /** Returns an addition to the verdict, so that a run with an outage does not look like one without. */
    private static String longestOutage(RunResult result) {
        if (result.lock() instanceof JobRuns job && job.missed() > 0) {
            return ", " + Numbers.count(job.missed(), "missed period");
        }
        Optional<Outage> longest = result.outages().stream().max(Comparator.comparingLong(Outage::length));
        String words = longest.map(outage -> ", unavailable for up to " + Durations.brief(outage.length())
                        + (outage.isTotal() ? "" : " (" + outage.scope() + ")"))
                .orElse("");
        long nanos = longest.map(Outage::length).orElse(0L);
        return result.zones().stream()
                .max(Comparator.comparingLong(ZoneFigures::longestOutage))
                .filter(zone -> zone.longestOutage() >= nanos + ZoneFigures.MIN_OUTAGE_NANOS)
                .map(zone -> (words.isEmpty() ? ", unavailable" : words + ",") + " in zone " + zone.zone()
                        + " for up to " + Durations.brief(zone.longestOutage()))
                .orElse(words);
    }

    private void addChecks() {
        List<CheckVerdict> grouped = groupedChecks(result);
        List<CheckVerdict> listed = result.checks().stream()
                .filter(check -> !grouped.contains(check))
                .toList();
        int width = longestName(listed);
        for (CheckVerdict check : listed) {
            String name = TextLayout.padded(check.name(), width);
            switch (check.verdict()) {
                case PASS -> lines.add(INDENT + symbols.unviolated(name, check.message(), check.notExercised()));
                case INCONCLUSIVE -> lines.add(INDENT + symbols.unknown() + " " + name + "  " + check.message());
                case FAIL -> {
                    lines.add((INDENT + symbols.fail() + " " + name + "  " + place(check)).stripTrailing());
                    check.message().lines().forEach(line -> lines.add(INDENT.repeat(3) + line));
                }
            }
        }
        if (!grouped.isEmpty()) {
            lines.add(INDENT + symbols.notExercised() + " not exercised (-v shows why): "
                    + grouped.stream().map(CheckVerdict::name).collect(Collectors.joining(", ")));
        }
    }

    /** Returns the unexercised checks that share a line. If there is only one, it keeps its line and its reason. */
    private static List<CheckVerdict> groupedChecks(RunResult result) {
        List<CheckVerdict> checks = result.notExercised();
        return checks.size() > 1 ? checks : List.of();
    }

    private static int longestName(List<CheckVerdict> checks) {
        return checks.stream().mapToInt(check -> check.name().length()).max().orElse(0);
    }

    private static String place(CheckVerdict check) {
        String at = check.at() == null ? "" : "at " + Durations.format(check.at());
        String event = check.event() == null ? "" : "event " + check.event();
        if (!at.isEmpty() || !event.isEmpty()) {
            return at.isEmpty() || event.isEmpty() ? at + event : at + ", " + event;
        }
        return check.operations().isEmpty()
                ? ""
                : "operation " + check.operations().get(0);
    }

    private void addThresholds() {
        for (Threshold threshold : result.thresholds()) {
            if (threshold.notExercised() != null) {
                lines.add(INDENT + symbols.unviolated(threshold.name(), "", threshold.notExercised()));
                continue;
            }
            String symbol = switch (threshold.verdict()) {
                case PASS -> symbols.pass();
                case INCONCLUSIVE -> symbols.unknown();
                case FAIL -> symbols.fail();
            };
            lines.add(INDENT + symbol + " " + threshold.name() + "  "
                    + Durations.brief(threshold.value(), threshold.limit()) + ", limit " + threshold.limit());
            if (threshold.verdict() == Verdict.PASS
                    && threshold.name().equals(Measure.UNAVAILABLE.word())
                    && hasLongerPartialOutage()) {
                lines.add(
                        INDENT.repeat(3)
                                + "this limit covers only total outages; some zones, keys or operations were unavailable for longer");
            }
        }
    }

    private boolean hasLongerPartialOutage() {
        long total = result.outages().stream()
                .filter(Outage::isTotal)
                .mapToLong(Outage::length)
                .max()
                .orElse(0);
        return result.outages().stream().anyMatch(outage -> outage.length() > total)
                || result.zones().stream()
                        .anyMatch(zone -> zone.longestOutage() >= total + ZoneFigures.MIN_OUTAGE_NANOS);
    }

    private void addOutages() {
        List<Outage> longest = result.outages().stream()
                .sorted(Comparator.comparingLong(Outage::length).reversed())
                .toList();
        longest.stream()
                .limit(MAX_LISTED)
                .sorted(Comparator.comparingLong(Outage::from))
                .forEach(outage -> {
                    addFigure("unavailable", describe(outage));
                    if (outage.equals(longest.get(0)) && !outage.reason().isEmpty()) {
                        addFigure("", outage.reason());
                    }
                });
        if (longest.size() > MAX_LISTED) {
            addFigure(
                    "",
                    "and " + Numbers.count(longest.size() - MAX_LISTED, "more outage") + " of at most "
                            + Durations.brief(longest.get(MAX_LISTED).length()));
        }
    }

    private String describe(Outage outage) {
        List<String> faults = result.plan().steps().stream()
                .filter(step -> outage.faults().contains(step.id()))
                .map(step -> step.id() + " " + step.kind())
                .toList();
        String during = faults.isEmpty()
                ? ""
                : ", during "
                        + (faults.size() > MAX_LISTED
                                ? Numbers.count(faults.size(), "fault")
                                : String.join(", ", faults));
        return Durations.brief(outage.length()) + " starting at " + Durations.brief(outage.from())
                + (outage.isTotal() ? "" : " for " + outage.scope()) + during
                + (outage.end().isEmpty() ? "" : "; ended " + outage.end());
    }

    private void addFigures() {
        for (LatencyFigures latency : result.latency()) {
            if (latency.f().equals(LatencyFigures.ALL)) {
                addFigure(
                        "latency",
                        "p50 " + Durations.brief(latency.p50()) + "  p99 " + Durations.brief(latency.p99())
                                + "  p99.9 " + Durations.brief(latency.p999()) + "  max "
                                + Durations.brief(latency.max()));
            }
        }
        result.capacity().latencyRemarks().forEach(remark -> addFigure("", remark));
        result.breakdown().stream()
                .filter(breakdown -> !breakdown.statistic().equals(LatencyBreakdown.MEAN) && breakdown.total() > 0)
                .forEach(this::addParts);
        if (ZoneFigures.differ(result.zones())) {
            addZones();
        }
        OperationCounts operations = result.operations();
        addFigure(
                "operations",
                Numbers.count(operations.ok()) + " ok" + Numbers.countIfAny(operations.fail(), "failed")
                        + Numbers.countIfAny(operations.info(), "unknown")
                        + Numbers.countIfAny(operations.open(), "open"));
        AttemptFigures attempts = result.attempts();
        if (attempts.retryPercent() >= MIN_RETRY_PERCENT) {
            int worst = attempts.worstWindow();
            addFigure(
                    "attempts",
                    Numbers.count(attempts.operations() + attempts.retries()) + ", of which " + attempts.retryPercent()
                            + "% were retries, peaking at " + attempts.retryPercent(worst) + "% around "
                            + Durations.brief(worst * attempts.windowNanos()) + "; up to "
                            + Numbers.count(attempts.most()) + " per operation");
        }
        if (!result.goals().isEmpty()) {
            addFigure("goals", result.goals().stream().map(RunSummary::goal).collect(Collectors.joining(", ")));
        }
    }

    private void addParts(LatencyBreakdown breakdown) {
        List<LatencyPart> parts = breakdown.largestFirst();
        List<String> terms = new ArrayList<>();
        long rest = breakdown.total();
        for (LatencyPart part : parts.size() > MAX_TERMS ? parts.subList(0, MAX_TERMS - 1) : parts) {
            terms.add(part.label() + " " + Durations.brief(breakdown.nanos(part)));
            rest -= breakdown.nanos(part);
        }
        if (rest > 0) {
            terms.add((parts.size() - terms.size()) + " smaller parts " + Durations.brief(rest));
        }
        addFigure(breakdown.statistic() + " parts", String.join(" + ", terms));
        breakdown.queueCause().ifPresent(cause -> addFigure("", cause));
    }

    private void addBalance() {
        LoadBalance balance = result.balance();
        if (balance == null) {
            return;
        }
        List<String> peaks = new ArrayList<>();
        for (Load load : Load.values()) {
            balance.peak(load)
                    .ifPresent(
                            peak -> peaks.add(balance.label(load) + " " + peak.ratio() + "x (" + peak.server() + ")"));
        }
        addFigure("balance", "max/mean " + String.join(", ", peaks));
        balance.caveat().ifPresent(caveat -> addFigure("", caveat));
        if (!balance.changes().isEmpty()) {
            addFigure(
                    "moved",
                    balance.movedPercent() + "% of " + balance.item() + " in "
                            + Numbers.count(balance.changes().size(), "membership change")
                            + "; a balanced placement would move " + balance.minimumPercent() + "%");
        }
    }

    /** Adds a table of what the clients of each zone experienced. */
    private void addZones() {
        List<List<String>> rows = new ArrayList<>();
        for (ZoneFigures zone : result.zones()) {
            LatencyFigures latency = zone.latency();
            rows.add(List.of(
                    zone.zone(),
                    Numbers.count(zone.clients()),
                    latency == null ? "-" : Durations.brief(latency.p50()),
                    latency == null ? "-" : Durations.brief(latency.p99()),
                    Numbers.count(zone.operations().ok()),
                    Numbers.count(zone.operations().fail()),
                    Numbers.count(zone.operations().info() + zone.operations().open()),
                    zone.longestOutage() == 0 ? "-" : Durations.brief(zone.longestOutage())));
        }
        List<String> heading = List.of("zone", "clients", "p50", "p99", "ok", "failed", "unknown", "unavailable");
        lines.addAll(TextLayout.table(heading, rows, 1));
    }

    private void addCapacity() {
        CapacityFigures capacity = result.capacity();
        if (!capacity.servers().isEmpty()) {
            addFigure("cpu", busiest(capacity.servers()));
        }
        long lost = capacity.servers().stream().mapToLong(ServerLoad::lost).sum();
        if (lost > 0) {
            addFigure("queue full", Numbers.count(lost, "message") + " lost");
        }
        if (!capacity.hotKeys().isEmpty()) {
            addFigure(
                    "hot keys",
                    capacity.hotKeys().stream()
                            .limit(MAX_LISTED)
                            .map(key -> key.key() + " (" + key.percent() + "% of operations)")
                            .collect(Collectors.joining(", ")));
        }
        if (!capacity.remark().isEmpty()) {
            addFigure("load", capacity.remark());
        }
    }

    private static String busiest(List<ServerLoad> servers) {
        int listed = servers.size() == MAX_LISTED + 1 ? servers.size() : MAX_LISTED;
        String first = servers.stream()
                .limit(listed)
                .map(server -> server.node() + " " + server.busyPercent() + "%")
                .collect(Collectors.joining(", "));
        int others = servers.size() - listed;
        return first + " busy"
                + (others > 0
                        ? ", " + Numbers.count(others, "other server") + " at most "
                                + servers.get(listed).busyPercent() + "%"
                        : "");
    }

    private static String goal(Goal goal) {
        return goal.name() + (goal.seen() == 0 ? " not seen" : " " + Numbers.count(goal.seen()) + "x");
    }

    private void addFaults() {
        ExecutedPlan plan = result.plan();
        if (!plan.steps().isEmpty()) {
            Map<String, Long> kinds = plan.steps().stream()
                    .collect(Collectors.groupingBy(ExecutedPlan.Step::kind, TreeMap::new, Collectors.counting()));
            addFigure(
                    "faults",
                    kinds.entrySet().stream()
                            .map(kind -> Numbers.count(kind.getValue()) + " " + kind.getKey())
                            .collect(Collectors.joining(", ")));
        }
        result.atOnce()
                .forEach(notice -> addFigure(
                        notice.contains("holder") ? "two holders" : "two leaders",
                        notice.replaceFirst("(both|all) called themselves \\w+", "overlapped")));
        addSome("not fired", plan.skipped());
        addSome("held back", plan.heldBack());
    }

    private void addSome(String name, List<String> faults) {
        faults.stream().limit(MAX_LISTED).forEach(fault -> addFigure(name, fault));
        if (faults.size() > MAX_LISTED) {
            addFigure("", "and " + Numbers.count(faults.size() - MAX_LISTED) + " more");
        }
    }

    private void addExtent() {
        Extent extent = result.extent();
        lines.add(INDENT
                + symbols.faint(Durations.brief(extent.virtualNanos()) + " virtual in "
                        + Numbers.wallTime(extent.wallNanos()) + " ("
                        + Numbers.speed(extent.virtualNanos(), extent.wallNanos()) + "), "
                        + Numbers.count(extent.events()) + " events, digest "
                        + Codec.hexadecimal(extent.digest())));
    }

    private void addGuarantee() {
        if (result.scheduler().schedule() instanceof Schedule.Pct pct) {
            lines.add(INDENT
                    + symbols.faint(
                            PctGuarantee.sentence(pct, result.scheduler().chains())));
        }
    }

    private void addFigure(String name, String figure) {
        lines.add(TextLayout.field(name, figure));
    }
}
