package dev.orrery.reports.log;

import dev.orrery.reports.input.LatencyUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** The parts of the duration in a log's current row, as far as the proxy has logged them. */
final class RowParts {
    private record Part(String name, int field, TimeParser parser) {}

    private final Rows rows;
    private final List<Part> parts = new ArrayList<>();

    /** HAProxy's queue time, which includes failed attempts to connect, or -1. The connections end with the number of retries. */
    private final int queue;

    private final int connections;

    RowParts(Rows rows) {
        this.rows = rows;
        connections = rows.indexOf("connections");
        queue = connections < 0 ? -1 : rows.indexOf("Tw");
        add("queue", "Tw", "ms");
        add("connect", "Tc", "ms");
        add("server", "Tr", "ms");
        add("connect", "upstream_connect_time", "s");
        add("connect and server", "upstream_response_time", "s");
        add("queue and connect", "request_processing_time", "s");
        add("server", "target_processing_time", "s");
        add("connect and server", "OriginDuration", "ns");
    }

    private void add(String name, String field, String unit) {
        if (rows.names().contains(field)) {
            parts.add(new Part(name, rows.indexOf(field), new TimeParser(LatencyUnit.named(unit))));
        }
    }

    /** Visits the name and the nanoseconds of each part that the request completed. */
    void forEach(ObjLongConsumer<String> visitor) {
        for (Part part : parts) {
            long nanos = part.parser.parseAttempts(rows.number(part.field));
            if (nanos >= 0 && (part.field != queue || rows.get(connections).endsWith("/0"))) {
                visitor.accept(part.name, nanos);
            }
        }
    }
}
