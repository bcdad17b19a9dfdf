package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.explore.PathTrace;
import dev.orrery.scenarios.explore.ScenarioSearch;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Counterexample;
import dev.orrery.sim.explore.Exploration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of an exhaustive search: the checks, a counterexample if there is one, the states that were visited, and the
 * verdict.
 */
public final class ExhaustiveSummary {
    private static final String INDENT = TextLayout.INDENT;
    private static final double NANOS_PER_SECOND = 1e9;

    private final ScenarioSearch search;
    private final Scenario scenario;
    private final Bounds bounds;
    private final Exploration found;
    private final StatusSymbols symbols;
    private final List<String> lines = new ArrayList<>();

    /** Creates the summary of a search. */
    public ExhaustiveSummary(ScenarioSearch search, StatusSymbols symbols) {
        this.search = search;
        this.scenario = search.subject().scenario();
        this.bounds = search.bounds();
        this.found = search.found();
        this.symbols = symbols;
    }

    /**
     * Returns the lines before the verdict.
     *
     * @param trace of the counterexample; null if there is none
     */
    public List<String> body(@Nullable PathTrace trace) {
        addChecks();
        if (trace != null) {
            addCounterexample(trace);
        }
        addBounds();
        addStates();
        return lines;
    }

    private void addChecks() {
        Counterexample counterexample = found.counterexample();
        String violated = counterexample == null ? "" : counterexample.invariant();
        addPassed(found.pathInvariants(), violated, "on all paths", "no path tests it");
        addPassed(found.stateInvariants(), violated, "in each state by itself", "no single state tests it");
        if (counterexample != null) {
            lines.add(INDENT + symbols.fail() + " " + violated + "  after "
                    + Format.count(counterexample.way().size(), "step"));
            lines.add(INDENT.repeat(3) + counterexample.message());
        }
        List<String> onHistories = scenario.checks().stream()
                .filter(Check.OnHistory.class::isInstance)
                .map(Check::name)
                .toList();
        if (!onHistories.isEmpty()) {
            add("not checked", String.join(", ", onHistories) + ": an exhaustive search does not check histories");
        }
    }

    private void addPassed(List<String> checks, String violated, String where, String reason) {
        for (String name : checks) {
            if (!name.equals(violated)) {
                lines.add(INDENT
                        + symbols.unviolated(name, where, found.notExercised().contains(name) ? reason : null));
            }
        }
    }

    private void addCounterexample(PathTrace trace) {
        lines.add(INDENT + "counterexample, with 1ms per step:");
        long first = trace.replay().trace().first();
        for (long id = first; id <= trace.replay().trace().last(); id++) {
            lines.add(INDENT.repeat(2)
                    + MessageFormatter.plain(trace.replay().trace().words(id)));
        }
    }

    private void addBounds() {
        List<String> limits = new ArrayList<>();
        limits.add(bounds.depth() == Integer.MAX_VALUE ? "any depth" : Format.count(bounds.depth(), "step"));
        limits.add(bounds.crashes() == 1 ? "1 crash" : bounds.crashes() + " crashes");
        limits.add(Format.count(bounds.timers(), "timeout") + " per server");
        limits.add(bounds.drops() + " dropped and " + bounds.duplicates() + " duplicated messages");
        bounds.states().forEach((name, highest) -> limits.add(name + " up to " + highest));
        add(
                "bounds",
                String.join(", ", limits)
                        + (found.beyond() == 0
                                ? ""
                                : " (" + Format.count(found.beyond(), "step") + " beyond them not taken)"));
    }

    private void addStates() {
        double seconds = Math.max(1, search.nanos()) / NANOS_PER_SECOND;
        add(
                "states",
                Format.count(found.states()) + ", with " + Format.count(found.steps(), "step")
                        + " between them, depth "
                        + found.depth() + "; composed of " + Format.count(found.nodeStates(), "node state") + " and "
                        + Format.count(found.messages(), "message")
                        + (found.symmetries() == 1 ? "" : ", under " + found.symmetries() + " symmetries"));
        lines.add(INDENT
                + symbols.faint(Format.count(Math.round(found.states() / seconds)) + " states/s in "
                        + Format.wallTime(search.nanos()) + "; probability that a state was missed: below "
                        + String.format(Locale.ROOT, "%.1e", found.omission())));
    }

    private void add(String name, String text) {
        lines.add(TextLayout.field(name, text));
    }

    /** Returns the last lines: what the scenario asks for but the search did not test, and the verdict. */
    public List<String> verdict() {
        Counterexample counterexample = found.counterexample();
        boolean passed = search.verdict() == Verdict.PASS;
        if (counterexample != null) {
            return List.of(
                    passed
                            ? symbols.expectedFailure(counterexample.invariant() + " failed")
                            : symbols.failure("FAILED") + "  " + counterexample.invariant() + " failed");
        }
        String searched = found.complete() == 0
                ? ""
                : "all paths of up to " + Format.count(found.complete(), "step") + " were searched; ";
        String extent = switch (found.ending()) {
            case EXHAUSTED -> "all states within the bounds were visited";
            case DEPTH -> "all paths of up to " + bounds.depth() + " steps were searched; some are longer";
            case FULL ->
                searched + "there are more than " + Format.count(bounds.maxStates())
                        + " states: use smaller bounds, such as --timers 0, or increase --states";
            case INTERRUPTED -> searched + "interrupted before the end";
            case VIOLATED -> throw new IllegalStateException("a violation without a counterexample");
        };
        String missing = search.verdict() == Verdict.FAIL
                ? scenario.expectedFailure().orElse("") + " was expected to fail, but passed: "
                : "";
        List<String> verdict = new ArrayList<>();
        Map<String, String> notTested = search.notTested();
        notTested.forEach((name, reason) -> verdict.add(TextLayout.field("not tested", name + ": " + reason)));
        verdict.add(symbols.verdict(search.verdict()) + "  " + missing + extent
                + (notTested.isEmpty() ? "" : "; the search did not test " + String.join(", ", notTested.keySet())));
        return verdict;
    }
}
