package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Haproxy;
import dev.orrery.algorithms.hashing.IpAddress;
import dev.orrery.algorithms.hashing.Server;
import dev.orrery.reports.nodes.BalancerSettings.HashKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the backends of an HAProxy configuration, or the lines of one backend without its heading. */
final class HaproxyConfig {
    private static final Pattern FORMAT =
            Pattern.compile("(server|server-template)\\s+\\S+\\s+\\S.*|(backend|frontend|listen)\\s+[^\\d\\s]\\S*");

    /** A server directive, which may follow a template's tag. */
    private static final Pattern SERVER = Pattern.compile("(^|[}>]\\s*)server(-template)?\\s");

    private static final Pattern SECTION = Pattern.compile(
            "global|defaults|frontend|backend|listen|peers|resolvers|ring"
                    + "|userlist|mailers|cache|program|http-errors|log-forward|fcgi-app|crt-store|traces|acme|log-profile");

    /** Directives that send some requests to a server other than the hashed one. */
    private static final Pattern OVERRIDING = Pattern.compile("(hash-preserve-affinity(?!\\s+always)|cookie|use-server"
            + "|stick(?=\\s+(on|match))|persist|load-server-state-from-file(?!\\s+none))\\s.*");

    /** Directives that keep some requests out of the log. */
    private static final Pattern UNLOGGED = Pattern.compile(".* set-log-level silent.*|option dontlog-normal");

    /** Server options whose value can be any word. */
    private static final Pattern WITH_TEXT =
            Pattern.compile("cookie|track|resolve\\S+|redir|verify(host)?|guid|init-addr|addr|source|crt|ca-file"
                    + "|(check-)?(sni|alpn|proto)|cipher\\w+|observe|on-\\S+");

    private final NodeGroup group;
    private final HaproxyRules rules;
    private final List<String> serverDefaults = new ArrayList<>();
    private final Set<Integer> ids = new TreeSet<>();
    private @Nullable Line balance;
    private @Nullable Line hashType;
    private boolean keyedById = true;
    private @Nullable Line balanceFactor;
    private int disabled;

    private HaproxyConfig(String name) {
        group = new NodeGroup(Algorithm.HAPROXY, name.isEmpty() ? "HAProxy server lines" : "HAProxy backend", name);
        rules = new HaproxyRules(group.rules);
    }

    static boolean matches(List<Line> lines) {
        return lines.stream().anyMatch(line -> FORMAT.matcher(line.text()).matches());
    }

    static List<NodeGroup> read(List<Line> lines) {
        List<NodeGroup> groups = new ArrayList<>();
        List<List<Line>> proxies = new ArrayList<>();
        // The empty name stands for the most recent defaults section.
        Map<String, List<Line>> defaults = new TreeMap<>();
        for (int start = 0, end; start < lines.size(); start = end) {
            end = start + 1;
            while (end < lines.size() && !isHeading(lines.get(end))) {
                end++;
            }
            Line heading = lines.get(start);
            String kind = isHeading(heading) ? heading.word(0) : "";
            int from = heading.words().indexOf("from");
            List<Line> section = new ArrayList<>();
            if (from > 0 || !kind.equals("defaults")) {
                section.addAll(defaults.getOrDefault(from > 0 ? heading.word(from + 1) : "", List.of()));
            }
            section.addAll(lines.subList(start, end));
            if (kind.equals("defaults")) {
                defaults.put("", section);
                defaults.put(heading.word(1), section);
            } else if (kind.matches("backend|listen|")) {
                NodeGroup group = new HaproxyConfig(kind.isEmpty() ? "" : heading.word(1)).backend(heading, section);
                group.context = () -> {
                    List<Line> route = route(proxies, group.name(), section);
                    HaproxyRules.findRewrites(route, group);
                    HaproxyRouting.omitFrom(group.rules, section, route);
                    proxies.forEach(group.captures::add);
                    route.stream()
                            .filter(line -> line.word(0).matches("maxconn|rate-limit"))
                            .forEach(group.rules::limit);
                    group.unlogged = route.stream()
                            .filter(line -> UNLOGGED.matcher(String.join(" ", line.words()))
                                    .matches())
                            .findFirst()
                            .orElse(null);
                };
                groups.add(group);
            }
            if (kind.matches("frontend|listen")) {
                proxies.add(section);
            }
        }
        groups.removeIf(NodeGroup::isEmpty);
        return groups;
    }

    /** Returns the lines of a backend and of the frontends that can select it, by name or by an expression. */
    private static List<Line> route(List<List<Line>> frontends, String name, List<Line> backend) {
        Predicate<Line> selects = line -> line.word(0).matches("(use|default)_backend")
                && (line.word(1).equals(name) || line.word(1).contains("%["));
        return Stream.concat(frontends.stream().filter(lines -> lines.stream().anyMatch(selects)), Stream.of(backend))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    private static boolean isHeading(Line line) {
        return SECTION.matcher(line.word(0)).matches();
    }

    private NodeGroup backend(Line heading, List<Line> lines) {
        // A variable elsewhere, such as a password or the tags of a section without servers, cannot change the
        // placement.
        if (lines.stream().anyMatch(line -> SERVER.matcher(line.text()).find())) {
            group.error = lines.stream()
                    .filter(line -> line.startsWithTemplate()
                            || (line.hasTemplate() && line.word(0).matches("balance|hash-\\S+|default-server")))
                    .findFirst()
                    .map(Line::unfilled)
                    .orElse(null);
        }
        // In HAProxy, a comment can also start in the middle of a word.
        lines.forEach(line ->
                group.read(() -> directive(new Line(line.number(), line.text().replaceFirst("#.*", "")))));
        if (!group.isEmpty()) {
            group.read(this::settings);
            group.read(() -> group.requireServer(heading));
        }
        rules.finish(balance, group);
        if (balanceFactor != null && !balanceFactor.word(1).equals("0") && group.settings != null) {
            String setting = "'hash-balance-factor' on line " + balanceFactor.number();
            if (group.settings.method().equals(BalancerSettings.CONSISTENT)) {
                group.caveats.add(new Caveat(
                        setting + " is not modelled in the placement of keys; only balance --simulate shows its effect",
                        true));
            } else {
                group.ineffective.add(setting + " has no effect without 'hash-type consistent'");
            }
        }
        group.ignored(disabled, "disabled server");
        return group;
    }

    private void directive(Line line) {
        List<String> words = line.words();
        rules.directive(line);
        switch (words.get(0)) {
            case "hash-balance-factor" -> balanceFactor = line;
            case "balance" -> balance = line;
            case "hash-type" -> hashType = line;
            case "default-server" -> serverDefaults.addAll(words.subList(1, words.size()));
            case "server" -> server(line, line.word(1), 3);
            case "server-template" -> template(line);
            case ".if", ".elif", ".else" ->
                throw line.error("conditional blocks are not evaluated: keep only the lines that apply");
            default -> {
                if (OVERRIDING.matcher(line.text()).matches()) {
                    group.warn("'" + words.get(0) + "' on line " + line.number()
                            + " is not modelled; it can send requests to different servers than shown here");
                }
            }
        }
    }

    private void template(Line line) {
        String range = line.word(2);
        int dash = range.indexOf('-');
        int first = dash < 0 ? 1 : line.integer("the first number", range.substring(0, dash), 0, 1_000_000);
        int last = line.integer("the last number", range.substring(dash + 1), first, 1_000_000);
        for (int number = first; number <= last; number++) {
            server(line, line.word(1) + number, 4);
        }
        group.warn("all servers of the template on line " + line.number()
                + " are assumed to be up; HAProxy uses only the servers that have an address");
    }

    private void server(Line line, String name, int firstOption) {
        List<String> words = line.words();
        if (words.size() < firstOption) {
            throw line.error("this server has no address: write 'server NAME ADDRESS'");
        }
        List<String> options = new ArrayList<>(serverDefaults);
        options.addAll(words.subList(firstOption, words.size()));
        options.add("");
        int weight = 1;
        int id = 0;
        Map<String, String> values = new TreeMap<>();
        for (int i = 0; i < options.size() - 1; i++) {
            String option = options.get(i);
            values.put(option, options.get(i + 1));
            switch (option) {
                case "weight" -> weight = line.integer("the weight", options.get(++i), 0, 256);
                case "id" -> id = line.integer("the server ID", options.get(++i), 1, Integer.MAX_VALUE);
                case "no-backup", "no-check" -> values.remove(option.substring("no-".length()));
                case "enabled" -> values.remove("disabled");
                case "hash-key" -> keyedById &= options.get(++i).equals("id");
                default -> {
                    if (option.startsWith("weight")) {
                        throw line.error("write the weight as 'weight N', not '" + option + "'");
                    }
                    rules.serverOption(line, option);
                    i += WITH_TEXT.matcher(option).matches() ? 1 : 0;
                }
            }
        }
        if (id != 0 && !ids.add(id)) {
            throw line.error("two servers have the ID " + id);
        }
        boolean enabled = !values.containsKey("disabled") && weight > 0;
        disabled += enabled ? 0 : 1;
        Server server = new Server(name, weight, enabled && !values.containsKey("backup"), id, true);
        group.add(line, server);
        rules.server(line, server, values);
        group.addresses.put(name, words.get(firstOption - 1));
    }

    private void settings() {
        if (balance == null && !group.name().isEmpty()) {
            group.unhashed = "no balance directive, so HAProxy does not hash unless a defaults section sets one";
        }
        HashKey key = balance == null ? HashKey.UNKNOWN : key(balance);
        if (key == null || (balance == null && hashType == null)) {
            return;
        }
        String method = hashType == null ? "map-based" : hashType.word(1);
        group.settings = BalancerSettings.of(Algorithm.HAPROXY, method, key);
        if (hashType != null) {
            String hash = hashType.word(2) + (hashType.word(3).isEmpty() ? "" : "+" + hashType.word(3));
            if (!BalancerSettings.methods(Algorithm.HAPROXY).contains(method)
                    || !(hash.isEmpty()
                            || BalancerSettings.hashes(Algorithm.HAPROXY).contains(hash))) {
                throw hashType.error(
                        "this hash-type is not supported: use consistent or map-based, then optionally sdbm, djb2, wt6 or crc32,"
                                + " then optionally avalanche");
            }
            group.settings = group.settings.override(null, hash.isEmpty() ? null : hash, null);
        }
        if (!keyedById && method.equals(BalancerSettings.CONSISTENT)) {
            group.unmodelled = "a hash-key other than id, which Orrery does not model";
        }
    }

    /** Returns the key that a balance directive hashes, or null if it does not hash. */
    private @Nullable HashKey key(Line line) {
        String algorithm = line.word(1);
        List<String> words = line.words();
        if (algorithm.equals("uri")) {
            boolean whole = words.contains("whole");
            int length = limit(line, "len");
            int depth = limit(line, "depth");
            return words.contains("path-only")
                    ? new HashKey("url", uri -> Haproxy.uriPart(Uris.withoutOrigin(uri), whole, length, depth), false)
                    : new HashKey("target", uri -> Haproxy.uriPart(uri, whole, length, depth), false);
        }
        if (algorithm.equals("source")) {
            return new HashKey("client", IpAddress::bytes, true);
        }
        if (algorithm.equals("hash")) {
            return switch (line.word(2)) {
                case "url" -> HashKey.of("target");
                case "pathq" -> new HashKey("url", Uris::withoutOrigin, false);
                case "path" -> new HashKey("url", uri -> Haproxy.uriPart(Uris.withoutOrigin(uri), false, 0, 0), false);
                case "src" -> HashKey.BINARY_ADDRESS;
                default -> HashKey.of("hash " + line.word(2));
            };
        }
        if (algorithm.matches("url_param|hdr\\(.*|rdp-cookie.*")) {
            return HashKey.of(String.join(" ", words.subList(1, words.size())));
        }
        group.otherPolicy = "balance " + (algorithm.isEmpty() ? "roundrobin" : algorithm);
        return null;
    }

    private static int limit(Line line, String name) {
        int index = line.words().indexOf(name);
        return index < 0 ? 0 : line.integer(name, line.word(index + 1), 1, Integer.MAX_VALUE);
    }
}
