package dev.orrery.sim.trace;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.SelfDescribingMessage;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The trace of a run: its latest events, each of which can be returned as a line of the file or as a description. */
@API(status = STABLE, since = "0.1.0")
public final class Trace {
    private final TraceLog log;
    private final TraceLine lines = new TraceLine();
    private final TraceWords words;
    private @Nullable TraceWriter stream;
    private TraceExecutor writing = TraceExecutor.direct();

    Trace(TraceLog log) {
        this.log = log;
        words = new TraceWords(log);
    }

    void joined(NodeId node) {
        log.joined(node);
    }

    /** Writes the whole trace as {@link #streamTo(TraceHeader, OutputStream, TraceExecutor)} does, between the events of the run. */
    public void streamTo(TraceHeader header, OutputStream out) {
        streamTo(header, out, TraceExecutor.direct());
    }

    /**
     * Writes the whole trace during the run, beginning with the header, without more memory. {@link #endStream} ends it.
     *
     * @param writing runs the parts of the writing
     * @throws IllegalStateException if events were already removed from memory
     */
    public void streamTo(TraceHeader header, OutputStream out, TraceExecutor writing) {
        if (log.first() > 1) {
            throw new IllegalStateException("the first " + leftOut() + " events of the trace were discarded");
        }
        TraceWriter writer = new TraceWriter(log.first(), header, out);
        log.whenRemoved(removed -> writing.execute(writer.part(removed)));
        stream = writer;
        this.writing = writing;
    }

    /**
     * Ends the trace begun by {@link #streamTo}.
     *
     * @param at virtual nanoseconds
     * @param events number of events in the digest
     * @param digest digest of the run
     * @return the hash of all bytes before the last line
     * @throws IllegalStateException if there is none
     */
    public long endStream(long at, long events, long digest) {
        if (stream == null) {
            throw new IllegalStateException("the trace is not being streamed");
        }
        writing.await();
        return stream.end(log, at, events, digest);
    }

    /**
     * Writes the events in memory: the whole trace, or a notice about removed events followed by the latest ones.
     *
     * @param at virtual nanoseconds
     * @param events number of events in the digest
     * @param digest digest of the run
     * @return the hash of all bytes before the last line
     */
    public long write(TraceHeader header, OutputStream out, long at, long events, long digest) {
        TraceWriter writer = new TraceWriter(log.first(), header, out);
        if (log.first() > 1) {
            writer.writeNotice(log);
        }
        return writer.end(log, at, events, digest);
    }

    /** Returns the id of the oldest event in memory; greater than {@link #last} if there is none. */
    public long first() {
        return log.first();
    }

    /** Returns the id of the latest event; 0 if there is none. */
    public long last() {
        return log.next() - 1;
    }

    /** Returns the number of old events that were removed from memory. */
    public long leftOut() {
        return log.first() - 1;
    }

    /** Returns the kind of an event in memory. */
    public TraceKind kind(long id) {
        return log.kind(requireHeld(id));
    }

    /** Returns the time of an event in memory, in virtual nanoseconds. */
    public long time(long id) {
        return log.time(requireHeld(id));
    }

    /** Returns the id of the event that caused an event in memory; 0 if there is none. */
    public long cause(long id) {
        return log.cause(requireHeld(id));
    }

    /** Returns the name of the node to which an event in memory belongs; empty if it belongs to none. */
    public String node(long id) {
        Object object = log.object(requireHeld(id));
        if (object instanceof Operation operation) {
            return operation.client();
        }
        return log.node(id) == TraceLog.NO_NODE ? "" : log.nodeAt(log.node(id)).name();
    }

    /** Returns the index in the history of the operation of an event in memory; -1 if it has none. */
    public int operation(long id) {
        return log.object(requireHeld(id)) instanceof Operation operation ? operation.index() : -1;
    }

    /** Returns the id of the {@code send} event of the message that an event is about; 0 if it is about none. */
    public long message(long id) {
        return switch (log.kind(requireHeld(id))) {
            case SEND -> id;
            case RECV, DROP, DUP -> log.number(id);
            default -> 0;
        };
    }

    /** Returns the receiver of a message for a {@code send} event in memory, the sender for its arrival; else empty. */
    public String peer(long id) {
        int peer = log.peer(requireHeld(id));
        return peer == TraceLog.NO_NODE ? "" : log.nodeAt(peer).name();
    }

    /** Returns the message sent by an event in memory; null if it sends none. */
    public @Nullable Message sent(long id) {
        return log.object(requireHeld(id)) instanceof Message message ? message : null;
    }

    /** Returns the kind of the message sent by an event in memory; empty if it sends none. */
    public String sends(long id) {
        Message message = sent(id);
        return message == null ? "" : SelfDescribingMessage.kindOf(message);
    }

    /** Returns whether an event in memory is a line that an ordinary program has printed. */
    public boolean isOutput(long id) {
        return log.object(requireHeld(id)) instanceof TraceRecorder.Note note && note.isOutput();
    }

    /** Returns whether an event in memory is a change of role. */
    public boolean isRole(long id) {
        return log.object(requireHeld(id)) instanceof TraceRecorder.Role;
    }

    /** Returns an event in memory as a line of the file, without the end of line. */
    public String line(long id) {
        JsonText text = new JsonText();
        lines.write(log, requireHeld(id), text);
        return text.toString().stripTrailing();
    }

    /** Returns a description of an event in memory, such as {@code 12.25ms n1 sends AppendEntries {"term":3} to n2}. */
    public String words(long id) {
        return words.of(requireHeld(id));
    }

    /** Returns descriptions of the latest events, in order, up to a number of them. */
    public List<String> lastWords(int count) {
        List<String> last = new ArrayList<>();
        for (long id = Math.max(log.first(), log.next() - count); id < log.next(); id++) {
            last.add(words.of(id));
        }
        return last;
    }

    private long requireHeld(long id) {
        if (!log.has(id)) {
            throw new IllegalArgumentException(
                    "event " + id + " is not in memory: only events " + first() + " to " + last() + " are");
        }
        return id;
    }
}
