package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.coverage.Holes.Hole;
import java.util.ArrayList;
import java.util.List;

/** Text that lists the things no run has tried. */
public final class CoverageSummary {
    private static final int WIDTH = 120;
    private static final int COLUMN = 24;

    /** The maximum number of holes; the others are in the summary's file. */
    private static final int MAX_SHOWN = 16;

    private CoverageSummary() {}

    /**
     * Returns the lines: for each hole its names, and a line for the scenario.
     *
     * @param runs the runs, such as {@code 20 seeds}
     */
    public static List<String> lines(String runs, List<Hole> holes) {
        if (holes.isEmpty()) {
            return List.of("Coverage gaps: none known");
        }
        List<String> lines = new ArrayList<>();
        lines.add("Coverage gaps in " + runs + " (the YAML line below a gap covers its first item)");
        for (Hole hole : holes.subList(0, Math.min(MAX_SHOWN, holes.size()))) {
            lines.add(TextLayout.INDENT + TextLayout.padded(hole.what() + " ", COLUMN) + names(hole));
            if (!hole.remedy().isEmpty()) {
                lines.add(TextLayout.INDENT + " ".repeat(COLUMN) + hole.remedy());
            }
        }
        if (holes.size() > MAX_SHOWN) {
            lines.add(TextLayout.INDENT + Format.count(holes.size() - MAX_SHOWN, "more group")
                    + " in the summary file, under \"holes\"");
        }
        return lines;
    }

    /** Returns the first names, as many as fit into one line, and the number of the others. */
    private static String names(Hole hole) {
        List<String> names = hole.names();
        String all = String.join(", ", names);
        for (int shown = names.size() - 1; shown > 0 && all.length() > WIDTH - COLUMN; shown--) {
            all = String.join(", ", names.subList(0, shown)) + " and " + (names.size() - shown) + " more";
        }
        return all;
    }
}
