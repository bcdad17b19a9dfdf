package dev.orrery.reports.log;

import dev.orrery.sim.request.Request.Outcome;
import java.util.Locale;
import java.util.regex.Pattern;

/** The fate of a logged request. In a log that does not say whether a request reached a server, every request counts as served. */
public enum RequestKind {
    /** The proxy forwarded it to a server, or tried to. */
    SERVED,

    /** The proxy or its cache answered it, or its client left before it was forwarded. */
    ANSWERED_BY_PROXY,

    /** The proxy found no server for it, or applied a rate limit. */
    REJECTED,

    /** Its duration is the lifetime of a connection, such as a WebSocket. */
    CONNECTION;

    /** An HTTP status, or HAProxy's flags for a TCP connection. */
    private static final Pattern REJECTION = Pattern.compile("5\\d\\d|429|[A-Za-z]{2}");

    /** Returns the kind of a request that reached no server. */
    static RequestKind withoutServer(RowOutcome.Result result) {
        return result.outcome() != Outcome.OK
                        && REJECTION.matcher(result.status()).lookingAt()
                ? REJECTED
                : ANSWERED_BY_PROXY;
    }

    /** Returns the kind in words. */
    public String words() {
        return name().toLowerCase(Locale.ROOT).replace("_by_", " by the ");
    }
}
