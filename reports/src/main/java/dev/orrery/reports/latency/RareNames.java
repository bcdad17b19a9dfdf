package dev.orrery.reports.latency;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The rule that joins the endpoints with many rare values at one position of their paths, such as the titles under {@code /blog/}. */
final class RareNames {
    private static final String PLACEHOLDER = "{name}";
    private static final int MIN_VALUES = 100;

    /** No application has this many routes at one position, however often each is requested. */
    private static final int MAX_ROUTES = 1_000;

    private record Endpoint(List<String> segments, long requests) {
        boolean matches(List<String> pattern) {
            return pattern.size() == segments.size()
                    && IntStream.range(0, pattern.size())
                            .allMatch(i -> List.of(PLACEHOLDER, segments.get(i)).contains(pattern.get(i)));
        }
    }

    private final Set<String> kept;
    private final Set<String> introduced = new TreeSet<>();

    /** The kept names that stand for all values at a position; null before the first join. */
    private @Nullable List<List<String>> patterns;

    /** Takes the names of the endpoints that have a threshold. */
    RareNames(Set<String> kept) {
        this.kept = kept;
    }

    /** Returns the new name of each endpoint. At most {@link RequestTable#MAX_NAMES} remain, including those that must be kept. */
    List<String> join(List<String> names, long[] requests) {
        if (patterns == null) {
            patterns = kept.stream()
                    .filter(name -> name.contains(PLACEHOLDER) && !names.contains(name))
                    .map(name -> List.of(name.split("/", -1)))
                    .toList();
        }
        List<Endpoint> endpoints = IntStream.range(0, names.size())
                .mapToObj(i -> new Endpoint(Arrays.asList(names.get(i).split("/", -1)), requests[i]))
                .toList();
        for (List<String> pattern : patterns) {
            endpoints.stream()
                    .filter(each -> each.matches(pattern))
                    .forEach(each -> Collections.copy(each.segments, pattern));
        }
        joinFrom(0, endpoints);
        List<String> joined = new ArrayList<>();
        Map<String, Long> totals = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            joined.add(kept.contains(names.get(i)) ? names.get(i) : String.join("/", endpoints.get(i).segments));
            if (!joined.get(i).equals(names.get(i))) {
                introduced.add(joined.get(i));
            }
            totals.merge(joined.get(i), kept.contains(joined.get(i)) ? Integer.MAX_VALUE : requests[i], Long::sum);
        }
        Set<String> busiest = totals.entrySet().stream()
                .sorted(Comparator.comparingLong(each -> -each.getValue()))
                .limit(RequestTable.MAX_NAMES)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        joined.replaceAll(name -> busiest.contains(name) ? name : RequestTable.OTHER);
        return joined;
    }

    /** Returns whether an endpoint stands for rare paths, and neither the log nor a threshold gave it its name. */
    boolean isJoined(String name) {
        return introduced.contains(name) && !kept.contains(name);
    }

    /** Returns another kept name that may have taken requests from a kept pattern, because each request has one endpoint. */
    Optional<String> rivalOf(String name) {
        List<String> own = List.of(name.split("/", -1));
        return patterns == null || !patterns.contains(own)
                ? Optional.empty()
                : kept.stream()
                        .filter(other -> !other.equals(name) && overlap(own, List.of(other.split("/", -1))))
                        .findFirst();
    }

    private static boolean overlap(List<String> one, List<String> other) {
        return one.size() == other.size()
                && IntStream.range(0, one.size())
                        .allMatch(i -> one.get(i).equals(other.get(i))
                                || List.of(one.get(i), other.get(i)).contains(PLACEHOLDER));
    }

    /** Replaces the rare segments of endpoints that are equal before a position. Position 0 has the method. */
    private static void joinFrom(int position, List<Endpoint> endpoints) {
        Collection<List<Endpoint>> values = byValue(position, endpoints);
        long[] counts = values.stream().mapToLong(RareNames::requests).sorted().toArray();
        long frequent = counts.length == 0 ? 0 : 10 * counts[counts.length / 2];
        if (position > 0 && counts.length >= Math.max(MIN_VALUES, Math.min(MAX_ROUTES, frequent))) {
            // A busy value may be a route, such as /search among the names of users.
            long busy = Math.max(frequent, Arrays.stream(counts).sum() / MIN_VALUES);
            values.stream()
                    .filter(value -> requests(value) < busy)
                    .flatMap(List::stream)
                    .forEach(endpoint -> endpoint.segments.set(position, PLACEHOLDER));
            values = byValue(position, endpoints);
        }
        values.stream().filter(value -> value.size() >= MIN_VALUES).forEach(value -> joinFrom(position + 1, value));
    }

    private static Collection<List<Endpoint>> byValue(int position, List<Endpoint> endpoints) {
        return endpoints.stream()
                .filter(endpoint -> position < endpoint.segments.size())
                .collect(Collectors.groupingBy(
                        endpoint -> endpoint.segments.get(position), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static long requests(List<Endpoint> endpoints) {
        long sum = 0;
        for (Endpoint endpoint : endpoints) {
            sum += endpoint.requests;
        }
        return sum;
    }
}
