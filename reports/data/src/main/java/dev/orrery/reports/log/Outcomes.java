package dev.orrery.reports.log;

import dev.orrery.sim.request.Request.Outcome;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The outcomes that the statuses and flags of logs stand for. */
final class Outcomes {
    private static final Pattern NO_ERROR = Pattern.compile("(?i)0(\\.0)?|-|false|no?|none|null|nan|n/?a|<?nil>?");

    private Outcomes() {}

    /** Returns the outcome of a word such as {@code ok}, or null if the word is unknown. */
    static @Nullable Outcome ofWord(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "ok",
                    "true",
                    "pass",
                    "passed",
                    "done",
                    "success",
                    "successful",
                    "succeeded",
                    "complete",
                    "completed" -> Outcome.OK;
            case "fail", "false", "failed", "failure", "error", "err", "ko" -> Outcome.FAILED;
            case "info", "unknown", "timeout" -> Outcome.UNKNOWN;
            case "open" -> Outcome.IN_PROGRESS;
            default -> null;
        };
    }

    /** Returns the outcome of a success flag, or null if the flag is invalid. */
    static @Nullable Outcome ofFlag(String flag) {
        return flag.equals("1") ? Outcome.OK : flag.equals("0") ? Outcome.FAILED : ofWord(flag);
    }

    /**
     * Returns the outcome of a status, or null if the status is invalid. A failure may have details, as in {@code Failed: refused}.
     *
     * @param isHttp whether the log has HTTP statuses. Then 0 means that there was no response, but in gRPC it means success
     */
    static @Nullable Outcome ofStatus(String status, boolean isHttp) {
        if (isHttp(status)) {
            return status.charAt(0) >= '1' && status.charAt(0) <= '3' ? Outcome.OK : Outcome.FAILED;
        }
        boolean hasNoResponse = isHttp && (status.equals("0") || status.equals("-1") || status.startsWith("Non HTTP"));
        int colon = status.indexOf(':');
        return hasNoResponse || (colon > 0 && ofWord(status.substring(0, colon)) == Outcome.FAILED)
                ? Outcome.FAILED
                : ofWord(status);
    }

    static boolean isHttp(String status) {
        return status.length() == 3
                && Character.isDigit(status.charAt(0))
                && Character.isDigit(status.charAt(1))
                && Character.isDigit(status.charAt(2));
    }

    /** Returns whether the value of a field named error reports an error. */
    static boolean isError(String value) {
        return !value.isEmpty() && !NO_ERROR.matcher(value).matches();
    }
}
