package dev.orrery.reports.page;

import dev.orrery.reports.series.BackendTable;
import dev.orrery.reports.series.BalancePlots;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LoadBalance.Change;
import dev.orrery.sim.exhibit.LoadBalance.Load;
import dev.orrery.sim.exhibit.LoadBalance.Server;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The section with the load of each server on a ring or behind a load balancer, and the keys that membership changes have moved. */
final class BalanceSection {
    private BalanceSection() {}

    static void write(Markup page, RunResult result) {
        LoadBalance balance = result.balance();
        if (balance == null) {
            return;
        }
        Section.open(page, "balance", "Load balance");
        tiles(page, balance, result.capacity());
        BalancePlots.of(result).ifPresent(plot -> Section.chart(page, plot));
        if (result.capacity().backends().isEmpty()) {
            ring(page, balance);
        } else {
            backends(page, result.capacity());
        }
        page.close().line();
    }

    private static void backends(Markup page, CapacityFigures capacity) {
        Section.note(
                page,
                "A server's fair share is proportional to its weight while it runs, and backup servers have none. The table"
                        + " counts every attempt after the warm-up, including retries, with its latency at the proxy. The"
                        + " chart and the CPU usage cover the whole run.");
        List<List<String>> table = BackendTable.of(capacity);
        Section.openLongTable(
                page,
                Stream.concat(
                                table.get(0).stream().limit(1),
                                table.get(0).stream().skip(1).map(name -> name + "#"))
                        .toArray(String[]::new));
        for (List<String> row : table.subList(1, table.size())) {
            page.open("tr");
            Section.name(page, row.get(0));
            row.stream().skip(1).forEach(cell -> Section.number(page, cell));
            page.close().line();
        }
        Section.closeTable(page);
    }

    private static void ring(Markup page, LoadBalance balance) {
        Section.note(
                page,
                "A server's fair share is proportional to its weight, and 1x is perfectly balanced. Hash"
                        + " space ownership and " + balance.item()
                        + " count all replicas at the end of the run. Requests come from clients and servers, and"
                        + " are shared among the servers that were running at the time.");
        servers(page, balance);
        if (!balance.changes().isEmpty()) {
            changes(page, balance);
        }
    }

    private static void tiles(Markup page, LoadBalance balance, CapacityFigures capacity) {
        page.open("dl", "class", "tiles");
        BackendTable.hitRate(capacity.backends())
                .ifPresent(rate -> VerdictSection.tile(page, "cache hit rate", rate, "on all servers"));
        for (Load load : Load.values()) {
            balance.peak(load)
                    .ifPresent(peak -> VerdictSection.tile(
                            page, balance.label(load) + ", max/mean", peak.ratio() + "x", "on " + peak.server()));
        }
        if (!balance.changes().isEmpty()) {
            VerdictSection.tile(
                    page,
                    balance.item() + " moved",
                    balance.movedPercent() + " %",
                    "an even placement moves " + balance.minimumPercent() + " %");
        }
        page.close().line();
    }

    private static void servers(Markup page, LoadBalance balance) {
        String item = balance.item().substring(0, 1).toUpperCase(Locale.ROOT)
                + balance.item().substring(1);
        String ratio = "/ fair share#";
        Section.openLongTable(page, "Server", "Weight#", "Ownership#", ratio, item + "#", ratio, "Requests#", ratio);
        List<List<Optional<BigDecimal>>> ratios =
                Arrays.stream(Load.values()).map(balance::ratios).toList();
        for (int i = 0; i < balance.servers().size(); i++) {
            Server server = balance.servers().get(i);
            List<String> amounts = List.of(
                    server.member() ? Format.percent(server.ownership(), LoadBalance.WHOLE_RING) : "not a member",
                    Format.count(server.keys()),
                    Format.count(server.requests()));
            page.open("tr");
            Section.name(page, server.name());
            Section.number(page, Format.count(server.weight()));
            for (int load = 0; load < amounts.size(); load++) {
                Section.number(page, amounts.get(load));
                Section.number(
                        page, ratios.get(load).get(i).map(each -> each + "x").orElse("–"));
            }
            page.close().line();
        }
        Section.closeTable(page);
    }

    private static void changes(Markup page, LoadBalance balance) {
        page.element("h3", "Membership changes");
        Section.openLongTable(page, "Change", "Stored replicas#", "Moved#", "Moved, %#", "Even placement#");
        for (Change change : balance.changes()) {
            page.open("tr");
            Section.name(page, change.name());
            Section.number(page, Format.count(change.replicas()));
            Section.number(page, Format.count(change.moved()));
            Section.number(page, Format.percent(change.moved(), change.replicas()));
            Section.number(page, Format.percent(change.minimum(), change.replicas()));
            page.close().line();
        }
        Section.closeTable(page);
    }
}
