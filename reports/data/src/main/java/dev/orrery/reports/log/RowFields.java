package dev.orrery.reports.log;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.Lines;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The URL, the label and the addresses in a log's current row, and its other fields by name. */
final class RowFields {
    private static final List<String> DERIVED = List.of(
            "url",
            "path",
            "target",
            "host",
            "host-url",
            "method",
            "protocol",
            "client",
            "user",
            "referer",
            "user-agent");

    /** An IPv4 address without a port, or no address. */
    private static final Pattern WITHOUT_PORT = Pattern.compile("[-\\d.]*");

    private static final Pattern HAPROXY_ESCAPE = Pattern.compile("#([0-9A-F]{2})");

    /** A request line, with the label that it gets if the log has no labels. */
    private record Parsed(RequestLine line, String label) {}

    private final Columns columns;
    private final Memo<Parsed> requestLines = new Memo<>(this::parse);
    private final Map<String, Integer> indices = new LinkedHashMap<>();
    private final boolean hasHosts;
    private final boolean alwaysHasPort;
    private final boolean hasAddresses;

    /** The field that ends with the number of retries, or -1. */
    private final int retries;

    /** The field with the query of the URL, or -1. */
    private final int query;

    /** The fields that show whether nginx forwarded a request, or -1. */
    private final int upstreamTime;

    private final int cacheStatus;

    /** Whether the URLs come from nginx's {@code $uri} or Apache's {@code %U}, which no longer show how they were sent. */
    final boolean hasDecodedUrls;

    /** Whether the field with these URLs also lacks the query. */
    private final boolean hasPathsOnly;

    private final Anomalies anomalies;

    private RequestLine request = RequestLine.INVALID;
    private String label = "";
    private String servers = "";
    private boolean hasRow;

    RowFields(Columns columns, Anomalies anomalies) {
        this.columns = columns;
        this.anomalies = anomalies;
        upstreamTime = Math.max(columns.rows.indexOf("upstream_response_time"), columns.rows.indexOf("urt"));
        cacheStatus = columns.rows.indexOf("upstream_cache_status");
        hasAddresses = columns.name(LogField.SERVER).equalsIgnoreCase("upstream_addr");
        retries = switch (columns.dialect) {
            case HAPROXY -> columns.rows.indexOf("connections");
            case TRAEFIK_JSON -> columns.rows.indexOf("RetryAttempts");
            default -> -1;
        };
        alwaysHasPort = (columns.dialect == Dialect.HAPROXY || columns.dialect == Dialect.ALB)
                && columns.name(LogField.CLIENT).equals("client");
        long absolute = columns.values(LogField.REQUEST)
                .filter(line -> !RequestLine.parse(line).authority().isEmpty())
                .count();
        hasHosts = columns.has(LogField.HOST)
                || columns.values(LogField.URL).anyMatch(url -> url.startsWith("http"))
                || 2 * absolute > columns.sampleSize();
        query = Stream.of("args", "query_string", "cs-uri-query")
                .mapToInt(columns.rows::indexOf)
                .max()
                .orElse(-1);
        // JSON logs also have $request_uri under the name uri, which a query or an escape gives away.
        hasDecodedUrls = !columns.has(LogField.REQUEST)
                && columns.name(LogField.URL).matches("(document_|decoded_)?uri")
                && !columns.isChosen(LogField.URL)
                && (columns.rows.isAccessLog()
                        || query >= 0
                        || columns.values(LogField.URL).noneMatch(url -> url.contains("?") || url.contains("%")));
        hasPathsOnly = hasDecodedUrls && !columns.name(LogField.URL).equals("decoded_uri");
    }

    /** Moves to the current row. */
    void read(long line) {
        hasRow = true;
        servers = columns.get(LogField.SERVER);
        String given = columns.get(LogField.LABEL);
        if (columns.has(LogField.REQUEST)) {
            Parsed parsed = requestLines.of(columns.get(LogField.REQUEST));
            request = parsed.line();
            label = given.isEmpty() ? parsed.label() : label(request, given);
            if (columns.dialect == Dialect.HAPROXY
                    && request.protocol().isEmpty()
                    && !request.target().isEmpty()) {
                anomalies.add("HAProxy cut off the URL in %s", line);
            }
        } else {
            request = new RequestLine(columns.get(LogField.METHOD), target(), "");
            label = label(request, given);
        }
    }

    private Parsed parse(String text) {
        RequestLine line = RequestLine.parse(columns.dialect == Dialect.HAPROXY ? unescaped(text) : text);
        return new Parsed(line, label(line, ""));
    }

    /** Restores the bytes that HAProxy escaped when it wrote the log. */
    private static String unescaped(String logged) {
        return HAPROXY_ESCAPE
                .matcher(logged)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
    }

    /** Returns a value from HAProxy's first pair of braces, or an empty string. */
    String captured(int position) {
        String logged = String.valueOf(field("captures"));
        String[] values = logged.substring(0, Math.max(0, logged.indexOf('}'))).split("[{|]", -1);
        return position < 0 || position + 1 >= values.length ? "" : unescaped(values[position + 1]);
    }

    boolean hasUrls() {
        return columns.has(LogField.URL) || columns.has(LogField.REQUEST);
    }

    String key() {
        return columns.has(LogField.KEY) ? columns.get(LogField.KEY) : request.url();
    }

    private String target() {
        String url = columns.get(LogField.URL);
        if (hasDecodedUrls) {
            // These escapes make nginx's decoding return exactly the logged path.
            int end = hasPathsOnly || !url.contains("?") ? url.length() : url.indexOf('?');
            url = url.substring(0, end).replace("%", "%25").replace("#", "%23").replace("?", "%3F")
                    + url.substring(end);
        }
        String arguments = url.contains("?") ? "" : columns.get(query);
        return arguments.isEmpty() || arguments.startsWith("?") ? url + arguments : url + "?" + arguments;
    }

    String label() {
        return label;
    }

    private String label(RequestLine line, String given) {
        // k6 names a request after its URL by default.
        String name = given.isEmpty() || given.equals(line.target()) ? line.path() : given;
        if (name.isEmpty() && line.method().isEmpty()) {
            return columns.has(LogField.REQUEST) ? "(invalid request)" : "request";
        }
        return Lines.decoded(
                line.method().isEmpty() || name.startsWith(line.method()) ? name : (line.method() + " " + name).trim());
    }

    private String client() {
        String address = columns.get(LogField.CLIENT);
        if (address.startsWith("[") && address.contains("]")) {
            return address.substring(1, address.indexOf(']'));
        }
        int first = address.indexOf(':');
        int colon = first < 0 ? first : address.lastIndexOf(':');

        return colon > 0 && (alwaysHasPort || colon == first) ? address.substring(0, colon) : address;
    }

    /** Returns the first server of a request that nginx retried, or an empty string. */
    String retriedAfter() {
        int comma = servers.indexOf(',');
        return comma < 0 || !servers.startsWith(", ", comma) ? "" : servers.substring(0, comma);
    }

    String server() {
        String server = lastServer();
        // HAProxy writes <NOSRV> or <STATS> if it responded itself.
        return server.equals("-") || (columns.dialect == Dialect.HAPROXY && server.startsWith("<")) || hadNoLiveServer()
                ? ""
                : server;
    }

    /** Returns the pool. If nginx found no server, it logs the name of the upstream instead of an address. */
    String pool() {
        return !columns.has(LogField.POOL) && hadNoLiveServer() ? lastServer() : columns.get(LogField.POOL);
    }

    /** Returns whether a request without a server's name may have been forwarded nevertheless. */
    boolean mayHaveReachedServer() {
        return !columns.has(LogField.SERVER)
                && (upstreamTime < 0 || !columns.get(upstreamTime).isEmpty())
                && !columns.get(cacheStatus).equals("HIT");
    }

    private String lastServer() {
        boolean isList = servers.indexOf(' ') > 0 && (servers.contains(", ") || servers.contains(" : "));
        return isList ? servers.substring(servers.lastIndexOf(' ') + 1) : servers;
    }

    /** Returns whether every server of nginx was excluded or full. */
    private boolean hadNoLiveServer() {
        return hasAddresses
                && lastServer().indexOf(':') < 0
                && !WITHOUT_PORT.matcher(lastServer()).matches();
    }

    /** Returns a predicate for what the proxy did with the request, if no server can be blamed for it; otherwise null. */
    @Nullable
    String proxyEvent() {
        String counts = columns.get(retries);
        String count = counts.substring(counts.lastIndexOf('/') + 1);
        char first = count.isEmpty() ? '0' : count.charAt(0);
        return first == '+' ? "had to be redispatched" : first >= '1' && first <= '9' ? "had to be retried" : null;
    }

    long bytes() {
        String size = columns.integer(LogField.BYTES);
        try {
            return size.isEmpty() ? 0 : Math.max(0, Long.parseLong(size));
        } catch (NumberFormatException invalid) {
            return 0;
        }
    }

    /** Returns a field: an empty string if it has no value, or null if the log has no such field. */
    @Nullable
    String field(String name) {
        String part = hasUrls() ? partOfRequest(name) : null;
        if (part != null) {
            return part;
        }
        if (name.equals("client") && columns.has(LogField.CLIENT)) {
            return hasRow ? client() : "";
        }
        int index = indices.computeIfAbsent(name, this::indexOf);
        return index < 0 ? null : hasRow ? columns.get(index) : "";
    }

    private @Nullable String partOfRequest(String name) {
        return switch (name) {
            case "url" -> request.url();
            case "path" -> request.path();
            case "args" -> hasPathsOnly && query < 0 ? null : request.query();
            case "target" -> request.target();
            case "method" -> request.method();
            case "protocol" -> columns.has(LogField.REQUEST) ? request.protocol() : null;
            case "host" -> hasHosts ? host() : null;
            case "host-url" -> !hasHosts ? null : host().isEmpty() ? "" : host() + request.url();
            default -> null;
        };
    }

    /** Returns the host as nginx's {@code $host} has it. */
    private String host() {
        String host = request.authority().isEmpty() && hasRow ? columns.get(LogField.HOST) : request.authority();
        int colon = host.lastIndexOf(':');
        return (colon > host.lastIndexOf(']') ? host.substring(0, colon) : host).toLowerCase(Locale.ROOT);
    }

    private int indexOf(String name) {

        return Stream.of("", "http", "remote")
                .mapToInt(prefix -> columns.rows.indexOf(prefix + Lines.encoded(name)))
                .filter(index -> index >= 0)
                .findFirst()
                .orElse(-1);
    }

    /** Returns the names that {@link #field} accepts. */
    List<String> names() {
        return Stream.concat(
                        DERIVED.stream().filter(name -> field(name) != null),
                        columns.rows.names().stream()
                                .filter(name -> !name.equals("_"))
                                .map(Lines::shown))
                .distinct()
                .toList();
    }
}
