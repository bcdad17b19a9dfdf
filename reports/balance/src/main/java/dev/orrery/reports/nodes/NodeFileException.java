package dev.orrery.reports.nodes;

/** An error in a line of a node file. */
public final class NodeFileException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final int line;

    NodeFileException(int line, String message) {
        super(message);
        this.line = line;
    }

    /** Returns the line number, from 1. */
    public int line() {
        return line;
    }
}
