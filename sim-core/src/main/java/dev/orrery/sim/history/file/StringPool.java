package dev.orrery.sim.history.file;

import org.jspecify.annotations.Nullable;

/**
 * Extracts words from a text, and reuses the string objects of recent ones to save memory: a long history repeats the same few words
 * millions of times. The pool has a fixed size; a new word may replace an older one.
 */
final class StringPool {
    /** The number of words in the pool, a power of two. */
    private static final int CAPACITY = 1024;

    private final String text;
    private final @Nullable String[] known = new @Nullable String[CAPACITY];

    StringPool(String text) {
        this.text = text;
    }

    /** Returns the part of the text from one offset (inclusive) to another one (exclusive). */
    String between(int from, int to) {
        if (from == to) {
            return "";
        }
        int ends = text.charAt(from) * 31 + text.charAt(to - 1);
        int slot = (ends * 31 + text.charAt((from + to) >>> 1) + (to - from)) & (CAPACITY - 1);
        String word = known[slot];
        if (word == null || word.length() != to - from || !text.startsWith(word, from)) {
            word = text.substring(from, to);
            known[slot] = word;
        }
        return word;
    }
}
