package dev.orrery.reports.index;

import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PlainPage;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.document.JsonReader;
import dev.orrery.scenarios.document.ReleasedNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
        new HtmlTable<>(JsonReader.objects(holes))
                .text("Kind", hole -> ReleasedNames.GAPS.current(String.valueOf(hole.get("what"))))
                .text(
                        "Names",
                        hole -> hole.get("names") instanceof List<?> names
                                ? names.stream().map(String::valueOf).collect(Collectors.joining(", "))
                                : "")
                .name("YAML that covers the first gap", hole -> String.valueOf(hole.get("remedy")))
                .write(page.markup());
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
        List<Map.Entry<String, Map<?, ?>>> kinds = new ArrayList<>();
        rows.forEach((kind, row) -> {
            if (row instanceof Map<?, ?> cells && cells.keySet().stream().anyMatch(columns::contains)) {
                kinds.add(Map.entry(String.valueOf(kind), cells));
            }
        });
        HtmlTable<Map.Entry<String, Map<?, ?>>> map = new HtmlTable<>(kinds).text(heading, Map.Entry::getKey);
        columns.forEach(name -> map.column(
                name, true, (row, kind) -> addCell(row, kind.getValue().get(name))));
        map.write(page.markup());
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
