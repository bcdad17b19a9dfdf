package dev.orrery.scenarios.export;

import dev.orrery.sim.check.Counted;
import java.io.IOException;
import java.io.Writer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The syntax that all TLA+ modules of runs share. */
final class TlaText {
    /** The end of a module. */
    static final String END = "====\n";

    private TlaText() {}

    /**
     * Returns the first lines of a module.
     *
     * @param content the content of the module, in plain words
     */
    static String head(String module, String content, ExportedRun run, int steps) {
        return String.format(
                Locale.ROOT, """
            ---- MODULE %s ----
            \\* %s: %s, seed %s
            \\* %s. TLC takes about a minute for 10,000 steps, and runs out of memory with many more.
            """, module, content, run.name(), run.seed().brief(), Counted.of(steps, "step", "steps"));
    }

    /** Writes the definition of a sequence, with an element on each line. */
    static <T> void writeSequence(String name, List<T> elements, Function<T, String> text, Writer out)
            throws IOException {
        out.write(name + " == <<");
        String separator = "\n  ";
        for (T element : elements) {
            out.write(separator);
            out.write(text.apply(element));
            separator = ",\n  ";
        }
        out.write("\n>>\n");
    }

    /** Returns the elements of a set of strings. */
    static String strings(Collection<String> texts) {
        return texts.stream().map(TlaText::string).collect(Collectors.joining(", "));
    }

    static String string(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
