package dev.orrery.scenarios.study.capacity;

/**
 * The behaviour of a cluster under one load.
 *
 * @param rate the number of requests per second that the clients wanted to send
 * @param answered the number of successful operations per second
 * @param median the median latency in nanoseconds; {@link #NEVER} if most requests had no answer
 * @param p99 the 99th percentile of the latency in nanoseconds; {@link #NEVER} if more than 1 % of the requests had no answer
 * @param busiest the server with the busiest CPU; empty if messages took no time
 * @param busyPercent the share of the measurement for which that CPU was busy, from 0 to 100
 */
record LoadPoint(long rate, long answered, long median, long p99, String busiest, long busyPercent) {
    static final long NEVER = Long.MAX_VALUE;
}
