package com.example.microraft;

import dev.orrery.sim.connection.Connection;
import dev.orrery.sim.connection.Connections;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.JavaClock;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.SelfDescribingMessage;
import dev.orrery.sim.system.Invocation;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNode.RaftNodeBuilder;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.RestoredRaftState;
import io.microraft.report.RaftNodeReport;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A server that runs a node of MicroRaft, and is its executor and its transport. */
final class MicroRaftServer implements Process, RaftNodeExecutor, Transport {
    private static final RaftConfig CONFIG = RaftConfig.newBuilder()
            .setLeaderElectionTimeoutMillis(500)
            .setLeaderHeartbeatPeriodSecs(1)
            .setLeaderHeartbeatTimeoutSecs(3)
            .setCommitCountToTakeSnapshot(100)
            .build();

    private final Host host;
    private final List<RaftEndpoint> members;
    private final boolean monotonic;
    private final List<Object> objects;
    private final Registers registers = new Registers();
    private final Connections connections;

    /** Null until the log is read. */
    private @Nullable RaftNode node;

    /**
     * Creates a server.
     *
     * @param monotonic whether MicroRaft gets a clock that never jumps, instead of the time of day
     * @param objects the objects in the logs of the cluster
     */
    MicroRaftServer(Host host, List<NodeId> servers, boolean monotonic, List<Object> objects) {
        this.host = host;
        this.members = servers.stream().<RaftEndpoint>map(Endpoint::new).toList();
        this.monotonic = monotonic;
        this.objects = objects;
        this.connections =
                new Connections(host, client -> message -> execute(((Request) message).invocation(), client));
    }

    /** A server, as MicroRaft knows it. */
    private record Endpoint(NodeId node) implements RaftEndpoint {
        @Override
        public Object getId() {
            return node.name();
        }
    }

    /** A message between two nodes of MicroRaft, which is immutable. */
    private record Letter(RaftMessage content) implements SelfDescribingMessage {
        /** Returns the name of its interface: {@code VoteRequest} for a {@code DefaultVoteRequestOrBuilder}. */
        @Override
        public String kind() {
            return content.getClass().getInterfaces()[0].getSimpleName();
        }

        @Override
        public Object contents() {
            return content.toString();
        }
    }

    /** An operation of a client. */
    record Request(Invocation invocation) implements Message {}

    /** The outcome of an operation. */
    record Outcome(Result result, @Nullable Object value) implements Message {}

    /** The ways in which an operation ends. */
    enum Result {
        DONE,
        /** It certainly has no effect, so the client may try again. */
        REFUSED,
        UNKNOWN
    }

    /** Returns the values by key, as this server has applied them. */
    Map<Object, Object> values() {
        return registers.values();
    }

    @Override
    public void start() {
        WriteAheadLog.open(host.disk(), "raft", this::opened);
    }

    private void opened(@Nullable Recovery recovery, @Nullable DiskError error) {
        if (recovery == null) {
            host.exit(1_000_000_000L);
            return;
        }
        if (recovery.damage() != null) {
            host.note("damaged");
            return;
        }
        RaftNodeBuilder builder = RaftNode.newBuilder()
                .setGroupId("registers")
                .setConfig(CONFIG)
                .setExecutor(this)
                .setTransport(this)
                .setStore(new LogStore(host, recovery.log(), objects))
                .setStateMachine(registers)
                .setRandom(new Random(host.random().next()))
                .setClock(monotonic ? JavaClock.monotonic(host) : JavaClock.wall(host))
                .setRaftNodeReportListener(this::report);
        RestoredRaftState restored = LogStore.restore(recovery, objects);
        if (restored == null) {
            builder.setLocalEndpoint(new Endpoint(host.self())).setInitialGroupMembers(members);
        } else {
            builder.setRestoredState(restored);
        }
        node = builder.build();
        CompletableFuture<?> unused = node.start();
    }

    private void report(RaftNodeReport report) {
        host.role(report.getRole().name().toLowerCase(Locale.ROOT));
        host.state("term", report.getTerm().getTerm());
        host.state("commit", report.getLog().getCommitIndex());
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (!connections.receive(from, message) && node != null) {
            node.handle(((Letter) message).content());
        }
    }

    private void execute(Invocation operation, Connection client) {
        if (node == null) {
            client.send(new Outcome(Result.REFUSED, null));
            return;
        }
        CompletableFuture<Ordered<Object>> future = operation.f().equals("read")
                ? node.query(operation, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
                : node.replicate(operation);
        CompletableFuture<?> unused = future.whenComplete((done, thrown) -> {
            if (thrown == null) {
                client.send(new Outcome(Result.DONE, done.getResult()));
            } else {
                boolean refused = thrown instanceof NotLeaderException || thrown instanceof CannotReplicateException;
                client.send(new Outcome(refused ? Result.REFUSED : Result.UNKNOWN, null));
            }
        });
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        host.send(((Endpoint) target).node(), new Letter(message));
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public void submit(Runnable task) {
        schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    /** Runs a task as a timer, named by its class. The name of a lambda's class differs between runs. */
    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        String name = task.getClass().isHidden() ? "task" : task.getClass().getSimpleName();
        host.after(name, unit.toNanos(delay), task);
    }
}
