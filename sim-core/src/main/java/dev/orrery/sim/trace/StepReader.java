package dev.orrery.sim.trace;

import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.SelfDescribingMessage;
import dev.orrery.sim.trace.TraceStep.Change;
import dev.orrery.sim.trace.TraceStep.Effect;
import dev.orrery.sim.trace.TraceStep.Effect.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A reader that groups the events of a trace into steps, and tracks the state of each node to find its old values. */
final class StepReader {
    private final TraceLog log;
    private final Trace trace;
    private final TraceWords words;
    private final PlainValues values = new PlainValues();
    private final List<TraceStep> steps = new ArrayList<>();

    /** By the position of an event, the position of its step. */
    private final int[] stepOf;

    private final BitSet lost = new BitSet();
    private final BitSet received = new BitSet();
    private final Map<String, Map<String, String>> states = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> beforeCrash = new LinkedHashMap<>();

    StepReader(TraceLog log) {
        this.log = log;
        values.filter = log.filter;
        trace = new Trace(log);
        words = new TraceWords(log);
        stepOf = new int[position(log.next())];
    }

    List<TraceStep> read() {
        for (long id = log.first(); id < log.next(); id++) {
            if ((log.kind(id) == TraceKind.DROP || log.kind(id) == TraceKind.RECV) && log.has(log.number(id))) {
                (log.kind(id) == TraceKind.DROP ? lost : received).set(position(log.number(id)));
            }
        }
        lost.andNot(received);
        received.clear();
        for (long id = log.first(); id < log.next(); id++) {
            switch (log.kind(id)) {
                case DROP, DUP, VIOLATION, END -> {}
                case RECV, TIMER_FIRE, CRASH, RESTART, FAULT, HEAL -> start(id, trigger(id), false);
                default -> add(id);
            }
            stepOf[position(id)] = steps.size() - 1;
        }
        return steps;
    }

    private int position(long id) {
        return (int) (id - log.first());
    }

    private TraceStep start(long id, String trigger, boolean isCompletion) {
        String node = trace.node(id);
        int cause = log.has(log.cause(id)) ? stepOf[position(log.cause(id))] : -1;
        TraceStep step = new TraceStep(
                log.step(id),
                log.time(id),
                node,
                log.kind(id),
                trigger,
                cause,
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                isCompletion);
        steps.add(step);
        Map<String, String> state = of(states, node);
        if (step.kind() == TraceKind.CRASH) {
            if (!state.isEmpty()) {
                step.effects().add(new Effect(Kind.OTHER, "last reported " + values.text(state)));
            }
            of(beforeCrash, node).putAll(state);
            state.clear();
        }
        return step;
    }

    private static Map<String, String> of(Map<String, Map<String, String>> byNode, String node) {
        return byNode.computeIfAbsent(node, first -> new LinkedHashMap<>());
    }

    private String trigger(long id) {
        if (log.kind(id) == TraceKind.TIMER_FIRE) {
            return "timer " + values.text(log.object(id)) + " fires";
        } else if (log.kind(id) != TraceKind.RECV || !log.has(log.number(id))) {
            return phrase(id);
        }
        boolean isDuplicate = received.get(position(log.number(id)));
        received.set(position(log.number(id)));
        return "receives " + (isDuplicate ? "a duplicate of " : "") + message(log.number(id)) + " from "
                + trace.peer(id);
    }

    /** Describes an event without its time and node. */
    private String phrase(long id) {
        return ControlCharacters.escape(
                words.what(id).substring(trace.node(id).length()).strip());
    }

    private String message(long send) {
        Message message = Objects.requireNonNull(trace.sent(send));
        return message instanceof TransportMessage transport
                ? log.filter.apply(transport.payload(values))
                : SelfDescribingMessage.kindOf(message) + " " + values.text(message);
    }

    /** Adds an event to the current step. Boots, disk completions and refusals have no event for their trigger, so it may start one. */
    private void add(long id) {
        TraceStep step = steps.isEmpty() ? null : steps.get(steps.size() - 1);
        Object object = log.object(id);
        if (step == null || step.number() != log.step(id) || !step.node().equals(trace.node(id))) {
            if (object instanceof DiskEvent disk && disk.what().contains("sync")) {
                start(id, phrase(id), disk.what().equals("sync"));
                return;
            }
            step = startWithoutTrigger(id);
        }
        if (object instanceof DiskEvent disk) {
            step.disk().add(disk);
            step.effects().add(new Effect(disk.what().equals("write") ? Kind.WRITE : Kind.OTHER, phrase(id)));
        } else if (object instanceof StateChanges shown) {
            for (Map.Entry<String, @Nullable Object> each : shown.values().entrySet()) {
                change(step, each.getKey(), each.getValue());
            }
        } else if (object instanceof TraceRecorder.Role role) {
            change(step, "role", role.name());
        } else if (log.kind(id) == TraceKind.STATE) {
            change(step, String.valueOf(object), log.number(id));
        } else if (log.kind(id) == TraceKind.SEND) {
            send(step.effects(), id);
        } else if (object instanceof Operation operation) {
            step.operations().add(operation.index());
            step.effects().add(new Effect(Kind.OTHER, phrase(id) + " (#" + operation.index() + ")"));
        } else if (log.kind(id) != TraceKind.TIMER_SET) {
            boolean isNote = object instanceof TraceRecorder.Note note && !note.isOutput();
            step.effects().add(new Effect(isNote ? Kind.NOTE : Kind.OTHER, phrase(id)));
        }
    }

    private TraceStep startWithoutTrigger(long id) {
        long cause = log.cause(id);
        if (!states.containsKey(trace.node(id)) && log.first() == 1) {
            return start(id, TraceStep.BOOT, false);
        } else if (!log.has(cause)) {
            return start(id, "continues", false);
        } else if (log.kind(cause) == TraceKind.SEND) {
            return start(id, "learns that " + trace.peer(cause) + " refused " + message(cause), false);
        }
        return trace.node(cause).isEmpty()
                ? start(id, "after the fault", false)
                : start(id, "continues step " + log.step(cause), true);
    }

    private void change(TraceStep step, String name, @Nullable Object value) {
        String text = value == null ? null : values.text(value);
        // A field and Host.role often hold the same role, as an enum constant and as a word.
        String after = text != null && name.equals("role") ? text.toLowerCase(Locale.ROOT) : text;
        Map<String, String> state = of(states, step.node());
        String before = after == null ? state.remove(name) : state.put(name, after);
        String recovered = of(beforeCrash, step.node()).remove(name);
        if (!Objects.equals(recovered == null ? before : recovered, after)) {
            step.changes()
                    .add(new Change(
                            ControlCharacters.escape(name),
                            recovered == null ? before : recovered,
                            after,
                            recovered != null));
        } else if (recovered != null) {
            addToList(step.effects(), Kind.OTHER, "regains ", values.text(name));
        }
    }

    private void send(List<Effect> effects, long id) {
        if (trace.sent(id) instanceof TransportMessage transport && transport.isAcknowledgement()) {
            return;
        }
        boolean isLost = lost.get(position(id));
        addToList(
                effects,
                isLost ? Kind.LOST_SEND : Kind.SEND,
                "sends " + message(id) + " to ",
                trace.peer(id) + (isLost ? " (lost)" : ""));
    }

    /** Adds an effect, or only its last word if the previous effect starts in the same way. */
    private static void addToList(List<Effect> effects, Kind kind, String start, String item) {
        int last = effects.size() - 1;
        if (last >= 0 && effects.get(last).text().startsWith(start)) {
            Effect list = effects.get(last);
            effects.set(last, new Effect(kind == Kind.SEND ? list.kind() : kind, list.text() + ", " + item));
        } else {
            effects.add(new Effect(kind, start + item));
        }
    }
}
