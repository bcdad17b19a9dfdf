package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.Sessions;
import dev.orrery.algorithms.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/** The replica of the state machine, which executes the chosen values in the order of the instances (§3). */
final class Applier {
    private final Sessions sessions;
    private long lastApplied;

    Applier(StateMachine stateMachine, EffectListener effects) {
        sessions = new Sessions(stateMachine, effects);
    }

    long lastApplied() {
        return lastApplied;
    }

    /** Returns the sessions and the state machine after the last applied value, as bytes. */
    byte[] snapshot() {
        return sessions.snapshot();
    }

    /** Restores the state that a snapshot holds. */
    void restore(Snapshot snapshot) {
        sessions.restore(snapshot.state());
        lastApplied = snapshot.lastInstance();
    }

    /** Executes the value of the next instance, and returns the state machine's answer. */
    @Nullable
    Object applyNext(Object value) {
        lastApplied++;
        return value instanceof Command command ? sessions.apply(command, lastApplied) : null;
    }
}
