package dev.orrery.algorithms.lock.raft;

import dev.orrery.algorithms.lock.check.LeaseKept;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.algorithms.lock.system.LockProvider;
import dev.orrery.algorithms.raft.RaftSettings;
import dev.orrery.algorithms.raft.kv.RaftKv;
import dev.orrery.algorithms.raft.kv.RaftRoster;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A lock whose state is replicated by the servers of {@code raft-kv}, with the same events, roles and checks. */
public abstract class ReplicatedLock extends LockProvider {
    private static final SystemProvider SERVERS = new RaftKv();

    /** The interval at which a waiting client polls. */
    protected static final Option<Long> POLL = Option.duration(
                    "poll", "20ms", "Interval at which a waiting client checks whether its turn has come.")
            .varied(AnyDuration.SAFE);

    /** Returns some options of the lock, followed by the options of its servers. */
    protected static List<Option<?>> withRaftOptions(Option<?>... own) {
        List<Option<?>> all = new ArrayList<>(List.of(own));
        all.addAll(RaftSettings.options(/* checkQuorum= */ false));
        return all;
    }

    @Override
    public final @Nullable String doubt(Options options) {
        return RaftSettings.doubt(options);
    }

    @Override
    protected List<EventType> ownEvents() {
        return SERVERS.events();
    }

    @Override
    protected final List<String> ownRoles() {
        return SERVERS.roles();
    }

    @Override
    public final boolean grantsByMajority(Options options) {
        return true;
    }

    @Override
    public final boolean tolerates(String fault, Options options) {
        return fault.endsWith("-node") || super.tolerates(fault, options);
    }

    /** The last node is the resource, and the others form a Raft group. */
    @Override
    public final boolean survivesLossOf(int server, int servers, Options options) {
        return servers > 3 && server < servers - 1;
    }

    @Override
    public final Set<DriverFeature> driverFeatures() {
        return EnumSet.of(DriverFeature.RETRIES, DriverFeature.LEADER);
    }

    @Override
    public boolean reports(String metric, Options options) {
        return List.of("replica-lag", "several-leaders").contains(metric);
    }

    @Override
    public final List<Check> checks() {
        List<Check> all = new ArrayList<>(super.checks());
        all.add(new Check.OnNodes(
                "lease-kept",
                "A client that renews its lease in time does not lose the lock, even if the leader changes. A"
                        + " violation means that work is interrupted needlessly. There is no guarantee if clocks"
                        + " drift by more than drift-bound-ppm.",
                LeaseKept::new));
        all.addAll(SERVERS.checks());
        return all;
    }

    /** Creates a client's connection to the servers. It tries another server at least once per keep-alive interval. */
    protected static CommandClient commands(Host host, Driver driver, RaftRoster roster, Lease lease, long retryNanos) {
        return new CommandClient(
                host, driver, roster::allServers, Math.max(1, Math.min(retryNanos, lease.keepAliveInterval() / 2)));
    }

    @Override
    public boolean isSwitchedOff(String check, Options options) {
        return super.isSwitchedOff(check, options) || SystemHooks.of(SERVERS).isSwitchedOff(check, options);
    }
}
