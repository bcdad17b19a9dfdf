package dev.orrery.algorithms.lock.section;

import dev.orrery.algorithms.lock.Deadline;
import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.algorithms.lock.Holder;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.ReentrantLock;
import dev.orrery.algorithms.lock.resource.ResourceMessage.CellValues;
import dev.orrery.algorithms.lock.resource.ResourceMessage.CellsWritten;
import dev.orrery.algorithms.lock.resource.ResourceMessage.ReadCells;
import dev.orrery.algorithms.lock.resource.ResourceMessage.WriteCells;
import dev.orrery.algorithms.lock.section.Task.Count;
import dev.orrery.algorithms.lock.section.Task.Transfer;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that enters critical sections: it acquires the lock, reads the protected resource, works for a while, writes a result, and
 * releases the lock. Before each step it checks that it still holds the lock, and stops otherwise.
 *
 * <p>Its operations are {@link #OPERATIONS}. {@code acquire} and {@code try} return the fencing token, or 0 if there is none. {@code
 * use}, {@code transfer} and {@code hold} take the duration of the work in nanoseconds: {@code use} returns the new value of the counter,
 * {@code transfer} moves money between two accounts and returns the balances before it, and {@code hold} does not use the resource.
 * {@code release} and {@code extend} return true, or false if the lock is not held. A release waits for a pending write, until the
 * resource has answered or the lock is lost.
 *
 * <p>{@code lead} is a leader's next {@code use}, and fails if the lock was lost. {@code job} is a {@code use} with a list of two
 * arguments in nanoseconds: the duration of the work, and the maximum hold time after which the lock is released while the work continues,
 * or 0 for no limit.
 */
public final class SectionClient implements Client, Holder {
    /** The supported operations. */
    public static final List<String> OPERATIONS =
            List.of("acquire", "try", "use", "transfer", "hold", "extend", "release", "lead", "job");

    private static final String LOST = "the lock was lost";

    /** The time for which a stopping holder waits for the confirmation of its release. */
    private static final long STOP_NANOS = 5_000_000_000L;

    private final Host host;
    private final DistributedLock lock;
    private final DistributedLock notReentrant;
    private final NodeId resource;
    private final boolean reentrant;
    private final long retryNanos;
    private final LockRules rules;
    private final Timer deadline;
    private long entries;
    private long lastFence;
    private boolean isWaiting;
    private boolean releasesOnStop;
    private @Nullable Section section;

    /** One use of the resource, from the first request to the last answer. */
    private final class Section {
        private final long id = host.random().next();
        private final long work;
        private final Task task;
        private final long fence = lock.fence();
        private @Nullable Completion completion;
        /** Whether the work continues without the lock, because it exceeded the maximum hold time. */
        private boolean isOverdue;

        private boolean isWriting;

        Section(long work, Task task, Completion completion) {
            this.work = work;
            this.task = task;
            this.completion = completion;
        }

        void read() {
            request(new ReadCells(id, fence, task.cells()), answer -> {
                CellValues read = (CellValues) answer;
                if (read.accepted()) {
                    if (completion != null) {
                        completion.workStarts();
                    }
                    host.after("work", work, () -> write(read));
                } else {
                    end("the resource has seen a greater token", null);
                }
            });
        }

        private void write(CellValues read) {
            isWriting = true;
            request(new WriteCells(id, read.life(), read.fence(), task.changes(read.values())), answer -> {
                boolean accepted = ((CellsWritten) answer).accepted();
                end(accepted ? "" : "the resource refused the write", accepted ? task.answer(read.values()) : null);
            });
        }

        /** Repeats a request until it is answered, as long as the lock is held. */
        private void request(Message message, Consumer<Message> then) {
            if (section != this) {
                return;
            }
            if (!isOverdue && !rules.shouldContinue(lock.isHeld())) {
                end(LOST, null);
                return;
            }
            host.request(resource, message, retryNanos, new Response() {
                @Override
                public void answered(Message answer) {
                    if (section == Section.this) {
                        then.accept(answer);
                    }
                }

                @Override
                public void failed(Failure failure) {
                    if (failure == Failure.REFUSED) {
                        // A rejection can take no time, so an immediate retry would stop virtual time.
                        host.after("retry-resource", retryNanos, () -> request(message, then));
                    } else {
                        request(message, then);
                    }
                }
            });
        }

        private void end(String why, @Nullable Object answer) {
            section = null;
            if (isOverdue) {
                host.role("idle");
            }
            Completion pending = completion;
            completion = null;
            if (pending == null) {
                return;
            }
            deadline.cancel();
            if (answer == null) {
                pending.info(why);
            } else {
                pending.ok(answer);
            }
        }

        void exceedMaxHold(long timeoutNanos) {
            if (section == this && lock.isHeld()) {
                isOverdue = true;
                host.note("lock-released", "fence", lastFence);
                lock.release(timeoutNanos, Deadline.NONE);
            }
        }

        void giveUp() {
            Completion pending = completion;
            completion = null;
            if (pending != null) {
                pending.info("the resource did not answer in time");
            }
        }
    }

    /**
     * Creates a client.
     *
     * @param resource the node of the protected resource
     * @param reentrant whether the holder may acquire the lock again
     * @param retryNanos the time after which a request to the resource is repeated, more than 0
     */
    public SectionClient(
            Host host, DistributedLock lock, NodeId resource, boolean reentrant, long retryNanos, LockRules rules) {
        this.host = host;
        this.lock = reentrant ? new ReentrantLock(lock) : lock;
        notReentrant = lock;
        this.resource = resource;
        this.reentrant = reentrant;
        this.retryNanos = retryNanos;
        this.rules = rules;
        deadline = host.timer("use-deadline", () -> {
            Section open = section;
            if (open != null) {
                open.giveUp();
            }
        });
        this.lock.whenLost(this::lost);
        host.role("idle");
    }

    /** Sets whether this client releases the lock when it is stopped cleanly. */
    public void releaseOnStop(boolean releases) {
        releasesOnStop = releases;
    }

    @Override
    public boolean beginStop() {
        if (!releasesOnStop || !lock.isHeld()) {
            return false;
        }
        host.after("stop", 0, this::releaseAndExit);
        return true;
    }

    private void releaseAndExit() {
        if (!lock.isHeld()) {
            host.exit(0);
        } else if (section != null && section.isWriting) {
            // The write could otherwise reach the resource after the successor's read.
            host.after("stop", retryNanos, this::releaseAndExit);
        } else {
            section = null;
            host.note("lock-handed-over", "fence", lastFence);
            host.role("idle");
            notReentrant.release(STOP_NANOS, new Exiting());
        }
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        switch (invocation.f()) {
            case "acquire" -> {
                waiting();
                lock.acquire(timeoutNanos, new Entering(completion));
            }
            case "try" -> {
                waiting();
                lock.tryAcquire(timeoutNanos, new Entering(completion));
            }
            case "use" -> use(new Count(), invocation, timeoutNanos, completion);
            case "transfer" -> use(new Transfer(host.random()), invocation, timeoutNanos, completion);
            case "hold" -> hold(invocation, timeoutNanos, completion);
            case "extend" -> lock.extend(timeoutNanos, new Leaving(completion));
            case "release" -> release(timeoutNanos, completion);
            case "lead" -> lead(invocation, timeoutNanos, completion);
            case "job" -> job(invocation, timeoutNanos, completion);
            default -> completion.fail("a lock knows no " + invocation.f());
        }
    }

    private void waiting() {
        if (!lock.isHeld()) {
            isWaiting = true;
            host.role("waiting");
        }
    }

    private void use(Task task, Invocation invocation, long timeoutNanos, Completion completion) {
        // Even a client that does not check its lease knows that it never got the lock.
        if (entries == 0 || !rules.shouldContinue(lock.isHeld())) {
            completion.fail("the lock is not held");
            return;
        }
        Section begun = new Section(nanos(invocation, 0), task, completion);
        section = begun;
        deadline.set(timeoutNanos);
        begun.read();
    }

    /** Returns an argument of an operation that takes one or several durations; 0 if it is absent. */
    static long nanos(Invocation invocation, int index) {
        Object value = invocation.value();
        if (value instanceof List<?> list) {
            return index < list.size() && list.get(index) instanceof Long nanos ? nanos : 0;
        }
        return index == 0 && value instanceof Long nanos ? nanos : 0;
    }

    private void lead(Invocation invocation, long timeoutNanos, Completion completion) {
        Section pending = section;
        if (!lock.isHeld()) {
            section = null;
            host.role("idle");
            completion.fail(LOST);
        } else if (pending == null) {
            use(new Count(), invocation, timeoutNanos, completion);
        } else {
            // The last write may still reach the resource, so a new read could miss it.
            pending.completion = completion;
            deadline.set(timeoutNanos);
        }
    }

    private void job(Invocation invocation, long timeoutNanos, Completion completion) {
        use(new Count(), invocation, timeoutNanos, completion);
        Section begun = section;
        long maxHold = nanos(invocation, 1);
        if (begun != null && maxHold > 0) {
            host.after("max-hold", maxHold, () -> begun.exceedMaxHold(timeoutNanos));
        }
    }

    /** Works without using the resource. */
    private void hold(Invocation invocation, long timeoutNanos, Completion completion) {
        completion.workStarts();
        host.after("work", Math.min(nanos(invocation, 0), timeoutNanos), () -> {
            if (lock.isHeld()) {
                completion.ok(null);
            } else {
                completion.info(LOST);
            }
        });
    }

    private void release(long timeoutNanos, Completion completion) {
        if (section != null && rules.shouldContinue(lock.isHeld())) {
            // The write may still reach the resource, so the lock must not be released before its result is known.
            host.after(
                    "resource-pending",
                    Math.min(timeoutNanos, retryNanos),
                    () -> completion.fail("the resource has not answered yet, so the lock is kept"));
            return;
        }
        boolean held = lock.isHeld();
        boolean wasOverdue = section != null && section.isOverdue;
        section = null;
        lock.release(timeoutNanos, new Leaving(completion));
        if (held && !lock.isHeld()) {
            host.note("lock-released", "fence", lastFence);
            host.role("idle");
        } else if (!held && (wasOverdue || rules.shouldContinue(false))) {
            host.role("idle");
        }
    }

    private void lost() {
        host.note("lock-lost", "fence", lastFence);
        Section open = section;
        if (open != null && rules.shouldContinue(false)) {
            // It works on, and takes itself for the holder.
            return;
        }
        host.role("idle");
        if (open != null) {
            open.end(LOST, null);
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        lock.receive(from, message);
    }

    @Override
    public boolean holds() {
        return lock.isHeld();
    }

    @Override
    public boolean isWaiting() {
        return isWaiting;
    }

    @Override
    public long revocations() {
        return lock.revocations();
    }

    @Override
    public int permits() {
        return lock.permits();
    }

    @Override
    public long entries() {
        return entries;
    }

    @Override
    public long fence() {
        return lastFence;
    }

    private final class Entering implements DistributedLock.Attempt {
        private final Completion completion;
        private final boolean again = reentrant && lock.isHeld();

        Entering(Completion completion) {
            this.completion = completion;
        }

        @Override
        public void succeeded(long fence) {
            isWaiting = false;
            if (!again) {
                entries++;
                lastFence = fence;
                host.role(lock.permits() == 1 ? "holder" : "permit-holder");
                if (fence != DistributedLock.NO_FENCE) {
                    host.state("fence", fence);
                }
                host.note("lock-acquired", "fence", fence);
            }
            completion.ok(fence);
        }

        @Override
        public void failed(String why) {
            isWaiting = false;
            if (!lock.isHeld()) {
                host.role("idle");
            }
            completion.fail(why);
        }

        @Override
        public void unknown(String why) {
            isWaiting = false;
            host.role("idle");
            completion.info(why);
        }
    }

    private final class Exiting implements DistributedLock.Attempt {
        @Override
        public void succeeded(long fence) {
            host.exit(0);
        }

        @Override
        public void failed(String why) {
            host.exit(0);
        }

        @Override
        public void unknown(String why) {
            host.exit(0);
        }
    }

    private static final class Leaving implements DistributedLock.Attempt {
        private final Completion completion;

        Leaving(Completion completion) {
            this.completion = completion;
        }

        @Override
        public void succeeded(long fence) {
            completion.ok(true);
        }

        @Override
        public void failed(String why) {
            completion.ok(false);
        }

        @Override
        public void unknown(String why) {
            completion.info(why);
        }
    }
}
