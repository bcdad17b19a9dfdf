package dev.orrery.reports.index;

import dev.orrery.reports.page.PlainPage;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.document.ReleasedNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Heat maps of the faults in the runs of a sweep, by the role of their target and by the events meanwhile, and the list of what was never tried. */
final class CoverageSection {
    /** The strength of the colour of a cell that all runs reached, in percent. */
    private static final long STRONGEST = 70;

    private final PlainPage page;
    private final Map<?, ?> summary;
    private final long seeds;

    private CoverageSection(PlainPage page, Map<?, ?> summary) {
        this.page = page;
        this.summary = summary;
        seeds = summary.get("seeds") instanceof Long number ? Math.max(1, number) : 1;
    }

    /** Adds the heat maps of a sweep; nothing if its summary has no coverage. */
    static void add(PlainPage page, Map<?, ?> summary) {
        if (summary.get("coverage") instanceof Map<?, ?> coverage) {
            CoverageSection section = new CoverageSection(page, summary);
            section.addHoles();
            section.addHeatMap("Faults by target role", coverage.get("faults"));
            section.addHeatMap("Faults by concurrent event", coverage.get("during"));
        }
    }

    private void addHoles() {
        if (!(summary.get("holes") instanceof List<?> holes) || holes.isEmpty()) {
            return;
        }
        page.markup().element("h3", SweepPlots.variant(summary) + ": coverage gaps");
        page.table("Kind", "Names", "YAML that covers the first gap");
        for (Object each : holes) {
            if (each instanceof Map<?, ?> hole && hole.get("names") instanceof List<?> names) {
                Markup row = page.row();
                page.cell(ReleasedNames.GAPS.current(String.valueOf(hole.get("what"))));
                page.cell(String.join(", ", names.stream().map(String::valueOf).toList()));
                row.open("td")
                        .element("code", String.valueOf(hole.get("remedy")))
                        .close();
                page.endRow();
            }
        }
        page.endTable();
    }

    /** Adds a table of runs, with a row for each kind of fault that occurred and a column for each role or event. */
    private void addHeatMap(String heading, @Nullable Object table) {
        if (!(table instanceof Map<?, ?> rows)) {
            return;
        }
        Set<String> columns = new TreeSet<>();
        rows.values().forEach(row -> {
            if (row instanceof Map<?, ?> cells) {
                cells.keySet().forEach(name -> columns.add(String.valueOf(name)));
            }
        });
        columns.remove("");
        if (columns.isEmpty()) {
            return;
        }
        List<String> headings = new ArrayList<>(List.of(heading));
        columns.forEach(column -> headings.add(column + "#"));
        page.table(headings.toArray(new String[0]));
        rows.forEach((kind, row) -> {
            if (row instanceof Map<?, ?> cells && cells.keySet().stream().anyMatch(columns::contains)) {
                Markup markup = page.row();
                page.cell(String.valueOf(kind));
                columns.forEach(column -> addCell(markup, cells.get(column)));
                page.endRow();
            }
        });
        page.endTable();
    }

    private void addCell(Markup row, @Nullable Object runs) {
        if (runs instanceof Long number && number > 0) {
            long strength = Math.max(5, STRONGEST * number / seeds);
            row.element(
                    "td",
                    Format.count(number),
                    "class",
                    "number",
                    "style",
                    "background:color-mix(in srgb,var(--blue) " + strength + "%,transparent)");
        } else {
            row.element("td", "never", "class", "number");
        }
    }
}
