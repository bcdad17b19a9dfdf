package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;
import org.apiguardian.api.API;

/**
 * An adapter that exposes a node's clock as a {@link Clock}, for libraries that accept one. The simulation starts at 00:00 UTC on 1 January
 * 2026.
 */
@API(status = STABLE, since = "0.2.0")
public final class JavaClock extends Clock {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final LongSupplier nanos;
    private final ZoneId zone;

    private JavaClock(LongSupplier nanos, ZoneId zone) {
        this.nanos = nanos;
        this.zone = zone;
    }

    /** Returns the node's wall clock, which may jump, like {@link Clock#systemUTC}. */
    public static Clock wall(Host host) {
        return new JavaClock(() -> host.clock().wall(), ZoneOffset.UTC);
    }

    /** Returns the node's monotonic clock, which drifts but never jumps. */
    public static Clock monotonic(Host host) {
        return new JavaClock(() -> host.clock().monotonic(), ZoneOffset.UTC);
    }

    @Override
    public Instant instant() {
        return START.plusNanos(nanos.getAsLong());
    }

    @Override
    public ZoneId getZone() {
        return zone;
    }

    @Override
    public Clock withZone(ZoneId other) {
        return new JavaClock(nanos, other);
    }
}
