package dev.orrery.algorithms.lock.system;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.resource.Resource;
import dev.orrery.algorithms.lock.section.SectionClient;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.NodeConditions;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The servers, the resource and the clients of one run. */
final class LockCluster implements Cluster, ClusterHooks {
    private final LockAlgorithm algorithm;
    private final NodeId resource;
    private final boolean fencing;
    private final boolean reentrant;
    private final boolean releasesOnStop;
    private final boolean byMajority;
    private final long retryNanos;
    private final LockRules rules;
    private final LockRules holderRules;
    private final Set<NodeId> running = new TreeSet<>();
    private final Set<NodeId> clients = new TreeSet<>();
    private final TermRecorder terms;
    private final LeaseTimes lease;
    private final NodeConditions conditions = new NodeConditions(this::lackOfQuorum);

    /** @param lease the times for which a failed holder blocks the lock, for explanations */
    LockCluster(
            LockAlgorithm algorithm,
            NodeId resource,
            boolean fencing,
            boolean reentrant,
            boolean releasesOnStop,
            long retryNanos,
            LockRules rules,
            LockRules holderRules,
            LeaseTimes lease,
            boolean byMajority) {
        this.algorithm = algorithm;
        this.resource = resource;
        this.fencing = fencing;
        this.reentrant = reentrant;
        this.releasesOnStop = releasesOnStop;
        this.byMajority = byMajority;
        this.retryNanos = retryNanos;
        this.rules = rules;
        this.holderRules = holderRules;
        terms = new TermRecorder(running, resource);
        this.lease = lease;
    }

    @Override
    public Process server(Host host) {
        if (!host.self().equals(resource)) {
            running.add(host.self());
        }
        return host.self().equals(resource) ? new Resource(host, fencing, rules) : algorithm.server(host);
    }

    @Override
    public Client client(Host host) {
        return client(host, Driver.none(host));
    }

    @Override
    public Client client(Host host, Driver driver) {
        SectionClient client =
                new SectionClient(host, algorithm.lock(host, driver), resource, reentrant, retryNanos, holderRules);
        client.releaseOnStop(releasesOnStop);
        clients.add(host.self());
        return client;
    }

    @Override
    public boolean takesPart(NodeId node) {
        return true;
    }

    @Override
    public List<List<NodeId>> electorates() {
        return algorithm.electorates();
    }

    @Override
    public Observer observer() {
        return Observer.all(terms, conditions, new QuorumRecorder(this::hasQuorum));
    }

    /** Returns whether the clients have a lock service. Peers are none: a lock that waits for a dead peer is deadlocked. */
    private boolean hasQuorum() {
        if (!byMajority && running.size() != 1) {
            return true;
        }
        if (!clients.isEmpty() && clients.stream().noneMatch(this::reachesAServer)) {
            return false;
        }
        List<List<NodeId>> groups = electorates();
        return groups.isEmpty()
                ? conditions.hasMajority(running)
                : groups.stream().anyMatch(conditions::hasMajority);
    }

    private boolean reachesAServer(NodeId client) {
        return running.stream().anyMatch(server -> terms.isConnected(client, server));
    }

    @Override
    public List<Binary> binaries() {
        return algorithm.binaries();
    }

    @Override
    public List<LockTerm> lockTerms() {
        return terms.terms();
    }

    @Override
    public List<Fact> facts() {
        return Stream.concat(conditions.facts().stream(), failedHolders()).toList();
    }

    private List<String> lackOfQuorum(NodeConditions now) {
        List<List<NodeId>> groups = electorates();
        return (groups.isEmpty() ? Stream.of(List.copyOf(running)) : groups.stream())
                .flatMap(group ->
                        now
                                .lackOfQuorum(group, byMajority ? group.size() / 2 + 1 : group.size(), "lock servers")
                                .stream())
                .toList();
    }

    /** A holder that does not run cannot release the lock, so its lease matters. */
    private Stream<Fact> failedHolders() {
        List<LockTerm> all = terms.terms();
        return IntStream.range(0, all.size())
                .filter(i -> all.get(i).failed() && all.get(i).end() != LockTerm.End.STOPPED)
                .mapToObj(i -> {
                    LockTerm term = all.get(i);
                    boolean isStopped = term.end() == LockTerm.End.KILLED || term.end() == LockTerm.End.PAUSED;
                    return new Fact(
                            term.until(),
                            i + 1 < all.size() ? all.get(i + 1).from() : Long.MAX_VALUE,
                            term.client() + " had no successor: it "
                                    + term.end().phrase() + " while it held the lock"
                                    + (isStopped ? lease.clause() : ""));
                })
                .filter(fact -> fact.until() > fact.from());
    }
}
