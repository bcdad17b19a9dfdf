package dev.orrery.play.standin;

import org.jspecify.annotations.Nullable;

/** Stands for {@link java.util.StringJoiner}. */
public final class StringJoiner {
    private final CharSequence delimiter;
    private final CharSequence prefix;
    private final CharSequence suffix;
    private @Nullable StringBuilder joined;
    private @Nullable String empty;

    public StringJoiner(CharSequence delimiter) {
        this(delimiter, "", "");
    }

    public StringJoiner(CharSequence delimiter, CharSequence prefix, CharSequence suffix) {
        this.delimiter = delimiter;
        this.prefix = prefix;
        this.suffix = suffix;
    }

    public StringJoiner setEmptyValue(CharSequence value) {
        empty = value.toString();
        return this;
    }

    public StringJoiner add(CharSequence element) {
        if (joined == null) {
            joined = new StringBuilder();
        } else {
            joined.append(delimiter);
        }
        joined.append(element);
        return this;
    }

    public int length() {
        return toString().length();
    }

    @Override
    public String toString() {
        if (joined == null) {
            return empty == null ? "" + prefix + suffix : empty;
        }
        return "" + prefix + joined + suffix;
    }
}
