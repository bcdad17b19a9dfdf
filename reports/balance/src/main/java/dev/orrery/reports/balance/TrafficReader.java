package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.CacheReplay.Visit;
import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Sample;
import dev.orrery.reports.input.TextStream;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.keys.KeyFields;
import dev.orrery.reports.keys.KeyReader;
import dev.orrery.reports.log.LogDetector;
import dev.orrery.reports.log.LogField;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.nodes.BalancerSettings;
import dev.orrery.reports.nodes.Caveat;
import dev.orrery.reports.nodes.KeyExpression;
import dev.orrery.reports.nodes.NodeGroup;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.request.Request.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A reader that takes from a key file what a configuration would hash: the right part of the requests for the right servers. */
public final class TrafficReader {
    private static final Pattern URL = Pattern.compile("(?m)(?:^|[\\s,;\"])(?:/|https?://)");
    private static final List<String> URL_FIELDS = List.of("url", "path", "target", "host-url");

    /** The names of the fields that have a URL or its path, including the usual columns of a custom log. */
    private static final Pattern URL_COLUMN = Pattern.compile("url|path|target|host-url|(request_)?uri");

    /** The fields that identify a resource, as opposed to its client. */
    private static final Pattern RESOURCE_FIELD =
            Pattern.compile(URL_COLUMN + "|args|(http_|proxy_)?host|server_(name|port)|scheme|method");

    private static final List<@Nullable String> READS = Arrays.asList("GET", "HEAD", "", null);
    private static final Pattern PRIVATE_FIELD = Pattern.compile(
            "(?i)\\barg|query|param|urlp|cook|auth|token|session|jwt|api.?key|user|secret|passw|(hdr\\(|http_)(?!host)");

    /**
     * The keys of a file, with what was detected and with the reasons why the real servers may get other requests.
     *
     * @param chosen the placement, with the addresses of host names if the log shows them
     * @param doubts the warnings with which no threshold can pass
     * @param confirmsPlacement whether the file shows that the requests went to the predicted servers
     * @param hasPrivateKeys whether a key can be a secret by itself, because it comes from a query, a cookie or a header
     */
    public record Traffic(
            ChosenPlacement chosen,
            KeyCounts keys,
            List<String> notes,
            List<String> warnings,
            List<Caveat> doubts,
            double malformedFraction,
            boolean confirmsPlacement,
            Map<String, Long> served,
            boolean hasPrivateKeys) {}

    private final ChosenPlacement chosen;
    private final NodeGroup group;
    private final @Nullable String hashed;
    private final KeyFields fields;
    private final LogOptions format;
    private final @Nullable ReplayWindow window;
    private final @Nullable CacheReplay caches;
    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final BackendFilter filter;
    private @Nullable RequestReader openedLog;
    private long keyless;

    /** The HTTP/2 requests that were logged with only their path, although HAProxy hashes their whole URL. */
    private long withoutOrigin;

    /** Whether the selected field of some request is not known to be the value that the balancer hashes. */
    private boolean selectsOtherKey;

    /**
     * Prepares to read a file once.
     *
     * @param window the receiver of the requests to simulate, or null if only keys are needed
     * @param caches the receiver of the keys in order, or null
     */
    public TrafficReader(
            ChosenPlacement chosen,
            KeyFields fields,
            LogOptions format,
            boolean keepsAll,
            @Nullable ReplayWindow window,
            @Nullable CacheReplay caches) {
        this.caches = caches;
        this.chosen = chosen;
        group = chosen.group();
        hashed = chosen.keyField();
        this.fields = fields;
        this.format = format;
        filter = new BackendFilter(chosen, keepsAll);
        this.window = window;
    }

    /** Counts the keys of a file. */
    public Traffic read(InputStream file) throws IOException {
        TextStream input = TextStream.open(file);
        LogOptions options = format.format() == null && group.source().matches("(?s).*\\blog_format\\s.*")
                ? format.withFormat(group.source())
                : format;
        boolean isLog = window != null
                || format.format() != null
                || format.hasPeriod()
                || (!fields.isByPosition() && LogDetector.isTextOrJsonLog(input, options));
        KeyCounts keys = KeyCounts.read(isLog ? ofLog(input, options) : ofList(input));
        BackendFilter.Resolved resolved = filter.resolve(chosen);
        if (window != null) {
            window.rename(resolved.names());
        }
        if (caches != null) {
            caches.check(keys);
            caches.hasTimes &= openedLog != null && !ReplayWindow.isCoarse(openedLog);
            caches.servers.replaceAll(server -> resolved.names().getOrDefault(server, server));
        }
        notes.add(0, keys.description());
        notes.addAll(filter.notes());
        if (selectsOtherKey && !filter.confirmsPlacement()) {
            doubts.add("the configuration hashes " + hashed + ", but --field selects " + fields.key()
                    + ", so the real servers may get different requests than shown."
                    + " To check a threshold with this key, hash it in a copy of the configuration");
        }
        if (openedLog != null && openedLog.hasDecodedUrls() && lacksSentUrls(openedLog)) {
            doubts.add("the key needs each URL as it was sent, but the log has only the decoded path (nginx's $uri), so"
                    + " the real servers may get different requests than shown. Log $request_uri, and give"
                    + " --nodes the configuration with that log_format");
        }
        if (Anomalies.areTooMany(withoutOrigin, keys.requests()) && !filter.confirmsPlacement()) {
            doubts.add("the key needs the scheme and host of " + Format.count(withoutOrigin, "HTTP/2 request")
                    + ", but the log lacks them. Use a log with whole URLs, or set 'balance uri path-only'");
        }
        warnings.addAll(doubts);
        warnings.addAll(keys.warnings());

        doubts.addAll(keys.doubts());
        if (keyless > 0) {
            warnings.add("the simulation includes " + Format.count(keyless, "request")
                    + " without a key, but the tables of keys do not");
        }
        warnings.addAll(filter.warnings(0));
        return new Traffic(
                resolved.chosen(),
                keys,
                notes,
                warnings,
                Stream.concat(doubts.stream().map(text -> new Caveat(text, false)), filter.doubts().stream())
                        .toList(),
                openedLog == null ? 0 : openedLog.malformedFraction(),
                filter.confirmsPlacement(),
                filter.logged.requests(),
                PRIVATE_FIELD.matcher(hashed + " " + fields.key()).find());
    }

    /** Returns whether the log had requests, but only for other servers. */
    public boolean rejectedAll() {
        return filter.rejectedAll();
    }

    private KeyReader ofList(TextStream input) throws IOException {
        KeyReader keys = KeyReader.open(input, fields);
        UnaryOperator<String> function = evaluation(input).orElse(null);
        if (function == null) {
            return caches == null ? keys : keys.mapped("key", key -> replayed(key, null, Visit.LISTED));
        }
        boolean isUrl = tellsApart(function, "/a", "/b");
        return keys.mapped(
                String.valueOf(hashed), url -> replayed(function.apply(url), isUrl ? url : null, Visit.LISTED));
    }

    private static boolean tellsApart(UnaryOperator<String> keyOf, String url, String other) {
        return !keyOf.apply(url).equals(keyOf.apply(other));
    }

    /** Returns an expression's key for a URL, if all other fields are empty. */
    private static UnaryOperator<String> onUrls(KeyExpression expression) {
        return url -> expression.evaluate(field -> URL_COLUMN.matcher(field).matches()
                ? url
                : field.equals("args") ? url.replaceFirst("^[^?]*\\??", "") : "");
    }

    private String replayed(String key, @Nullable String url, Visit visit) {
        if (caches != null && !key.isEmpty()) {
            caches.add(key, url, visit);
        }
        return key;
    }

    /** Returns the function from a listed URL to its key, or nothing if the file lists the keys themselves. */
    private Optional<UnaryOperator<String>> evaluation(TextStream input) {
        if (hashed == null || hashed.matches("url|target") || KeyFields.LINE.equals(fields.key())) {
            return Optional.empty();
        }
        KeyExpression expression = new KeyExpression(hashed);
        boolean hasUrls = URL.matcher(input.head()).find()
                && (fields.key() == null || fields.key().matches("(?i).*ur[il].*"));
        if (hasUrls
                && expression.needsOnlyUrl()
                && (input.head().contains("?") || tellsApart(expression::evaluateOn, "/a", "/b"))) {
            notes.add("the key is " + hashed + ", computed from each URL");
            return Optional.of(expression::evaluateOn);
        }
        if (hasUrls) {
            doubts.add("the balancer hashes " + hashed + ", which these URLs do not show, so each URL was taken as"
                    + " that value. For exact results, use a log or a list that has the value");
        } else {
            notes.add("each key is taken as the value of " + hashed);
        }
        return Optional.empty();
    }

    private KeyReader ofLog(TextStream input, LogOptions options) throws IOException {
        if (window != null
                && !input.head().contains("\0")
                && Sample.of(input.head()).content().stream().noneMatch(line -> line.matches(".*[\\s,;|].*"))) {
            throw new InvalidLineException(
                    1, "--simulate needs the time of each request: use an access log instead of a list of keys");
        }
        RequestReader log = RequestReader.open(input, options);
        openedLog = log;
        if (window != null) {
            log.requireExactTimes();
        }
        String name = keyName(log);
        KeyExpression expression = new KeyExpression(name);
        Function<String, @Nullable String> logged = field -> group.captures().field(log, field);
        for (String field : expression.fields()) {
            if (logged.apply(field) == null && field.startsWith("hash ")) {
                throw new InvalidLineException(
                        1,
                        "Orrery cannot evaluate 'balance " + field
                                + "'. Use a list with the hashed value of each request,"
                                + " or choose a similar key with --field NAME");
            }
            if (logged.apply(field) == null) {
                throw new InvalidLineException(
                        1,
                        (name.equals(hashed) ? "the balancer hashes " + name + ", but " : "")
                                + "this log has no field '" + field + "'; its fields are "
                                + String.join(", ", log.fieldNames())
                                + ". Add the value to the log format, or choose another key with --field NAME");
            }
        }
        UnaryOperator<String> ofColumn = name.equals("key") ? evaluation(input).orElse(key -> key) : key -> key;
        boolean columnLacksQuery = tellsApart(ofColumn, "/a", "/b") && !tellsApart(ofColumn, "/a?b", "/a?c");
        KeyExpression replaced = hashed == null || name.equals("key") || name.equalsIgnoreCase(hashed)
                ? null
                : new KeyExpression(hashed);
        boolean isUrl = tellsApart(onUrls(expression), "/a", "/b");
        // A cache stores a response for each query, even if the balancer hashes only the path.
        boolean lacksQuery = isUrl && fields.key() == null && !tellsApart(onUrls(expression), "/a?b", "/a?c");
        boolean namesResource = isUrl
                && expression.fields().stream()
                        .allMatch(field -> RESOURCE_FIELD.matcher(field).matches());
        if (caches != null && !namesResource && fields.key() == null && !name.equals("key")) {
            throw new IllegalArgumentException("the key is " + name
                    + ", but caches usually store URLs. To compare round robin with hashing the URL, list the servers as in"
                    + " --nodes a,b,c. If your caches have one entry for each " + name + ", add --field '" + name
                    + "'");
        }
        return KeyReader.of(log, fields, name, request -> {
            String value = expression.evaluate(logged);
            String key = ofColumn.apply(value);
            if (!filter.accepts(request, key, log)) {
                return null;
            }
            if ("target".equals(hashed) && key.startsWith("/") && "HTTP/2.0".equals(log.field("protocol"))) {
                withoutOrigin++;
            }
            selectsOtherKey |=
                    replaced != null && !Arrays.equals(hashedPart(replaced.evaluate(logged)), hashedPart(key));
            String server = window == null ? "" : filter.serverOf.of(request.server());
            if (window != null) {
                boolean isSentOnce = group.rules().sendsOnce(String.valueOf(log.field("method")));
                window.add(request, key, server, isSentOnce, log, caches);
                if (key.isEmpty()) {
                    keyless++;
                    return null;
                }
            }
            if (caches == null) {
                return key;
            }
            String url = lacksQuery ? String.valueOf(logged.apply("url")) : columnLacksQuery ? value : null;
            boolean isCacheable = !isUrl || (READS.contains(log.field("method")) && isStored(request));
            return replayed(key, url, new Visit(request.start(), request.duration(), log.bytes(), isCacheable, server));
        });
    }

    /** Returns whether an HTTP cache may store a response. Of the errors, that holds only for a missing resource. */
    private static boolean isStored(LoggedRequest request) {
        return request.outcome() == Outcome.OK
                || request.status().equals("404")
                || request.status().equals("410");
    }

    /** Returns whether a result depends on how the URLs were spelled, and the logged servers do not confirm it. */
    private boolean lacksSentUrls(RequestReader log) {
        String name = keyName(log);
        KeyExpression key = new KeyExpression(hashed == null || name.equals("key") ? name : hashed);
        if (chosen.assumed() || key.fields().stream().noneMatch(URL_FIELDS::contains)) {
            return false;
        }
        Predicate<Placement> dependsOnSpelling =
                placement -> hash(placement, key, "/a") != hash(placement, key, "/%61");
        return dependsOnSpelling.test(chosen.placement())
                ? !filter.confirmsPlacement()
                : Stream.ofNullable(chosen.then()).anyMatch(dependsOnSpelling);
    }

    private static long hash(Placement placement, KeyExpression key, String url) {
        return placement.hash(onUrls(key).apply(url).getBytes(StandardCharsets.ISO_8859_1));
    }

    private byte[] hashedPart(String key) {
        byte[] bytes = key.getBytes(StandardCharsets.ISO_8859_1);
        BalancerSettings settings = group.settings();
        return settings == null ? bytes : settings.hashedPart(bytes);
    }

    private String keyName(RequestReader log) {
        if (fields.key() != null) {
            return fields.key().toLowerCase(Locale.ROOT);
        }
        if (hashed != null && (log.has(LogField.URL) || log.field("key") == null)) {
            return hashed;
        }
        return Stream.of("key", "url", "client", "label")
                .filter(name -> log.field(name) != null)
                .findFirst()
                .orElse("url");
    }
}
