package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.ImpactReport;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a run, as text: the scenario, one table, the checks and thresholds, and the verdict. The manual's page on results has
 * examples. A run with a violation has its faults instead of the table, because its latencies are of no interest.
 */
public final class RunSummary {

    /** The maximum width of a line, unless it has a path or a command. */
    static final int WIDTH = 110;

    /** The maximum number of rows with faults, and of faults before a violation, unless details are wanted. */
    private static final int MAX_FAULTS = 6;

    private RunSummary() {}

    /** Returns the first line, which is known before the run. */
    static String heading(Subject subject, String seeds, StatusSymbols symbols) {
        Scenario scenario = subject.scenario();
        // The check of the inputs lists what is not simulated.
        List<String> overrides = subject.overrides().shown().stream()
                .filter(value -> !value.startsWith("not-simulated=["))
                .toList();
        List<String> profiles = Profile.namedIn(subject.text());
        return symbols.strong(scenario.name())
                + (overrides.isEmpty() ? "" : " with " + String.join(", ", overrides)) + "  "
                + scenario.system().provider().name()
                + (profiles.isEmpty()
                        ? ""
                        : (Profile.system(profiles.get(0)).isPresent() ? " like " : ", ") + String.join(", ", profiles))
                + ", "
                + scenario.system().describeNodes() + ", "
                + (!scenario.system().hasBuiltInClients()
                                || scenario.workload().load().isElastic()
                        ? ""
                        : clients(scenario.workload().load())
                                + pairedRate(scenario.workload().load()) + ", ")
                + Durations.format(scenario.duration()) + ", " + seeds;
    }

    public static String clients(Load load) {
        return load.isElastic() ? "clients as needed" : Format.count(load.clients(), "client");
    }

    /** Returns the paragraphs between the heading and the verdict. */
    static List<List<String>> body(Scenario scenario, RunResult result, StatusSymbols symbols, boolean verbose) {
        List<String> checks = new ArrayList<>(CheckSummary.lines(scenario, result, symbols, verbose));
        Optional<Long> violation = result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .map(check -> Objects.requireNonNullElse(check.at(), Long.MAX_VALUE))
                .max(Long::compare);
        List<List<String>> paragraphs = new ArrayList<>();
        if (violation.isPresent()) {
            checks.addAll(faults(result.plan(), violation.get()));
            paragraphs.add(checks);
        }
        if (violation.isEmpty() || verbose) {
            ImpactReport impact = new ImpactReport(result, verbose ? Integer.MAX_VALUE : MAX_FAULTS);
            List<String> metrics = new ArrayList<>(table(impact.periods(verbose), 1));
            metrics.addAll(MetricSummary.lines(result, verbose));
            paragraphs.add(metrics);
            if (verbose) {
                paragraphs.addAll(List.of(
                        table(impact.outageTable(), 1),
                        table(impact.waitTable(), 4),
                        table(impact.factTable(), 1),
                        RunDetailSummary.lines(result)));
            }
        }
        if (violation.isEmpty()) {
            paragraphs.add(checks);
        }
        return paragraphs;
    }

    /** Lists the last faults with an effect that started by a virtual time in nanoseconds. */
    private static List<String> faults(ExecutedPlan plan, long until) {
        List<String> faults = plan.effective().stream()
                .filter(fault -> fault.at() <= until)
                .map(fault -> fault.label() + " at " + Durations.brief(fault.at()))
                .toList();
        int earlier = Math.max(0, faults.size() - MAX_FAULTS);
        String last = String.join(", ", faults.subList(earlier, faults.size()));
        return faults.isEmpty()
                ? List.of()
                : List.of(TextLayout.field(
                        "faults", earlier == 0 ? last : Format.count(earlier) + " earlier, then " + last));
    }

    /** Returns the lines of a table, or none if it has no rows. The first column is wrapped if the table would be too wide. */
    public static List<String> table(Table table, int leftColumns) {
        List<String> lines = TextLayout.table(table.columns(), table.rows(), leftColumns);
        int excess = lines.stream().mapToInt(String::length).max().orElseThrow() - WIDTH;
        int width =
                table.rows().stream().mapToInt(row -> row.get(0).length()).max().orElse(0) - excess;
        List<List<String>> rows = new ArrayList<>();
        for (List<String> row : table.rows()) {
            List<String> title = TextLayout.fit(row.get(0), width);
            rows.add(
                    Stream.concat(Stream.of(title.get(0)), row.stream().skip(1)).toList());
            title.stream()
                    .skip(1)
                    .forEach(rest -> rows.add(
                            Stream.concat(Stream.of(rest), row.stream().skip(1).map(cell -> ""))
                                    .toList()));
        }
        return rows.isEmpty() ? List.of() : TextLayout.table(table.columns(), rows, leftColumns);
    }

    /** Returns the last line: the verdict, followed by its reason or, if the run ended as expected, by some other words. */
    static String verdict(RunResult result, String ifExpected, StatusSymbols symbols) {
        RunOutcome outcome = result.outcome();
        if (outcome.interrupted()) {
            return symbols.uncertain("INTERRUPTED") + "  at "
                    + Durations.brief(result.extent().virtualNanos())
                    + (outcome.verdict() == Verdict.FAIL ? ", after " + outcome.reason() : "");
        } else if (outcome.expected()) {
            return symbols.success(outcome.expect().equals(RunOutcome.PASS) ? "PASSED" : "EXPECTED FAILURE") + "  "
                    + ControlCharacters.escape(ifExpected);
        }
        return symbols.verdict(outcome.againstExpectation()) + "  " + outcome.reason();
    }

    /** Returns the rate of a lock's default load, which the scenario does not state; otherwise an empty string. */
    private static String pairedRate(Load load) {
        return load instanceof Load.Open open && open.inPairs() && open.stages().size() == 1
                ? " at " + open.stages().get(0).rate()
                : "";
    }
}
