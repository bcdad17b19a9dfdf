package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.run.observe.NoteRecorder;
import dev.orrery.scenarios.run.observe.ReportKeeper;
import dev.orrery.scenarios.run.observe.RoleTerms;

/**
 * The roles, states and events that the nodes of a finished run reported.
 *
 * @param reports empty unless the run was recorded for a report
 * @param isOneGroup whether all servers that elect a leader elect the same leader. A role does not say to which group it belongs
 */
public record RoleRecord(RoleTerms terms, NoteRecorder notes, ReportKeeper reports, boolean isOneGroup) {
    static RoleRecord of(RunSetup setup) {
        return new RoleRecord(
                setup.terms(), setup.notes(), setup.reports(), setup.hooks().isOneGroup());
    }
}
