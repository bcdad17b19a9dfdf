package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Goal;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LoadBalance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The lines below a run's table, with the metrics of a ring, a leader election or a scheduled job, overlapping roles and the goals. */
final class MetricSummary {
    private static final long ALWAYS = Long.MAX_VALUE;

    private MetricSummary() {}

    static List<String> lines(RunResult result, boolean verbose) {
        List<String> lines = new ArrayList<>();
        switch (result.lock()) {
            case JobRuns job ->
                lines.add(TextLayout.field(
                        "job",
                        Format.count(job.periods().size(), "period") + ", duplicate-runs "
                                + Format.count(job.duplicates()) + ", missed-periods " + Format.count(job.missed())));
            case Leadership leaders -> lines.add(TextLayout.field("election", election(leaders, verbose)));
            case null -> {}
        }
        LoadBalance balance = result.balance();
        // One ratio for the whole run says little about the requests if servers failed.
        String peaks = balance == null
                ? ""
                : peaks(balance, verbose || result.plan().effective().isEmpty());
        if (!peaks.isEmpty()) {
            lines.add(TextLayout.field("balance", "max/mean " + peaks));
        }
        if (balance != null && !balance.changes().isEmpty()) {
            lines.add(TextLayout.field("moved", moved(balance)));
        }
        boolean missesOverlapLimit = result.thresholds().stream()
                .anyMatch(
                        limit -> limit.verdict() == Verdict.FAIL && limit.name().startsWith("several-"));
        if (verbose || missesOverlapLimit) {
            result.details()
                    .overlaps()
                    .forEach(overlap -> lines.add(TextLayout.field(overlap.label(), overlap.description())));
        }
        if (result.goals().stream().anyMatch(goal -> verbose || goal.seen() == 0)) {
            lines.add(TextLayout.field(
                    "goals", result.goals().stream().map(MetricSummary::goal).collect(Collectors.joining(", "))));
        }
        return lines;
    }

    private static String election(Leadership leaders, boolean verbose) {
        // The table has the takeover after each fault.
        return Format.count(leaders.terms().size(), "term")
                + leaders.longestTakeover(0, ALWAYS)
                        .filter(longest -> verbose)
                        .map(longest ->
                                ", takeover " + new Measured(longest.nanos(), longest.successor() == null).text())
                        .orElse("")
                + ", several-holders "
                + new Measured(
                                leaders.twoLeaders(0, ALWAYS),
                                leaders.twoLeadersSince().isPresent())
                        .text()
                + ", needless-losses "
                + Format.count(leaders.needlessLosses(0, ALWAYS).size());
    }

    /** Lists the most loaded server for each kind of load. */
    static String peaks(LoadBalance balance, boolean withRequests) {
        List<String> peaks = new ArrayList<>();
        for (LoadBalance.Load load : LoadBalance.Load.values()) {
            balance.peak(load)
                    .filter(peak -> withRequests || load != LoadBalance.Load.REQUESTS)
                    .ifPresent(peak -> peaks.add(
                            balance.label(load) + (load == LoadBalance.Load.REQUESTS ? " while running " : " ")
                                    + peak.ratio() + "x (" + peak.server() + ")"));
        }
        return String.join(", ", peaks);
    }

    private static String moved(LoadBalance balance) {
        List<LoadBalance.Change> changes = balance.changes();
        return balance.movedPercent() + "% of " + balance.item()
                + (changes.size() == 1
                        ? " for " + changes.get(0).label()
                        : ", summed over " + Format.count(changes.size(), "membership change"))
                + ", ideal " + balance.minimumPercent() + "%";
    }

    private static String goal(Goal goal) {
        return goal.name() + (goal.seen() == 0 ? " not seen" : " " + Format.count(goal.seen()) + "x");
    }
}
