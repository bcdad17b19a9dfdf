package dev.orrery.sim.trace;

import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.SelfDescribingMessage;
import dev.orrery.sim.time.Durations;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Descriptions of events for error messages and for the stories of saved cases. These are compared with the stories of later versions, so after
 * a change of the words, earlier ones must be translated where saved cases are read.
 */
final class TraceWords {
    private final TraceLog log;
    private final ValueText values = new ValueText(false);

    TraceWords(TraceLog log) {
        this.log = log;
        values.filter = text -> log.filter.apply(text);
    }

    String of(long id) {
        return Durations.format(log.time(id)) + " " + what(id);
    }

    /** Describes an event without its time. */
    String what(long id) {
        Object object = log.object(id);
        String node = log.node(id) == TraceLog.NO_NODE ? "" : name(log.node(id));
        return switch (log.kind(id)) {
            case SEND -> node + " sends " + message(id) + " to " + name(log.peer(id));
            case RECV -> node + " receives " + message(log.number(id)) + " from " + name(log.peer(id));
            case DROP -> message(log.number(id)) + " is lost: " + object;
            case DUP -> message(log.number(id)) + " is doubled";
            case TIMER_SET -> node + " sets timer " + object + " to " + Durations.format(log.number(id));
            case TIMER_FIRE -> node + "'s timer " + object + " fires";
            case CRASH -> node + " is down: " + object;
            case SHOWS -> node + " shows " + values.text(((StateChanges) Objects.requireNonNull(object)).values());
            case RESTART -> node + " boots again";
            case HEAL -> "fault " + object + " ends";
            default -> report(id, node, object);
        };
    }

    private String report(long id, String node, @Nullable Object object) {
        return switch (object) {
            case TraceRecorder.Role role -> node + " is " + role.name();
            case TraceRecorder.Note note -> {
                String number = note.field().isEmpty() ? "" : ", " + note.field() + " " + log.number(id);
                yield node + (note.isOutput() ? " " : " notes ") + note.event() + number;
            }
            case Operation operation -> operation(log.kind(id), operation);
            case DiskEvent disk -> node + " " + log.filter.apply(disk.text());
            case TracedFault fault -> "fault " + fault.id() + ", " + fault.op() + ": " + fault.what();
            case TraceRecorder.Violation violation -> violation.property() + " is violated: " + violation.message();
            case null, default -> node + " has " + object + " " + log.number(id);
        };
    }

    private String operation(TraceKind kind, Operation operation) {
        String what = operation.f() + (operation.key() == null ? "" : " of " + values.text(operation.key()));
        return operation.client()
                + switch (kind) {
                    case INVOKE ->
                        " invokes " + what + (operation.input() == null ? "" : ", " + values.text(operation.input()));
                    case OK -> " completes its " + what + ": " + values.text(operation.output());
                    case FAIL -> " fails with its " + what + ": " + operation.error();
                    default -> " does not know the result of its " + what + ": " + operation.error();
                };
    }

    /** Describes a message, if its {@code send} event is still in memory. */
    String message(long send) {
        return log.has(send) && log.object(send) instanceof Message message
                ? SelfDescribingMessage.kindOf(message) + " " + values.text(message)
                : "message " + send;
    }

    private String name(int node) {
        return log.nodeAt(node).name();
    }
}
