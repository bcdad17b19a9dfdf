package dev.orrery.sim.request;

import org.jspecify.annotations.Nullable;

/**
 * A request that was due, whether or not it was sent. All times are in nanoseconds.
 *
 * @param index its position among the sent requests, or {@link #UNSENT}
 * @param name the operation, such as {@code read}
 * @param sentAt the time at which it was sent; {@code endedAt} if it was never sent
 * @param endedAt the time at which it finished, or else at which the run ended or its client dropped it
 * @param timeout the time that it may wait, from {@code dueAt}
 * @param workNanos the time that its client spends working, which does not count as waiting
 * @param count the number of requests that this entry stands for. It is above 1 only in a very long backlog of unsent requests.
 *     A sequence, such as acquire, use and release, is one request: its first step with the worst outcome has 1, and the others 0
 * @param arrivedAt the time at which it is counted: {@code dueAt}, or when the first step of its sequence was due
 */
public record Request(
        int index,
        String client,
        String name,
        @Nullable Object key,
        long dueAt,
        long sentAt,
        long endedAt,
        long timeout,
        long workNanos,
        Outcome outcome,
        long count,
        long arrivedAt) {

    /** The index of a request that was never sent. */
    public static final int UNSENT = -1;

    /** The outcome of a request, as its caller sees it. */
    public enum Outcome {
        /** It succeeded by its deadline. */
        OK,
        /** It succeeded after its deadline. */
        LATE,
        /** It failed, and had no effect. */
        FAILED,
        /** Its client gave up, and its effect is unknown. */
        UNKNOWN,
        /** It missed its deadline and never finished. It may not even have been sent. */
        OVERDUE,
        /** The run ended before its deadline. */
        IN_PROGRESS,
        /** Its client was killed, or the load ended, before its deadline. */
        CANCELLED
    }

    /** Applies the deadline to the outcome. */
    public Request {
        if (endedAt - dueAt - workNanos > timeout) {
            outcome = switch (outcome) {
                case OK -> Outcome.LATE;
                case IN_PROGRESS, CANCELLED -> Outcome.OVERDUE;
                default -> outcome;
            };
        }
    }

    /** Creates a request that is counted at the time when it was due. */
    public Request(
            int index,
            String client,
            String name,
            @Nullable Object key,
            long dueAt,
            long sentAt,
            long endedAt,
            long timeout,
            long workNanos,
            Outcome outcome,
            long count) {
        this(index, client, name, key, dueAt, sentAt, endedAt, timeout, workNanos, outcome, count, dueAt);
    }

    /** Returns this entry as the step that is counted instead of an earlier step of its sequence. */
    public Request replacing(Request earlier) {
        return new Request(
                index,
                client,
                name,
                key,
                dueAt,
                sentAt,
                endedAt,
                timeout,
                workNanos,
                outcome,
                count,
                earlier.arrivedAt);
    }

    /** Returns whether its client sent it. */
    public boolean wasSent() {
        return index != UNSENT;
    }

    /** Returns whether it succeeded, in time or late. */
    public boolean succeeded() {
        return outcome == Outcome.OK || outcome == Outcome.LATE;
    }

    /** Returns whether it succeeded, failed or was given up. */
    public boolean isFinished() {
        return succeeded() || outcome == Outcome.FAILED || outcome == Outcome.UNKNOWN;
    }

    /** Returns whether it waited for its whole timeout without success. The margin of 1% allows for a client with a fast clock. */
    public boolean timedOut() {
        return missed() && !succeeded() && latency() - workNanos >= timeout - timeout / 100;
    }

    /** Returns whether its latency is only a lower bound, because it timed out or never finished. */
    public boolean isCutShort() {
        return timedOut() || !isFinished();
    }

    /** Returns the time from when it was due until it ended. */
    public long latency() {
        return endedAt - dueAt;
    }

    /** Returns the time for which its client waited after sending it. */
    public long serviceTime() {
        return endedAt - sentAt - workNanos;
    }

    /** Returns the part of this request from a given time on, as if it had been due and sent then. */
    public Request from(long time) {
        return new Request(
                index, client, name, key, time, time, endedAt, timeout, workNanos, outcome, count, arrivedAt);
    }

    /** Returns this request with another end, outcome and time of work. */
    public Request ending(long time, Outcome how, long work) {
        return new Request(index, client, name, key, dueAt, sentAt, time, timeout, work, how, count, arrivedAt);
    }

    /** Returns this request as if another client had sent it. */
    public Request by(String other) {
        return new Request(
                index, other, name, key, dueAt, sentAt, endedAt, timeout, workNanos, outcome, count, arrivedAt);
    }

    /** Returns this entry as a step of a sequence for which another step is counted. It still has a latency. */
    public Request uncounted() {
        return counted(0);
    }

    /** Returns this entry as one that stands for a number of requests. */
    public Request counted(long requests) {
        return new Request(
                index, client, name, key, dueAt, sentAt, endedAt, timeout, workNanos, outcome, requests, arrivedAt);
    }

    /** Returns whether it is certain not to succeed in time. */
    public boolean missed() {
        return outcome != Outcome.OK && outcome != Outcome.IN_PROGRESS && outcome != Outcome.CANCELLED;
    }
}
