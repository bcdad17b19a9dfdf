package dev.orrery.real;

import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The system {@code real-etcd}. */
public final class RealEtcd extends RealStore {
    private static final String SERIALIZABLE = "serializable";
    private static final Option<String> READS = Option.choice(
            "reads",
            "linearizable",
            List.of("linearizable", SERIALIZABLE),
            "Consistency of reads. A member serves a serializable read from its own data, which may be stale.");

    private final List<NativeSystem.Node> nodes;

    /** Creates the system without commands. */
    public RealEtcd() {
        this(List.of());
    }

    private RealEtcd(List<NativeSystem.Node> nodes) {
        this.nodes = nodes;
    }

    @Override
    public SystemProvider on(List<NativeSystem.Node> specified) {
        return new RealEtcd(specified);
    }

    @Override
    public String name() {
        return "real-etcd";
    }

    @Override
    public String description() {
        return "The etcd that is installed on this machine, version 3.4 or later. Requires Linux.";
    }

    @Override
    public List<Option<?>> options() {
        return Stream.<Option<?>>concat(Stream.of(READS, WriteAudit.OPTION), EtcdServers.OPTIONS.stream())
                .toList();
    }

    @Override
    public List<String> roles() {
        return EtcdServers.ROLES;
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        return EtcdServers.problem(Deployment.of(servers, nodes, options));
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        Deployment deployment = new Deployment(servers, nodes, options);
        Deployment.Programs programs = EtcdServers.programs(deployment);
        boolean isSerializable = options.get(READS).equals(SERIALIZABLE);
        WriteAudit audit = options.get(WriteAudit.OPTION) ? new WriteAudit() : null;
        final class EtcdCluster implements Cluster, ClusterHooks {
            @Override
            public Process server(Host host) {
                return programs.start(host);
            }

            @Override
            public Client client(Host host) {
                EtcdConnection connection = new EtcdConnection(host, deployment);
                return new SocketClient(connection.sockets) {
                    @Override
                    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
                        WriteAudit.Write write = audit == null ? null : audit.start(invocation);
                        connection.call(
                                write == null ? method(invocation) : "kv/txn",
                                write == null
                                        ? request(invocation, isSerializable)
                                        : transaction(invocation, "," + EtcdWriteIds.recording(write.id)),
                                host.clock().monotonic() + timeoutNanos,
                                result -> result.complete(invocation, completion, response -> {
                                    if (write != null && hasSucceeded(response)) {
                                        write.acknowledge();
                                    }
                                    return meaning(invocation, response);
                                }));
                    }
                };
            }

            @Override
            public Map<String, ProcessFactory> services() {
                return audit == null
                        ? Collections.emptyMap()
                        : Collections.singletonMap(
                                Auditor.NAME, host -> new Auditor(host, audit, new EtcdWriteIds(host, deployment)));
            }

            @Override
            public Observer observer() {
                return audit == null ? Cluster.super.observer() : audit;
            }

            @Override
            public List<Binary> binaries() {
                return programs.binaries();
            }
        }
        return new EtcdCluster();
    }

    private static String method(Invocation invocation) {
        return switch (invocation.f()) {
            case "read" -> "kv/range";
            case "write" -> "kv/put";
            case "cas" -> "kv/txn";
            default -> "kv/deleterange";
        };
    }

    private static String request(Invocation invocation, boolean isSerializable) {
        return switch (invocation.f()) {
            case "read" -> key(invocation) + ",\"serializable\":" + isSerializable + "}";
            case "write" -> put(invocation, invocation.value());
            case "cas" -> transaction(invocation, "");
            default -> key(invocation) + "}";
        };
    }

    /** Returns a write as a transaction, which also executes further requests if the write takes effect. */
    private static String transaction(Invocation invocation, String further) {
        if (invocation.value() instanceof CompareAndSet change) {
            return "{\"compare\":[" + key(invocation) + ",\"target\":\"VALUE\",\"value\":"
                    + EtcdConnection.bytes(change.from()) + "}],\"success\":[{\"request_put\":"
                    + put(invocation, change.to()) + "}" + further + "]}";
        }
        String kind = invocation.f().equals("write") ? "request_put" : "request_delete_range";
        return "{\"success\":[{\"" + kind + "\":" + request(invocation, false) + "}" + further + "]}";
    }

    private static String put(Invocation invocation, @Nullable Object value) {
        return key(invocation) + ",\"value\":" + EtcdConnection.bytes(value) + "}";
    }

    /** Returns the start of a JSON object with the key. */
    private static String key(Invocation invocation) {
        return "{\"key\":" + EtcdConnection.bytes(invocation.key());
    }

    private static boolean hasSucceeded(JsonNode transaction) {
        return transaction.path("succeeded").asBoolean(false);
    }

    private static @Nullable Object meaning(Invocation invocation, JsonNode response) {
        return switch (invocation.f()) {
            case "read" ->
                response.has("kvs") ? Result.register(EtcdConnection.text(response.at("/kvs/0/value"))) : null;
            case "cas" -> hasSucceeded(response);
            default -> null;
        };
    }
}
