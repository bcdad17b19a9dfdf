package dev.orrery.scenarios.diff;

import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.TraceKind;

/**
 * An event of a trace, with an identity that is unique in its run.
 *
 * @param kind the {@linkplain TraceKind#word kind} in the trace
 * @param identity a description such as {@code n1 sends AppendEntries 3 to n2}
 * @param node the node of the event; empty if it belongs to none
 * @param at virtual time in nanoseconds
 * @param content further details, as in the trace; may be empty
 * @param during the event that the node was handling; empty if that is unknown
 * @param step the number of its step; 0 in a trace without steps
 * @param isState whether it is a change of the state that a process shows, or of its disk
 */
public record ComparedEvent(
        String kind, String identity, String node, long at, String content, String during, long step, boolean isState) {

    /** Returns this event without its message if it is a violation. */
    ComparedEvent withoutMessage() {
        return kind.equals(TraceKind.VIOLATION.word())
                ? new ComparedEvent(kind, identity, node, at, "", during, step, isState)
                : this;
    }

    /** Returns whether a message is sent, which is the first effect that other nodes can observe. */
    boolean isSending() {
        return kind.equals(TraceKind.SEND.word());
    }

    /** Returns whether another event happened at the same time, with the same content. */
    boolean isSame(ComparedEvent other) {
        return at == other.at && content.equals(other.content);
    }

    /** Returns the description with time and content. */
    public String words() {
        return (step == 0 ? "" : "step " + step + ", ") + Durations.format(at) + " " + identity
                + (content.isEmpty() ? "" : ": " + content);
    }
}
