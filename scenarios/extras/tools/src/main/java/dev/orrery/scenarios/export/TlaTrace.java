package dev.orrery.scenarios.export;

import dev.orrery.sim.Observer;
import java.io.IOException;
import java.io.Writer;

/** The steps of one run in the terms of a published specification, as a TLA+ module that defines {@code Trace}. */
interface TlaTrace {

    /** Returns the observer that records the steps while the run is repeated. */
    Observer recorder();

    /** Returns whether the run had anything that the specification describes. */
    boolean isRecorded();

    /** Writes the module. */
    void write(ExportedRun run, Writer out) throws IOException;
}
