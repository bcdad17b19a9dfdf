package dev.orrery.reports.input;

import java.nio.charset.CharacterCodingException;

/** Bytes that are not text, with the position of the first invalid byte. */
public final class NotTextException extends CharacterCodingException {
    private static final long serialVersionUID = 1;

    private final int line;
    private final int column;
    private final String problem;

    NotTextException(String textBefore, String problem) {
        line = 1 + (int) textBefore.chars().filter(unit -> unit == '\n').count();
        column = 1 + textBefore.codePointCount(textBefore.lastIndexOf('\n') + 1, textBefore.length());
        this.problem = problem;
    }

    /** Returns the line, from 1. */
    public int line() {
        return line;
    }

    /** Returns the column in code points, from 1. */
    public int column() {
        return column;
    }

    /** Returns the cause and the fix, without the position. */
    public String problem() {
        return problem;
    }

    @Override
    public String getMessage() {
        return "line " + line + ": " + problem;
    }
}
