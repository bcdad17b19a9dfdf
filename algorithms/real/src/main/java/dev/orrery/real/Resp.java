package dev.orrery.real;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value in the protocol of Redis, RESP2.
 *
 * @param type its first byte, such as {@code -} for an error
 * @param text null for an array, and for the nil value
 */
record Resp(char type, @Nullable String text, List<Resp> items) {
    static Resp parse(Input input) throws Input.IncompleteException {
        String line = input.line();
        if (line.isEmpty() || "+-:$*".indexOf(line.charAt(0)) < 0) {
            throw new IllegalArgumentException("not RESP");
        }
        char type = line.charAt(0);
        String text = line.substring(1);
        List<Resp> items = new ArrayList<>();
        if (type == '*') {
            for (int i = Integer.parseInt(text); i > 0; i--) {
                items.add(parse(input));
            }
            text = null;
        } else if (type == '$' && text.equals("-1")) {
            text = null;
        } else if (type == '$') {
            text = input.take(Integer.parseInt(text));
            input.line();
        }
        return new Resp(type, text, items);
    }

    /** Returns a command as it is sent. */
    static String command(Object... words) {
        return Stream.of(words)
                .map(String::valueOf)
                .map(word -> "$" + word.getBytes(StandardCharsets.UTF_8).length + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", ""));
    }

    boolean isError() {
        return type == '-';
    }

    String string() {
        return Objects.requireNonNullElse(text, "");
    }

    /** Returns an integer's value; 0 for other types. */
    long number() {
        return type == ':' ? Long.parseLong(string()) : 0;
    }
}
