package dev.orrery.reports.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.algorithms.hashing.Haproxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value that a balancer hashes, as a function of a request's fields. Strings have one character per byte, as in a log.
 */
public final class KeyExpression {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");
    private static final Pattern PARAMETER = Pattern.compile("url_param (\\S+)(?: check_post.*)?");
    private static final Pattern FETCH =
            Pattern.compile("(hdr|hash urlp|hash url_param|hash req\\.cook)\\(([^,)]+)\\)");
    private static final String URL = "url";
    private static final String QUERY = "args";
    /** The field of a log for each nginx variable that has another name there. */
    static final Map<String, String> FIELDS = Map.of(
            "$request_uri", URL,
            "$remote_addr", "client",
            "$remote_user", "user",
            "$request_method", "method",
            "$http_referer", "referer",
            "$http_user_agent", "user-agent");

    /** A part of the key, which is computed from one field. Constant text has no field. */
    private record Part(String field, UnaryOperator<String> value) {}

    private final List<Part> parts = new ArrayList<>();

    /** Parses the {@linkplain BalancerSettings.HashKey#field field} of a hash key. An unknown expression is the name of a field. */
    public KeyExpression(String expression) {
        String text = new String(expression.getBytes(UTF_8), ISO_8859_1);
        Matcher parameter = PARAMETER.matcher(text);
        Matcher fetch = FETCH.matcher(text);
        if (parameter.matches()) {
            parts.add(argument(Pattern.quote(parameter.group(1)), "&", Haproxy.EMPTY_VALUE));
        } else if (fetch.matches()) {
            parts.add(fetch(fetch.group(1), fetch.group(2)));
        } else if (text.contains("$")) {
            Matcher variable = VARIABLE.matcher(text);
            int end = 0;
            while (variable.find()) {
                parts.add(constant(text.substring(end, variable.start())));
                parts.add(variable(
                        variable.group(variable.group(1) == null ? 2 : 1).toLowerCase(Locale.ROOT)));
                end = variable.end();
            }
            parts.add(constant(text.substring(end)));
        } else {
            parts.add(new Part(expression, UnaryOperator.identity()));
        }
    }

    private static Part constant(String text) {
        return new Part("", unused -> text);
    }

    private static Part fetch(String function, String name) {
        return switch (function) {
            // HAProxy hashes only the first of the comma-separated values.
            case "hdr" -> new Part(fieldOfHeader(name), value -> value.split(",", 2)[0].strip());
            case "hash req.cook" -> variable("cookie_" + name.toLowerCase(Locale.ROOT));
            default -> argument(Pattern.quote(name), "&;", Haproxy.EMPTY_VALUE);
        };
    }

    /** Returns the field of a log that has a request header. */
    static String fieldOfHeader(String header) {
        return variable("http_" + header.toLowerCase(Locale.ROOT).replace('-', '_'))
                .field();
    }

    private static Part variable(String name) {
        if (name.startsWith("arg_")) {
            return argument("(?i)" + name.substring("arg_".length()), "&", "");
        }
        return switch (name) {
            case "uri", "document_uri" -> new Part(URL, url -> converted(url, Uris::normalizedPath));
            case "args", "query_string" -> new Part(QUERY, UnaryOperator.identity());
            case "is_args" -> new Part(QUERY, query -> query.isEmpty() ? "" : "?");
            default -> new Part(FIELDS.getOrDefault("$" + name, name), UnaryOperator.identity());
        };
    }

    private static Part argument(String name, String separators, String ifEmpty) {
        Pattern argument = Pattern.compile("(?:^|[" + separators + "])" + name + "=([^" + separators + "]*)");
        return new Part(QUERY, query -> {
            Matcher matcher = argument.matcher(query);
            return !matcher.find() ? "" : matcher.group(1).isEmpty() ? ifEmpty : matcher.group(1);
        });
    }

    private static String converted(String text, UnaryOperator<byte[]> conversion) {
        return new String(conversion.apply(text.getBytes(ISO_8859_1)), ISO_8859_1);
    }

    /** Returns the fields of a log that the expression needs. */
    public List<String> fields() {
        return parts.stream()
                .map(Part::field)
                .filter(field -> !field.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the key of a request, or an empty string if it has none. */
    public String evaluate(Function<String, @Nullable String> request) {
        StringBuilder key = new StringBuilder();
        for (Part part : parts) {
            String field = part.field().isEmpty() ? null : request.apply(part.field());
            key.append(part.value().apply(field == null ? "" : field));
        }
        return key.toString();
    }

    /** Returns whether the key follows from the URL alone. */
    public boolean needsOnlyUrl() {
        return !fields().isEmpty() && List.of(URL, QUERY).containsAll(fields());
    }

    /** Returns the key for a URL, if the expression needs no other field. */
    public String evaluateOn(String url) {
        int mark = url.indexOf('?');
        String query = mark < 0 ? "" : url.substring(mark + 1);
        return evaluate(field -> field.equals(QUERY) ? query : converted(url, Uris::withoutOrigin));
    }
}
