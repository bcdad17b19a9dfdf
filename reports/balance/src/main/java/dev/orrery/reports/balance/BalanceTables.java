package dev.orrery.reports.balance;

import static dev.orrery.reports.balance.Sheet.Kind.BYTES;
import static dev.orrery.reports.balance.Sheet.Kind.COUNT;
import static dev.orrery.reports.balance.Sheet.Kind.FRACTION;
import static dev.orrery.reports.balance.Sheet.Kind.KEY;
import static dev.orrery.reports.balance.Sheet.Kind.NUMBER;
import static dev.orrery.reports.balance.Sheet.Kind.RATIO;
import static dev.orrery.reports.balance.Sheet.Kind.TEXT;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.balance.Assignment.Usage;
import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import dev.orrery.reports.balance.Movement.Transfer;
import dev.orrery.reports.keys.KeyCounts;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The tables of a load-balance report. */
record BalanceTables(BalanceAnalysis analysis) {
    private static final int HOT_KEYS = 100;

    /** Returns the indices of nodes in the given order, or the most loaded first if not all of them can be shown. */
    static List<Integer> order(Members nodes, Load requests, int shown) {
        return nodes.given().stream()
                .map(node -> nodes.indexOf(node.name()))
                .sorted(Comparator.comparingDouble(node -> nodes.size() > shown ? -requests.relative(node) : 0))
                .toList();
    }

    Sheet<Integer> nodes(int shown) {
        return nodes("nodes", analysis.usage(), analysis.loads, shown);
    }

    Sheet<Integer> nodesAfter(WhatIf change, int shown) {
        return nodes("nodes-after", change.movement().after(), change.loads(), shown);
    }

    private Sheet<Integer> nodes(String name, Usage usage, Map<String, Load> loads, int shown) {
        Members nodes = usage.nodes();
        boolean weighted = nodes.list().stream().anyMatch(node -> node.weight() != 1);
        Sheet<Integer> sheet = new Sheet<>(name, order(nodes, usage.requests(), shown))
                .column("name", "node", TEXT, node -> nodes.get(node).name())
                .column(
                        "zone",
                        nodes.zones() > 1 ? "zone" : "",
                        TEXT,
                        node -> nodes.get(node).zone())
                .column(
                        "weight",
                        weighted ? "weight" : "",
                        NUMBER,
                        node -> nodes.get(node).weight())
                .column("fairShare", weighted ? "fair share" : "", FRACTION, usage.keys()::fairShare);
        loads.forEach((what, load) -> sheet.column(
                        what, analysis.isKeyless ? "" : what, what.equals("bytes") ? BYTES : COUNT, load::on)
                .text(analysis.isKeyless ? "share of " + what : "", node -> FRACTION.format(load.share(node)))
                .column(what + "Load", what.substring(0, what.length() - 1) + " load", RATIO, load::relative));
        return (loads.containsKey(LoadLimit.REPLICAS) ? sheet : sheet.raw(LoadLimit.REPLICAS, usage.keys()::on))
                .raw("share", usage.keys()::share);
    }

    /** Returns a heading if there are requests, and otherwise hides its column. */
    private String ofRequests(String heading) {
        return analysis.isKeyless ? "" : heading;
    }

    private String ofReplicas(String heading) {
        return analysis.current.hasReplicas() ? heading : "";
    }

    Sheet<String> balance() {
        Function<String, Load> load = metric -> Objects.requireNonNull(analysis.loads.get(metric));
        return new Sheet<>("balance", List.copyOf(analysis.loads.keySet()))
                .column("metric", "load of", TEXT, metric -> metric)
                .raw("total", load.andThen(Load::total))
                .column("maxOverMean", "max/mean", RATIO, load.andThen(Load::maxOverMean))
                .column("minOverMean", "min/mean", RATIO, load.andThen(Load::minOverMean))
                .column("standardDeviation", "std dev", FRACTION, load.andThen(Load::standardDeviation))
                .column("mostLoaded", "most loaded", TEXT, load.andThen(Load::mostLoaded));
    }

    Sheet<Integer> hotKeys() {
        KeyCounts keys = analysis.keys;
        Assignment current = analysis.current;
        Sheet<Integer> sheet = new Sheet<>(
                        "hot-keys",
                        Arrays.stream(keys.hottest(analysis.isKeyless ? 0 : HOT_KEYS))
                                .boxed()
                                .toList())
                .column("key", "key", KEY, key -> analysis.label(keys, key))
                .column(
                        "node",
                        "node",
                        TEXT,
                        key -> current.nodes().get(current.owner(key)).name())
                .column("requests", "requests", COUNT, key -> keys.requests(key))
                .column("fraction", "of all requests", FRACTION, key -> (double) keys.requests(key) / keys.requests());
        return keys.hasBytes() ? sheet.column("bytes", "bytes", BYTES, keys::bytes) : sheet;
    }

    /** Returns the busiest groups of keys that share their hashed part. */
    Sheet<Integer> hotGroups() {
        KeyCounts groups = analysis.groups;
        return new Sheet<>(
                        "hot-groups",
                        Arrays.stream(groups.hottest(HOT_KEYS)).boxed().toList())
                .column("group", "hashed part", KEY, group -> analysis.label(groups, group))
                .column("requests", "requests", COUNT, group -> groups.requests(group))
                .column(
                        "fraction",
                        "of all requests",
                        FRACTION,
                        group -> (double) groups.requests(group) / groups.requests());
    }

    Sheet<WhatIf> changes() {
        return new Sheet<>("changes", analysis.changes)
                .column("change", "change", TEXT, WhatIf::name)
                .column("keys", "keys moved", COUNT, of(Movement::keys))
                .column("fraction", "of all keys", FRACTION, of(Movement::fractionOfKeys))
                .column("minimum", "minimum", FRACTION, of(Movement::minimum))
                .raw("requests", of(Movement::requests))
                .column("requestFraction", ofRequests("requests moved"), FRACTION, of(Movement::fractionOfRequests))
                .column(
                        "maxOverMean",
                        analysis.current.hasReplicas() ? "replicas max/mean after" : "max/mean after",
                        RATIO,
                        change -> analysis.mainLoad(change).maxOverMean())
                .column("needless", "needless", FRACTION, of(Movement::needless))
                .raw("replicas", change -> change.replicas().keys())
                .column(
                        "replicaFraction",
                        ofReplicas("replicas moved"),
                        FRACTION,
                        change -> change.replicas().fractionOfKeys())
                .column(
                        "replicaMinimum",
                        ofReplicas("their minimum"),
                        FRACTION,
                        change -> change.replicas().minimum())
                .column(
                        "replicaNeedless",
                        ofReplicas("needless replicas"),
                        FRACTION,
                        change -> change.replicas().needless());
    }

    Sheet<WhatIf> failures() {
        return new Sheet<>("failures", analysis.failures)
                .column("failed", "failed", TEXT, WhatIf::name)
                .raw("keys", of(Movement::keys))
                .raw("requests", of(Movement::requests))
                .column("requestFraction", ofRequests("requests moved"), FRACTION, of(Movement::fractionOfRequests))
                .column(
                        "largestRecipient",
                        "largest recipient",
                        TEXT,
                        of(moved -> recipient(moved).map(Map.Entry::getKey).orElse(null)))
                .column(
                        "recipientFraction",
                        "recipient's part",
                        FRACTION,
                        of(moved -> recipient(moved)
                                .map(node -> (double) node.getValue() / Math.max(1, moved.requests()))
                                .orElse(null)))
                .column(
                        "mostLoaded",
                        "most loaded after",
                        TEXT,
                        failure -> analysis.mainLoad(failure).mostLoaded())
                .column(
                        "peakLoad",
                        analysis.current.hasReplicas() ? "its replica load" : "its load",
                        RATIO,
                        analysis::peak);
    }

    Sheet<String> unprotected() {
        return new Sheet<>("unprotected", analysis.unprotected)
                .column("failed", "failed without failover", TEXT, node -> node)
                .column("requests", ofRequests("requests that fail"), COUNT, analysis::requestsOn);
    }

    /** Returns the node that gains the most requests, with their number. */
    private static Optional<Map.Entry<String, Long>> recipient(Movement movement) {
        Map<String, Long> gained = new LinkedHashMap<>();
        movement.transfers().forEach(transfer -> gained.merge(transfer.to(), transfer.requests(), Long::sum));
        return gained.entrySet().stream().max(Comparator.comparingLong(Map.Entry::getValue));
    }

    private static Function<WhatIf, @Nullable Object> of(Function<Movement, @Nullable Object> value) {
        return whatIf -> value.apply(whatIf.movement());
    }

    /** Returns the from/to table of changes or failures. */
    Sheet<Map.Entry<String, Transfer>> transfers(String name, String cause, List<WhatIf> whatIfs) {
        return transfers(name, cause, whatIfs, WhatIf::movement, LoadLimit.KEYS)
                .column(
                        "requests",
                        ofRequests("requests"),
                        COUNT,
                        row -> row.getValue().requests());
    }

    Sheet<Map.Entry<String, Transfer>> replicaMoves(List<WhatIf> changes) {
        return transfers("replica-moves", "change", changes, WhatIf::replicas, LoadLimit.REPLICAS);
    }

    private static Sheet<Map.Entry<String, Transfer>> transfers(
            String name, String cause, List<WhatIf> whatIfs, Function<WhatIf, Movement> movement, String items) {
        List<Map.Entry<String, Transfer>> rows = whatIfs.stream()
                .flatMap(whatIf ->
                        movement.apply(whatIf).transfers().stream().map(transfer -> Map.entry(whatIf.name(), transfer)))
                .toList();
        return new Sheet<>(name, rows)
                .raw(cause, Map.Entry::getKey)
                .column("from", "from", TEXT, row -> row.getValue().from())
                .column("to", "to", TEXT, row -> row.getValue().to())
                .column(items, items, COUNT, row -> row.getValue().keys());
    }

    Sheet<Ranking.Entry> algorithms() {
        Ranking ranking = Objects.requireNonNullElse(analysis.ranking, new Ranking(List.of(), List.of()));
        return new Sheet<>("algorithms", ranking.entries())
                .column("rank", "rank", TEXT, ranking::rank)
                .column("algorithm", "algorithm", TEXT, Ranking.Entry::name)
                .column("note", "note", TEXT, this::note)
                .column(
                        "requestsMaxOverMean",
                        ofRequests("requests max/mean"),
                        RATIO,
                        entry -> entry.maxOverMean(LoadLimit.REQUESTS))
                .column("keysMaxOverMean", "keys max/mean", RATIO, entry -> entry.maxOverMean(LoadLimit.KEYS))
                .column("movedOnAdd", "moved by +1 node", FRACTION, Ranking.Entry::onAdding)
                .column("movedOnRemove", "moved by -1 node", FRACTION, Ranking.Entry::onRemoving)
                .column(
                        "replicasMaxOverMean",
                        ofReplicas("replicas max/mean"),
                        RATIO,
                        entry -> entry.maxOverMean(LoadLimit.REPLICAS))
                .raw("needless", Ranking.Entry::needless)
                .column("tableSize", "table", COUNT, Ranking.Entry::tableSize);
    }

    private String note(Ranking.Entry entry) {
        String use = !entry.isCurrent() ? "" : analysis.input.isHypothetical() ? "assumed" : "current";
        return !entry.isDisruptive() ? use : use.isEmpty() ? "disruptive" : use + ", disruptive";
    }
}
