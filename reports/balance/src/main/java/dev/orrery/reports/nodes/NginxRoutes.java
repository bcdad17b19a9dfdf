package dev.orrery.reports.nodes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The directives outside the upstream blocks of an nginx configuration: locations, rewrites, timeouts and retries. */
record NginxRoutes(NginxTree root) {
    private static final Pattern DUMPED = Pattern.compile("(?m)^# configuration file (.+):$");
    private static final Pattern USES_PATH = Pattern.compile("\\$\\{?(document_)?uri\\b");
    private static final Pattern USES_QUERY = Pattern.compile("\\$\\{?(arg_|args|is_args|query_string)");
    private static final Pattern REDIRECT =
            Pattern.compile("rewrite (.* (redirect|permanent)|\\S+ \"?(https?:|\\$scheme).*)");
    private static final Pattern CHANGES_PATH =
            Pattern.compile("rewrite\\w*( .*)?|try_files .* [/$]\\S*|merge_slashes off");
    private static final Pattern CHANGES_QUERY =
            Pattern.compile("rewrite \\S+ \\S*\\?.*|rewrite_by_lua.*|try_files .* [/$]\\S*|set \\$arg(s|_\\w+) .*");

    /** The simulated error response has the status 503. A stream can only retry a failure to connect. */
    private static final Map<String, String> RETRY_CONDITIONS = Map.of(
            "error", "connection-refused connection-reset",
            "timeout", "connect-timeout response-timeout",
            "http_503", "error-response",
            "on", "connection-refused connect-timeout");

    /** The directives that are read here, or that cannot change what happens to a forwarded request. */
    private static final Pattern IRRELEVANT = Pattern.compile(
            "((proxy|fastcgi|uwsgi|scgi|grpc|memcached)_(pass|(read_|connect_|send_)?timeout"
                    + "|next_upstream(_tries)?|\\w*headers?\\w*|param|index|split_path_info|redirect|cookie_\\w+|http_version|ssl\\w*|\\w*buffers?(_size)?|buffering"
                    + "|\\w*temp_\\w+|cache(_(?!use_stale)\\w+)?|no_cache|protocol|bind|socket_keepalive|intercept_errors)"
                    + "|user|pid|daemon|env|load_module|include|worker_\\w+|error_log|access_log|log_\\w+|open_\\w+|listen|server_\\w+|root|alias|index|charset\\w*"
                    + "|(ssl|gzip|brotli|client|keepalive|http2|http3|quic|resolver|lingering|sub_filter|auth_basic|tcp|sendfile|real_ip|types|variables|map|geoip)\\w*"
                    + "|\\w+_temp_path|default_type|(add|more_set|more_clear)_\\w+|expires|etag|allow|deny|satisfy|set|set_real_ip_from|rewrite|return|break|try_files|internal"
                    + "|send_timeout|reset_timedout_connection|large_client_header_buffers|underscores_in_headers|ignore_invalid_headers|merge_slashes"
                    + "|\\w+_in_redirect|absolute_redirect|chunked_transfer_encoding|limit_(req|conn)_\\w+|pcre_jit|master_process|error_page(?!.* 5\\d\\d.* [=@]))( .*)?");

    /** Adds what these directives say about an upstream, which hashes an expression unless that is empty. */
    void applyTo(NodeGroup group, String expression) {
        Pattern target = Pattern.compile("(?i)(\\w+://)?" + Pattern.quote(group.name()) + "([/$].*)?");
        List<NginxTree> passes = root.descendants()
                .filter(each ->
                        each.isPass() && target.matcher(each.line.word(1)).matches())
                .toList();
        List<NginxTree> servers =
                passes.stream().flatMap(pass -> pass.server().stream()).toList();
        NginxLocations locations = new NginxLocations(root, passes);
        root.descendants()
                .filter(each ->
                        passes.isEmpty() || each.server().map(servers::contains).orElse(true))
                .filter(each -> passes.isEmpty() || !locations.staysOutside(each.line))
                .forEach(each -> inspect(each, group, expression));
        if (!passes.isEmpty()) {
            group.router = locations;
            group.unlogged = locations.unlogged().orElse(null);
        } else if (root.descendants().anyMatch(each -> each.name.equals("location"))) {
            group.router = (url, status) -> NodeGroup.Reach.MAYBE;
        }
        if (passes.isEmpty()) {
            group.assumptions.add(
                    "no location in the file uses this upstream, so nginx's defaults apply, without rewrites");
        }
        List<Map<String, String>> settings = passes.stream()
                .map(pass -> options(pass, group.rules))
                .distinct()
                .toList();
        ProxyRules rules = group.rules;
        // A log does not show which requests shared a connection.
        passes.stream()
                .filter(NginxRoutes::isStream)
                .forEach(pass -> rules.omit(pass.line, pass.name + " in a stream"));
        settings.stream().findFirst().ifPresent(first -> {
            rules.options.putAll(first);
            rules.options.remove("non-idempotent");
            rules.maxRetries = first.containsKey("retries") ? Integer.parseInt(first.get("retries")) : rules.maxRetries;
            rules.options.put("retries", String.valueOf(rules.retriesAmong(rules.backends.size())));
        });
        if (!rules.hasZone && rules.backends.stream().anyMatch(each -> each.limit() < Integer.MAX_VALUE)) {
            // Each worker then has its own connection limits.
            root.inherited("worker_processes")
                    .filter(line -> !line.word(1).equals("1"))
                    .ifPresent(line -> rules.omit(line, "worker_processes"));
        }
        if (settings.size() > 1) {
            rules.omitted.add("the differences between the timeouts or retries of the locations that use the upstream");
            group.assumptions.add("the timeout and retries of line "
                    + passes.get(0).line.number() + " apply to all requests, although other locations differ");
        }
    }

    private void inspect(NginxTree directive, NodeGroup group, String expression) {
        String text = directive.line.text();
        boolean mayHideRewrite = directive.name.equals("include")
                && directive.server().isPresent()
                && NginxLocations.isDetour(directive);
        boolean changes = (USES_PATH.matcher(expression).find()
                        && (mayHideRewrite || CHANGES_PATH.matcher(text).matches()))
                || (USES_QUERY.matcher(expression).find()
                        && (mayHideRewrite || CHANGES_QUERY.matcher(text).matches()));
        if (changes && !REDIRECT.matcher(text).matches()) {
            group.changesKey(directive.line, directive.name);
        } else if (text.matches("include (?!.*(mime\\.types|_params|modules)).*")) {
            boolean isUnread = !isDumped(directive.line.word(1), group.source);
            if (directive.server().isPresent()) {
                group.rules.omit(directive.line, "include");
            } else if (isUnread && isInherited(directive)) {
                group.rules.omitted.add(
                        "the file that line " + directive.line.number() + " includes, which nginx -T would add");
            }
            if (isUnread || directive.server().isPresent()) {
                group.assumptions.add("included files, which are not read, do not affect this upstream");
            }
        }
    }

    /** Returns whether a text is the output of {@code nginx -T} with an included file. A wildcard may match no file. */
    private static boolean isDumped(String file, String text) {
        return DUMPED.matcher(text)
                .results()
                .anyMatch(dumped -> file.matches(".*[*?\\[].*") || ("/" + dumped.group(1)).endsWith("/" + file));
    }

    /** Returns whether server blocks inherit a directive. A file without an http or stream block is itself a part of such a block. */
    private boolean isInherited(NginxTree directive) {
        List<NginxTree> blocks = root.children.stream()
                .filter(block -> block.name.matches("http|stream"))
                .toList();
        return (blocks.isEmpty() ? List.of(root) : blocks)
                .stream().anyMatch(block -> block.children.contains(directive));
    }

    private static Map<String, String> options(NginxTree pass, ProxyRules rules) {
        pass.outwards()
                .flatMap(block -> block.children.stream())
                .filter(each ->
                        !each.isBlock() && !IRRELEVANT.matcher(each.line.text()).matches())
                .forEach(each -> rules.omit(each.line, each.name));
        Map<String, String> options = new LinkedHashMap<>();
        inherited(pass, "read_timeout")
                .or(() -> inherited(pass, "timeout"))
                .flatMap(line -> rules.time(line, line.word(1), "s"))
                .ifPresent(time -> options.put("timeout", time));
        options.putIfAbsent("timeout", "1m");
        options.put(
                "connect-timeout",
                inherited(pass, "connect_timeout")
                        .flatMap(line -> rules.time(line, line.word(1), "s"))
                        .orElse("1m"));
        List<String> conditions = inherited(pass, "next_upstream")
                .map(Line::words)
                .orElse(isStream(pass) ? List.of("on") : List.of("error", "timeout"));
        if (conditions.contains("non_idempotent")) {
            rules.sendsOnce = method -> false;
            options.put("non-idempotent", "0");
        }
        String failures = conditions.contains("off") ? "" : ProxyRules.failures(conditions, RETRY_CONDITIONS);
        if (!failures.matches("any|")) {
            options.put("retry-on", failures);
        }
        int tries = failures.isEmpty()
                ? 1
                : inherited(pass, "next_upstream_tries")
                        .flatMap(line -> rules.count(line, line.word(1)))
                        .map(Integer::parseInt)
                        .orElse(0);
        if (tries > 0) {
            options.put("retries", String.valueOf(tries - 1));
        }
        return options;
    }

    /** Returns whether a directive passes TCP connections. In an included file, this shows only in that it is outside of a location. */
    private static boolean isStream(NginxTree pass) {
        return pass.server().filter(server -> server.children.contains(pass)).isPresent()
                && !pass.line.word(1).contains("://");
    }

    /** Finds the setting of the module that a directive such as {@code proxy_pass} belongs to. */
    private static Optional<Line> inherited(NginxTree pass, String setting) {
        return pass.inherited(pass.name.replace("pass", setting));
    }
}
