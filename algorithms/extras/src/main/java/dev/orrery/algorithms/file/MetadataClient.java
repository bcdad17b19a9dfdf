package dev.orrery.algorithms.file;

import static dev.orrery.algorithms.Assertions.present;

import dev.orrery.algorithms.statemachine.SessionClient;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A client of the metadata servers. It also knows the ring of the block servers, as new as any answer has shown it. */
final class MetadataClient {
    private static final long PAUSE_DIVISOR = 4;

    private final Host host;
    private final FileOptions options;
    private final FileRules rules;
    private final Function<View, BlockRing> rings;
    private final SessionClient session;
    private @Nullable BlockRing ring;
    /** The latest epoch of which a metadata server has told. */
    private long latestEpoch = 1;

    private @Nullable Object latestCommand;

    /** An operation in progress, until its deadline by the monotonic clock. */
    record Pending(Invocation invocation, long deadline, Completion completion) {}

    /** @param rings returns the ring of a view */
    MetadataClient(
            Host host,
            List<NodeId> servers,
            long retryNanos,
            FileOptions options,
            FileRules rules,
            Function<View, BlockRing> rings) {
        this.host = host;
        this.options = options;
        this.rules = rules;
        this.rings = rings;
        session = new SessionClient(host, servers, retryNanos, Namespace::isRead);
    }

    void receive(NodeId from, Message message) {
        session.receive(from, message);
    }

    void refused(NodeId to, Message message) {
        session.refused(to, message);
    }

    /** Returns the answer for the history: that of a refused operation is a keyword. */
    static @Nullable Object result(@Nullable Object answer) {
        return answer instanceof String error ? new Keyword(error) : answer;
    }

    /** Returns the name of the latest command. An operation that needs no command takes effect right after it. */
    @Nullable
    Object latestCommand() {
        return latestCommand;
    }

    /** Sends a command for an operation; without an answer, the operation is over. */
    void ask(Pending operation, String f, @Nullable Object value, Consumer<@Nullable Object> then) {
        long left = operation.deadline - host.clock().monotonic();
        if (left <= 0) {
            operation.completion.fail("no time was left to ask a metadata server");
            return;
        }
        boolean isInternal = f.equals("view");
        session.invoke(
                new Invocation(f, isInternal ? null : operation.invocation.key(), value), left, new Completion() {
                    @Override
                    public void goesBy(Object name) {
                        latestCommand = name;
                        operation.completion.goesBy(name);
                    }

                    @Override
                    public void ok(@Nullable Object answer) {
                        then.accept(answer);
                    }

                    @Override
                    public void fail(String why) {
                        operation.completion.fail(why);
                    }

                    @Override
                    public void info(String why) {
                        if (f.equals("create") && rules.givesUpCreates()) {
                            operation.completion.fail(why);
                        } else {
                            operation.completion.info(why);
                        }
                    }
                });
    }

    /** Runs an action once the ring is known, and is the latest of which this client has heard. */
    void withRing(Pending operation, Runnable action) {
        if (ring != null && ring.view().epoch() >= latestEpoch) {
            action.run();
            return;
        }
        ask(operation, "view", null, answer -> {
            if (answer instanceof List<?> value) {
                ring = rings.apply(View.of(value));
            }
            action.run();
        });
    }

    BlockRing ring() {
        return present(ring, "blocks are stored only when the ring is known");
    }

    void forgetRing() {
        ring = null;
    }

    /** Asks for a file's metadata, which starts with the current epoch. A rejection completes the operation. */
    void askForFile(Pending operation, String f, @Nullable Object path, Consumer<List<?>> then) {
        ask(operation, f, path, answer -> {
            if (answer instanceof List<?> list) {
                learn((Long) list.get(0));
                then.accept(list);
            } else {
                operation.completion.ok(result(answer));
            }
        });
    }

    /** Learns from an answer that there is a view with this epoch. */
    void learn(long epoch) {
        latestEpoch = Math.max(latestEpoch, epoch);
    }

    /** Tries again after a pause. */
    void again(Pending operation, Runnable action) {
        host.after("client-again", options.blockTimeout() / PAUSE_DIVISOR, () -> withRing(operation, action));
    }

    /** Returns the timeout of a request to a block server, in nanoseconds. */
    long timeout(Pending operation) {
        return Math.max(
                1,
                Math.min(
                        options.blockTimeout(),
                        operation.deadline - host.clock().monotonic()));
    }

    /** Returns whether an operation has no time left for another request to a block server. */
    boolean isLate(Pending operation) {
        return host.clock().monotonic() + options.blockTimeout() >= operation.deadline;
    }
}
