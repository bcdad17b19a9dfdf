package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.balance.Sheet.Kind;
import dev.orrery.reports.text.Format;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests that a log gives each server of a balancer that does not hash, compared with the weights. */
public record ObservedLoad(String policy, Members nodes, Map<String, Long> served, List<String> doubts) {
    private static final String UNMATCHED = "the logged servers are not the configured active servers, so the load"
            + " assumes equal weights and omits idle servers. List the logged servers in a copy of the configuration";

    /** Returns the observed load, or null if the report is about hashing or the log names no server. */
    public static @Nullable ObservedLoad of(ChosenPlacement input, Map<String, Long> served) {

        if (!input.assumed() || served.isEmpty()) {
            return null;
        }
        Members nodes = input.placement().members();
        Members logged = Members.named(served.keySet().stream().sorted().toArray(String[]::new));
        boolean isMatched =
                Load.of(nodes, served).total() >= 0.99 * Load.of(logged, served).total();
        return new ObservedLoad(
                input.policy(), isMatched ? nodes : logged, served, isMatched ? List.of() : List.of(UNMATCHED));
    }

    Load load() {
        return Load.of(nodes, served);
    }

    String subject() {
        return policy + ", " + Format.count(nodes.size(), "server") + ", " + Format.count(load().total(), "request");
    }

    String headline() {
        return "In the log, the most loaded server, " + load().mostLoaded() + ", gets "
                + Format.times(load().maxOverMean()) + " its fair share of requests."
                + load().aboutIdleNodes("No request went to");
    }

    /** Returns the servers in their order, or the most loaded first if not all of them can be shown. */
    Sheet<Integer> sheet(int shown) {
        Load load = load();
        return new Sheet<>("observed", BalanceTables.order(nodes, load, shown))
                .column("node", "server", Kind.TEXT, node -> nodes.get(node).name())
                .column("weight", "weight", Kind.COUNT, node -> nodes.get(node).weight())
                .column("fairShare", "fair share", Kind.FRACTION, load::fairShare)
                .column("requests", "requests", Kind.COUNT, load::on)
                .column("load", "load", Kind.RATIO, load::relative);
    }
}
