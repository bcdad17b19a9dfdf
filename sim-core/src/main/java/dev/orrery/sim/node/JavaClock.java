package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;
import org.apiguardian.api.API;

/** The clock of a node as a {@link Clock}, for libraries that take one. The simulation begins on 1 January 2026, 0:00 UTC. */
@API(status = STABLE, since = "0.2.0")
public final class JavaClock extends Clock {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final LongSupplier nanos;
    private final ZoneId zone;

    private JavaClock(LongSupplier nanos, ZoneId zone) {
        this.nanos = nanos;
        this.zone = zone;
    }

    /** Returns the time of day, which may jump, as {@link Clock#systemUTC} may. */
    public static Clock wall(Host host) {
        return new JavaClock(() -> host.clock().wall(), ZoneOffset.UTC);
    }

    /** Returns a clock that drifts, but never jumps. */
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
