package dev.orrery.scenarios.result;

import dev.orrery.sim.BrokenInvariant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The shape of a message that names no kind of violation, such as a message from your own check or the output of a program. It omits
 * all details that differ between runs, so that equal failures can be grouped. Only the first
 * clause is kept, up to a semicolon, a line end or a reason that begins with "since" or "because", as the rest is
 * evidence. Names of nodes become {@code <node>}, times {@code <time>}, other numbers and lists {@code <n>}, and quoted text
 * {@code <text>}. An enumeration of these is reduced to one of them, and the contents of brackets are removed.
 */
final class MessageShape {
    private static final Pattern FIRST_CLAUSE = Pattern.compile("([;\\n\\r]|, since |,? because ).*", Pattern.DOTALL);
    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");
    /** A word that ends in digits, such as the default names of nodes and clients. */
    private static final Pattern NUMBERED_NAME = Pattern.compile("\\b\\p{Alpha}[\\p{Alpha}_-]*[0-9]+\\b");

    private static final Pattern TIME = Pattern.compile("(?<![\\w.])-?[0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h| s)(?![\\w])");
    private static final Pattern NUMBER =
            Pattern.compile("(?<![\\w.])-?(0x[0-9A-Fa-f]+|[0-9]+([.,][0-9]+)*)(?![\\p{Alpha}])");
    private static final Pattern ROW =
            Pattern.compile("(<node>|<time>|<n>|<text>)((, and |, or |, | and | or )\\1)++( more\\b)?");

    /** The innermost brackets of a list, a map or a record, whose contents are values. */
    private static final Pattern CONTENTS = Pattern.compile("\\[[^\\[\\]{}]*]|\\{[^\\[\\]{}]*}");

    private static final Pattern CONSTANT = Pattern.compile("\\b(nil|null|true|false)\\b");

    /** A line that begins with the class of an exception. */
    private static final Pattern THROWN =
            Pattern.compile("^(?:\\p{Lower}\\w*\\.)+\\p{Upper}[\\w$]*(?=: |, at |$)", Pattern.MULTILINE);

    private MessageShape() {}

    /**
     * Returns the shape of a check's message.
     *
     * @param names the names of nodes that do not end in digits
     */
    static String of(String message, Collection<String> names) {
        String shape = withoutContents(FIRST_CLAUSE.matcher(message).replaceFirst(""));
        shape = QUOTED.matcher(shape).replaceAll("<text>");
        shape = known(names).matcher(shape).replaceAll("<node>");
        shape = NUMBERED_NAME.matcher(shape).replaceAll("<node>");
        shape = TIME.matcher(shape).replaceAll("<time>");
        shape = NUMBER.matcher(shape).replaceAll("<n>");
        shape = CONSTANT.matcher(shape).replaceAll("<n>");
        shape = ROW.matcher(shape).replaceAll("$1").strip();
        Matcher thrown = THROWN.matcher(message);
        return thrown.find() && !shape.contains(thrown.group()) ? shape + " " + thrown.group() : shape;
    }

    private static String withoutContents(String text) {
        String shorter = CONTENTS.matcher(text).replaceAll("<values>");
        return shorter.equals(text)
                ? text.replace(" <values>", " <n>").replace("<values>", "[...]")
                : withoutContents(shorter);
    }

    private static Pattern known(Collection<String> names) {
        String any = names.stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w-])(", ")(?![\\w-])"));
        return Pattern.compile(names.isEmpty() ? "(?!)" : any);
    }

    /**
     * Returns the shape of an exception: the class of its root cause and the method that threw it. The place of a stack
     * overflow or a lack of memory is accidental, so for these only the class counts.
     */
    static String of(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null && cause.getCause() != cause) {
            cause = cause.getCause();
        }
        String type = cause.getClass().getName();
        List<StackTraceElement> stack = BrokenInvariant.frames(cause);
        if (cause instanceof VirtualMachineError || stack.isEmpty()) {
            return type;
        }
        return type + " in " + stack.get(0).getClassName() + "." + stack.get(0).getMethodName();
    }
}
