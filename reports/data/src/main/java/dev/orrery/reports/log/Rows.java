package dev.orrery.reports.log;

import dev.orrery.reports.input.Lines;
import java.io.IOException;
import java.util.List;

/** A way to split the lines of a log into named fields. It holds the fields of the row that it read last. */
interface Rows {
    /** The kind of a line. */
    enum Line {
        ROW,
        HEADER,
        /** Something else than a request, such as a startup message. */
        MESSAGE,
        /** A request that cannot be read. */
        UNREADABLE
    }

    /** Returns the names of the fields. A later row can add a field that {@linkplain LogField#mayReportFailure may report a failure}. */
    List<String> names();

    /** Returns the position of a field, or -1. The spelling matters only between two fields, such as HAProxy's TR and Tr. */
    default int indexOf(String name) {
        List<String> names = names();
        return names.contains(name)
                ? names.indexOf(name)
                : names.stream().map(LogField::plain).toList().indexOf(LogField.plain(name));
    }

    /** Reads the row that starts with a line, and may continue on the following lines. */
    Line read(String line, Lines rest) throws IOException;

    /** Returns a field of the current row; an empty string if it has no value. */
    String get(int field);

    /** Returns a field that should be a number, with a decimal point instead of a decimal comma. */
    default String number(int field) {
        return get(field);
    }

    /** Returns whether the rows are a server's lines of text, rather than CSV or JSON. */
    default boolean isAccessLog() {
        return false;
    }

    /** Returns the name of the syntax, such as {@code CSV}. */
    String syntax();
}
