package dev.orrery.sim.trace;

/** The kinds of events in a trace. Each kind has a name that identifies it in the trace file. */
public enum TraceKind {
    /** A message is sent. */
    SEND(0, "send"),
    /** A message reaches its process. */
    RECV(1, "recv"),
    /** A message, or one copy of it, is lost. */
    DROP(2, "drop"),
    /** The network duplicates a message. */
    DUP(3, "dup"),
    /** A timer is set. */
    TIMER_SET(4, "timer.set"),
    /** A timer fires. */
    TIMER_FIRE(5, "timer.fire"),
    /** A process incarnation ends. */
    CRASH(6, "crash"),
    /** A node restarts. */
    RESTART(7, "restart"),
    /** A process reports its role or a numeric state value. */
    STATE(8, "state"),
    /** A client invokes an operation. */
    INVOKE(9, "op.invoke"),
    /** An operation has succeeded. */
    OK(10, "op.ok"),
    /** An operation has failed and definitely had no effect. */
    FAIL(11, "op.fail"),
    /** The result of an operation is unknown. */
    INFO(12, "op.info"),
    /** A fault starts. */
    FAULT(13, "fault"),
    /** A fault ends. */
    HEAL(14, "heal"),
    /** A property is violated. */
    VIOLATION(15, "violation"),
    /** A process reports an event. */
    NOTE(16, "note"),
    /** The state that a process exposes has changed. */
    SHOWS(17, "shows"),
    /** The run has ended. */
    END(18, "end");

    private static final TraceKind[] BY_CODE = values();

    private final int code;
    private final String word;

    TraceKind(int code, String word) {
        this.code = code;
        this.word = word;
    }

    /** Returns the name of this kind in the trace file. */
    public String word() {
        return word;
    }

    /** Returns the code used in memory, which is the ordinal. */
    int code() {
        return code;
    }

    static TraceKind of(int code) {
        return BY_CODE[code];
    }
}
