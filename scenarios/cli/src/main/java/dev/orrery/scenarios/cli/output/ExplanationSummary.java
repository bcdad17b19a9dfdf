package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.explain.Ablation;
import dev.orrery.scenarios.explain.Explanation;
import dev.orrery.scenarios.explain.Refusals;
import dev.orrery.scenarios.explain.Shrinking;
import dev.orrery.scenarios.explain.SlowOperations;
import dev.orrery.scenarios.explain.SlowOperations.Request;
import dev.orrery.scenarios.explain.SlowOperations.Waiting;
import dev.orrery.scenarios.explain.Timeline;
import dev.orrery.scenarios.explain.TimelineText;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.ExecutedPlan.Step;
import dev.orrery.scenarios.result.FailureProbability;
import dev.orrery.scenarios.result.FailureProbability.Point;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The explanation of a failed run, as text. */
public final class ExplanationSummary {
    private static final String INDENT = TextLayout.INDENT;
    private static final int BAR_LENGTH = 30;
    private static final int MAX_WIDTH = 110;

    /** The smallest rise of the failure probability that is shown by default, in percentage points. */
    private static final int MIN_JUMP = 30;

    private static final long MIN_QUEUED_NANOS = 10_000_000;

    private final Explanation explanation;
    private final RunResult result;
    private final StatusSymbols symbols;
    private final int width;
    private final boolean verbose;
    private final List<String> lines = new ArrayList<>();

    /** Creates the summary of an explanation, with long texts wrapped at a width. */
    public ExplanationSummary(Explanation explanation, StatusSymbols symbols, int width, boolean verbose) {
        this.explanation = explanation;
        this.result = explanation.result();
        this.verbose = verbose;
        this.symbols = symbols;
        this.width = width;
    }

    /**
     * Returns the lines for people.
     *
     * @param shrunk the shrinking that gave the explained run; null if the user named that run
     * @param next the files and commands to list at the end, each after its label
     */
    public List<String> lines(@Nullable Shrinking shrunk, List<List<String>> next) {
        addFailure();
        if (shrunk != null) {
            lines.add(INDENT + "shrunk first, from "
                    + Format.count(shrunk.events(), "event") + " to "
                    + Format.count(result.extent().events())
                    + (shrunk.isMinimal() ? "" : " (not minimal: shrinking stopped early)")
                    + ". The steps and faults are those in the shrunk case");
        }
        Timeline timeline = explanation.timeline();
        TimelineText steps = timeline == null || !(verbose || explanation.log().isEmpty())
                ? null
                : new TimelineText(
                        timeline, Math.min(Timeline.WIDTH, Math.max(width, Terminal.columns()) - INDENT.length()));
        if (steps != null) {
            steps.findings().forEach(section -> addSteps(section.heading(), section.lines()));
        }
        SlowOperations slow = explanation.slow();
        if (slow != null) {
            addEvidence(slow);
        }
        Ablation ablation = explanation.ablation();
        if (ablation != null) {
            addFaults(ablation);
        }
        if (steps != null) {
            boolean isAll = verbose
                    || steps.timeline().key().size() == steps.timeline().all().size();
            addSteps(isAll ? "Steps" : "Key steps (-v shows all)", verbose ? steps.allSteps() : steps.keySteps());
        }
        if (!explanation.log().isEmpty()) {
            addHeading(verbose ? "Log" : "Log (-v also shows the messages)");
            explanation.log().forEach(line -> lines.add(INDENT + line));
        }
        FailureProbability probability = explanation.probability();
        if (probability != null) {
            addProbability(probability);
        }
        if (explanation.runs() == 0) {
            lines.add("");
            lines.add(symbols.faint(
                    "a counterexample from an exhaustive search, which has no planned faults or random choices"));
        }
        if (!explanation.skipped().isEmpty()) {
            lines.add("skipped for lack of time: " + String.join(", ", explanation.skipped())
                    + ". Raise --budget to see them.");
        }
        Stream<String> text =
                lines.stream().flatMap(line -> verbose ? Stream.of(line) : TextLayout.fit(line, MAX_WIDTH).stream());
        Stream<String> fields = next.stream().map(field -> TextLayout.field(field.getFirst(), field.getLast()));
        return (next.isEmpty() ? text : Stream.concat(text, Stream.concat(Stream.of(""), fields))).toList();
    }

    private void addFailure() {
        CheckVerdict verdict = explanation.verdict();
        lines.add(symbols.strong(result.source().scenario()) + "  seed "
                + result.source().seed().brief());
        String when = verdict == null || verdict.at() == null ? "" : "  at " + Durations.brief(verdict.at());
        String event = verdict == null || verdict.step() == null ? "" : ", step " + verdict.step();
        // An outage is explained for a run that passed too.
        boolean hasFailed = result.outcome().verdict() == Verdict.FAIL;
        String symbol = hasFailed ? symbols.fail() : symbols.unknown();
        lines.add(INDENT + symbol + " " + explanation.signature().check() + when + event);
        String message = verdict == null
                ? measured()
                : verbose || verdict.explanation() == null ? verdict.message() : verdict.brief();
        (verdict == null ? TextLayout.wrapAll(message, width - 6) : message)
                .lines()
                .forEach(line -> lines.add(INDENT.repeat(3) + line));
        TextLayout.wrapAll(verbose || verdict == null ? explanation.meaning() : "", width - 6)
                .lines()
                .forEach(line -> lines.add(INDENT.repeat(3) + symbols.faint(line)));
        for (RunResult.Threshold other : explanation.signature().otherMisses(result)) {
            lines.add(INDENT + symbols.fail() + " " + other.name() + "  " + RunWording.measured(result, other));
        }
    }

    /** Returns the value of a missed threshold, or the duration of the outage. */
    private String measured() {
        SlowOperations slow = explanation.slow();
        Outage outage = slow == null ? null : slow.outage();
        String unavailable = outage == null ? "" : describe(outage);
        return result.thresholds().stream()
                .filter(threshold -> threshold.verdict() == Verdict.FAIL
                        && threshold.name().equals(explanation.signature().check()))
                .findFirst()
                .map(threshold -> RunWording.measured(result, threshold) + "\n" + unavailable)
                .orElse(
                        outage == null
                                ? RequestFigures.describe(result.requests().counts())
                                : unavailable);
    }

    private String describe(Outage outage) {
        String reason = outage.reason().isEmpty() ? "" : ":\n" + outage.reason();
        if (result.details().partialOutages().contains(outage)) {
            return RunWording.partial(outage) + reason;
        }
        return "no operation succeeded for "
                + result.impact().outage(outage.length()).text() + " starting at "
                + Durations.brief(outage.from()) + (outage.isTotal() ? "" : " (" + outage.scope() + ")") + reason
                + (outage.end().isEmpty() ? "" : "\nended " + outage.end());
    }

    /** Adds the most loaded servers for a limit on the balance, which no waiting operation explains. */
    private void addEvidence(SlowOperations slow) {
        LoadBalance balance = explanation.result().balance();
        if (balance != null
                && Metric.kindOf(explanation.signature().check())
                        .filter(MetricKind::isBalance)
                        .isPresent()) {
            addHeading("Most loaded servers");
            lines.add(INDENT + "max/mean " + MetricSummary.peaks(balance, /* withRequests= */ true));
        } else if (!slow.operations().isEmpty() || slow.outage() != null) {
            addSlow(slow);
        }
    }

    private void addSlow(SlowOperations slow) {
        addHeading(
                explanation.signature().check().equals(Refusals.NAME) ? "Rejected operations" : "Waiting operations");
        for (Waiting waiting : slow.operations()) {
            Operation operation = waiting.operation();
            String key = operation.key() == null ? "" : " on key " + operation.key();
            lines.add(INDENT + symbols.strong(operation.client() + ": " + operation.f() + key) + ", "
                    + Durations.brief(waiting.nanos()) + queued(operation) + ", " + outcome(operation));
            int shown = 0;
            for (Request request : waiting.requests()) {
                if (++shown == waiting.requests().size() && waiting.leftOut() > 0) {
                    lines.add(INDENT.repeat(3) + symbols.faint("… " + Format.count(waiting.leftOut(), "more request")));
                }
                lines.add(INDENT
                        + String.format(
                                Locale.ROOT,
                                "%9s  to %s: %s",
                                Durations.brief(request.at()),
                                request.server(),
                                MessageFormatter.plain(request.result())));
            }
        }
        if (!slow.events().isEmpty()) {
            addHeading("Meanwhile");
        }
        NodeGrouping.group(slow.events())
                .forEach(event -> lines.add(INDENT
                        + String.format(
                                Locale.ROOT,
                                "%9s  %s",
                                Durations.brief(event.at()),
                                TextLayout.headline(MessageFormatter.plain(event.text())))));
    }

    /** Returns the time in which the client was busy with earlier operations, if it is long. */
    private static String queued(Operation operation) {
        long queued = operation.invokedAt() - operation.intendedAt();
        return queued < MIN_QUEUED_NANOS ? "" : " (" + Durations.brief(queued) + " behind earlier operations)";
    }

    private static String outcome(Operation operation) {
        return switch (operation.outcome()) {
            case OK -> operation.output() instanceof Keyword code ? "then rejected: " + code.name() : "then completed";
            case FAIL -> "then failed: " + operation.error();
            case INFO -> "then abandoned: " + operation.error();
            case OPEN -> "no response";
        };
    }

    private void addSteps(String heading, List<String> steps) {
        addHeading(heading);
        steps.forEach(line -> lines.add(INDENT + MessageFormatter.plain(line)));
    }

    private void addFaults(Ablation ablation) {
        addHeading(ablation.deliveries().isEmpty() ? "Necessary faults" : "Necessary faults and deliveries");
        if (!ablation.deliveries().isEmpty()) {
            lines.add(INDENT
                    + ablation.deliveries().stream().map(Object::toString).collect(Collectors.joining("; ")));
        } else if (ablation.faults().isEmpty()) {
            lines.add(INDENT + "none: no fault was injected");
        }
        for (int fault = 0; fault < ablation.faults().size(); fault++) {
            Ablation.Single single = ablation.faults().get(fault);
            String word = ablation.verdict(single.id());
            String verdict = single.necessary()
                    ? symbols.failure(word)
                    : ablation.implicates(single.id()) ? symbols.uncertain(word) : symbols.faint(word);
            lines.add(INDENT + single.id() + INDENT + verdict + INDENT + describe(fault));
            for (int limit = 0; limit < single.without().size(); limit++) {
                lines.add(INDENT.repeat(3) + "without it: "
                        + describe(single.without().get(limit), single.values().get(limit)));
            }
        }
        ablation.pairs()
                .forEach(pair -> lines.add(INDENT + pair.one() + " or " + pair.other()
                        + " is necessary: the run passes if both are removed"));
        int outages = ZoneOutages.andOverall(result).size()
                + result.details().partialOutages().size();
        if (outages > 1
                && ablation.faults().stream()
                        .flatMap(single -> single.without().stream())
                        .anyMatch(this::isAboutOneOutage)) {
            lines.add(
                    INDENT + "this judges only one of the run's outages, and other faults may have caused the others");
        } else if (explanation.slow() != null
                && ablation.faults().stream().anyMatch(single -> !ablation.implicates(single.id()))) {
            lines.add(INDENT + "this result also occurs without an unnecessary fault, but that fault may add to it");
        }
        if (!ablation.pairsTried()) {
            lines.add(INDENT + symbols.faint("there are too many faults to try all pairs"));
        }
    }

    private String describe(RunResult.Threshold rerun, String value) {
        boolean hasFailed = result.outcome().verdict() == Verdict.FAIL;
        String mark = hasFailed ? symbols.of(rerun.verdict()) + " " : "";
        if (isAboutOneOutage(rerun)) {
            return mark + MetricKind.UNAVAILABLE.word() + " " + value + " at the time of this outage";
        }
        return mark + rerun.name() + (rerun.name().contains(" ") ? ": " : " ") + value;
    }

    /** Returns whether a rerun's limit was narrowed to the outage that is explained, so that it is none of the scenario's own. */
    private boolean isAboutOneOutage(RunResult.Threshold rerun) {
        return rerun.name().startsWith(MetricKind.UNAVAILABLE.word() + " ")
                && result.thresholds().stream().noneMatch(own -> own.name().equals(rerun.name()));
    }

    private String describe(int fault) {
        List<Step> steps = result.plan().steps();
        return fault < steps.size() ? RunWording.fault(steps.get(fault)) : "";
    }

    private void addProbability(FailureProbability probability) {
        addHeading("Failure probability (" + Format.count(probability.tries(), "rerun")
                + " with other random choices after a step)");
        if (verbose) {
            addBars(probability);
        }
        List<Point> points = probability.points();
        List<String> jumps =
                new ArrayList<>(List.of(percent(points.get(0).failing(), probability) + " from the start"));
        FailureProbability.Turn turn = probability.turn();
        int shown = points.get(0).failing();
        for (Point point : points) {
            if ((point.failing() - shown) * 100 >= MIN_JUMP * probability.tries()
                    || (turn != null && point.equals(turn.after()))) {
                shown = point.failing();
                jumps.add(percent(shown, probability) + " after step " + point.event());
            }
        }
        lines.add(INDENT + String.join(", ", jumps) + (turn == null ? "" : ": " + turn.words()));
    }

    private void addBars(FailureProbability probability) {
        lines.addAll(TextLayout.wrapAll(
                        INDENT + "the percentage that fail (by " + Durations.brief(probability.horizon())
                                + ") of "
                                + Format.count(probability.tries(), "run")
                                + " with the same events up to each point, and different random choices after it:",
                        width)
                .lines()
                .toList());
        for (Point point : probability.points()) {
            int length = point.failing() * BAR_LENGTH / probability.tries();
            lines.add(String.format(
                    Locale.ROOT,
                    "    %8s  step %9s  %s %s",
                    Durations.brief(point.at()),
                    Format.count(point.event()),
                    symbols.bar(length, BAR_LENGTH),
                    percent(point.failing(), probability)));
        }
    }

    private static String percent(int failing, FailureProbability probability) {
        return failing * 100 / probability.tries() + "%";
    }

    private void addHeading(String heading) {
        lines.add("");
        lines.add(symbols.strong(heading));
    }
}
