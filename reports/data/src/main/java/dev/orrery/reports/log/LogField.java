package dev.orrery.reports.log;

import dev.orrery.reports.input.LatencyUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The meanings that a field of a log can have, each with its usual names in order of preference. Case and punctuation
 * do not matter, and the name of a time may end with its unit, as in {@code start_ms}.
 */
public enum LogField {
    START(
            "intended start begin starttime begintime startedat call invoke invoked invocation calltime invoketime invokedat"),
    END("end finish endtime finishtime endedat completedat complete completed completetime return returntime"),
    /** A timestamp that the dialect defines as the start or the end. */
    TIME("msec timeiso8601 timelocal timestamp ts time t at clock datetime date monotonic"),
    DURATION("duration elapsed latency responsetime requesttime took timetaken rtt eventduration"),
    LABEL("label name endpoint route f op operation function func fn command cmd action"),
    /** A request line, such as {@code GET /a HTTP/1.1}. */
    REQUEST("request"),
    METHOD("method requestmethod httpmethod csmethod"),
    URL(
            "requesturi url uri documenturi decodeduri path requesturl requestpath xenvoyoriginpath urloriginal urlpath csuristem"),
    STATUS("status outcome statuscode httpstatus responsecode responsestatus scstatus code result state type"),
    /** A word that can report a failure or a timeout beside a successful status. */
    OUTCOME("outcome status result success succeeded ok"),
    /** The status of a gRPC call, which fails with the HTTP status 200. */
    GRPC("grpcstatus grpccode grpcstatuscode rpcgrpcstatuscode upstreamhttpgrpcstatus upstreamtrailergrpcstatus"
            + " senthttpgrpcstatus senttrailergrpcstatus"),
    /** A flag that says whether a request succeeded. */
    SUCCESS("success succeeded ok expectedresponse"),
    /** A message or a flag that only failed requests have. */
    ERROR("error errormessage errormsg exception failure failed iserror haserror"),
    KEY("key k cachekey"),
    CLIENT("remoteaddr client clientip cip remoteip downstreamremoteaddress"),
    HOST("host httphost authority vhost"),
    POOL("pool proxyupstreamname upstreamcluster backendname proxyhost"),
    SERVER("upstreamaddr upstreamhost server upstream backend"),
    BYTES("bodybytessent bytessent scbytes bytes size");

    /** The objects in which JSON logs nest the fields of a request, as in {@code httpRequest.latency} or {@code req.url}. */
    private static final Pattern HTTP_OBJECT =
            Pattern.compile("(?i)^(?:(?:http|(?:http_?)?(?:request|response)|req|res)\\.)++");

    /** The plain names of the fields that a log may have only on the lines of failed requests, each after a space. */
    private static final String FAILURE_NAMES =
            String.join(" ", "", OUTCOME.names, GRPC.names, SUCCESS.names, ERROR.names);

    /** The two signs for micro as bytes of UTF-8, and a byte that was not UTF-8, which must not turn microseconds into seconds. */
    private static final Pattern MICRO = Pattern.compile("\u00c2\u00b5|\u00ce\u00bc|\uFFFD(?=s)");

    private final String names;

    LogField(String names) {
        this.names = names;
    }

    /** Returns the fields that have a usual name for this meaning, in order of preference. */
    List<String> among(List<String> fields) {
        List<String> found = among(fields, LogField::plain);
        return found.isEmpty() && List.of(DURATION, METHOD, URL, STATUS).contains(this)
                ? among(fields, field -> plain(HTTP_OBJECT.matcher(field).replaceFirst("")))
                : found;
    }

    private List<String> among(List<String> fields, UnaryOperator<String> simplified) {
        List<String> plain = fields.stream().map(simplified).toList();
        List<String> found = new ArrayList<>();
        for (String name : names.split(" ", -1)) {
            for (int i = 0; i < fields.size(); i++) {
                if (plain.get(i).equals(name) || (isTime() && unitAfter(name, plain.get(i)) != null)) {
                    found.add(fields.get(i));
                }
            }
        }
        return found;
    }

    /** Returns the unit with which a field's name ends, or null. */
    @Nullable
    LatencyUnit unitOf(String nested) {
        String field = HTTP_OBJECT.matcher(nested).replaceFirst("");
        List<String> usual = List.of(names.split(" ", -1));
        if (usual.contains(plain(field))) {
            return null;
        }
        return usual.stream()
                .map(name -> unitAfter(name, plain(field)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(LatencyUnit.named(field.substring(field.lastIndexOf('_') + 1)));
    }

    private static @Nullable LatencyUnit unitAfter(String name, String field) {
        return field.startsWith(name) ? LatencyUnit.named(field.substring(name.length())) : null;
    }

    /** Returns whether a field, or a field nested in it, may report a failure. */
    static boolean mayReportFailure(String name) {
        return FAILURE_NAMES.contains(" " + plain(name));
    }

    /** Returns whether a name is usual for a timestamp or a duration. */
    static boolean isNameOfTime(String name) {
        return Stream.of(START, END, TIME, DURATION)
                .anyMatch(field -> !field.among(List.of(name)).isEmpty());
    }

    boolean isTime() {
        return this == START || this == END || this == TIME || this == DURATION;
    }

    /** Returns a name without case and punctuation. */
    static String plain(String name) {
        StringBuilder plain = new StringBuilder();
        MICRO.matcher(name)
                .replaceAll("u")
                .toLowerCase(Locale.ROOT)
                .chars()
                .filter(Character::isLetterOrDigit)
                .forEach(c -> plain.append((char) c));
        return plain.toString();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
