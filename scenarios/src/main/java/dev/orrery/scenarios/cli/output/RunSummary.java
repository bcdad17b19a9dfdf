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
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RequestFigures;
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
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.Load.Closed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The result of a run, as text: the scenario, each check with its evidence, figures, and the verdict.
 *
 * <pre>
 * raft-leader-isolated  raft-kv, 5 nodes, 8 clients, 60s virtual, seed 0x2A
 *   ✗ leader-completeness  at 12.25ms, event 4812
 *       n4 leads term 3 without entry 7, which was committed in term 2
 *   ✓ 12 other checks passed, 3 not exercised (-v lists them)
 *   requests    4,000 due: 3,871 ok (96.78%), 52 failed, 77 unknown
 *   latency     p50 8.6ms  p99 1s  p99.9 1.02s  max 1.02s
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

    /** The duration from which an outage at the end of a run gets a warning, whatever the timeout. */
    private static final long MIN_FINAL_OUTAGE_NANOS = 1_000_000_000;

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
                + scenario.system().describeNodes() + ", "
                + Numbers.count(scenario.workload().load().clients(), "client")
                + pairedRate(scenario.workload().load()) + ", "
                + Durations.format(scenario.duration()) + " virtual, " + seeds;
    }

    /**
     * Returns the lines between the first one and the verdict.
     *
     * @param isListed selects, by name, the checks that get their own line even if they found no violation
     */
    static List<String> body(RunResult result, StatusSymbols symbols, Predicate<String> isListed) {
        RunSummary summary = new RunSummary(result, symbols);
        summary.addVerdicts(isListed);
        if (result.lock() == null) {
            result.requests()
                    .latency("acquire")
                    .ifPresent(acquire -> summary.addFigure("acquire", percentiles(acquire)));
        }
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

    /** Returns the lines directly above the verdict: what the run did not test. */
    static List<String> warnings(Scenario scenario, RunResult result, StatusSymbols symbols) {
        List<String> warnings = new ArrayList<>();
        result.plan().warnings().forEach(warning -> warnings.add(warning.text()));
        boolean countsRequests = scenario.thresholds().stream()
                .anyMatch(threshold -> threshold.measure() == Measure.PERCENTILE
                        || threshold.measure() == Measure.MEAN
                        || threshold.measure().isShare());
        if (countsRequests
                && result.outcome().verdict() == Verdict.PASS
                && !result.outages().isEmpty()
                && scenario.workload().load() instanceof Closed) {
            warnings.add(
                    "with 'think', clients send nothing while they wait, so percentages and percentiles understate an outage:"
                            + " use 'rate', or a threshold on 'unavailable'");
        }
        if (result.outcome().verdict() == Verdict.PASS) {
            if (result.checks().stream().anyMatch(RunSummary::onlyMeasures)) {
                warnings.add(
                        "these quorums allow stale reads: to fail on them, list read-your-writes and monotonic-reads under 'checks'");
            }
            if (result.outages().stream()
                    .anyMatch(outage -> outage.isTotal()
                            && outage.to() == scenario.duration()
                            && outage.length() > Math.min(scenario.workload().timeout(), MIN_FINAL_OUTAGE_NANOS))) {
                warnings.add(
                        "the system did not recover, so no later request could show a violation: to require a recovery, add 'heal' or a threshold on 'unavailable'");
            }
        }
        return symbols.warnings(warnings);
    }

    /** Returns whether a check counted violations instead of failing, because the system's options allow them. */
    private static boolean onlyMeasures(CheckVerdict check) {
        return check.message().startsWith("not guaranteed");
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
                .orElse(words.isEmpty() ? result.requests().backlogCaveat() : words);
    }

    /** Adds the checks and thresholds, starting with the failures. */
    private void addVerdicts(Predicate<String> isListed) {
        List<CheckVerdict> others = result.checks().stream()
                .filter(check -> check.verdict() == Verdict.PASS
                        && !isListed.test(check.name())
                        && !onlyMeasures(check)
                        && !check.name().equals(result.outcome().expect()))
                .toList();
        List<CheckVerdict> folded = others.size() > 1 ? others : List.of();
        List<CheckVerdict> listed = result.checks().stream()
                .filter(check -> !folded.contains(check))
                .toList();
        for (Verdict verdict : List.of(Verdict.FAIL, Verdict.INCONCLUSIVE, Verdict.PASS)) {
            addChecks(
                    listed.stream().filter(check -> check.verdict() == verdict).toList(), longestName(listed));
            addThresholds(result.thresholds().stream()
                    .filter(threshold -> threshold.verdict() == verdict)
                    .toList());
        }
        if (!folded.isEmpty()) {
            long passed = folded.stream().filter(CheckVerdict::isPassed).count();
            long untested = folded.size() - passed;
            String noun = listed.isEmpty() ? "check" : "other check";
            String counts = passed == 0
                    ? symbols.notExercised() + " " + Numbers.count(untested, noun) + " not exercised"
                    : symbols.pass() + " " + Numbers.count(passed, noun) + " passed"
                            + (untested == 0 ? "" : ", " + untested + " not exercised");
            lines.add(INDENT + counts + " (-v lists them)");
        }
    }

    private void addChecks(List<CheckVerdict> checks, int width) {
        for (CheckVerdict check : checks) {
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
    }

    private static int longestName(List<CheckVerdict> checks) {
        return checks.stream().mapToInt(check -> check.name().length()).max().orElse(0);
    }

    private static String place(CheckVerdict check) {
        String at = check.at() == null ? "" : "at " + Durations.format(check.at());
        String event = check.step() == null ? "" : "step " + check.step();
        if (!at.isEmpty() || !event.isEmpty()) {
            return at.isEmpty() || event.isEmpty() ? at + event : at + ", " + event;
        }
        return check.operations().isEmpty()
                ? ""
                : "operation " + check.operations().get(0);
    }

    private void addThresholds(List<Threshold> thresholds) {
        for (Threshold threshold : thresholds) {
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
            if (threshold.verdict() == Verdict.PASS) {
                caveat(threshold).ifPresent(caveat -> lines.add(INDENT.repeat(3) + caveat));
            }
        }
    }

    /** Returns what a threshold that was met does not cover in this run. */
    private Optional<String> caveat(Threshold threshold) {
        String name = threshold.name();
        if (name.equals(Measure.UNAVAILABLE.word()) && hasLongerPartialOutage(threshold)) {
            return Optional.of(
                    "this limit covers only total outages; some zones, keys or operations were unavailable for longer");
        }
        RequestCounts counts = result.requests().counts();
        boolean toleratesUnknown = name.equals(Measure.FAILED.word())
                || Measure.named(name).filter(Measure::isLatency).isPresent();
        return toleratesUnknown && 100 * counts.unknown() > counts.decided()
                ? Optional.of("unknown outcomes can meet this limit; use 'answered' to limit them")
                : Optional.empty();
    }

    private boolean hasLongerPartialOutage(Threshold threshold) {
        long total = result.outages().stream()
                .filter(Outage::isTotal)
                .mapToLong(Outage::length)
                .max()
                .orElse(0);
        return result.outages().stream()
                        .anyMatch(outage -> outage.length() > Math.max(total, Durations.parse(threshold.value())))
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
        RequestFigures requests = result.requests();
        addFigure(
                "requests",
                Numbers.count(requests.counts().due())
                        + (requests.from() > 0 ? " due after the warm-up: " : " due: ")
                        + RequestFigures.describe(requests.counts()));
        Optional<String> latency = requests.latency(LatencyFigures.ALL).map(RunSummary::percentiles);
        latency.ifPresent(all -> addFigure("latency", all));
        result.capacity().latencyRemarks().forEach(remark -> addFigure("", remark));
        result.latency().stream()
                .limit(1)
                .map(RunSummary::percentiles)
                .filter(successful -> !latency.equals(Optional.of(successful)))
                .forEach(successful -> addFigure("successful", successful));
        result.breakdown().stream()
                .filter(breakdown -> !breakdown.statistic().equals(LatencyBreakdown.MEAN) && breakdown.total() > 0)
                .forEach(this::addParts);
        if (ZoneFigures.differ(result.zones())) {
            addZones();
        }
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

    private static String percentiles(LatencyFigures latency) {
        return "p50 " + Durations.brief(latency.p50()) + "  p99 " + Durations.brief(latency.p99()) + "  p99.9 "
                + Durations.brief(latency.p999()) + "  max " + Durations.brief(latency.max());
    }

    private void addParts(LatencyBreakdown breakdown) {
        List<Map.Entry<String, Long>> parts = breakdown.causes().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .toList();
        List<String> terms = new ArrayList<>();
        long rest = breakdown.total();
        for (Map.Entry<String, Long> part : parts.size() > MAX_TERMS ? parts.subList(0, MAX_TERMS - 1) : parts) {
            terms.add(part.getKey() + " " + Durations.brief(part.getValue()));
            rest -= part.getValue();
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
        for (LoadBalance.Load load : LoadBalance.Load.values()) {
            balance.peak(load)
                    .ifPresent(
                            peak -> peaks.add(balance.label(load) + " " + peak.ratio() + "x (" + peak.server() + ")"));
        }
        addFigure("balance", "max/mean " + String.join(", ", peaks));
        balance.caveat().ifPresent(caveat -> addFigure("", caveat));
        if (!balance.changes().isEmpty()) {
            addFigure(
                    "moved",
                    balance.movedPercent() + "% of " + balance.item()
                            + (balance.changes().size() == 1 ? " in " : ", summed over ")
                            + Numbers.count(balance.changes().size(), "membership change")
                            + "; a balanced placement would move " + balance.minimumPercent() + "%");
        }
    }

    /** Adds a table of what the clients of each zone experienced. */
    private void addZones() {
        List<List<String>> rows = new ArrayList<>();
        for (ZoneFigures zone : result.zones()) {
            LatencyFigures latency = zone.requests().latency(LatencyFigures.ALL).orElse(null);
            RequestCounts counts = zone.requests().counts();
            rows.add(List.of(
                    zone.zone(),
                    Numbers.count(zone.clients()),
                    latency == null ? "-" : Durations.brief(latency.p50()),
                    latency == null ? "-" : Durations.brief(latency.p99()),
                    Numbers.count(counts.ok()),
                    Numbers.count(counts.failedOrLate()),
                    Numbers.count(counts.unknown()),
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

    /** Returns the rate of a lock's default load, which the scenario does not state; otherwise an empty string. */
    private static String pairedRate(Load load) {
        return load instanceof Load.Open open && open.inPairs() && open.stages().size() == 1
                ? " at " + open.stages().get(0).rate()
                : "";
    }
}
