package dev.orrery.reports.series;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The table of a load balancer's servers, for the summary and the HTML report. */
public final class BackendTable {
    private static final String NONE = "-";

    private BackendTable() {}

    /** Returns the heading, and then a row for each server. The CPU usage and the hit rate are omitted if no server has them. */
    public static List<List<String>> of(CapacityFigures capacity) {
        Map<String, String> busy = new TreeMap<>();
        capacity.servers().forEach(server -> busy.put(server.node(), server.busyPercent() + "%"));
        Map<String, Function<BackendLoad, String>> columns = new LinkedHashMap<>();
        columns.put("server", BackendLoad::name);
        columns.put("requests", server -> Format.count(server.requests()));
        columns.put("failed", server -> Format.count(server.failures()));
        columns.put("unfinished", server -> Format.count(server.unfinished()));
        if (!busy.isEmpty()) {
            columns.put("busy", server -> busy.getOrDefault(server.name(), NONE));
        }
        if (hitRate(capacity.backends()).isPresent()) {
            columns.put("hit rate", server -> hitRate(List.of(server)).orElse(NONE));
        }
        columns.put("mean", latency(BackendLoad::meanNanos));
        columns.put("p50", latency(BackendLoad::p50Nanos));
        columns.put("p99", latency(BackendLoad::p99Nanos));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.copyOf(columns.keySet()));
        capacity.backends()
                .forEach(server -> rows.add(columns.values().stream()
                        .map(column -> column.apply(server))
                        .toList()));
        return rows;
    }

    /** Formats the hit rate of some servers; empty if there was no cache lookup. */
    public static Optional<String> hitRate(List<BackendLoad> servers) {
        return BackendLoad.hitPercent(servers).map(percent -> String.format(Locale.ROOT, "%.1f%%", percent));
    }

    private static Function<BackendLoad, String> latency(ToLongFunction<BackendLoad> nanos) {
        return server -> server.requests() == 0 ? NONE : Durations.brief(nanos.applyAsLong(server));
    }
}
