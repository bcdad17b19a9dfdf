package dev.orrery.reports.latency;

import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.Request;
import java.util.List;
import java.util.regex.Pattern;

/** The way in which an unsuccessful request ended, according to a log. The duration of a timeout is only a lower bound. */
enum RequestEnd {
    /** It got a response, or an error other than a timeout. */
    ANSWERED,

    /** Its client stopped waiting. */
    TIMED_OUT,

    /** The log does not say, so a long wait counts as a timeout. */
    UNSTATED;

    private static final Pattern TIMEOUT =
            Pattern.compile("timed?[ _-]?out| in time|deadline|cancel", Pattern.CASE_INSENSITIVE);

    static RequestEnd of(LoggedRequest request) {
        if (request.outcome() == Request.Outcome.OK || Symptom.isResponse(request.status())) {
            return ANSWERED;
        } else if (TIMEOUT.matcher(request.status() + " " + request.message()).find()) {
            return TIMED_OUT;
        }
        // With nginx's 499, AWS's 460 and a history's "info", the client got no response, whatever the error is.
        boolean hasError = !List.of("", History.NO_REASON).contains(request.message());
        return hasError && !request.status().matches("(499|460|info).*") ? ANSWERED : UNSTATED;
    }

    /** Returns the ending of an operation whose timeout is known, in nanoseconds. */
    static RequestEnd of(Operation operation, long timeout) {
        Request request = HistoryRequests.of(operation, timeout, operation.intendedAt(), Request.Outcome.IN_PROGRESS);
        if (request.timedOut()) {
            return TIMED_OUT;
        }
        return request.succeeded() || request.outcome() == Request.Outcome.FAILED ? ANSWERED : UNSTATED;
    }
}
