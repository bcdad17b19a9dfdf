package dev.orrery.reports.nodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The directives outside the upstream blocks of an nginx configuration: locations, rewrites, timeouts and retries. */
final class NginxRoutes {
    private static final Pattern PASS = Pattern.compile("(proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass");
    private static final Pattern USES_PATH = Pattern.compile("\\$\\{?(document_)?uri\\b");
    private static final Pattern USES_QUERY = Pattern.compile("\\$\\{?(arg_|args|is_args|query_string)");
    private static final Pattern REDIRECT =
            Pattern.compile("rewrite (.* (redirect|permanent)|\\S+ \"?(https?:|\\$scheme).*)");
    private static final Pattern CHANGES_PATH =
            Pattern.compile("rewrite\\w*( .*)?|try_files .* [/$]\\S*|merge_slashes off");
    private static final Pattern CHANGES_QUERY =
            Pattern.compile("rewrite \\S+ \\S*\\?.*|rewrite_by_lua.*|try_files .* [/$]\\S*|set \\$arg(s|_\\w+) .*");

    private static final int TOP = -1;

    /** A directive or the heading of a block, with the index of the enclosing block's heading. */
    private record Directive(String name, Line line, int block) {}

    private final List<Directive> directives = new ArrayList<>();

    NginxRoutes(List<Line> tokens) {
        int block = TOP;
        int start = 0;
        for (int end = 0; end < tokens.size(); end++) {
            String token = tokens.get(end).text();
            if (token.equals("}")) {
                block = block == TOP ? TOP : directives.get(block).block();
                start = end + 1;
            } else if (token.equals(";") || token.equals("{")) {
                String text =
                        tokens.subList(start, end).stream().map(Line::text).collect(Collectors.joining(" "));
                directives.add(new Directive(
                        tokens.get(start).text(), new Line(tokens.get(start).number(), text), block));
                block = token.equals("{") ? directives.size() - 1 : block;
                start = end + 1;
            }
        }
    }

    /** Adds what these directives say about an upstream, which hashes an expression unless that is empty. */
    void applyTo(NodeGroup group, String expression) {
        Pattern target = Pattern.compile("(?i)(\\w+://)?" + Pattern.quote(group.name()) + "([/$].*)?");
        List<Directive> all = directives.stream()
                .filter(each -> PASS.matcher(each.name()).matches())
                .toList();
        List<Directive> passes = all.stream()
                .filter(pass -> target.matcher(pass.line().word(1)).matches())
                .toList();
        Set<Integer> servers = passes.stream().map(this::serverOf).collect(Collectors.toSet());
        group.sharesLog = passes.size() < all.size();
        for (Directive directive : directives) {
            if (passes.isEmpty() || serverOf(directive) == TOP || servers.contains(serverOf(directive))) {
                inspect(directive, group, expression);
            }
        }
        if (passes.isEmpty()) {
            group.assumptions.add(
                    "no location in the file uses this upstream, so nginx's defaults apply, without rewrites");
        }
        List<Map<String, String>> settings = passes.stream()
                .map(pass -> options(pass, group.rules))
                .distinct()
                .toList();
        settings.stream().findFirst().ifPresent(group.rules.options::putAll);
        if (settings.size() > 1) {
            group.assumptions.add("the timeout and retries of line "
                    + passes.get(0).line().number() + " apply to all requests, although other locations differ");
        }
    }

    private static void inspect(Directive directive, NodeGroup group, String expression) {
        String text = directive.line().text();
        boolean changes = (USES_PATH.matcher(expression).find()
                        && CHANGES_PATH.matcher(text).matches())
                || (USES_QUERY.matcher(expression).find()
                        && CHANGES_QUERY.matcher(text).matches());
        if (changes && !REDIRECT.matcher(text).matches()) {
            group.changesKey(directive.line(), directive.name());
        }
        group.sharesLog |= text.matches("(root|alias|return|try_files|\\w*(proxy|cgi|uwsgi)_cache) (?!off$).*");
        if (text.matches("include (?!.*(mime\\.types|_params|modules)).*")) {
            group.assumptions.add("included files, which are not read, do not affect this upstream");
        } else if (directive.name().matches("health_check|limit_req|limit_conn|\\w+_next_upstream_timeout")) {
            group.rules.omit(directive.line(), directive.name());
        }
    }

    private Map<String, String> options(Directive pass, ProxyRules rules) {
        Map<String, String> options = new LinkedHashMap<>();
        inherited(pass, "read_timeout")
                .or(() -> inherited(pass, "timeout"))
                .flatMap(line -> rules.time(line, line.word(1), "s"))
                .ifPresent(time -> options.put("timeout", time));
        options.put(
                "connect-timeout",
                inherited(pass, "connect_timeout")
                        .flatMap(line -> rules.time(line, line.word(1), "s"))
                        .orElse("60s"));
        inherited(pass, "next_upstream_tries")
                .flatMap(line -> rules.count(line, line.word(1)))
                .map(Integer::parseInt)
                .filter(tries -> tries > 0 && tries < rules.backends.size())
                .ifPresent(tries -> options.put("retries", String.valueOf(tries - 1)));
        inherited(pass, "next_upstream").ifPresent(line -> {
            List<String> cases = line.words();
            if (cases.contains("off") || !(cases.contains("error") || cases.contains("on"))) {
                options.put("retries", "0");
                if (cases.contains("timeout")) {
                    rules.omit(line, "timeout");
                }
            } else if (!cases.contains("timeout")) {
                options.put("retry-on", "refused");
            }
        });
        return options;
    }

    /** Finds the innermost setting of the module that a directive such as {@code proxy_pass} belongs to. */
    private Optional<Line> inherited(Directive pass, String setting) {
        String name = pass.name().replace("pass", setting);
        List<Directive> candidates =
                directives.stream().filter(each -> each.name().equals(name)).toList();
        return blocksAround(pass).stream()
                .flatMap(block -> candidates.stream().filter(each -> each.block() == block))
                .findFirst()
                .map(Directive::line);
    }

    private int serverOf(Directive directive) {
        return blocksAround(directive).stream()
                .filter(block -> block == TOP || directives.get(block).name().equals("server"))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the enclosing blocks, from the innermost to the top level. */
    private List<Integer> blocksAround(Directive directive) {
        List<Integer> blocks = new ArrayList<>();
        for (int block = directive.block();
                block != TOP;
                block = directives.get(block).block()) {
            blocks.add(block);
        }
        blocks.add(TOP);
        return blocks;
    }
}
