package dev.orrery.sim.history.file;

/** Thrown if a text is not a history in the expected format. The message has the line, the column and the reason. */
public final class UnreadableHistoryException extends Exception {
    private static final long serialVersionUID = 1;

    private final int file;
    private final int line;
    private final int column;
    private final String what;

    UnreadableHistoryException(int file, int line, int column, String what) {
        super("line " + line + ", column " + column + ": " + what);
        this.file = file;
        this.line = line;
        this.column = column;
        this.what = what;
    }

    /** Returns the position of the file among those of the history, from 0. */
    public int file() {
        return file;
    }

    /** Returns the line of the error in its file, from 1. */
    public int line() {
        return line;
    }

    /** Returns the column of the error in characters, from 1; a character outside the basic multilingual plane counts as one. */
    public int column() {
        return column;
    }

    /** Returns the description of the error, without its place. */
    public String what() {
        return what;
    }
}
