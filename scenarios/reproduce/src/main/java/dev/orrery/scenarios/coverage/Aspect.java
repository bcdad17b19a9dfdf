package dev.orrery.scenarios.coverage;

import java.util.Locale;

/** The aspects of a run that are counted. A cell of an aspect has one name or two, such as a fault and a role. */
public enum Aspect {
    /** A kind of fault, and the role of a node that it hit: {@code client} or {@code server} if it had reported none, {@code network} for that setting. */
    FAULTS,
    /** A kind of fault, and an event that was reported while it was active. */
    DURING,
    /** A type of message, and what happened to it: {@code sent}, {@code lost} or {@code duplicated}. */
    MESSAGES,
    /** A type of message, and the role of its receiver. */
    RECEIVED,
    /** The same, if the message was sent before its receiver took the role. */
    LATE,
    /** A role that a node took. */
    ROLES,
    /** An event that a node reported. */
    EVENTS,
    /** A rare situation that the code names with {@link dev.orrery.sim.node.Host#sometimes}. */
    SITUATIONS,
    /** An operation with its system, such as {@code cas of raft-kv}, and {@code succeeded} if it was answered, and not with false. */
    OPERATIONS,
    /** The system, and the workload. */
    SYSTEMS,
    /** An option of the system, and its value. */
    OPTIONS,
    /** A system with an option that differs from its default, such as {@code raft-kv reads}, and each such option of the same run. */
    PAIRS;

    /** Returns the key in documents. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
