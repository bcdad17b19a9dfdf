package dev.orrery.scenarios.run;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.orrery.scenarios.run.observe.NoteRecorder;
import org.apiguardian.api.API;

/** The name of a {@link NoteRecorder} in the released signature of {@link FinishedRun#metrics}. */
@API(status = INTERNAL)
public final class NoteCounter extends NoteRecorder {}
