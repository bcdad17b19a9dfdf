package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * The numbers of messages of one kind. Messages that were neither delivered nor lost are in flight.
 *
 * @param kind the simple name of their class, such as {@code AppendEntries}
 * @param sent number of messages sent
 * @param delivered number that reached their process, including copies
 * @param lost number that were lost, refused or damaged, or whose receiver was down
 * @param duplicated number of copies made by the network
 */
@API(status = STABLE, since = "0.1.0")
public record MessageTraffic(String kind, long sent, long delivered, long lost, long duplicated) {}
