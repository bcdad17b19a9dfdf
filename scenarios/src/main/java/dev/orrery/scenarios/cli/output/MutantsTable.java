package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.campaign.CampaignResult;
import dev.orrery.scenarios.campaign.ChosenHoles;
import dev.orrery.scenarios.campaign.MutantFamily;
import dev.orrery.scenarios.coverage.Holes.Hole;
import dev.orrery.scenarios.document.JsonText;
import dev.orrery.scenarios.document.ReleasedNames;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.sim.Progress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The output of {@code orrery mutants}: a row for each planted bug, printed when its campaign ends. */
public final class MutantsTable {
    private static final long NOT_FOUND = Long.MAX_VALUE;
    private static final String ROW = "%s %-5s %-28s %-24s %-9s %9s %13s %10s";

    private final CommandOutput output;
    private final boolean correct;
    private final List<Map<String, Object>> rows = new ArrayList<>();
    private final long startedAt = System.nanoTime();
    private ProgressDisplay display;
    private long asExpected;
    private boolean interrupted;
    private long runs;
    private long events;
    private long unconfirmed;
    /** The runs until each bug was found: with seeds alone, and in variations of the scenario. */
    private final List<Long> plain = new ArrayList<>();

    private final List<Long> varied = new ArrayList<>();

    /**
     * Creates an empty table.
     *
     * @param correct whether the algorithms have no planted bug, so that no run may fail
     */
    public MutantsTable(CommandOutput output, boolean correct) {
        this.output = output;
        this.correct = correct;
        display = output.progress();
    }

    /** Shows which bug is searched for next; returns the progress of its campaign. */
    public Progress begin(MutantFamily family, String code) {
        if (output.isDetailed() && rows.isEmpty()) {
            output.print(List.of(
                    String.format(Locale.ROOT, ROW, " ", "bug", "found by", "in", "seed", "runs", "events", "shrunk to")
                            .stripTrailing()));
        }
        if (!output.quiet()) {
            output.report(family + " " + code + " ...");
        }
        display = output.progress();
        return display.ofSearch("runs");
    }

    /**
     * The result of a campaign, and the files with its failed runs.
     *
     * @param shrunk the smallest run that failed; null if none did or it was not shrunk
     * @param file the scenario of that run; null if no run failed
     * @param fileWithoutBug the scenario of the first run that also fails without the planted bug; null if there is none
     */
    public record Saved(
            CampaignResult result,
            @Nullable ShrinkResult shrunk,
            @Nullable Path file,
            @Nullable Path fileWithoutBug) {}

    /**
     * Adds and prints the result for a bug.
     *
     * @param inVariations the result of a second campaign with variations only; null if there was none
     */
    public void add(MutantFamily family, Saved saved, @Nullable Saved inVariations) {
        CampaignResult finding = saved.result();
        ShrinkResult shrunk = saved.shrunk();
        Path file = saved.file();
        display.end();
        CampaignResult.Failure failure = finding.failure();
        asExpected += isAsExpected(finding) ? 1 : 0;
        interrupted |= !finding.complete();
        runs += finding.runs();
        events += finding.events();
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("mutant", finding.mutant());
        row.put("family", family.toString());
        row.put("found", failure != null);
        row.put(
                "check",
                failure == null
                        ? null
                        : ReleasedNames.CHECKS.released(failure.signature().check()));
        row.put("scenario", failure == null ? null : failure.profile());
        row.put("variation", failure != null && failure.varied());
        row.put("seed", failure == null ? null : failure.seed().brief());
        row.put("runs", finding.runs());
        row.put("inconclusive", finding.inconclusive());
        row.put("events", finding.events());
        row.put("complete", finding.complete());
        row.put("shrunk", shrunk == null ? null : shrunk.after().events());
        row.put("file", file == null ? null : file.toString());
        row.put("reproduce", file == null ? null : Reproduction.anywhere(List.of("run", file.toString())));
        row.put("failuresWithoutBug", finding.unconfirmed());
        unconfirmed += finding.unconfirmed();
        if (inVariations != null) {
            CampaignResult hunted = inVariations.result();
            unconfirmed += hunted.unconfirmed();
            interrupted |= !hunted.complete();
            plain.add(failure == null ? NOT_FOUND : finding.runs());
            varied.add(hunted.failure() == null ? NOT_FOUND : hunted.runs());
            row.put("huntFound", hunted.failure() != null);
            row.put("huntRuns", hunted.runs());
            row.put("huntFailuresWithoutBug", hunted.unconfirmed());
        }
        rows.add(row);
        if (output.isDetailed()) {
            print(family, finding, shrunk);
            printFailedRuns(saved, "    ");
            if (inVariations != null) {
                output.print(List.of("    with --hunt: " + runs(varied.get(varied.size() - 1))));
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
        rows.get(rows.size() - 1).put("holes", holes.stream().map(Hole::json).toList());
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

    private void print(MutantFamily family, CampaignResult finding, @Nullable ShrinkResult shrunk) {
        CampaignResult.Failure failure = finding.failure();
        StatusSymbols symbols = output.symbols();
        String line = String.format(
                Locale.ROOT,
                ROW,
                !finding.complete() ? symbols.unknown() : isAsExpected(finding) ? symbols.pass() : symbols.fail(),
                finding.mutant(),
                failure == null
                        ? finding.complete() ? "not found" : "interrupted"
                        : failure.signature().check(),
                failure == null ? "the family " + family : failure.profile(),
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

    private static String runs(long number) {
        return number == NOT_FOUND ? "not found" : Format.count(number, "run");
    }

    /** Returns the median and the greatest of the numbers of runs, of which some may be {@link #NOT_FOUND}. */
    private static String summary(List<Long> numbers) {
        List<Long> sorted = numbers.stream().sorted().toList();
        return "median " + runs(sorted.get(sorted.size() / 2)) + ", worst " + runs(sorted.get(sorted.size() - 1));
    }

    /** Returns all rows as a JSON document with a header. */
    public String document() {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("format", "orrery-mutants");
        document.put("v", 1);
        document.put("correct", correct);
        document.put("mutants", rows);
        return JsonText.of(document);
    }

    /** Prints the verdict, or all rows as JSON. */
    public void end() {
        if (output.json()) {
            output.printDocument(JsonText.of(rows));
        } else {
            String result = correct
                    ? asExpected + " of " + rows.size() + " without a failure"
                    : asExpected + " of " + Format.count(rows.size(), "bug") + " found";
            if (!varied.isEmpty()) {
                output.print(List.of("  seeds alone  " + summary(plain), "  with --hunt  " + summary(varied)));
            }
            if (unconfirmed > 0) {
                output.print(
                        List.of(
                                "warning: " + Format.count(unconfirmed, "run") + " also failed without a planted bug."
                                        + " Either the algorithm has a real bug, or the scenario demands more than the algorithm guarantees."));
            }
            output.print(List.of(verdict() + "  " + result + ", " + Format.count(runs, "run") + ", "
                    + Format.count(events, "event")));
        }
        if (!output.quiet()) {
            output.report("in " + Format.wallTime(System.nanoTime() - startedAt));
        }
    }

    private String verdict() {
        StatusSymbols symbols = output.symbols();
        if (interrupted) {
            return symbols.uncertain("INTERRUPTED");
        }
        return isAsExpected() ? symbols.success("PASSED") : symbols.failure("FAILED");
    }

    private boolean isAsExpected(CampaignResult finding) {
        return finding.complete() && (finding.failure() == null) == correct;
    }

    /** Returns whether each bug was found or, without bugs, no run failed. */
    public boolean isAsExpected() {
        return asExpected == rows.size();
    }
}
