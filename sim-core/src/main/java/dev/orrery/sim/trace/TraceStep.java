package dev.orrery.sim.trace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One call of a handler with its effects, or the start or end of a fault.
 *
 * @param number the step's position in the run, from 1. A fault has the number of the step that follows it
 * @param at virtual time in nanoseconds
 * @param node the node; empty for a fault
 * @param kind the kind of the step's first event
 * @param trigger the reason for the call, such as {@code receives Put {key: 0} from c1}
 * @param cause the position of the step that sent the message, set the timer or started the disk operation, in the list of all steps; -1
 *     if there is none
 * @param changes the changes of the node's state
 * @param effects the disk operations, messages, notes, printed lines and client operations, in order
 * @param operations the history indices of the operations that start or complete
 * @param disk the disk operations among the effects
 * @param isCompletion whether the trigger is the completion of something that the cause started, such as a sync
 */
public record TraceStep(
        long number,
        long at,
        String node,
        TraceKind kind,
        String trigger,
        int cause,
        List<Change> changes,
        List<Effect> effects,
        List<Integer> operations,
        List<DiskEvent> disk,
        boolean isCompletion) {
    static final String BOOT = "boots";

    /**
     * A change of one value.
     *
     * @param before the old value, which may be from before a crash; null if there was none
     * @param after the new value; null if it was removed
     * @param isRecovered whether this is the first value since a crash
     */
    public record Change(
            String name, @Nullable String before, @Nullable String after, boolean isRecovered) {
        /** Returns a description such as {@code term: 1 → 2}. */
        public String text() {
            return name + ": " + (before == null ? "none" : before) + (isRecovered ? " before the crash" : "") + " → "
                    + (after == null ? "none" : after);
        }
    }

    /** An action of a step, with its description. */
    public record Effect(Kind kind, String text) {
        /** The actions that a timeline treats differently. */
        public enum Kind {
            WRITE,
            SEND,
            LOST_SEND,
            NOTE,
            OTHER
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Returns whether this is the start or end of a fault, or a crash. */
    public boolean isFault() {
        return node.isEmpty() || kind == TraceKind.CRASH;
    }

    /** Returns whether this is the node's first start. */
    public boolean isBoot() {
        return trigger.equals(BOOT);
    }

    /** Returns whether this step only finishes its cause: a disk operation completes, and the state stays the same. */
    public boolean isContinuation() {
        return cause >= 0 && changes.isEmpty() && isCompletion;
    }

    /** Returns the trigger, the changes and the effects, each as a phrase. */
    public List<String> phrases() {
        List<String> phrases = new ArrayList<>(List.of(trigger));
        changes.forEach(change -> phrases.add(change.text()));
        effects.forEach(effect -> phrases.add(effect.text()));
        return phrases;
    }
}
