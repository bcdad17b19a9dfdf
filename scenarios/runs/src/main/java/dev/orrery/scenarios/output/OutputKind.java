package dev.orrery.scenarios.output;

/** A kind of output, which determines the existing files that it may replace. The names are stored in the {@link Manifest}. */
public enum OutputKind {
    /** The files of a run or a study. */
    RUN,
    /** A load-balance report. */
    BALANCE,
    /** The latency report of a history. */
    LATENCY,
    /** The results of many runs: a sweep, a comparison, an assessment, a campaign or an index. */
    SUMMARY,
    /** The playground or its site. */
    PLAY,
    /** A generated scenario, such as a shrunk case. */
    CASE,
    /** A saved case in a directory of regression tests. Each failure is saved only once. */
    CORPUS,
    /** A JUnit report. */
    JUNIT,
    /** A file in another tool's format. It replaces any file that is not an input. */
    EXPORT,
    /** A file that belongs to the user once it is written, and that must not exist yet. */
    NEW,
    /** A file that the caller has decided to overwrite, whatever it contains. */
    FORCED;

    /** Returns whether this output may replace another. Where the user chooses the file name, a different kind indicates a mistake. */
    boolean mayReplace(String other) {
        return name().equals(other) || (this != CASE && this != JUNIT);
    }
}
