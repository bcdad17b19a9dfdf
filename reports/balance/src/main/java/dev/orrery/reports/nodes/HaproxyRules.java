package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A reader of the policy, timeouts, retries, health checks and rewrites of an HAProxy backend. */
record HaproxyRules(ProxyRules rules) {
    private static final String INTERVAL = "redispatch-interval";
    private static final Map<String, String> POLICIES = Map.of(
            "", "round-robin",
            "roundrobin", "round-robin",
            "static-rr", "round-robin",
            "leastconn", "least-connections",
            "random", "two-choices",
            "random(2)", "two-choices",
            "random(1)", "random");

    /** The simulated error response has the status 503. */
    private static final Map<String, String> RETRY_CONDITIONS = Map.of(
            "conn-failure", "connection-refused connect-timeout",
            "empty-response", "connection-reset",
            "response-timeout", "response-timeout",
            "503", "error-response",
            "all-retryable-errors",
                    "connection-refused connect-timeout connection-reset response-timeout error-response");

    /** The directives that are read elsewhere, or that cannot change what happens to a forwarded request. */
    private static final Pattern IRRELEVANT = Pattern.compile(
            "(defaults|backend|listen|balance|hash-type|(default-)?server(-template)?"
                    + "|bind|mode|log(-\\S+)?|error-log-format|description|id|guid|acl|stats|capture|declare|errorfiles?|errorloc\\d*|http-error|monitor(-uri)?"
                    + "|unique-id-\\S+|compression|source|email-alert|(use|default)_backend|redirect|stick(-table)?|cookie|use-server|http-check (?!expect (?!status 2))\\S+|tcp-check|http-reuse|http-send-name-header"
                    + "|http-(after-)?response|tcp-request (inspect-delay|\\w+ (accept|reject|track-sc\\d|set-var\\S*))"
                    + "|http-request (\\w+-(header|value|path|pathq|query|uri|method|src|var|log-level)\\S*|allow|deny|auth|redirect|return|reject|capture|track-sc\\d|use-service|cache-use)"
                    + "|timeout (client|client-fin|server-fin|http-request|http-keep-alive|tunnel|tarpit|server 0)|clitimeout|maxconn"
                    + "|(no )?option (httplog|tcplog|dontlog\\S+|log\\S+|forwardfor|forwarded|originalto|http-server-close|http-keep-alive|httpclose|forceclose"
                    + "|http-pretend-keepalive|\\w*tcpka|tcp-smart-\\w+|splice-\\w+|contstats|socket-stats|tcp-check))( .*)?|");

    /** The options of a server that are modelled or irrelevant. */
    private static final Pattern KNOWN_OPTION =
            Pattern.compile("(no-)?(check|backup|ssl|check-ssl|send-proxy\\S*|check-send-proxy|tls\\S+|sslv3)|disabled"
                    + "|inter|fall|rise|maxconn|slowstart|addr|port|cookie|resolve\\S+|init-addr|verify(host)?|ca-file|crt|(check-)?(sni|alpn|proto)|source|guid"
                    + "|ssl-m\\w+-ver|cipher\\w+|pool-\\S+");

    /** Starts with HAProxy's defaults. It has no default timeout, and an hour stands for that. */
    HaproxyRules {
        rules.options.put("rules", "haproxy");
        rules.sendsOnce = method -> false;
        rules.options.put("timeout", "1h");
        rules.options.put("retries", "3");
        rules.options.put("retry-on", "refused");
        rules.options.put("redispatch", "false");
        rules.options.put("check", "tcp");
    }

    void directive(Line line) {
        String text = String.join(" ", line.words());
        String last = text.substring(text.lastIndexOf(' ') + 1);
        if (text.matches("(timeout server|srvtimeout) (?!0$).*")) {
            rules.time(line, last, "ms").ifPresent(time -> rules.options.put("timeout", time));
        } else if (text.matches("(timeout connect|contimeout) .*")) {
            rules.time(line, last, "ms").ifPresent(time -> rules.options.put("connect-timeout", time));
        } else if (text.matches("timeout (check|queue) .*")) {
            rules.time(line, last, "ms").ifPresent(time -> rules.options.put(line.word(1) + "-timeout", time));
        } else if (text.startsWith("retries ")) {
            rules.count(line, last).ifPresent(count -> rules.options.put("retries", count));
        } else if (text.startsWith("hash-balance-factor ")) {
            rules.count(line, last).ifPresent(factor -> rules.options.put("balance-factor", factor));
        } else if (text.matches("(no )?(option )?redispatch( .*)?")) {
            rules.options.put("redispatch", String.valueOf(!text.startsWith("no") && !last.equals("0")));
            rules.options.remove(INTERVAL);
            if (last.matches("-?[1-9]\\d{0,5}")) {
                rules.options.put(INTERVAL, last);
            } else if (!last.matches("redispatch|0")) {
                rules.omit(line, "redispatch " + last);
            }
        } else if (text.startsWith("retry-on ")) {
            rules.options.put("retry-on", ProxyRules.failures(line.words(), RETRY_CONDITIONS));
        } else if (text.equals("http-request disable-l7-retry")) {
            rules.sendsOnce = method -> true;
        } else if (text.matches("http-request disable-l7-retry if METH_(POST|PUT|DELETE)")) {
            rules.sendsOnce = rules.sendsOnce.or(last.substring("METH_".length())::equals);
        } else if (text.matches("option (\\S+chk|(?!tcp)\\w+-check)( .*)?|tcp-check expect .*")) {
            rules.options.put("check", "http");
            if (!line.word(1).equals("httpchk")) {
                rules.omit(line, line.word(0) + " " + line.word(1));
            }
        } else if (!IRRELEVANT.matcher(text.strip()).matches()) {
            rules.omit(
                    line,
                    line.word(0).matches("option|timeout|\\w+-request")
                            ? line.word(0) + " " + line.word(1)
                            : line.word(0));
        }
    }

    /** Records an option of a server that the simulation does not model. */
    void serverOption(Line line, String option) {
        if (option.matches("[a-z][-a-z\\d]*") && !KNOWN_OPTION.matcher(option).matches()) {
            rules.omit(line, option);
        }
    }

    /** Adds a server, given the value of each of its options. A switch such as {@code check} is present if it is on. */
    void server(Line line, Server server, Map<String, String> options) {
        boolean checked = options.containsKey("check") || options.containsKey("track");
        List<String> flags = new ArrayList<>();
        if (options.containsKey("backup")) {
            flags.add("backup");
        }
        if (options.containsKey("disabled") || server.weight() == 0) {
            flags.add("down");
        }
        if (checked) {
            check(line, "inter", "2s", options);
            check(line, "fall", "3", options);
            check(line, "rise", "2", options);
        } else {
            flags.add("unchecked");
        }
        if (options.containsKey("maxconn")) {
            rules.count(line, options.get("maxconn")).ifPresent(count -> flags.add("max-conns=" + count));
        }
        if (options.containsKey("slowstart")) {
            rules.time(line, options.get("slowstart"), "ms").ifPresent(time -> flags.add("slow-start=" + time));
        }
        rules.backends.add(new ProxyRules.Backend(server, flags));
    }

    /** Keeps the first server's value, because the simulation checks all servers alike. */
    private void check(Line line, String option, String usual, Map<String, String> options) {
        String given = options.getOrDefault(option, usual);
        String value =
                (option.equals("inter") ? rules.time(line, given, "ms") : rules.count(line, given)).orElse(usual);
        String first = rules.options.putIfAbsent("check-" + option.replace("inter", "interval"), value);
        if (first != null && !first.equals(value)) {
            rules.omit(line, option + " " + value);
        }
    }

    /** Sets the policy for the algorithm of the balance directive, and removes the settings that have no effect. */
    void finish(@Nullable Line balance, NodeGroup group) {
        String algorithm = balance == null ? "" : balance.word(1);
        if (balance != null && algorithm.equals("static-rr")) {
            rules.backends.replaceAll(backend -> withFixedWeight(backend, balance));
        }
        BalancerSettings hashing = group.unhashed == null ? group.settings : null;
        if (group.otherBalancing() == null) {
            rules.options.put("policy", "hash");
        } else if (POLICIES.containsKey(algorithm)) {
            rules.options.put("policy", POLICIES.get(algorithm));
        }
        if (algorithm.isEmpty()) {
            group.assumptions.add(
                    "without 'balance', HAProxy uses roundrobin before version 3.3, as assumed here, and random since");
        }
        rules.options.remove("balance-factor", "0");
        if (hashing == null || !hashing.method().equals(BalancerSettings.CONSISTENT)) {
            rules.options.remove("balance-factor");
        }
        if (rules.options.remove("retry-on", "")) {
            rules.options.put("retries", "0");
        }
        resolveRedispatchInterval();
        if (!rules.options.containsKey("check-interval")) {
            rules.options.remove("check");

            rules.options.remove("check-timeout");
        }
    }

    /** Converts a negative interval, which counts back from the last retry. The simulation's default is the last retry. */
    private void resolveRedispatchInterval() {
        int retries = Integer.parseInt(rules.options.getOrDefault("retries", "0"));
        int given = Integer.parseInt(Objects.requireNonNullElse(rules.options.remove(INTERVAL), "-1"));
        int interval = Math.abs(given < 0 ? retries + 1 + given : given);
        if (interval != retries && interval > 0) {
            rules.options.put(INTERVAL, String.valueOf(interval));
        }
    }

    /** Removes a slow start, which cannot change the weights of static-rr. It still raises a connection limit gradually. */
    private ProxyRules.Backend withFixedWeight(ProxyRules.Backend backend, Line balance) {
        List<String> flags = new ArrayList<>(backend.flags());
        if (flags.removeIf(flag -> flag.startsWith("slow-start=")) && backend.limit() < Integer.MAX_VALUE) {
            rules.omit(balance, "static-rr with slowstart and maxconn");
        }
        return new ProxyRules.Backend(backend.server(), flags);
    }

    /** Warns about the rules that change what a backend hashes. */
    static void findRewrites(List<Line> lines, NodeGroup group) {
        String field = group.settings == null ? null : group.settings.key().field();
        if (field == null) {
            return;
        }
        String header = "(set|add|del|replace)-(header|value)";
        String url = "(set|replace|normalize)-(uri|pathq|query)";
        String actions = switch (field.replaceFirst("[ (].*", "")) {
            case "client" -> "set-src";
            case "url", "target" -> url + "|(set|replace)-path";
            case "url_param" -> url;
            case "hdr" -> header + "(?= (?i)" + Pattern.quote(field.replaceAll(".*\\(|\\).*", "")) + "( |$))";
            default -> "(set|add|del|replace|normalize)-\\S+";
        };
        String always = field.equals("client") ? "" : "|lua\\.\\S+|reqi?rep";
        Pattern rule = Pattern.compile("(?:http-request |tcp-request \\w+ )?(" + actions + always + ")( .*)?");
        for (Line line : lines) {
            Matcher matcher = rule.matcher(String.join(" ", line.words()));
            if (matcher.matches()) {
                group.changesKey(line, matcher.group(1));
            }
        }
    }
}
