package dev.orrery.reports.page;

import dev.orrery.reports.series.TimelinePlot;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;

/** Section with the timeline of the run: roles, terms and faults. */
final class TimelineSection {

    /** The detail before a violation spans the run's length divided by this. */
    private static final int DETAIL_DIVISOR = 12;

    private TimelineSection() {}

    static void write(PageFrame frame, RunResult result) {
        Markup page = frame.mainChart().open("div", "id", "timeline");
        if (result.system().nodes().isEmpty()) {
            Section.note(page, "The system has no nodes.");
        } else {
            Section.chart(page, TimelinePlot.of(result));
        }
        Section.note(page, result.source().description().strip());
        result.details()
                .overlaps()
                .forEach(each -> Section.note(page, "With " + each.label() + ", " + each.description() + "."));
        new HtmlTable<>(result.system().roundTrips().entrySet())
                .text("Zones", Map.Entry::getKey)
                .duration("Median round trip", Map.Entry::getValue)
                .writeIfAny(page);
        page.close();
    }

    /** Draws the time right before the first violation in detail. */
    static void detail(Markup page, RunResult result) {
        if (result.system().nodes().isEmpty() || result.system().isTestedByCommands()) {
            return;
        }
        long span = result.extent().virtualNanos() / DETAIL_DIVISOR;
        result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .map(CheckVerdict::at)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .ifPresent(at -> {
                    long end = Math.min(result.extent().virtualNanos(), at + span / 8);
                    page.element("h3", "The last " + Format.duration(span) + " before the violation");
                    Section.figure(page, TimelinePlot.of(result, Math.max(0, at - span), end));
                });
    }
}
