package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.Assignment.Usage;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.log.Endpoints;
import dev.orrery.reports.nodes.ProxyRules;
import dev.orrery.sim.Progress;
import dev.orrery.sim.history.UrlSecrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The measurements of a load-balance report: the current load, and the effect of changes, failures and other algorithms. */
public final class BalanceAnalysis {
    /** The maximum number of nodes, for which a from/to table still fits in memory. */
    public static final int MAX_NODES = 2_000;

    /** The maximum number of nodes, and of zones, whose failure is tried. Each failure places all keys again. */
    static final int MAX_FAILURES = 32;

    /**
     * A change or a failure, with its effect. A failure has no {@code replicas}, because tracing them takes time.
     *
     * @param placement the placement after a change
     * @param replicas the movement of all replicas; the movement of the owners if each key has one node
     */
    record WhatIf(String name, Placement placement, Movement movement, Movement replicas, Map<String, Load> loads) {}

    final ChosenPlacement input;
    final KeyCounts keys;

    /** Whether the user gave no keys, so that generated keys stand for the hash space. */
    final boolean isKeyless;

    private final boolean hasPrivateKeys;

    final Assignment current;
    final Map<String, Load> loads;

    /** The keys, merged if they have the same hashed part and therefore always share a node. */
    final KeyCounts groups;

    final Skew skew;

    /** The same for the whole keys. */
    final Skew wholeSkew;

    /** The nodes of the keys if all of each key is hashed; null unless there are groups. */
    final SettingSearch.@Nullable Change ungrouped;

    /** The same for the number of keys on each node. */
    final Skew idealKeys;

    final List<WhatIf> changes = new ArrayList<>();

    /** The failures, starting with the one that leaves a node with the highest load. */
    final List<WhatIf> failures = new ArrayList<>();

    /** The nodes whose requests fail with them, starting with the busiest. */
    final List<String> unprotected = new ArrayList<>();

    /** The reasons why changes or failures were not tried. */
    final List<String> untriedChanges = new ArrayList<>();

    final List<String> untriedFailures = new ArrayList<>();
    final @Nullable Ranking ranking;

    /**
     * Measures everything.
     *
     * @param rank whether to compare all algorithms, which takes most of the time
     */
    public BalanceAnalysis(
            ChosenPlacement input,
            KeyCounts keys,
            boolean isKeyless,
            boolean hasPrivateKeys,
            Replication replication,
            boolean rank,
            Progress progress) {
        this.keys = keys;
        this.isKeyless = isKeyless;
        this.hasPrivateKeys = hasPrivateKeys;
        this.input = input;
        current = new Assignment(new Assignment.Subject(keys, isKeyless, replication), input.placement());
        loads = current.loads();
        groups = keys.groupedBy(input.hashedPart());
        skew = Skew.of(groups, current.nodes());
        ungrouped = hasGroups() && !isKeyless && !input.assumed() ? SettingSearch.wholeKeys(input, current) : null;
        wholeSkew = ungrouped == null ? skew : Skew.of(keys, current.nodes());
        idealKeys = groups.size() == keys.requests() ? skew : Skew.ofKeys(groups.size(), current.nodes());
        if (input.hashesThroughout()) {
            tryChanges();
        }
        tryFailures(rank ? (done, total) -> progress.report(done, 4 * total) : progress);
        ranking = rank && !input.assumed()
                ? Ranking.of(current, input, idealKeys, (done, total) -> progress.report(total + 3 * done, 4 * total))
                : null;
    }

    /** Returns the name of the load that the headline, the changes and the failures are about. */
    String mainLoad() {
        return current.hasReplicas() ? LoadLimit.REPLICAS : demand();
    }

    Load mainLoad(WhatIf after) {
        return after.loads().getOrDefault(mainLoad(), after.movement().after().requests());
    }

    /** Returns the name of the load that reaches the owners of the keys. */
    String demand() {
        return isKeyless ? LoadLimit.KEYS : LoadLimit.REQUESTS;
    }

    /** Returns the word for what a change moves. */
    String movedItems() {
        return current.hasReplicas() ? LoadLimit.REPLICAS : LoadLimit.KEYS;
    }

    Load load(String name) {
        return Objects.requireNonNull(loads.get(name));
    }

    boolean hasGroups() {
        return groups.size() < keys.size();
    }

    /** Returns one of the keys or groups as the report shows it, without its secrets. */
    String label(KeyCounts counts, int index) {
        String key = counts.text(index);
        return hasPrivateKeys ? UrlSecrets.hash(key) : Endpoints.hideKey(key);
    }

    /** Returns whether one of the {@link #groups} may stand for Kafka records without a key. */
    boolean isKafkaNull(int group) {
        return input.algorithm() == Algorithm.KAFKA && groups.text(group).equals("null");
    }

    Usage usage() {
        return current.usage();
    }

    private void tryChanges() {
        Placement then = input.then();
        if (then != null) {
            String name = NodeChange.between(current.nodes(), then.members()).name();
            changes.add(change(name, current.rehashed(then, then::hash)));
            return;
        }
        List<NodeChange> defaults = NodeChange.defaults(current.nodes());
        // Kafka can add partitions, but not remove them.
        for (NodeChange change : input.algorithm() == Algorithm.KAFKA ? defaults.subList(0, 1) : defaults) {
            attempt(
                    () -> change(change.name(), current.under(input.placement().with(change.next()))),
                    changes,
                    untriedChanges);
        }
    }

    private WhatIf change(String name, Assignment next) {
        Movement owners = Movement.ofOwners(current, next);
        Movement replicas = current.hasReplicas() ? Movement.ofReplicas(current, next) : owners;
        return new WhatIf(name, next.placement(), owners, replicas, next.loads());
    }

    private WhatIf failure(String name, List<String> nodes) {
        Assignment next = input.rules().failover(name) == ProxyRules.Failover.REDISPATCHED
                ? current.afterRedispatch(name)
                : current.afterFailure(input.placement().failing(nodes));
        Movement owners = Movement.ofOwners(current, next);
        return new WhatIf(name, input.placement(), owners, owners, next.loads());
    }

    private void tryFailures(Progress progress) {
        Members nodes = current.nodes();

        List<Member> busiestFirst = IntStream.range(0, nodes.size())
                .boxed()
                .sorted(Comparator.comparingLong(node -> -usage().requests().on(node)))
                .map(nodes::get)
                .toList();
        busiestFirst.stream().map(Member::name).filter(this::losesRequests).forEach(unprotected::add);
        if (nodes.size() == 1 || input.assumed()) {
            return;
        }
        List<Map.Entry<String, List<String>>> groups = new ArrayList<>();
        busiestFirst.stream()
                .filter(node -> !unprotected.contains(node.name()))
                .limit(MAX_FAILURES)
                .forEach(node -> groups.add(Map.entry(node.name(), List.of(node.name()))));
        Map<String, List<String>> zones = new TreeMap<>();
        for (Member node : nodes) {
            if (!node.zone().isEmpty() && nodes.zones() > 1) {
                zones.computeIfAbsent("zone " + node.zone(), zone -> new ArrayList<>())
                        .add(node.name());
            }
        }
        zones.entrySet().stream().limit(MAX_FAILURES).forEach(groups::add);
        for (int i = 0; i < groups.size(); i++) {
            progress.report(i, groups.size());
            Map.Entry<String, List<String>> group = groups.get(i);
            attempt(() -> failure(group.getKey(), group.getValue()), failures, untriedFailures);
        }
        if (nodes.size() > MAX_FAILURES && !failures.isEmpty()) {
            untriedFailures.add("only the " + MAX_FAILURES + " nodes with the most " + demand() + " were tried"
                    + (zones.size() > MAX_FAILURES ? ", and the first " + MAX_FAILURES + " zones" : ""));
        }
        failures.sort(Comparator.comparingDouble(failure -> -peak(failure)));
    }

    private boolean losesRequests(String node) {
        boolean isAlone = current.nodes().size() == 1;
        return switch (input.rules().failover(node)) {
            case DETECTED -> isAlone && input.rules().backups().isEmpty();
            // HAProxy's map has no second choice, and a backup server needs a failed health check.
            case REDISPATCHED -> isAlone || !input.hasRing();
            case NONE -> true;
        };
    }

    long requestsOn(String node) {
        return usage().requests().on(current.nodes().indexOf(node));
    }

    /** Returns the highest load after a failure, relative to the fair share that the node had before it. */
    double peak(WhatIf failure) {
        return mainLoad(failure).maxOverMean() * growth(failure);
    }

    /** Returns the factor by which a failure raises the fair share of the remaining nodes. */
    double growth(WhatIf failure) {
        return current.nodes().weight()
                / failure.movement().after().nodes().weight()
                * mainLoad(failure).total()
                / load(mainLoad()).total();
    }

    private static void attempt(Supplier<WhatIf> whatIf, List<WhatIf> results, List<String> reasons) {
        try {
            results.add(whatIf.get());
        } catch (IllegalArgumentException impossible) {
            if (!reasons.contains(impossible.getMessage())) {
                reasons.add(String.valueOf(impossible.getMessage()));
            }
        }
    }
}
