package dev.orrery.sim.disk;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The result of opening a {@link WriteAheadLog}.
 *
 * @param log the open log
 * @param records payloads of the consecutive readable records from the start of the log; all are durable
 * @param damage durable records that are missing after those, or null if no synced record is missing. A corrupted log accepts no records
 *     until {@link WriteAheadLog#rewrite} has replaced its contents
 */
@API(status = STABLE, since = "0.1.0")
public record Recovery(
        WriteAheadLog log, List<byte[]> records, @Nullable Damage damage) {}
