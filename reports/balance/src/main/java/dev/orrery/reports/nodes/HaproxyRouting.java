package dev.orrery.reports.nodes;

import java.util.List;
import java.util.regex.Pattern;

/** A search for the settings with which HAProxy does not balance each request within one backend, as a replay of the log does. */
final class HaproxyRouting {
    /** The sample fetches that depend on the health or the load of servers. */
    private static final Pattern POOL_STATE = Pattern.compile(
            "(?<![\\w/.-])(nbsrv|connslots|(avg_)?queue|be_conn(_free)?|be_sess_rate|srv_(is_up|conn(_free)?|queue|sess_rate))(?![\\w/.-])");

    private HaproxyRouting() {}

    /**
     * Records these settings as omitted.
     *
     * @param route the lines of the backend and of the frontends that can select it
     */
    static void omitFrom(ProxyRules rules, List<Line> backend, List<Line> route) {
        omitTcpMode(rules, backend, route);
        List<String> acls = route.stream()
                .filter(line -> line.word(0).equals("acl") && readsPoolState(line))
                .map(line -> line.word(1))
                .toList();
        for (Line line : route) {
            boolean usesAcl = line.words().stream().skip(2).anyMatch(word -> acls.contains(word.replace("!", "")));
            if (line.word(0).matches("use_backend|redirect|(http|tcp)-request") && (usesAcl || readsPoolState(line))) {
                rules.omit(line, line.word(0));
            }
        }
    }

    /** A log does not show which requests shared a connection, so it cannot be replayed through a backend that balances connections. */
    private static void omitTcpMode(ProxyRules rules, List<Line> backend, List<Line> route) {
        List<Line> modes = named("mode", backend);
        if (!modes.isEmpty() && modes.getLast().word(1).equals("tcp")) {
            rules.omit(modes.getLast(), "mode tcp");
        }
        // Without a bind line, the file is an excerpt, and its mode is probably set elsewhere.
        if (named("mode", route).isEmpty() && !named("bind", route).isEmpty()) {
            rules.omitted.add("'mode tcp', which applies unless you write 'mode http'");
        }
    }

    /** Skips the directive and the name after it, because a backend or an ACL may be called "queue". */
    private static boolean readsPoolState(Line line) {
        return line.words().stream().skip(2).anyMatch(POOL_STATE.asPredicate());
    }

    private static List<Line> named(String directive, List<Line> lines) {
        return lines.stream().filter(line -> line.word(0).equals(directive)).toList();
    }
}
