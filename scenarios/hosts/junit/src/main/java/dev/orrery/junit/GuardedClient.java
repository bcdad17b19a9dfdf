package dev.orrery.junit;

import dev.orrery.scenarios.run.observe.FieldState;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.time.Durations;
import org.jspecify.annotations.Nullable;

/**
 * The client of a test, with checks of its contract: it completes each operation exactly once, in time, and with a value that the
 * operation can have. Otherwise the history would be wrong, and the verdict would blame the servers.
 */
final class GuardedClient implements Client, FieldState.Wrapper {
    private final Client client;
    private final Timer overdue;
    private @Nullable Call open;

    GuardedClient(Host host, Client client) {
        this.client = client;
        this.overdue = host.timer("overdue", this::reportOverdue);
    }

    @Override
    public Object wrapped() {
        return client;
    }

    private String name() {
        return client.getClass().getName();
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        Call call = new Call(invocation, timeoutNanos, completion);
        open = call;
        // The client's own timer may fire at the timeout itself.
        overdue.set(2 * timeoutNanos);
        try {
            client.invoke(invocation, timeoutNanos, call);
        } catch (UnsupportedOperationException unknown) {
            throw new IllegalStateException(
                    name() + " does not support the operation '" + invocation.f()
                            + "': omit it from the mix, for example .mix(\"read\", 50, \"write\", 50)",
                    unknown);
        }
    }

    private void reportOverdue() {
        if (open != null && !open.hadGrace) {
            // After a pause, this timer can precede the client's own timer in the backlog.
            open.hadGrace = true;
            overdue.set(open.timeoutNanos);
        } else if (open != null) {
            throw new IllegalStateException(
                    name() + " did not complete the operation " + open + " within its timeout of "
                            + Durations.format(open.timeoutNanos)
                            + ": pass the timeout on to Host.request, or call Completion.info when it expires");
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        client.receive(from, message);
    }

    @Override
    public void refused(NodeId to, Message message) {
        client.refused(to, message);
    }

    @Override
    public boolean beginStop() {
        return client.beginStop();
    }

    @Override
    public void dispose() {
        client.dispose();
    }

    /** An operation of the client, until it is completed. */
    private final class Call implements Completion {
        private final Invocation invocation;
        private final long timeoutNanos;
        private final Completion completion;
        private boolean hadGrace;

        Call(Invocation invocation, long timeoutNanos, Completion completion) {
            this.invocation = invocation;
            this.timeoutNanos = timeoutNanos;
            this.completion = completion;
        }

        private void complete() {
            if (open != this) {
                throw new IllegalStateException(name() + " completed the operation " + this
                        + " a second time: call exactly one Completion method, once");
            }
            open = null;
            overdue.cancel();
        }

        @Override
        public void goesBy(Object name) {
            completion.goesBy(name);
        }

        @Override
        public void workStarts() {
            completion.workStarts();
        }

        @Override
        public void ok(@Nullable Object answer) {
            if (invocation.f().equals("cas") && !(answer instanceof Boolean)) {
                throw new IllegalStateException(name() + " completed the operation " + this + " with " + answer
                        + ": return true if the value was swapped, otherwise false. If the system has no"
                        + " compare-and-set, omit 'cas' from the mix");
            }
            if (invocation.f().equals("read") && invocation.key() instanceof Long && answer instanceof Integer) {
                throw new IllegalStateException(name() + " completed the operation " + this + " with the Integer "
                        + answer + ": the clients write values of type Long, so return a Long");
            }
            complete();
            completion.ok(answer);
        }

        @Override
        public void fail(String why) {
            complete();
            completion.fail(why);
        }

        @Override
        public void info(String why) {
            complete();
            completion.info(why);
        }

        @Override
        public String toString() {
            Object key = invocation.key();
            Object value = invocation.value();
            return invocation.f() + (key == null ? "" : " " + key) + (value == null ? "" : " " + value);
        }
    }
}
