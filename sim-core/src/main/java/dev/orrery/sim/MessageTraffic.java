package dev.orrery.sim;

/**
 * The message counts for one message type. Messages that were neither delivered nor lost are still in flight.
 *
 * @param kind the simple name of their class, such as {@code AppendEntries}
 * @param sent number of messages sent
 * @param delivered number that reached their process, including duplicates
 * @param lost number that were lost, rejected or corrupted, or whose receiver was down
 * @param duplicated number of duplicates made by the network
 */
public record MessageTraffic(String kind, long sent, long delivered, long lost, long duplicated) {}
