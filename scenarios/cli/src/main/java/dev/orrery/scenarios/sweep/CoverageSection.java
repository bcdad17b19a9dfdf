package dev.orrery.scenarios.sweep;

import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.coverage.Aspect;
import dev.orrery.scenarios.coverage.Holes;
import java.util.Map;

/** The part of a sweep's report with the faults that its runs had, and with what they never tried. */
final class CoverageSection {
    /** The strength of the colour of a cell that all runs reached, in percent. */
    private static final long STRONGEST = 70;

    private CoverageSection() {}

    static void write(PageFrame page, Summary summary) {
        page.folded("coverage", "Coverage");
        page.list(Outlook.sentences(summary).stream());
        page.note(Outlook.ASSUMPTION);
        new HtmlTable<>(summary.faults().stream().filter(row -> !row.isPair()).toList())
                .text("Fault", FaultTable.Row::kind)
                .count("Seeds", FaultTable.Row::runs)
                .count("Failed seeds", FaultTable.Row::failed)
                .writeIfAny(page.markup());
        heatMap(page.markup(), "Seeds by target role", summary, Aspect.FAULTS);
        heatMap(page.markup(), "Seeds by concurrent event", summary, Aspect.DURING);
        new HtmlTable<>(summary.notExercised().entrySet())
                .name("Not exercised", Map.Entry::getKey)
                .text("Reason", Map.Entry::getValue)
                .writeIfAny(page.markup());
        new HtmlTable<>(summary.holes())
                .text("Coverage gap", Holes.Hole::what)
                .text("Names", hole -> String.join(", ", hole.names()))
                .name("YAML that covers the first gap", Holes.Hole::remedy)
                .writeIfAny(page.markup());
    }

    /** Writes a row for each kind of fault that occurred, and a column for each role or event. */
    private static void heatMap(Markup page, String heading, Summary summary, Aspect aspect) {
        Map<String, Map<String, Long>> rows = summary.coverage().table(aspect);
        rows.values().forEach(row -> row.remove(""));
        rows.values().removeIf(Map::isEmpty);
        HtmlTable<Map.Entry<String, Map<String, Long>>> map =
                new HtmlTable<>(rows.entrySet()).text(heading, Map.Entry::getKey);
        rows.values().stream()
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .sorted()
                .forEach(name -> map.column(name, true, (row, kind) -> {
                    long runs = kind.getValue().getOrDefault(name, 0L);
                    String colour = "background:color-mix(in srgb,var(--blue) "
                            + STRONGEST * runs / Math.max(1, summary.seeds()) + "%,transparent)";
                    row.element("td", runs == 0 ? "never" : Format.count(runs), "class", "number", "style", colour);
                }));
        map.writeIfAny(page);
    }
}
