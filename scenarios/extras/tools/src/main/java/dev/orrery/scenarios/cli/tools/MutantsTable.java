package dev.orrery.scenarios.cli.tools;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.campaign.CampaignResult;
import dev.orrery.scenarios.campaign.ChosenHoles;
import dev.orrery.scenarios.campaign.MutantFamily;
import dev.orrery.scenarios.campaign.MutantOutcome;
import dev.orrery.scenarios.campaign.MutantOutcome.Saved;
import dev.orrery.scenarios.campaign.MutantResults;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.CoverageSummary;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.StatusSymbols;
import dev.orrery.scenarios.coverage.Holes.Hole;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.sim.Progress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The output of {@code orrery mutants}: a row for each planted bug, printed when its campaign ends. */
public final class MutantsTable {
    private static final long NOT_FOUND = Long.MAX_VALUE;
    private static final String ROW = "%s %-5s %-28s %-24s %-9s %9s %13s %10s";

    private final CommandOutput output;
    private final boolean correct;
    private final MutantResults results;
    private final long startedAt = System.nanoTime();
    private final ProgressDisplay display;

    /**
     * Creates an empty table.
     *
     * @param correct whether the algorithms have no planted bug, so that no run may fail
     */
    public MutantsTable(CommandOutput output, boolean correct, MutantResults results) {
        this.results = results;
        this.output = output;
        this.correct = correct;
        display = output.progress();
    }

    /** Shows which bug is searched for next; returns the progress of its campaign. */
    public Progress begin(MutantFamily family, String code) {
        if (output.isDetailed() && results.outcomes().isEmpty()) {
            output.print(List.of(
                    String.format(Locale.ROOT, ROW, " ", "bug", "found by", "in", "seed", "runs", "events", "shrunk to")
                            .stripTrailing()));
        }
        display.setDetail(family + " " + code);
        return display.ofSearch("runs");
    }

    /** Adds and prints the outcome for a bug. */
    public void add(MutantOutcome outcome) {
        display.end();
        results.add(outcome);
        if (output.isDetailed()) {
            print(outcome);
            printFailedRuns(outcome.first(), "    ");
            Saved inVariations = outcome.inVariations();
            if (inVariations != null) {
                output.print(List.of("    with --hunt: " + runs(runsUntilFound(inVariations.result()))));
                printFailedRuns(inVariations, "      ");
            }
        }
    }

    /** Prints what happens in the failed runs without the bug, and the commands that reproduce them. */
    private void printFailedRuns(Saved saved, String indent) {
        CampaignResult.Failure failure = saved.result().failure();
        Path file = saved.file();
        if (failure != null && file != null) {
            String run = failure.varied() ? "variation" : "run";
            String remark = correct
                    ? "This " + run + " has no planted bug."
                    : "The same " + run + " does not fail without the bug.";
            output.print(List.of(indent + remark + reproduce(file)));
        }
        Path withoutBug = saved.fileWithoutBug();
        if (withoutBug != null) {
            output.print(List.of(
                    indent + "Not counted: " + Format.count(saved.result().unconfirmed(), "run")
                            + " also failed without the bug." + reproduce(withoutBug)));
        }
    }

    private static String reproduce(Path file) {
        return " Reproduce: " + Reproduction.typed("run", file.toString());
    }

    /** Prints what no run of a family's campaign has tried. What is left out for a reason is only counted, unless the output is verbose. */
    public void printHoles(MutantFamily family, List<Hole> all) {
        List<Hole> holes = output.verbose() ? all : ChosenHoles.withoutReason(family, all);
        results.addHoles(holes);
        if (!output.json()) {
            output.print(CoverageSummary.lines("the campaign for " + family, holes));
            long chosen = names(all) - names(holes);
            if (chosen > 0) {
                output.print(List.of("Intentional gaps: " + Format.count(chosen, "case") + " (--verbose lists them)"));
            }
        }
    }

    private static long names(List<Hole> holes) {
        return holes.stream().mapToLong(hole -> hole.names().size()).sum();
    }

    /** Prints the options that resume an interrupted campaign. */
    public void printResume(String options) {
        if (!output.quiet()) {
            output.report("to resume: orrery mutants " + options);
        }
    }

    private void print(MutantOutcome outcome) {
        CampaignResult finding = outcome.first().result();
        ShrinkResult shrunk = outcome.first().shrunk();
        CampaignResult.Failure failure = finding.failure();
        StatusSymbols symbols = output.symbols();
        String line = String.format(
                Locale.ROOT,
                ROW,
                !finding.complete() ? symbols.unknown() : outcome.isAsExpected() ? symbols.pass() : symbols.fail(),
                finding.mutant(),
                failure == null
                        ? finding.complete() ? "not found" : "interrupted"
                        : failure.signature().check(),
                failure == null ? "the family " + outcome.family() : failure.profile(),
                failure == null ? "" : failure.seed().brief(),
                Format.count(finding.runs()),
                Format.count(finding.events()),
                shrunk == null ? "" : Format.count(shrunk.after().events()));
        List<String> lines = new ArrayList<>(List.of(line.stripTrailing()));
        if (failure != null && (output.verbose() || correct)) {
            lines.add("    " + failure.message());
        }
        output.print(lines);
    }

    private static long runsUntilFound(CampaignResult result) {
        return result.failure() == null ? NOT_FOUND : result.runs();
    }

    private static String runs(long number) {
        return number == NOT_FOUND ? "not found" : Format.count(number, "run");
    }

    /** Returns the median and the greatest of the numbers of runs, of which some may be {@link #NOT_FOUND}. */
    private static String summary(List<CampaignResult> campaigns) {
        List<Long> sorted =
                campaigns.stream().map(MutantsTable::runsUntilFound).sorted().toList();
        return "median " + runs(sorted.get(sorted.size() / 2)) + ", worst " + runs(sorted.get(sorted.size() - 1));
    }

    /** Prints the verdict, or all rows as JSON. */
    public void end() {
        if (output.json()) {
            output.printDocument(results.json());
        } else {
            printTotals(results.outcomes());
        }
        if (!output.quiet()) {
            output.report("in " + Format.wallTime(System.nanoTime() - startedAt));
        }
    }

    private void printTotals(List<MutantOutcome> outcomes) {
        List<CampaignResult> plain =
                outcomes.stream().map(outcome -> outcome.first().result()).toList();
        List<CampaignResult> varied = outcomes.stream()
                .map(MutantOutcome::inVariations)
                .filter(Objects::nonNull)
                .map(Saved::result)
                .toList();
        List<CampaignResult> all =
                Stream.concat(plain.stream(), varied.stream()).toList();
        long asExpected = outcomes.stream().filter(MutantOutcome::isAsExpected).count();
        long unconfirmed = all.stream().mapToLong(CampaignResult::unconfirmed).sum();
        long runs = plain.stream().mapToLong(CampaignResult::runs).sum();
        long events = plain.stream().mapToLong(CampaignResult::events).sum();
        boolean interrupted = !all.stream().allMatch(CampaignResult::complete);
        String result = correct
                ? asExpected + " of " + outcomes.size() + " without a failure"
                : asExpected + " of " + Format.count(outcomes.size(), "bug") + " found";
        if (!varied.isEmpty()) {
            // The last bug has no second campaign if its first campaign was interrupted.
            List<CampaignResult> paired = plain.subList(0, varied.size());
            output.print(List.of("  seeds alone  " + summary(paired), "  with --hunt  " + summary(varied)));
        }
        if (unconfirmed > 0) {
            output.print(
                    List.of(
                            "warning: " + Format.count(unconfirmed, "run") + " also failed without a planted bug."
                                    + " Either the algorithm has a real bug, or the scenario demands more than the algorithm guarantees."));
        }
        output.print(List.of(output.symbols().verdict(results.verdict(), interrupted) + "  " + result + ", "
                + Format.count(runs, "run") + ", " + Format.count(events, "event")));
    }
}
