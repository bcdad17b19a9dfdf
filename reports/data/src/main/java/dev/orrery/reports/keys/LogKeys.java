package dev.orrery.reports.keys;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.log.LogField;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The keys of the requests in a log. */
final class LogKeys implements KeySource {
    private final RequestReader log;
    private final String name;
    private final Function<LoggedRequest, @Nullable String> key;

    LogKeys(RequestReader log, KeyFields fields, String name, Function<LoggedRequest, @Nullable String> key)
            throws InvalidLineException {
        if (fields.namesNumberColumns()) {
            throw new InvalidLineException(1, "this is a request log, so it has no columns for requests or bytes");
        }
        this.log = log;
        this.name = name;
        this.key = key;
    }

    /** Takes the keys from one field. */
    static LogKeys of(RequestReader log, KeyFields fields) throws InvalidLineException {
        String given = fields.key();
        String name = given != null ? given.toLowerCase(Locale.ROOT) : log.field("key") != null ? "key" : "url";
        if (log.field(name) == null) {
            throw InvalidLineException.needingField(
                    1,
                    "this access log has no field '" + name + "'; its fields are "
                            + String.join(", ", log.fieldNames()));
        }
        return new LogKeys(log, fields, name, request -> log.field(name));
    }

    @Override
    public @Nullable Entry next(Anomalies anomalies) throws IOException {
        for (LoggedRequest request = log.next(); request != null; request = log.next()) {
            if (log.has(LogField.REQUEST) && request.key().isEmpty()) {
                anomalies.add("skipped %s with an invalid request, which reaches no server", line());
                continue;
            }
            String value = key.apply(request);
            if (value != null && value.isEmpty()) {
                anomalies.add("skipped %s without a " + name, line());
            } else if (value != null) {
                if (name.equals("target") && value.startsWith("/") && "HTTP/2.0".equals(log.field("protocol"))) {
                    anomalies.add(
                            "HAProxy hashes the scheme and host of HTTP/2 requests unless 'path-only' is set, but the"
                                    + " log lacks them in %s",
                            line());
                }
                return new Entry(value, 1, log.bytes());
            }
        }
        if (log.period().isEmpty()) {
            throw new InvalidLineException(1, "no request is in the period: " + String.join("; ", log.warnings()));
        }
        return null;
    }

    @Override
    public List<String> warnings() {
        return log.warnings();
    }

    @Override
    public List<String> doubts(long kept) {
        return log.doubts(kept);
    }

    @Override
    public long line() {
        return log.line();
    }

    @Override
    public boolean hasBytes() {
        return log.has(LogField.BYTES);
    }

    @Override
    public String description() {
        return log.format() + ", key: " + name;
    }
}
