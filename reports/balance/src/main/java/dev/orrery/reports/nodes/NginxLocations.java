package dev.orrery.reports.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.orrery.reports.input.Lines;
import dev.orrery.reports.nodes.NodeGroup.Reach;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The locations of an nginx configuration, which decide whether a logged request went to an upstream. */
final class NginxLocations implements NodeGroup.Router {
    private static final Pattern HEADING = Pattern.compile("location (=|~\\*|~|\\^~|) ?([\"']?)(.*)\\2");

    /** The directives that can send a request elsewhere, depending on more than its path. */
    private static final Pattern DETOUR = Pattern.compile(
            "(location|if|rewrite|limit_except) .*|(rewrite|content)_by_lua.*"
                    + "|try_files .* [^=/ ]\\S*|error_page .* @\\S+|\\w+_pass (\\w+://)?\\$.*|include (?!.*(mime\\.types|params|proxy|ssl)).*");

    /** The directives with which nginx rejects requests itself, with the statuses that they cause. */
    private static final Map<String, List<String>> GUARDS = new TreeMap<>(Map.of(
            "deny", List.of("403"),
            "auth_basic", List.of("401", "403"),
            "auth_request", List.of("401", "403"),
            "limit_req", List.of("429", "503", "444"),
            "limit_conn", List.of("429", "503", "444")));

    /**
     * A location block.
     *
     * @param passes whether it passes requests to any upstream
     * @param rejections the statuses that may come from nginx instead of a server
     * @param fallback the path with which {@code try_files} continues, or null
     */
    private record Location(
            String modifier,
            String path,
            Predicate<String> matches,
            Reach reach,
            boolean passes,
            List<String> rejections,
            @Nullable String fallback) {
        /** Returns what applies to a path without a location. */
        static Location other(Reach reach) {
            return new Location("", "", path -> true, reach, false, List.of(), null);
        }
    }

    /**
     * A server block.
     *
     * @param locations its locations, and lastly what applies to all other paths
     * @param status the status that it returns for every request, or null
     */
    private record Site(List<Location> locations, @Nullable String status) {}

    private final List<NginxTree> passes;
    private final List<Site> sites = new ArrayList<>();

    /** Reads the server blocks that write to the same log as one of the directives that pass requests to the upstream. */
    NginxLocations(NginxTree root, List<NginxTree> passes) {
        this.passes = passes;
        List<String> logs = passes.stream()
                .flatMap(pass -> pass.server().stream())
                .map(NginxLocations::log)
                .toList();
        List<NginxTree> servers = root.descendants()
                .flatMap(each -> each.server().stream())
                .distinct()
                .toList();
        for (NginxTree server : servers.isEmpty() ? List.of(root) : servers) {
            if (logs.isEmpty() || logs.contains(log(server))) {
                sites.add(site(server));
            }
        }
    }

    private static String log(NginxTree directive) {
        return directive.inherited("access_log").map(line -> line.word(1)).orElse("");
    }

    private Site site(NginxTree server) {
        List<Location> locations = new ArrayList<>();
        boolean hasDetour = server.children.stream().anyMatch(each -> !each.name.equals("location") && isDetour(each));
        for (NginxTree block : server.named("location")) {
            Optional<Location> location = location(block);
            location.ifPresent(locations::add);
            hasDetour |= location.isEmpty();
        }
        String status = server.named("return").stream()
                .map(each -> each.line.word(1).matches("\\d{3}") ? each.line.word(1) : "302")
                .findFirst()
                .orElse(null);
        if (server.descendants().noneMatch(passes::contains) || (status != null && !hasDetour)) {
            return new Site(List.of(Location.other(Reach.NO)), hasDetour ? null : status);
        } else if (hasDetour) {
            return new Site(List.of(Location.other(Reach.MAYBE)), null);
        }
        // A server for TCP has no locations.
        locations.add(Location.other(server.children.stream().anyMatch(passes::contains) ? Reach.YES : Reach.NO));
        return new Site(locations, null);
    }

    /** Returns nothing if the location's pattern cannot be read. */
    private Optional<Location> location(NginxTree block) {
        Matcher heading = HEADING.matcher(block.line.text());
        if (!heading.matches()) {
            return Optional.empty();
        }
        String modifier = heading.group(1);
        String path = Lines.encoded(heading.group(3).replace("\\\\", "\\"));
        try {
            Predicate<String> matches = switch (modifier) {
                case "=" -> path::equals;
                case "~" -> Pattern.compile(path).asPredicate();
                case "~*" -> Pattern.compile(path, Pattern.CASE_INSENSITIVE).asPredicate();
                default -> requested -> requested.startsWith(path);
            };
            List<String> rejections = GUARDS.keySet().stream()
                    .filter(guard -> isOn(block, guard))
                    .flatMap(guard -> Objects.requireNonNull(GUARDS.get(guard)).stream())
                    .toList();
            String fallback = block.named("try_files").stream()
                    .map(files -> files.line.word(files.line.words().size() - 1))
                    .filter(last -> last.startsWith("/"))
                    .findFirst()
                    .orElse(null);
            boolean hasPass = block.children.stream().anyMatch(NginxTree::isPass);
            return Optional.of(new Location(modifier, path, matches, reach(block), hasPass, rejections, fallback));
        } catch (PatternSyntaxException onlyInPcre) {
            return Optional.empty();
        }
    }

    private Reach reach(NginxTree location) {
        if (location.children.stream().anyMatch(NginxLocations::isDetour)) {
            return Reach.MAYBE;
        }
        Optional<NginxTree> pass =
                location.children.stream().filter(passes::contains).findFirst();
        if (pass.isEmpty() || !location.named("return").isEmpty()) {
            return Reach.NO;
        }
        return isOn(location, pass.get().name.replace("pass", "cache")) ? Reach.MAYBE : Reach.YES;
    }

    private static boolean isOn(NginxTree block, String setting) {
        return block.inherited(setting)
                .filter(line -> !line.word(1).equals("off"))
                .isPresent();
    }

    /** Returns whether a directive can send a request elsewhere, depending on more than its path. */
    static boolean isDetour(NginxTree directive) {
        return DETOUR.matcher(directive.line.text()).matches();
    }

    /** A log does not say which server block got a request, so all blocks that could have returned its status must agree. */
    @Override
    public Reach reach(String url, String status) {
        String path = new String(Uris.normalizedPath(url.getBytes(ISO_8859_1)), ISO_8859_1);
        Reach agreed = null;
        for (Site site : sites) {
            if (site.status() == null || site.status().equals(status)) {
                Reach reach;
                try {
                    reach = reach(site, path, status);
                } catch (StackOverflowError tooLong) {
                    // Java's regular expressions recurse for each repetition of a group.
                    return Reach.MAYBE;
                }
                agreed = agreed == null || agreed == reach ? reach : Reach.MAYBE;
            }
        }
        return agreed == null ? Reach.MAYBE : agreed;
    }

    private static Reach reach(Site site, String path, String status) {
        Location location = match(site, path);
        if (location.fallback() != null) {
            Location next = match(site, location.fallback().replaceFirst("(\\?|\\$is_args).*", ""));
            boolean isStatic = location.reach() == Reach.NO
                    && next.reach() == Reach.NO
                    && !location.fallback().startsWith("/$")
                    && (next.fallback() == null || next.equals(location));
            return isStatic ? Reach.NO : Reach.MAYBE;
        }
        return location.reach() == Reach.YES && location.rejections().contains(status) ? Reach.MAYBE : location.reach();
    }

    /** Returns whether a line is a {@code try_files} whose own location and fallback both avoid the upstream. */
    boolean staysOutside(Line line) {
        return line.text().matches("try_files .* /[^$? ]*")
                && passes.stream().noneMatch(pass -> pass.inherited("try_files").equals(Optional.of(line)))
                && reach(line.word(line.words().size() - 1), "") == Reach.NO;
    }

    /** Returns the first directive with which requests reach the upstream without a line in the log. */
    Optional<Line> unlogged() {
        // A location's own setting is the most likely cause, so it comes first.
        List<Line> logs = passes.stream()
                .sorted(Comparator.comparing(pass -> pass.server()
                        .filter(server -> log(server).equals(log(pass)))
                        .isPresent()))
                .flatMap(pass -> pass.inherited("access_log").stream())
                .toList();
        boolean differ = passes.stream().map(NginxLocations::log).distinct().count() > 1;
        Stream<Line> subrequests = passes.stream()
                .flatMap(pass -> pass.server().stream())
                .distinct()
                .flatMap(NginxTree::descendants)
                .filter(each -> each.name.matches("auth_request|mirror")
                        || (each.name.equals("error_page") && isOn(each, "proxy_intercept_errors")))
                .map(each -> each.line)
                .filter(line -> {
                    String target = line.word(line.words().size() - 1);
                    return target.startsWith("@") || (target.startsWith("/") && reach(target, "") != Reach.NO);
                });
        return Stream.concat(logs.stream().filter(line -> differ || line.text().contains(" if=")), subrequests)
                .findFirst();
    }

    /** Chooses as nginx does: an exact match, a longest prefix with {@code ^~}, the first regular expression, the longest prefix. */
    private static Location match(Site site, String path) {
        Location prefix = site.locations().get(site.locations().size() - 1);
        Location expression = null;
        for (Location location : site.locations()) {
            if (!location.matches().test(path)) {
                continue;
            }
            if (location.modifier().equals("=")) {
                return location;
            } else if (location.modifier().startsWith("~")) {
                expression = expression == null ? location : expression;
            } else if (location.path().length() > prefix.path().length()) {
                prefix = location;
            }
        }
        // nginx itself redirects /a to /a/ if only that is a location, and passes its requests on.
        if (!prefix.path().equals(path)
                && site.locations().stream()
                        .anyMatch(other -> other.passes()
                                && other.path().length() == path.length() + 1
                                && !other.modifier().startsWith("~")
                                && other.path().equals(path + "/"))) {
            return Location.other(Reach.NO);
        }
        return expression == null || prefix.modifier().equals("^~") ? prefix : expression;
    }
}
