package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;
import static dev.orrery.reports.text.Format.times;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.nodes.BalancerSettings;
import dev.orrery.reports.nodes.ProxyRules;
import dev.orrery.reports.text.Format;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The results of a load-balance report as sentences, which the terminal and the HTML report share. */
record Findings(BalanceAnalysis analysis) {

    String subject() {
        KeyCounts keys = analysis.keys;
        return analysis.input.policy() + ", "
                + Format.count(analysis.current.nodes().size(), "node") + ", "
                + (analysis.isKeyless
                        ? "no keys"
                        : Format.count(keys.requests(), "request") + " for " + Format.count(keys.size(), "key"));
    }

    String balance(boolean uncertain) {
        String name = analysis.mainLoad();
        Load load = analysis.load(name);
        boolean assumed = analysis.input.isHypothetical();
        return (assumed ? "If these nodes used hashing, the" : uncertain ? "In the model, the" : "The")
                + " most loaded node, "
                + load.mostLoaded() + (assumed ? ", would get " : ", gets ")
                + times(load.maxOverMean())
                + " its fair share of " + name + "."
                + load.aboutIdleNodes(name.equals(LoadLimit.REQUESTS) ? "No request maps to" : "No key maps to")
                + (uncertain ? " The real load may differ: see the warning." : "");
    }

    /** Points out an imbalance of bytes or of first nodes that the headline would hide. */
    List<String> otherImbalances() {
        List<String> lines = new ArrayList<>();
        Load first = analysis.load(analysis.demand());
        if (first.maxOverMean() > 1.1 * analysis.load(analysis.mainLoad()).maxOverMean()) {
            lines.add("First nodes are more uneven than replicas: " + first.mostLoaded() + " gets "
                    + times(first.maxOverMean()) + " its fair share of " + analysis.demand() + ".");
        }
        Load bytes = analysis.usage().bytes();
        if (bytes.maxOverMean() > 1.1 * analysis.usage().requests().maxOverMean()) {
            lines.add("Bytes are more uneven than requests: " + bytes.mostLoaded() + " transfers "
                    + times(bytes.maxOverMean()) + " its fair share.");
        }
        return lines;
    }

    /** Returns the part of the highest load's excess over the fair share that no algorithm can remove, from 0 to 1. */
    double unavoidable() {
        double excess = analysis.usage().requests().maxOverMean() - 1;
        return excess <= 0 ? 0 : Math.min(1, (analysis.wholeSkew.floor() - 1) / excess);
    }

    List<String> hotKeys() {
        if (analysis.isKeyless) {
            return List.of();
        }
        KeyCounts keys = analysis.groups;
        Skew skew = analysis.skew;
        String whole = analysis.ungrouped == null
                ? ""
                : "Hashing the whole keys gives "
                        + times(Goals.value(analysis.ungrouped.result().loads(), LoadLimit.REQUESTS)) + ". ";
        double floor = analysis.wholeSkew.floor();
        int hottest = keys.hottest(1)[0];
        return List.of(
                keys.requests(hottest) == 1
                        ? "Each key has one request, so the file does not show which keys are popular."
                        : (analysis.hasGroups()
                                        ? "Only a part of each key is hashed, so keys stay together in "
                                                + Format.count(keys.size(), "group") + ". The hottest group, "
                                        : "The hottest key, ")
                                + Format.key(analysis.label(keys, hottest)) + ", gets "
                                + percent((double) keys.requests(hottest) / keys.requests()) + " of all requests.",
                "With these keys, even an ideal hash function gives " + times(skew.low()) + " to " + times(skew.high())
                        + " (90% of trials).",
                whole
                        + (floor > 1.005
                                ? "No algorithm can get below " + times(floor) + ", so " + percent(unavoidable())
                                        + " of the excess load is unavoidable."
                                : "Every key fits within the largest fair share, so the lower bound for any placement is 1.00x."));
    }

    List<String> changes() {
        List<String> lines = new ArrayList<>();
        for (WhatIf change : analysis.changes) {
            Movement moved = change.replicas();

            lines.add(change.name() + ": " + percent(moved.fractionOfKeys()) + " of " + analysis.movedItems()
                    + " move (" + percent(moved.needless()) + " needlessly; the minimum for an even load is "
                    + percent(moved.minimum()) + "), then max/mean is "
                    + times(analysis.mainLoad(change).maxOverMean())
                    + (analysis.current.hasReplicas() ? " for replicas" : ""));
        }
        analysis.untriedChanges.forEach(reason -> lines.add("not tried: " + reason));
        return lines;
    }

    /** Says how a report without keys was computed. */
    Optional<String> method() {
        String generated = Format.count(analysis.keys.size(), "generated key");
        return Optional.of(
                        analysis.current.isExact()
                                ? "no --keys: the loads are the exact shares of the hash space, and moves are measured with "
                                        + generated
                                : "no --keys: measured with " + generated
                                        + ", on which an ideal hash function gives up to "
                                        + times(analysis.idealKeys.high()))
                .filter(note -> analysis.isKeyless);
    }

    /** Returns what the report takes for granted. */
    List<String> assumptions() {
        ChosenPlacement input = analysis.input;
        List<String> lines = new ArrayList<>(input.group().assumptions());
        if (input.algorithm() == Algorithm.HAPROXY && input.hasRing() && !input.assumed()) {
            lines.add(BalancerSettings.HAPROXY_VERSIONS);
        }
        if (Arrays.stream(analysis.groups.hottest(10)).anyMatch(analysis::isKafkaNull)) {
            lines.add(
                    "'null' is a real key, although Kafka's console consumer also prints it for a record without a key");
        }
        if (input.assumed()) {
            lines.add("any results for hashing are hypothetical, and use " + input.description());
        }
        if (!input.rules().backends().isEmpty() && !input.assumed()) {
            lines.add("a failed server refuses connections, and all other servers are healthy");
        }
        return lines;
    }

    /** Describes the worst failure of a node, and of a zone. */
    List<String> failures() {
        List<String> lines = new ArrayList<>();
        analysis.unprotected.stream()
                .findFirst()
                .ifPresent(node -> lines.add("If " + node + " fails, no other node takes its "
                        + (analysis.isKeyless ? "requests" : Format.count(analysis.requestsOn(node), "request"))
                        + ", so they fail too."
                        + (analysis.unprotected.size() == 1
                                ? ""
                                : " The same applies to " + Format.count(analysis.unprotected.size() - 1, "more node")
                                        + ".")
                        + causeOfLoss(node)));
        for (boolean isNode : List.of(true, false)) {
            Optional<WhatIf> worst = analysis.failures.stream()
                    .filter(failure -> (analysis.current.nodes().indexOf(failure.name()) >= 0) == isNode)
                    .findFirst();
            worst.ifPresent(failure -> lines.add("Worst " + (isNode ? "node" : "zone") + " failure: without "
                    + failure.name()
                    + ", " + analysis.mainLoad(failure).mostLoaded() + " gets "
                    + times(analysis.peak(failure)) + " its current fair share of " + analysis.mainLoad() + "."));
        }
        List<String> backups = analysis.input.rules().backups();
        if (!backups.isEmpty()) {
            lines.add("Backup servers (" + Format.key(String.join(", ", backups))
                    + ") get requests only when the balancer finds all other servers down.");
        }
        analysis.untriedFailures.forEach(
                reason -> lines.add(Character.toUpperCase(reason.charAt(0)) + reason.substring(1) + "."));
        return lines;
    }

    /** Returns a sentence, after a space, on why the balancer keeps sending requests to a failed server. */
    private String causeOfLoss(String node) {
        if (analysis.input.rules().failover(node) == ProxyRules.Failover.DETECTED) {
            return "";
        }
        return analysis.input.algorithm() == Algorithm.HAPROXY
                ? " Without 'check', HAProxy does not detect the failure."
                : " With max_fails=0 and no retries, nginx does not detect the failure.";
    }
}
