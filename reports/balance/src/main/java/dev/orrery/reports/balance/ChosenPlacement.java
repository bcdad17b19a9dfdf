package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.NamedAlgorithm;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.ReplicatedPlacement;
import dev.orrery.reports.nodes.BalancerSettings;
import dev.orrery.reports.nodes.Caveat;
import dev.orrery.reports.nodes.NodeGroup;
import dev.orrery.reports.nodes.ProxyRules;
import dev.orrery.reports.nodes.Renamed;
import dev.orrery.scenarios.invocation.UsageException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The placement that the options and the node files select.
 *
 * @param description the algorithm and its settings, such as {@code nginx (hash consistent)}
 * @param settings the settings of a configurable load balancer; null for other algorithms
 * @param then the placement for the nodes of {@code --then}, which may use another hash function
 * @param thenHashes whether the configuration after the change hashes; otherwise, only the nodes of {@code then} count
 * @param notes what was detected in the node files
 * @param warnings reasons why the result may not be what the user meant
 * @param caveats the reasons why the product may not place keys as {@code placement} does
 * @param thenCaveats the same for {@code then}
 * @param keyField what the configuration hashes, as a field of an access log, such as {@code url}. If there is no such field, this is
 *     the expression from the configuration. It is null if the configuration does not say.
 * @param hashedPart a function from a key to the part that decides its node, such as a hash tag
 * @param assumed whether the configuration does not hash, and the user has not asked what hashing would do
 * @param group the nodes of {@code --nodes}, with the rest of their configuration
 * @param isConfigured whether no option changes how the configuration chooses a server
 * @param simulated the configuration for the {@code load-balancer} system; null unless it is to be simulated
 * @param planned the same for {@code then}. Its active servers are in the order of the nodes of {@code then}, which may have other names
 */
public record ChosenPlacement(
        NamedAlgorithm algorithm,
        String description,
        @Nullable BalancerSettings settings,
        Placement placement,
        @Nullable Placement then,
        boolean thenHashes,
        List<String> notes,
        List<String> warnings,
        List<Caveat> caveats,
        List<Caveat> thenCaveats,
        @Nullable String keyField,
        UnaryOperator<byte[]> hashedPart,
        boolean assumed,
        NodeGroup group,
        boolean isConfigured,
        @Nullable PoolConfig simulated,
        @Nullable PoolConfig planned) {

    /** Rejects a number of nodes per key that this placement cannot provide. */
    public void checkReplicas(int replicas) {
        int max = placement.members().size();
        if (replicas < 1 || replicas > max) {
            throw new UsageException("--replicas must be from 1 to " + max + ", the number of nodes, not " + replicas);
        }
        if (replicas > 1 && !(placement instanceof ReplicatedPlacement)) {
            throw new UsageException(algorithm + " supports only one node per key; for replicas, use " + replicating());
        }
    }

    private static String replicating() {
        Members example = Members.named("a");
        return Arrays.stream(Algorithm.values())
                .filter(algorithm -> algorithm.place(example) instanceof ReplicatedPlacement)
                .map(Algorithm::toString)
                .collect(Collectors.joining(", "));
    }

    /** Returns the configuration's rules, or the defaults if the report is about another product. */
    ProxyRules rules() {
        return algorithm == group.product() ? group.rules() : new ProxyRules();
    }

    /** Returns whether nginx, HAProxy or Envoy uses a ring, which some of their settings need. */
    boolean hasRing() {
        return settings != null && settings.method().matches("consistent|ring-hash");
    }

    /** Returns whether the configuration does not hash, even if the user has asked what hashing would do. */
    boolean isHypothetical() {
        return assumed || group.isUnhashed();
    }

    /** Returns whether each key has a node, now and after a planned change. */
    public boolean hashesThroughout() {
        return !assumed && thenHashes;
    }

    /** Returns the present policy or algorithm in words. */
    String policy() {
        return assumed ? group.rules().options().getOrDefault("policy", "logged load") : description;
    }

    /** Returns the same choice with the servers at some addresses instead of their host names. With a planned change, each name needs one address. */
    ChosenPlacement at(List<String> addresses) {
        List<Member> named = placement.members().given();
        Members resolved = Members.of(
                0,
                addresses.stream()
                        .map(address -> new Member(address, named.getFirst().weight()))
                        .toList());
        Map<String, String> addressOf = new TreeMap<>();
        IntStream.range(0, named.size()).forEach(i -> addressOf.put(named.get(i).name(), addresses.get(i)));
        return new ChosenPlacement(
                algorithm,
                description,
                settings,
                placement.with(resolved),
                then == null ? null : new Renamed(then, addressOf),
                thenHashes,
                notes,
                warnings,
                caveats,
                thenCaveats,
                keyField,
                hashedPart,
                assumed,
                group,
                isConfigured,
                simulated == null ? null : simulated.with(resolved),
                planned);
    }
}
