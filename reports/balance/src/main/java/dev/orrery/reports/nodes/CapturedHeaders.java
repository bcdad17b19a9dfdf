package dev.orrery.reports.nodes;

import dev.orrery.reports.log.RequestReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The request headers that HAProxy's frontends capture. The log has their values in the same order, without names. */
public final class CapturedHeaders {
    /** A directive that takes a position in the log. Only the plain value of a header has a name. */
    private static final Pattern CAPTURE = Pattern.compile("capture request header (\\S+) .*|declare capture request .*"
            + "|(?:http-request|tcp-request content) capture (?:(?:req\\.)?f?hdr\\(([^,)]+)\\)|\\S+) len .*");

    /** The name of the field at each position, by frontend. */
    private final Map<String, List<String>> fields = new TreeMap<>();

    /** Reads the lines of a frontend. */
    void add(List<Line> section) {
        List<String> names = new ArrayList<>();
        for (Line line : section) {
            Matcher capture = CAPTURE.matcher(String.join(" ", line.words()));
            if (capture.matches()) {
                String header = capture.group(capture.group(1) == null ? 2 : 1);
                names.add(header == null ? "" : KeyExpression.fieldOfHeader(header));
            } else if (line.word(0).matches("frontend|listen")) {
                fields.put(line.word(1), names);
            }
        }
    }

    /** Returns a {@linkplain RequestReader#field field} of the current request, which may be a captured header. */
    public @Nullable String field(RequestReader log, String name) {
        String value = log.field(name);
        if (value != null
                || log.field("captures") == null
                || fields.values().stream().noneMatch(names -> names.contains(name))) {
            return value;
        }
        // HAProxy adds a tilde to the frontend of a TLS connection.
        String frontend = String.valueOf(log.field("frontend")).replace("~", "");
        return log.captured(fields.getOrDefault(frontend, List.of()).indexOf(name));
    }
}
