package dev.orrery.scenarios.history.format;

import dev.orrery.reports.input.Cells;
import dev.orrery.reports.input.CsvRow;
import dev.orrery.reports.input.CsvRow.Cell;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.HistoryAssembler;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.RecordedEvent;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a table of events, or of operations with their start and end. The first line names the columns; commas, semicolons or tabs
 * separate them. If commas do not, a comma in a number is a decimal comma. A value in double quotes may contain any character. Lists and maps are written in JSON, and an empty cell has no value.
 *
 * <pre>
 * process,op,value,start_ms,end_ms
 * 0,write,1,0,5
 * 1,read,1,7,9
 * </pre>
 */
final class EventsCsv {
    private static final String SEPARATORS = ",;\t";
    private static final Pattern NAMES =
            Pattern.compile("\"?[A-Za-z_][\\w .-]*+\"?( *[,;\t] *\"?[A-Za-z_][\\w .-]*+\"?){2,}[,;\t]*");
    private static final Pattern ONLY_TIMES =
            Pattern.compile("(?i)\"?(start|begin|time)\\w*\"? *[,;\t] *\"?[a-z]\\w*\"?");
    private static final Pattern WHOLE = Pattern.compile("-?(0|[1-9]\\d{0,17})");
    private static final Pattern PADDED = Pattern.compile("0\\d+");
    private static final Pattern DECIMAL = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,3})?");

    private final HistoryText source;
    private final String text;
    private int at;

    /** The separator that the header of the current table uses. */
    private char separator = ',';

    /** Whether a number in the current table has a comma that can only be a decimal comma. */
    private boolean hasDecimalCommas;

    private EventsCsv(HistoryText source) {
        this.source = source;
        this.text = source.text();
    }

    static boolean recognizes(String text) {
        return text.lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .filter(line -> NAMES.matcher(line.strip()).matches()
                        || ONLY_TIMES.matcher(line.strip()).matches())
                .isPresent();
    }

    static History read(HistoryText source) throws UnreadableHistoryException {
        EventsCsv csv = new EventsCsv(source);
        List<RecordedEvent> events = new ArrayList<>();
        for (int file = 0; file < source.files().size(); file++) {
            csv.at = source.files().get(file).begin();
            csv.readTable(source.end(file), events);
        }
        return HistoryAssembler.assemble(source, events);
    }

    private void readTable(int end, List<RecordedEvent> to) throws UnreadableHistoryException {
        List<Cell> names = List.of();
        RecordedEvent latest = new RecordedEvent(0);
        detectDialect(end);
        while (at < end) {
            int start = at;
            List<Cell> cells = line(end);
            if (cells.stream().allMatch(cell -> cell.text().isBlank())) {
                continue;
            }
            if (names.isEmpty()) {
                names = cells;
                removeBlankEnd(names, 0);
                continue;
            }
            removeBlankEnd(cells, names.size());
            if (cells.size() != names.size()) {
                throw source.error(
                        start, "this line has " + cells.size() + " columns, but the header has " + names.size());
            }
            latest = new RecordedEvent(start, latest);
            for (int i = 0; i < cells.size(); i++) {
                Object value = isName(names.get(i), cells.get(i)) ? cells.get(i).text() : value(cells.get(i));
                if (value != null && names.get(i).text().isBlank()) {
                    throw source.error(cells.get(i).offset(), "this column has no name");
                }
                if (value != null
                        && !latest.add(
                                names.get(i).text().strip(), value, cells.get(i).offset())) {
                    throw source.error(names.get(i).offset(), "two columns have this name");
                }
            }
            to.add(latest);
        }
    }

    private void detectDialect(int end) throws UnreadableHistoryException {
        String header = text.substring(at, end)
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("");
        int mostCells = 0;
        for (int i = 0; i < SEPARATORS.length(); i++) {
            List<Cell> cells = new CsvRow(header, SEPARATORS.charAt(i)).cells();
            removeBlankEnd(cells, 0);
            if (cells.size() > mostCells) {
                mostCells = cells.size();
                separator = SEPARATORS.charAt(i);
            }
        }
        hasDecimalCommas = false;
        int start = at;
        while (at < end && separator != ',' && !hasDecimalCommas) {
            hasDecimalCommas =
                    line(end).stream().map(Cell::text).anyMatch(word -> Cells.provesDecimalCommas(word, separator));
        }
        at = start;
    }

    /** Removes the last cells of a line as long as they are blank and more than expected: the line ends with separators. */
    private static void removeBlankEnd(List<Cell> cells, int expected) {
        while (cells.size() > expected && cells.get(cells.size() - 1).text().isBlank()) {
            cells.remove(cells.size() - 1);
        }
    }

    /** Reads the next row. The offsets of its cells count from the start of the text. */
    private List<Cell> line(int end) throws UnreadableHistoryException {
        int start = at;
        at = endOfLine(start, end);
        CsvRow row = new CsvRow(text.substring(start, at), separator);
        while (row.isOpen()) {
            if (at == end) {
                throw source.error(start + row.openQuote(), CsvRow.NEVER_CLOSED);
            }
            int lineBreak = at;
            at = endOfLine(at + 1, end);
            row.append(text.substring(lineBreak, at));
        }
        at += text.startsWith("\r\n", at) ? 2 : 1;
        List<Cell> cells = row.cells();
        cells.replaceAll(cell -> new Cell(cell.text(), cell.quoted(), start + cell.offset()));
        return cells;
    }

    private int endOfLine(int from, int end) {
        int index = from;
        while (index < end && text.charAt(index) != '\n' && text.charAt(index) != '\r') {
            index++;
        }
        return index;
    }

    /** Returns whether a number keeps its spelling, because the key 1.10 is not 1.1, and the value "007" is not "7". */
    private static boolean isName(Cell column, Cell cell) {
        String word = cell.text();
        if (column.text().equalsIgnoreCase("key") || column.text().equalsIgnoreCase("k")) {
            return !WHOLE.matcher(word).matches()
                    && (DECIMAL.matcher(word).matches()
                            || Cells.DECIMAL_COMMA.matcher(word).matches());
        }
        return cell.quoted() && PADDED.matcher(word).matches();
    }

    private @Nullable Object value(Cell cell) throws UnreadableHistoryException {
        String word = cell.text();
        if (word.startsWith("[") || word.startsWith("{")) {
            try {
                return ElleJson.parts(JsonEvents.document(new HistoryText(word)));
            } catch (UnreadableHistoryException malformed) {
                throw source.error(cell.offset(), malformed.what());
            }
        }
        if (Cells.isMissing(word) && !cell.quoted()) {
            return null;
        }
        if (WHOLE.matcher(word).matches()) {
            return Long.valueOf(word);
        }
        if (hasDecimalCommas && Cells.DECIMAL_COMMA.matcher(word).matches()) {
            return JsonEvents.number(new BigDecimal(word.replace(".", "").replace(',', '.')));
        }
        boolean isAmbiguous = hasDecimalCommas || (word.contains(",") && !cell.quoted());
        if (isAmbiguous && Cells.MAYBE_GROUPED.matcher(word).matches()) {
            throw source.error(
                    cell.offset(),
                    word + " may have a thousands separator: write all numbers with a decimal point and without"
                            + " thousands separators");
        }
        if (DECIMAL.matcher(word).matches()) {
            return JsonEvents.number(new BigDecimal(word));
        }
        return word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false") ? (Object) Boolean.valueOf(word) : word;
    }
}
