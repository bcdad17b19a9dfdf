package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.sweep.Summary;
import dev.orrery.scenarios.sweep.SummaryJson;
import dev.orrery.scenarios.sweep.SummaryJson.Pace;
import dev.orrery.scenarios.sweep.SweepPlan;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The output of {@code orrery sweep}. */
public record SweepOutput(CommandOutput output) {

    /** Prints the scenario and the seeds. */
    public void begin(Subject subject, SweepPlan plan) {
        String part = plan.isWhole() ? "" : ", part " + plan.part() + "/" + plan.of();
        new RunOutput(output).begin(subject, "seeds " + plan.seeds() + part);
    }

    /**
     * Prints the summary of a sweep that is over or was interrupted.
     *
     * @param pace the speed; null to omit it
     * @param coverage whether to print what no run has tried
     * @param acceptsHunt whether the command and its scenario accept {@code --hunt}
     */
    public void end(Summary summary, @Nullable Pace pace, boolean coverage, boolean acceptsHunt) {
        if (output.json()) {
            SummaryJson.write(summary, pace, output.out());
            output.out().flush();
        } else {
            if (!output.quiet()) {
                output.printParagraph(SweepSummary.body(summary, output.symbols(), output.verbose()));
            }
            if (coverage) {
                output.print(CoverageSummary.lines(Format.count(summary.seeds(), "seed"), summary.holes()));
            }
            output.printDetail("");
            output.printWrapped(output.symbols().warnings(summary.warnings()));
            boolean canHunt = acceptsHunt
                    && summary.verdict() == Verdict.PASS
                    && summary.hunt() == null
                    && !summary.expectsFailure()
                    && !output.quiet();
            output.printWrapped(List.of(SweepSummary.verdict(summary, output.symbols())
                    + (canHunt ? ". To search harder, add --hunt" : "")));
        }
        if (pace != null && !output.quiet()) {
            output.report(Format.count(pace.seeds(), "seed") + " in " + Format.wallTime(pace.nanos()) + " on "
                    + Format.count(pace.jobs(), "thread") + rate(pace));
        }
    }

    /** Returns the seeds per second, or the time per seed for a slow sweep. */
    static String rate(Pace pace) {
        if (pace.seeds() == 0) {
            return "";
        }
        return pace.perSecond() < 2
                ? ", " + Format.wallTime(pace.nanos() / pace.seeds()) + " per seed"
                : ", " + Format.count(Math.round(pace.perSecond())) + "/s";
    }

    /** Prints the command that reproduces the first failure, and the way to resume a sweep that is not complete. */
    public void printNextSteps(Summary summary, Function<Seed, Reproduction> reproduction) {
        if (output.json()) {
            return;
        }
        summary.firstSeedToReproduce()
                .ifPresent(seed ->
                        output.printField("reproduce", reproduction.apply(seed).typed()));
        if (summary.ending() == Ending.INTERRUPTED || summary.ending() == Ending.TIME_LIMIT) {
            output.printField("to resume", "run the same command with --resume");
        }
    }
}
