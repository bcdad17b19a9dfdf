package dev.orrery.sim.trace;

import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.SelfDescribingMessage;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The format of events as lines of JSON. The keys of each kind always have the same order. An object remembers the classes that it has
 * seen, which saves time, so no two threads may use it at once.
 */
public final class TraceLine {
    private final ValueText values = new ValueText(false);

    /** The conversion of what the system sends and stores, which may contain secrets. */
    private final ValueText contents = new ValueText(false);

    void write(TraceLog log, long id, JsonText out) {
        contents.filter = log.filter;
        TraceKind kind = log.kind(id);
        Object object = log.object(id);
        out.raw("{\"i\":").number(id).raw(",\"t\":").number(log.time(id));
        String node = object instanceof Operation operation ? operation.client() : name(log, log.node(id));
        if (node != null) {
            out.raw(",\"n\":").string(node);
        }
        out.raw(",\"k\":\"").raw(kind.word()).raw('"');
        writeRest(log, id, kind, object, out);
        if (log.hasSteps) {
            out.raw(",\"s\":").number(log.step(id));
        }
        out.raw(",\"cause\":").number(log.cause(id)).raw("}\n");
    }

    private void writeRest(TraceLog log, long id, TraceKind kind, @Nullable Object object, JsonText out) {
        switch (kind) {
            case SEND -> {
                out.raw(",\"m\":").number(id);
                text("to", name(log, log.peer(id)), out);
                text("type", object instanceof Message message ? SelfDescribingMessage.kindOf(message) : "", out);
                content("body", object, out);
            }
            case RECV -> {
                out.raw(",\"m\":").number(log.number(id));
                text("from", name(log, log.peer(id)), out);
            }
            case DROP -> {
                out.raw(",\"m\":").number(log.number(id));
                value("why", object, out);
            }
            case DUP -> out.raw(",\"m\":").number(log.number(id));
            case TIMER_SET -> {
                value("timer", object, out);
                out.raw(",\"at\":").number(log.number(id));
            }
            case TIMER_FIRE -> value("timer", object, out);
            case CRASH -> value("how", object, out);
            case HEAL -> value("id", object, out);
            case SHOWS -> {
                StateChanges shown = (StateChanges) Objects.requireNonNull(object);
                content("d", shown.values(), out);
                if (!shown.highlighted().isEmpty()) {
                    content("highlights", shown.highlighted(), out);
                }
            }
            case RESTART, END -> {}
            default -> writeReport(log, id, object, out);
        }
    }

    private void writeReport(TraceLog log, long id, @Nullable Object object, JsonText out) {
        switch (object) {
            case TraceRecorder.Role role -> text("role", role.name(), out);
            case String state -> {
                boolean term = state.equals("term");
                out.raw(term ? "," : ",\"d\":{").string(state).raw(':').number(log.number(id));
                out.raw(term ? "" : "}");
            }
            case TraceRecorder.Note note -> {
                text("event", note.event(), out);
                if (!note.field().isEmpty()) {
                    out.raw(",\"d\":{")
                            .string(note.field())
                            .raw(':')
                            .number(log.number(id))
                            .raw('}');
                }
            }
            case Operation operation -> writeOperation(log.kind(id), operation, out);
            case DiskEvent disk -> {
                content("event", disk.text(), out);
                text("disk", disk.what(), out);
            }
            case TracedFault fault -> writeFault(fault, out);
            case TraceRecorder.Violation violation -> {
                text("prop", violation.property(), out);
                text("msg", violation.message(), out);
                value("nodes", violation.nodes(), out);
            }
            case null, default -> {}
        }
    }

    private void writeOperation(TraceKind kind, Operation operation, JsonText out) {
        out.raw(",\"op\":").number(operation.index());
        out.raw(",\"process\":").number(operation.process());
        text("f", operation.f(), out);
        if (operation.key() != null) {
            content("key", operation.key(), out);
        }
        switch (kind) {
            case INVOKE -> content("value", operation.input(), out);
            case OK -> content("value", operation.output(), out);
            default -> value("why", operation.error(), out);
        }
    }

    private void writeFault(TracedFault fault, JsonText out) {
        text("id", fault.id(), out);
        text("op", fault.op(), out);
        if (!fault.groups().isEmpty()) {
            value("groups", fault.groups(), out);
        }
        value("nodes", fault.nodes(), out);
        text("what", fault.what(), out);
        if (fault.until() != TracedFault.OPEN) {
            out.raw(",\"until\":").number(fault.until());
        }
    }

    private void value(String key, @Nullable Object value, JsonText out) {
        out.raw(",\"").raw(key).raw("\":");
        values.write(value, out);
    }

    private void content(String key, @Nullable Object value, JsonText out) {
        out.raw(",\"").raw(key).raw("\":");
        contents.write(value, out);
    }

    private static void text(String key, @Nullable String text, JsonText out) {
        out.raw(",\"").raw(key).raw("\":").string(text == null ? "" : text);
    }

    private static @Nullable String name(TraceLog log, int node) {
        return node == TraceLog.NO_NODE ? null : log.nodeAt(node).name();
    }
}
