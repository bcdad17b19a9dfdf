package dev.orrery.reports.nodes;

import dev.orrery.reports.input.Cells;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Sample;
import dev.orrery.reports.input.SmallTable;
import dev.orrery.reports.input.SmallTable.Row;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads a table with a column of node names, and optionally columns of weights and zones. */
final class NodeTable {
    static final Pattern NAME = Pattern.compile("(?i)(name|node|host|hostname|server|address)s?:?");
    private static final Pattern WEIGHT = Pattern.compile("(?i)weights?");
    private static final Pattern ZONE = Pattern.compile("(?i)(zone|rack)s?");

    private NodeTable() {}

    /** Returns the nodes, or null if the text has no header with a column of names. */
    static @Nullable NodeGroup read(String text) {
        SmallTable table;
        try {
            table = SmallTable.read(text, NAME.asMatchPredicate());
        } catch (InvalidLineException invalid) {
            throw new NodeFileException((int) invalid.line(), String.valueOf(invalid.getMessage()));
        }
        Row header = table.header();
        int name = column(header, NAME);
        int weight = column(header, WEIGHT);
        int zone = column(header, ZONE);
        // A single column could also be a list that has a node with such a name, and a list may start with any comment.
        // Without rows, the line can be a list such as web,db,server.
        if (name < 0
                || (table.rows().isEmpty() && weight < 0 && zone < 0)
                || (header.cells().size() == 1 && text.lines().limit(1).noneMatch(Sample::namesSeparator))
                || text.lines()
                        .skip(header.line() - 1L)
                        .limit(1)
                        .anyMatch(line -> line.strip().startsWith("#"))) {
            return null;
        }
        for (int column = 0; column < header.cells().size(); column++) {
            if (!List.of(name, weight, zone).contains(column)
                    && !header.cell(column).isEmpty()) {
                throw new NodeFileException(
                        header.line(),
                        "the column '" + header.cell(column)
                                + "' could change the placement: keep only the columns name, weight and zone");
            }
        }
        char separator = table.layout().delimiter().separator();
        boolean hasDecimalCommas =
                table.rows().stream().anyMatch(row -> Cells.provesDecimalCommas(row.cell(weight), separator));
        ListedNodes nodes = new ListedNodes();
        for (Row row : table.rows()) {
            nodes.add(
                    checked(row, header.cells().size(), row.cell(name)),
                    new ListedNodes.Entry(row.cell(name), weight(row, weight, hasDecimalCommas), row.cell(zone)));
        }
        NodeGroup group = nodes.group();
        if (weight >= 0
                && table.rows().stream().anyMatch(row -> row.cell(weight).isEmpty())) {
            group.remarks.add("an empty weight is 1");
        }
        return group;
    }

    private static @Nullable String weight(Row row, int column, boolean hasDecimalCommas) {
        String cell = row.cell(column);
        if (Cells.MAYBE_GROUPED.matcher(cell).matches() && cell.contains(hasDecimalCommas ? "." : ",")) {
            throw new NodeFileException(
                    row.line(),
                    "the weight " + cell + " may have a thousands separator: write all weights with a decimal point"
                            + " and without thousands separators");
        }
        return cell.isEmpty() ? null : cell.replaceFirst("^(\\d*),(\\d+)$", "$1.$2");
    }

    /** Returns the line of a row, after checking the row's shape. */
    private static Line checked(Row row, int width, String name) {
        Line line = new Line(row.line(), String.join(" ", row.cells()));
        if (line.hasTemplate() || name.startsWith("$")) {
            throw line.unfilled();
        }
        if (row.cells().size() > width || name.isEmpty() || (name.contains(" ") && !ListedNodes.isTotal(name))) {
            throw line.error("this row must have a name without spaces, and at most " + width + " cells");
        }
        return line;
    }

    private static int column(Row header, Pattern name) {
        return IntStream.range(0, header.cells().size())
                .filter(column -> name.matcher(header.cell(column)).matches())
                .findFirst()
                .orElse(-1);
    }
}
