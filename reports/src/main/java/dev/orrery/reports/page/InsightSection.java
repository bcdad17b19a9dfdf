package dev.orrery.reports.page;

import dev.orrery.reports.series.InsightPlots;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.output.Insight;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.FailureProbability;

/** Section with the results of {@code orrery explain} and {@code orrery shrink}, if they were run on the failure. */
final class InsightSection {
    private InsightSection() {}

    static void write(PageFrame frame, SavedRun run) {
        FailureProbability likelihood = run.insight().likelihood();
        Insight.Shrunk shrunk = run.insight().shrunk();
        if (likelihood == null && shrunk == null) {
            return;
        }
        Markup page = frame.section("insight", "Failure analysis");
        if (likelihood != null) {
            page.element("h3", "When the failure became inevitable");
            FailureProbability.Turn turn = likelihood.turn();
            if (turn != null) {
                page.open("p").text("Every sampled run that is identical up to this step fails: ");
                // The viewer shows the payload.
                page.element("b", turn.words().replaceAll("\\{.{60,}}", "{…}")).close();
            }
            Section.figure(page, InsightPlots.likelihood(likelihood));
        }
        if (shrunk != null) {
            page.element("h3", "Smallest failing run");
            new HtmlTable<>(shrunk.sizes())
                    .text("", Insight.Size::what)
                    .count("Original", Insight.Size::before)
                    .count("Shrunk", Insight.Size::after)
                    .write(page);
            Section.note(
                    page, "The smallest scenario that fails in the same way is shrunk.yaml in the run" + " directory.");
        }
    }
}
