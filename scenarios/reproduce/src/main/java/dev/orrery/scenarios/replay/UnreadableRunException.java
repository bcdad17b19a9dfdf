package dev.orrery.scenarios.replay;

import java.nio.file.Path;

/** Reports a file that is not a trace or a result of a run, or has a format that this version cannot read. */
public final class UnreadableRunException extends Exception {
    private static final long serialVersionUID = 1;

    UnreadableRunException(Path file, String why) {
        super(file + " " + why);
    }
}
