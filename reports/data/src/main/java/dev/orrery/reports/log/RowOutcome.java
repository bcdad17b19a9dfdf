package dev.orrery.reports.log;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Lines;
import dev.orrery.sim.request.Request.Outcome;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The outcome of a log's current row, from its status, its success flag and any other sign of a failure. */
final class RowOutcome {
    /** HAProxy's flags for any cause of termination during the transfer of data. */
    private static final Pattern HAPROXY_ABORT = Pattern.compile("[^-L][DL].*");

    /** HAProxy's flags for a TCP connection that the server or the proxy ended with an error. */
    private static final Pattern TCP_ABORT = Pattern.compile("[^-LCc].");

    /** Envoy's flags for a closed or reset connection, a protocol error, a timeout or an overload. */
    private static final Pattern ENVOY_ABORT = Pattern.compile(".*\\b(?:UC|DC|UR|LR|UPE|DPE|UT|SI|UMSDR|DR|DT|OM"
            + "|\\w+(?:Termination|Terminated|Reset|ProtocolError|Timeout|DurationReached))\\b.*");

    /** A log level, and a value that an operation returned. */
    private static final Pattern NO_OUTCOME = Pattern.compile("(?i)status=info|result=false");

    /** An outcome, with the status and the error message to show for it. */
    record Result(Outcome outcome, String status, String message) {}

    private final Columns columns;
    private final Anomalies anomalies;
    private final boolean isHttp;
    private final Pattern abort;

    // Each of these fields is -1 if the log lacks it.
    private final int abortFlags;
    private final int assertionMessage;
    private final int responseMessage;

    RowOutcome(Columns columns, Anomalies anomalies) {
        this.columns = columns;
        this.anomalies = anomalies;
        isHttp = columns.rows.isAccessLog()
                || columns.dialect != Dialect.OTHER
                || columns.values(LogField.STATUS).anyMatch(Outcomes::isHttp);
        boolean isHaproxy = columns.dialect == Dialect.HAPROXY;
        abort = !isHaproxy ? ENVOY_ABORT : columns.has(LogField.STATUS) ? HAPROXY_ABORT : TCP_ABORT;
        abortFlags = columns.rows.indexOf(isHaproxy ? "termination_state" : "response_flags");
        assertionMessage = columns.rows.indexOf("failureMessage");
        responseMessage = columns.rows.indexOf("responseMessage");
    }

    /**
     * Reads the current row.
     *
     * @param isFinished whether the request has an end, which decides if the log has no outcomes
     * @param isGrpc whether the status is gRPC's instead of HTTP's
     */
    Result read(boolean isFinished, boolean isGrpc, long line) throws InvalidLineException {
        String status = isGrpc ? "" : columns.integer(LogField.STATUS);
        String grpc = isGrpc ? columns.integer(LogField.STATUS) : columns.get(LogField.GRPC);
        String hidden = grpc.isEmpty() || grpc.equals("0") || grpc.equalsIgnoreCase("OK")
                ? abortDespite(status)
                : "gRPC " + grpc;
        Outcome outcome = !hidden.isEmpty()
                ? Outcome.FAILED
                : outcome(status.isEmpty() && !grpc.isEmpty() ? "ok" : status, isFinished, line);
        if (outcome == Outcome.OK
                && (!columns.trustsFlag || columns.get(LogField.SUCCESS).isEmpty())) {
            outcome = inWords();
        }
        return new Result(
                outcome,
                Lines.decoded(hidden.isEmpty() ? status : (status + " " + hidden).strip()),
                outcome == Outcome.OK ? "" : Lines.decoded(message(status)));
    }

    /** Returns the first outcome in words that is not a success, or else a success. */
    private Outcome inWords() {
        for (int field : columns.indices(LogField.OUTCOME)) {
            String word = columns.get(field);
            Outcome outcome = Outcomes.ofWord(word);
            if (outcome != null
                    && outcome != Outcome.OK
                    && !NO_OUTCOME
                            .matcher(columns.rows.names().get(field) + "=" + word)
                            .matches()) {
                return outcome;
            }
        }
        return Outcome.OK;
    }

    /** Returns the flags that say that a response broke off after its successful status; otherwise an empty string. */
    private String abortDespite(String status) {
        // A tunnel, which has the status 101, normally ends in one of these ways.
        String flags = status.startsWith("2") || status.startsWith("3") || abort.equals(TCP_ABORT)
                ? columns.get(abortFlags)
                : "";
        return !flags.isEmpty() && abort.matcher(flags).matches() ? flags : "";
    }

    private Outcome outcome(String status, boolean isFinished, long line) throws InvalidLineException {
        String flag = columns.get(LogField.SUCCESS);
        if (flag.isEmpty()) {
            Outcome outcome = known(ofStatus(status, isFinished), LogField.STATUS, line);
            return outcome == Outcome.OK && !error().isEmpty() ? Outcome.FAILED : outcome;
        }
        Outcome outcome = known(Outcomes.ofFlag(flag), LogField.SUCCESS, line);
        if (outcome == Outcome.OK
                && !columns.trustsFlag
                && (Outcomes.ofStatus(status, isHttp) == Outcome.FAILED || !error().isEmpty())) {
            String name = columns.name(LogField.SUCCESS);
            anomalies.add(
                    "counted %s with an error as failed although '" + name + "' reports a success; to trust that"
                            + " field, add --log-format success=" + name,
                    line);
            return Outcome.FAILED;
        }
        return outcome;
    }

    private @Nullable Outcome ofStatus(String status, boolean isFinished) {
        if (status.isEmpty()) {
            return isFinished && !columns.has(LogField.STATUS) && !columns.has(LogField.SUCCESS)
                    ? Outcome.OK
                    : Outcome.UNKNOWN;
        }
        // In Caddy, no handler wrote a response: the client got an empty response, or was already gone.
        return columns.dialect == Dialect.CADDY && status.equals("0")
                ? Outcome.UNKNOWN
                : Outcomes.ofStatus(status, isHttp);
    }

    private Outcome known(@Nullable Outcome outcome, LogField field, long line) throws InvalidLineException {
        if (outcome == null && !columns.rows.isAccessLog()) {
            throw new InvalidLineException(
                    line,
                    "this " + columns.name(field)
                            + " is not a known outcome; use ok, fail, timeout, true, false or an HTTP status,"
                            + " or rename the column to ignore it");
        }
        return outcome == null ? Outcome.FAILED : outcome;
    }

    /** Returns the first value that reports an error, or an empty string. */
    private String error() {
        for (int field : columns.indices(LogField.ERROR)) {
            if (Outcomes.isError(columns.get(field))) {
                return columns.get(field);
            }
        }
        return "";
    }

    private String message(String status) {
        String assertion = columns.get(assertionMessage);
        String error = error();
        if (!assertion.isEmpty()) {
            return assertion;
        } else if (!error.isEmpty() && !error.matches("(?i)true|yes|\\d+|\\{\\.\\.\\.}")) {
            return error;
        }
        // The message of an HTTP status only repeats it.
        return Outcomes.isHttp(status) ? "" : columns.get(responseMessage);
    }
}
