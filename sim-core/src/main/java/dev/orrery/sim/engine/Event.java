package dev.orrery.sim.engine;

/**
 * Something that is due to happen, such as the arrival of a message. The engine only orders events; their handler interprets them.
 *
 * @param at the due time, in virtual nanoseconds
 * @param sequence the ordinal among all scheduled events, from 0, which orders events of the same time
 * @param head the kind, node and incarnation, packed into the one number that the digest receives
 * @param identity distinguishes events with the same head, such as the random key of a message or the generation of a timer
 * @param tag the sender and request number of a message; otherwise 0
 * @param number the ID of a message in the trace; otherwise 0
 * @param payload the message, the timer, or the action to run
 */
public record Event(long at, long sequence, long head, long identity, long tag, long number, Object payload)
        implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
        return at == other.at ? Long.compare(sequence, other.sequence) : Long.compare(at, other.at);
    }
}
