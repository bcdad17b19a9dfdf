package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;
import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.programs.net.Network;
import dev.orrery.programs.rewrite.LoaderPool;
import dev.orrery.programs.rewrite.ProgramAgent;
import dev.orrery.programs.rewrite.ProgramLoader;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.ClientSupplier;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.net.ConnectException;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Clients that run ordinary blocking code. Each operation is a method call on the client's node. */
@API(status = STABLE, since = "0.2.0")
public final class ProgramClients implements ClientSupplier {
    private final Factory factory;
    private final MachineSettings settings;

    ProgramClients(Factory factory, MachineSettings settings) {
        this.factory = factory;
        this.settings = settings;
    }

    /** Returns a copy whose clients run with the given machine settings instead of the defaults. */
    public ProgramClients on(MachineSettings other) {
        return new ProgramClients(factory, other);
    }

    /**
     * The code that executes a client's operations, one at a time and all on the same thread. For the most common workloads, you can
     * implement {@link Registers}, {@link Lists} or {@link Counter} instead, which have a typed method for each operation.
     */
    @FunctionalInterface
    @API(status = STABLE, since = "0.2.0")
    public interface Calls {
        /**
         * Executes an operation. Throwing a {@link ConnectException} means that the operation definitely had no effect, unless a socket threw it after this operation had already sent data. After any other
         * exception, or a timeout, the outcome is unknown. In all these cases, the next operation uses a new {@code Calls} instance.
         *
         * @param f name of the operation, such as {@code write}
         * @param key key of the object, or null if there is only one
         * @param value argument, or null
         * @return the result; null if the operation only changes state
         */
        @Nullable
        Object call(String f, @Nullable Object key, @Nullable Object value) throws Exception;
    }

    /** The operations of the default workload, {@code register}, with numbers as keys. Exceptions have the same meaning as in {@link Calls#call}. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Registers extends Calls {
        /** Returns the value of a key, or null if it has none. */
        @Nullable
        Long read(long key) throws Exception;

        /** Sets the value of a key. */
        void write(long key, long value) throws Exception;

        /** Sets the value of a key if it has the expected value, and returns whether it did. Implement this method if the mix includes {@code cas}. */
        default boolean compareAndSet(long key, long expected, long value) throws Exception {
            throw new MissingOperation(this, "cas", "override compareAndSet, or remove cas from the mix");
        }

        /** Removes the value of a key. Implement this method if the mix includes {@code delete}. */
        default void delete(long key) throws Exception {
            throw new MissingOperation(this, "delete", "override delete, or remove delete from the mix");
        }

        @Override
        default @Nullable Object call(String f, @Nullable Object key, @Nullable Object value) throws Exception {
            if (key instanceof Long number) {
                if (f.equals("read")) {
                    return read(number);
                }
                if (f.equals("write") && value instanceof Long written) {
                    write(number, written);
                    return null;
                }
                if (f.equals("cas")
                        && value instanceof CompareAndSet change
                        && change.from() instanceof Long from
                        && change.to() instanceof Long to) {
                    return compareAndSet(number, from, to);
                }
                if (f.equals("delete")) {
                    delete(number);
                    return null;
                }
            }
            throw new MissingOperation(this, f, key, value, "the workload register with numbers as keys");
        }
    }

    /** The operations of {@code Trial.exactlyOnce} and {@code Trial.quietAndEqual}. Exceptions have the same meaning as in {@link Calls#call}. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Lists extends Calls {
        /** Submits a number, such as an order ID, which no other operation of the run submits. */
        void add(long number) throws Exception;

        /**
         * Returns the numbers in a list, including duplicates, in any order.
         *
         * @param list one of the names that you passed to {@code exactlyOnce} or {@code quietAndEqual}
         */
        List<Long> read(String list) throws Exception;

        @Override
        default @Nullable Object call(String f, @Nullable Object key, @Nullable Object value) throws Exception {
            if (f.equals("add") && key == null && value instanceof Long number) {
                add(number);
                return null;
            }
            if (f.equals("read") && key instanceof String list) {
                // The history must not change if the client reuses its list.
                return List.copyOf(read(list));
            }
            throw new MissingOperation(this, f, key, value, "exactlyOnce or quietAndEqual");
        }
    }

    /** The operations of the workloads {@code g-counter} and {@code pn-counter}. Exceptions have the same meaning as in {@link Calls#call}. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Counter extends Calls {
        /** Adds an amount to the counter. With {@code pn-counter}, the amount can be negative. */
        void increment(long amount) throws Exception;

        /** Returns the value of the counter, which starts at 0. */
        long read() throws Exception;

        @Override
        default @Nullable Object call(String f, @Nullable Object key, @Nullable Object value) throws Exception {
            if (f.equals("increment") && key == null && value instanceof Long amount) {
                increment(amount);
                return null;
            }
            if (f.equals("read") && key == null) {
                return read();
            }
            throw new MissingOperation(this, f, key, value, "the workload g-counter or pn-counter");
        }
    }

    /** A mistake in the test, which must end the run instead of counting as an operation with an unknown outcome. */
    private static final class MissingOperation extends RuntimeException {
        private static final long serialVersionUID = 1;

        MissingOperation(Calls client, String operation, String fix) {
            super("the client " + client.getClass().getName() + " does not implement the operation " + operation + ": "
                    + fix);
        }

        MissingOperation(Calls client, String f, @Nullable Object key, @Nullable Object value, String workload) {
            this(client, f + " with key " + key + " and value " + value, "use " + workload + ", or override call");
        }
    }

    /** A factory for a client's {@link Calls}. It is called on the thread that then executes the operations. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.2.0")
    public interface Factory extends Serializable {
        /**
         * Creates the client code. This method may connect to a server.
         *
         * @param servers host names of all servers
         */
        Calls create(List<String> servers) throws Exception;
    }

    /** Creates a client. */
    @Override
    public Client create(Host host, List<NodeId> servers) {
        ProgramAgent.require();
        return new Calling(host, servers);
    }

    private final class Calling implements Client {
        private final Host host;
        private final List<NodeId> servers;
        private final ProgramMachine machine;
        private final MethodHandle own;
        private @Nullable Session session;

        Calling(Host host, List<NodeId> servers) {
            this.host = host;
            this.servers = servers;
            ProgramLoader loader = LoaderPool.take(
                    factory.getClass().getClassLoader(), false, host.self().name());
            machine = new ProgramMachine(host, servers, settings, loader, thrown -> {}, line -> {}, null);
            own = loader.here(factory);
        }

        /** One {@code Calls} instance with its thread. */
        private final class Session {
            final Worker thread = new Worker(machine, "client", /* isDaemon= */ false);

            @Nullable
            Calls calls;

            /** Makes the next operation use a new session. */
            void end() {
                thread.retire();
                if (session == this) {
                    session = null;
                }
            }
        }

        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            Session used = session == null ? new Session() : session;
            session = used;
            Once once = new Once(completion);
            used.thread.execute(() -> execute(operation, used, once));
            host.after("operation-timeout", timeoutNanos, () -> {
                if (!once.isComplete) {
                    used.end();
                    once.complete(() -> completion.info("no answer before the timeout"));
                }
            });
        }

        private Calls create() throws Exception {
            try {
                return (Calls) own.invokeWithArguments((Object) Program.names(servers));
            } catch (Exception | Error thrown) {
                throw thrown;
            } catch (Throwable impossible) {
                throw new IllegalStateException(impossible);
            }
        }

        private void execute(Invocation operation, Session used, Once once) {
            long sentBefore = machine.network.sentBytes();
            try {
                if (used.calls == null) {
                    used.calls = create();
                }
                Object result = used.calls.call(operation.f(), operation.key(), operation.value());
                machine.threads.afterwards(() -> once.complete(() -> once.completion.ok(result)));
            } catch (ConnectException refused) {
                used.end();
                boolean isFromNetwork = Network.isFailedConnect(refused);
                machine.threads.afterwards(() -> once.complete(() -> {
                    // A library may have sent the request, lost its connection, and then failed to reconnect.
                    if (isFromNetwork && machine.network.sentBytes() > sentBefore) {
                        once.completion.info(refused.toString());
                    } else {
                        once.completion.fail(refused.toString());
                    }
                }));
            } catch (MissingOperation missing) {
                machine.threads.afterwards(() -> {
                    throw new IllegalStateException(missing.getMessage(), missing);
                });
            } catch (Exception failed) {
                used.end();
                machine.threads.afterwards(() -> once.complete(() -> once.completion.info(failed.toString())));
            } catch (Error broken) {
                // A missing class or method is a mistake in the client, not an answer of the system.
                machine.threads.afterwards(() -> {
                    throw new IllegalStateException("the client threw " + broken, broken);
                });
            }
        }

        @Override
        public void receive(NodeId from, Message message) {
            machine.network.receive(from, message);
        }

        @Override
        public void dispose() {
            machine.dispose();
        }

        @Override
        public void refused(NodeId to, Message message) {
            machine.network.refused(to, message);
        }
    }

    /** A callback that ignores all results but the first. */
    private static final class Once {
        final Completion completion;
        boolean isComplete;

        Once(Completion completion) {
            this.completion = completion;
        }

        void complete(Runnable result) {
            if (!isComplete) {
                isComplete = true;
                result.run();
            }
        }
    }
}
