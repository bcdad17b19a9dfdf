package dev.orrery.reports.series;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.sim.exhibit.BackendLoad;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The table of a load balancer's servers, for the summary and the HTML report. */
public final class BackendTable {
    private static final String NONE = "-";

    private BackendTable() {}

    /** Returns a row for each server. The CPU usage and the hit rate are omitted if no server has them. */
    public static Table of(CapacityFigures capacity) {
        Map<String, String> busy = new TreeMap<>();
        capacity.servers().forEach(server -> busy.put(server.node(), server.busyPercent() + "%"));
        TableBuilder<BackendLoad> table = new TableBuilder<>(capacity.backends());
        table.column("server", BackendLoad::name);
        table.column("requests", server -> Format.count(server.requests()));
        table.column("failed", server -> Format.count(server.failures()));
        table.column("unfinished", server -> Format.count(server.unfinished()));
        table.columnIfAny("busy", server -> Optional.ofNullable(busy.get(server.name())));
        table.columnIfAny("hit-rate", server -> hitRate(List.of(server)));
        table.column("mean", server -> latency(server, server.meanNanos(), Long.MAX_VALUE));
        table.column("p50", server -> latency(server, server.p50Nanos(), server.p50Nanos()));
        table.column("p99", server -> latency(server, server.p99Nanos(), server.p99Nanos()));
        return table.build("backends", "Servers");
    }

    /** Formats the hit rate of some servers; empty if there was no cache lookup. */
    public static Optional<String> hitRate(List<BackendLoad> servers) {
        return BackendLoad.hitPercent(servers).map(percent -> String.format(Locale.ROOT, "%.1f%%", percent));
    }

    /** Formats a statistic, given the longest wait that it depends on. */
    private static String latency(BackendLoad server, long nanos, long longest) {
        Long cutShort = server.atLeastFrom();
        return server.requests() == 0 ? NONE : new Measured(nanos, cutShort != null && longest >= cutShort).text();
    }
}
