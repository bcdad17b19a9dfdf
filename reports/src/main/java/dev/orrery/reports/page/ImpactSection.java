package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.ZoneOutages;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The main table of a run's report: what each fault did to the clients. */
final class ImpactSection {
    private static final int MAX_PERIODS = 12;

    /** The maximum number of outages that are listed; the timeline shows all. */
    private static final int MAX_OUTAGES = 3;

    private ImpactSection() {}

    /** Names the period in which the clients fared worst; empty if no fault affected any. */
    static Optional<String> worst(RunResult result) {
        ImpactTable impact = result.impact().shownFor(result.lock());
        return impact.worstFirst().stream()
                .filter(impact::isNoticeable)
                .findFirst()
                .map(period -> "Worst fault for clients: " + period.title() + ".");
    }

    static void write(PageFrame frame, RunResult result, boolean hasViewer) {
        ImpactTable impact = result.impact().shownFor(result.lock());
        int periods = impact.worstFirst().size();
        List<Outage> outages = ZoneOutages.andOverall(result);
        if (periods > 0) {
            frame.lead(impact.cells(MAX_PERIODS));
        } else if (!outages.isEmpty()) {
            frame.lead("impact", "Outages");
        }
        if (periods > MAX_PERIODS) {
            frame.note(
                    "These are the worst " + MAX_PERIODS + " of " + periods + " periods. result.json has all of them.");
        }
        impact.footnote(MAX_PERIODS).ifPresent(note -> frame.note("In this table, " + note + "."));
        RunWording.partialOutages(result, MAX_OUTAGES)
                .forEach(outage -> frame.note("Degraded: " + RunWording.partial(outage)
                        + RunWording.faults(result, outage) + reason(outage)));
        outages.stream()
                .sorted(Comparator.comparingLong(Outage::length).reversed())
                .filter(outage -> !result.details().isChanceGap(outage))
                .limit(MAX_OUTAGES)
                .forEach(outage -> {
                    Markup page = frame.markup().open("p", "class", "note").text("Unavailable for ");
                    String length = impact.outage(outage.length()).text();
                    if (hasViewer) {
                        page.element("a", length, "href", "#t=" + outage.from());
                    } else {
                        page.text(length);
                    }
                    page.text(RunWording.circumstances(result, outage) + reason(outage))
                            .close();
                });
        if (outages.size() > MAX_OUTAGES) {
            frame.note("There were " + Format.count(outages.size(), "outage") + ".");
        }
    }

    private static String reason(Outage outage) {
        return (outage.reason().isEmpty() ? "" : "; " + outage.reason()) + ".";
    }
}
