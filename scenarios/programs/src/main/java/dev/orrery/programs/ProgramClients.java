package dev.orrery.programs;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.programs.net.Network;
import dev.orrery.programs.rewrite.ProgramAgent;
import dev.orrery.programs.rewrite.ProgramLoader;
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

    /** The code that executes a client's operations, one at a time and all on the same thread. */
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
            ProgramLoader loader = new ProgramLoader(factory.getClass().getClassLoader(), false);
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
