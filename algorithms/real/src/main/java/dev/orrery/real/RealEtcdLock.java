package dev.orrery.real;

import dev.orrery.algorithms.lock.redlock.StoreMessage;
import dev.orrery.algorithms.lock.redlock.Stores;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The system {@code real-etcd-lock}. */
public final class RealEtcdLock extends RealLock {
    private static final long SECOND = 1_000_000_000;
    private static final int HEXADECIMAL = 16;

    /** Creates the system without commands. */
    public RealEtcdLock() {
        super(List.of());
    }

    private RealEtcdLock(List<NativeSystem.Node> nodes) {
        super(nodes);
    }

    @Override
    public SystemProvider on(List<NativeSystem.Node> nodes) {
        return new RealEtcdLock(nodes);
    }

    @Override
    public String name() {
        return "real-etcd-lock";
    }

    @Override
    public String description() {
        return "A lock on the installed etcd: a key with a lease, which a transaction creates. Requires Linux.";
    }

    @Override
    List<Option<?>> serverOptions() {
        return EtcdServers.OPTIONS;
    }

    @Override
    protected List<String> ownRoles() {
        return EtcdServers.ROLES;
    }

    @Override
    @Nullable
    String problem(Deployment deployment) {
        return EtcdServers.problem(deployment);
    }

    @Override
    Deployment.Programs programs(Deployment deployment) {
        return EtcdServers.programs(deployment);
    }

    @Override
    Stores stores(Host host, Deployment deployment) {
        EtcdConnection connection = new EtcdConnection(host, deployment);
        return new Stores() {
            @Override
            public int size() {
                return 1;
            }

            @Override
            public void request(int store, StoreMessage request, long timeoutNanos, Response response) {
                execute(
                        connection,
                        request,
                        host.clock().monotonic() + timeoutNanos,
                        result -> respond(response, result));
            }

            @Override
            public void receive(NodeId from, Message message) {
                connection.sockets.receive(from, message);
            }
        };
    }

    private static void execute(
            EtcdConnection etcd, StoreMessage request, long deadline, Consumer<Result<Boolean>> done) {
        switch (request) {
            case StoreMessage.SetIfAbsent set -> {
                String key = "{\"key\":" + EtcdConnection.bytes(KEY);
                String create = "{\"compare\":[" + key
                        + ",\"target\":\"CREATE\",\"create_revision\":0}],\"success\":[{\"request_put\":" + key
                        + ",\"value\":" + EtcdConnection.bytes(set.value()) + ",\"lease\":" + lease(set.value())
                        + "}}]}";
                etcd.call(
                        "lease/grant",
                        "{\"ID\":" + lease(set.value()) + ",\"TTL\":" + (set.ttl() + SECOND - 1) / SECOND + "}",
                        deadline,
                        grant -> {
                            if (grant.value() == null) {
                                done.accept(Result.failed(grant.error()));
                            } else {
                                etcd.call(
                                        "kv/txn",
                                        create,
                                        deadline,
                                        result -> done.accept(result.then(txn ->
                                                Result.of(txn.path("succeeded").asBoolean(false)))));
                            }
                        });
            }
            // The response for an expired lease has no TTL.
            case StoreMessage.Prolong prolong ->
                etcd.call(
                        "lease/keepalive",
                        "{\"ID\":" + lease(prolong.value()) + "}",
                        deadline,
                        result -> done.accept(
                                result.then(lease -> Result.of(lease.path("TTL").asLong(0) > 0))));
            case StoreMessage.CompareAndDelete delete ->
                etcd.call(
                        "lease/revoke",
                        "{\"ID\":" + lease(delete.value()) + "}",
                        deadline,
                        result -> done.accept(result.then(revoked -> Result.of(true))));
            case StoreMessage.StoreAnswer _ -> throw new IllegalArgumentException("not a request: " + request);
        }
    }

    /** Returns the lease ID for an attempt, whose value ends with 64 random bits. */
    private static String lease(String value) {
        return "\"" + (Long.parseUnsignedLong(value.substring(value.lastIndexOf(':') + 1), HEXADECIMAL) >>> 1) + "\"";
    }

    @Override
    public boolean grantsByMajority(Options options) {
        return true;
    }
}
