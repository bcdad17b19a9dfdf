package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Server;
import dev.orrery.reports.input.NginxTokens;
import dev.orrery.reports.nodes.BalancerSettings.HashKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the upstream blocks of an nginx configuration, or the directives of one upstream without its braces. */
final class NginxConfig {
    /** The start of an upstream block. Other text, such as the messages of {@code nginx -T}, may precede it. */
    private static final Pattern UPSTREAM = Pattern.compile("(?:.* )?upstream [\"']?([^\\s\"']+)[\"']?");

    /** The start of a typical block, or a line of directives that has a server. Spaces separate the tokens. */
    private static final Pattern FORMAT =
            Pattern.compile("(^|[;{}] )((upstream \\S+|http|stream|server|events) \\{|server \\S.*;[ }]*$)");

    /** Directives that do not affect which server is chosen. */
    private static final Pattern HARMLESS = Pattern.compile("keepalive.*|zone|resolver.*|queue|ntlm|check.*|set");

    private static final Set<String> NOT_HASHING = Set.of("least_conn", "least_time", "random", "fair");

    private static final Map<String, String> POLICIES = Map.of(
            "least_conn",
            "least-connections",
            "random",
            "random",
            "random two",
            "two-choices",
            "random two least_conn",
            "two-choices");

    private final NodeGroup group;
    private boolean modelled = true;
    private int down;
    private boolean hostNames;
    private String expression = "";

    private NginxConfig(String name) {
        group = new NodeGroup(Algorithm.NGINX, name.isEmpty() ? "nginx server directives" : "nginx upstream", name);
        group.rules.options.put("policy", name.isEmpty() ? "hash" : "round-robin");
        group.rules.options.put("timeout", "60s");
    }

    static boolean matches(String text) {
        return text.lines()
                .filter(line -> line.contains("{") || line.contains(";"))
                .map(line ->
                        NginxTokens.of(line).stream().map(MatchResult::group).collect(Collectors.joining(" ")))
                .anyMatch(FORMAT.asPredicate());
    }

    static List<NodeGroup> read(String text) {
        NginxTree root = NginxTree.of(text);
        if (root.children.stream().noneMatch(NginxTree::isBlock)) {
            return List.of(new NginxConfig("").block(root));
        }
        List<NodeGroup> groups = new ArrayList<>();
        for (NginxTree block : root.descendants().filter(NginxTree::isBlock).toList()) {
            Matcher heading = UPSTREAM.matcher(block.line.text());
            if (heading.matches()) {
                NginxConfig upstream = new NginxConfig(heading.group(1));
                upstream.group.context = () -> new NginxRoutes(root).applyTo(upstream.group, upstream.expression);
                groups.add(upstream.block(block));
            }
        }
        return groups;
    }

    private NodeGroup block(NginxTree block) {
        block.children.forEach(child -> group.read(() -> directive(child)));
        group.read(() -> finish(block));
        return group;
    }

    private void finish(NginxTree block) {
        if (block.isOpen) {
            throw block.line.error("this upstream block does not end with '}'");
        }
        group.requireServer(block.line);
        group.rules.options.put("retries", String.valueOf(group.rules.backends.size() - 1));
        if (!modelled) {
            group.rules.options.remove("policy");
        }
        group.ignored(down, "down server");
        if (group.settings == null && !group.name().isEmpty()) {
            group.unhashed = "no hash directive, so nginx uses round robin";
        }
        if (hostNames && group.settings == null) {
            group.assumptions.add("each host name resolves to one address");
        }
        if (hostNames && group.settings != null && !group.settings.method().equals(BalancerSettings.CONSISTENT)) {
            group.warn(
                    "each host name is assumed to resolve to one address; nginx counts every address as a server. For exact results, list the addresses");
        }
    }

    private void directive(NginxTree directive) {
        Line line = directive.line;
        String name = directive.name;
        if (line.hasTemplate() || line.startsWithTemplate()) {
            throw line.unfilled();
        } else if (directive.isBlock()) {
            throw line.error("this upstream contains a script or a template: use a file that lists the servers");
        } else if (!directive.delimiter.equals(";")) {
            throw line.error("this directive does not end with ';'");
        }
        switch (name) {
            case "server" -> server(line);
            case "hash" -> hash(line);
            case "ip_hash" -> use("ip_hash", HashKey.of("client"));
            case "include", "state" ->
                throw line.error("the servers of this upstream are in another file: copy them into the block");
            default -> {
                if (NOT_HASHING.contains(name)) {
                    group.settings = null;
                    group.otherPolicy = name;
                    modelled &= POLICIES.containsKey(line.text());
                    group.rules.options.put("policy", POLICIES.getOrDefault(line.text(), ""));
                } else if (!HARMLESS.matcher(name).matches()) {
                    group.unmodelled = "'" + name + "', which Orrery does not model";
                    modelled = false;
                } else if (name.matches("queue|check|ntlm")) {
                    group.rules.omit(line, name);
                }
                group.rules.hasZone |= name.equals("zone");
            }
        }
    }

    private void hash(Line line) {
        Matcher hash =
                Pattern.compile("hash (\"[^\"]*\"|'[^']*'|\\S+)( consistent)?").matcher(line.text());
        if (!hash.matches()) {
            throw line.error("write 'hash KEY;' or 'hash KEY consistent;'");
        }
        expression = hash.group(1).replaceAll("^[\"']|[\"']$", "");
        String variable = expression.replaceFirst("^\\$\\{(\\w+)}$", "\\$$1");
        use(
                hash.group(2) == null ? "plain" : BalancerSettings.CONSISTENT,
                switch (variable) {
                    case "$binary_remote_addr" -> HashKey.BINARY_ADDRESS;
                    case "$request_uri" -> new HashKey("url", Uris::withoutOrigin, false);
                    case "$uri", "$document_uri" -> new HashKey("url", Uris::normalizedPath, false);
                    case "$host$request_uri" -> HashKey.of("host-url");
                    default -> HashKey.of(KeyExpression.FIELDS.getOrDefault(variable, expression));
                });
    }

    private void use(String method, HashKey key) {
        group.settings = BalancerSettings.of(Algorithm.NGINX, method, key);
        group.rules.options.put("policy", "hash");
    }

    private void server(Line line) {
        List<String> flags = line.words().stream().skip(2).toList();
        int weight = 1;
        for (String word : flags) {
            if (word.startsWith("weight=")) {
                weight = line.integer("the weight", word.substring("weight=".length()), 1, Integer.MAX_VALUE);
            } else if (word.startsWith("service=")) {
                throw line.error("these servers come from DNS SRV records: list them with their addresses");
            } else if (!word.matches("down|backup|drain|resolve|\\w+=.+")) {
                throw line.error("'" + word
                        + "' is not a parameter of an nginx server. Is a ';' missing at the end of this line?");
            }
        }
        String address = line.word(1);
        boolean up = !flags.contains("down") && !flags.contains("drain");
        boolean backup = flags.contains("backup");
        group.rules.backends.add(
                new ProxyRules.Backend(new Server(address, weight, up && !backup), failureSettings(line, flags)));
        if (backup) {
            return;
        }
        down += up ? 0 : 1;
        hostNames |= !address.matches("(?i)unix:.*|\\[.*|[\\d.:]+");
        group.add(line, new Server(address, weight, up));
        group.addresses.put(address, normalized(address));
    }

    /** Returns the same string for each spelling of an address: the default port is 80, and host names ignore case. */
    static String normalized(String address) {
        return address.matches("(?i)unix:.*")
                ? address
                : address.toLowerCase(Locale.ROOT) + (address.matches(".*:\\d+") ? "" : ":80");
    }

    private List<String> failureSettings(Line line, List<String> parameters) {
        List<String> flags = new ArrayList<>();
        for (String parameter : parameters) {
            String name = parameter.replaceFirst("=.*", "");
            String value = parameter.substring(parameter.indexOf('=') + 1);
            switch (name) {
                case "backup" -> flags.add(name);
                case "down", "drain" -> flags.add("down");
                case "max_fails" -> group.rules.count(line, value).ifPresent(count -> flags.add("max-fails=" + count));
                case "fail_timeout" ->
                    group.rules.time(line, value, "s").ifPresent(time -> flags.add("fail-timeout=" + time));
                case "max_conns" -> group.rules.count(line, value).ifPresent(count -> flags.add("max-conns=" + count));
                case "weight", "resolve" -> {}
                default -> group.rules.omit(line, name);
            }
        }
        return flags;
    }
}
