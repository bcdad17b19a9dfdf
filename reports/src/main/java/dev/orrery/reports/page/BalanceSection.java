package dev.orrery.reports.page;

import dev.orrery.reports.plot.Table;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The section with the load of each server on a ring or behind a load balancer, and the keys that membership changes have moved. */
final class BalanceSection {
    private BalanceSection() {}

    static void write(PageFrame frame, RunResult result) {
        LoadBalance balance = result.balance();
        if (balance == null) {
            return;
        }
        Markup page = frame.section("balance", "Load balance");
        tiles(frame, balance, result.capacity());
        BalancePlots.of(result).ifPresent(plot -> Section.chart(page, plot));
        Section.note(page, "The ratio for requests covers only the time in which each server ran.");
        balance.caveat().ifPresent(caveat -> Section.note(page, "In this run, " + caveat + "."));
        if (result.capacity().backends().isEmpty()) {
            ring(frame.folded("servers", "Servers and membership changes"), balance);
        } else {
            backends(page, result.capacity());
        }
    }

    /** Returns whether this section already charts a quantity, such as {@code keys}, for each server. */
    static boolean shows(RunResult result, String quantity) {
        LoadBalance balance = result.balance();
        return balance != null && Stream.of(Load.values()).map(balance::label).anyMatch(quantity::equals);
    }

    private static void backends(Markup page, CapacityFigures capacity) {
        Section.note(
                page,
                "A server's fair share is proportional to its weight while it runs, and backup servers have none. The table"
                        + " counts every attempt after the warm-up, including retries, with its latency at the proxy. The"
                        + " chart and the CPU usage cover the whole run.");
        Table table = BackendTable.of(capacity);
        Section.numbers(table.columns(), table.rows()).tall(true).write(page);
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

    private static void tiles(PageFrame frame, LoadBalance balance, CapacityFigures capacity) {
        BackendTable.hitRate(capacity.backends())
                .ifPresent(rate -> frame.tile("cache hit rate", rate, "on all servers"));
        for (Load load : Load.values()) {
            balance.peak(load)
                    .ifPresent(peak -> frame.tile(
                            balance.label(load) + ", max/mean",
                            peak.ratio() + "x",
                            "on " + peak.server() + (load == Load.REQUESTS ? ", while it ran" : "")));
        }
        if (!balance.changes().isEmpty()) {
            frame.tile(
                    balance.item() + " moved",
                    balance.movedPercent() + "%",
                    "an even placement moves " + balance.minimumPercent() + "%");
        }
    }

    private static void servers(Markup page, LoadBalance balance) {
        String item = balance.item().substring(0, 1).toUpperCase(Locale.ROOT)
                + balance.item().substring(1);
        new HtmlTable<>(balance.servers())
                .name("Server", Server::name)
                .count("Weight", Server::weight)
                .number(
                        "Ownership",
                        server -> server.member()
                                ? Format.percent(server.ownership(), LoadBalance.WHOLE_RING)
                                : "not a member")
                .number("/ fair share", ratio(balance, Load.OWNERSHIP))
                .count(item, Server::keys)
                .number("/ fair share", ratio(balance, Load.KEYS))
                .count("Requests", Server::requests)
                .number("/ fair share", ratio(balance, Load.REQUESTS))
                .tall(true)
                .write(page);
    }

    private static Function<Server, String> ratio(LoadBalance balance, Load load) {
        Map<String, String> byServer = new TreeMap<>();
        List<Optional<BigDecimal>> ratios = balance.ratios(load);
        for (int i = 0; i < ratios.size(); i++) {
            String name = balance.servers().get(i).name();
            ratios.get(i).ifPresent(ratio -> byServer.put(name, ratio + "x"));
        }
        return server -> byServer.getOrDefault(server.name(), "–");
    }

    private static void changes(Markup page, LoadBalance balance) {
        page.element("h3", "Membership changes");
        new HtmlTable<>(balance.changes())
                .name("Change", Change::label)
                .count("Stored replicas", Change::replicas)
                .count("Moved", Change::moved)
                .number("Moved, %", change -> Format.percent(change.moved(), change.replicas()))
                .number("Even placement", change -> Format.percent(change.minimum(), change.replicas()))
                .tall(true)
                .write(page);
    }
}
