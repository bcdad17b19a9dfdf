package dev.orrery.scenarios.cli.tools;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.assess.Assessment;
import dev.orrery.scenarios.assess.AssessmentText;
import dev.orrery.scenarios.assess.FailureMode.Evidence;
import dev.orrery.scenarios.assess.Finding;
import dev.orrery.scenarios.assess.Mitigation;
import dev.orrery.scenarios.assess.Mitigation.Effect;
import dev.orrery.scenarios.cli.output.RunSummary;
import dev.orrery.scenarios.cli.output.StatusSymbols;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An assessment in the terminal.
 *
 * @param reproduction returns the command that reproduces a finding's first failure
 */
public record AssessmentSummary(Assessment assessment, Function<Finding, String> reproduction, StatusSymbols symbols) {

    /**
     * Returns the first line, which precedes the runs.
     *
     * @param like the product's profile, or another description of the system; may be empty
     */
    public static String heading(Subject cluster, String like, SeedRange seeds, StatusSymbols symbols) {
        Scenario scenario = cluster.scenario();
        return symbols.strong(scenario.name()) + "  "
                + (like.isEmpty() ? scenario.system().provider().name() : like) + ", "
                + Format.count(scenario.system().serverCount(), "server") + ", "
                + RunSummary.clients(scenario.workload().load()) + ", seeds " + seeds;
    }

    /**
     * Returns the table, the violations and the mitigations.
     *
     * @param all whether the table includes the failure modes without an impact
     */
    public List<String> lines(boolean all) {
        AssessmentText text = new AssessmentText(assessment);
        Finding baseline = assessment.baseline();
        List<List<String>> rows = new ArrayList<>();
        Map<Evidence, List<String>> harmless = new LinkedHashMap<>();
        for (Finding finding : assessment.all()) {
            if (finding.samples().isEmpty()) {
                continue;
            }
            if (all || finding.equals(baseline) || finding.hasImpact(baseline) || finding.isInconclusive()) {
                rows.add(text.row(finding));
            } else {
                harmless.computeIfAbsent(finding.mode().evidence(), first -> new ArrayList<>())
                        .add(finding.mode().name());
            }
        }
        List<String> lines =
                new ArrayList<>(RunSummary.table(new Table("modes", "Failure modes", AssessmentText.COLUMNS, rows), 2));
        lines.add("");
        if (!harmless.isEmpty()) {
            lines.add(TextLayout.field(
                    "no impact",
                    harmless.entrySet().stream()
                            .map(group -> group.getKey().words() + ": " + String.join(", ", group.getValue()))
                            .collect(Collectors.joining("; "))));
        }
        addSkipped(lines, "cannot say", Evidence.CANNOT_SAY);
        addSkipped(lines, "not tested", Evidence.NOT_APPLICABLE);
        lines.add(TextLayout.field(
                "faults",
                "Long faults last " + Durations.format(assessment.timing().fault())
                        + (assessment.timing().outlastsTimeouts() ? ", which outlasts the cluster's timeouts." : ".")));
        lines.add(TextLayout.field("limits", text.limits()));
        for (Finding breach : assessment.breaches()) {
            lines.add("");
            lines.add(TextLayout.INDENT + symbols.fail() + " " + text.when(breach) + ", in "
                    + breach.failures().size() + " of "
                    + Format.count(breach.samples().size(), "seed"));
            breach.failures().get(0).violations().values().forEach(reason -> lines.add(TextLayout.field("", reason)));
            lines.add(TextLayout.field("reproduce", reproduction.apply(breach)));
        }
        assessment.mitigations().forEach(mitigation -> addMitigation(lines, mitigation, text));
        if (!assessment.rejected().isEmpty()) {
            lines.add("");
            TextLayout.addField(
                    lines,
                    "not advised",
                    assessment.rejected().entrySet().stream()
                            .map(why -> why.getKey() + ": " + why.getValue())
                            .toList());
        }
        return lines;
    }

    /** Adds the failure modes that were not run, with a line for each reason. */
    private void addSkipped(List<String> lines, String label, Evidence evidence) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        assessment.modes().stream()
                .map(Finding::mode)
                .filter(mode -> mode.evidence() == evidence)
                .forEach(mode -> byReason.computeIfAbsent(mode.reason(), first -> new ArrayList<>())
                        .add(mode.name()));
        TextLayout.addField(
                lines,
                label,
                byReason.entrySet().stream()
                        .map(group -> String.join(", ", group.getValue()) + ": " + group.getKey())
                        .toList());
    }

    private void addMitigation(List<String> lines, Mitigation mitigation, AssessmentText text) {
        lines.add("");
        lines.add(TextLayout.field("mitigation", "")
                + symbols.strong(mitigation.remedy().words()));
        TextLayout.addField(lines, "  better", sentences(mitigation.effects(true), text));
        List<String> costs = sentences(mitigation.effects(false), text);
        TextLayout.addField(lines, "  worse", costs.isEmpty() ? List.of(text.noCost()) : costs);
        if (!mitigation.remedy().setting().isEmpty()) {
            lines.add(TextLayout.field("  to try it", mitigation.remedy().options()));
        }
    }

    private static List<String> sentences(List<Effect> effects, AssessmentText text) {
        return effects.stream()
                .collect(Collectors.groupingBy(
                        effect -> effect.without().mode().name(),
                        LinkedHashMap::new,
                        Collectors.mapping(text::change, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(mode -> mode.getKey() + ": " + mode.getValue())
                .toList();
    }

    /** Returns the verdict with its conclusion. */
    public String verdict() {
        return symbols.verdict(assessment.verdict(), assessment.isInterrupted()) + "  "
                + new AssessmentText(assessment).conclusion();
    }
}
