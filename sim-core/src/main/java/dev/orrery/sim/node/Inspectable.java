package dev.orrery.sim.node;

import java.util.Map;

/** A part of a process with state that explanations show, but traces omit. Fields must lead to it from the process after its first step. */
public interface Inspectable {
    /** Returns values by name, which are read by reflection. The fields of an object with an empty name appear under their own names. */
    Map<String, Object> inspect();
}
