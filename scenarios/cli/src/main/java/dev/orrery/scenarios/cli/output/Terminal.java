package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.TextLayout;
import dev.orrery.sim.history.ControlCharacters;
import java.io.Console;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/** The properties of standard output and standard error. The launcher passes them, since Java cannot find out all of them. */
public final class Terminal {
    /** Those of {@code out} and {@code err} that are terminals, separated by a comma; set by the launcher. */
    private static final @Nullable String TERMINALS = System.getProperty("orrery.terminal");

    /** The property with the width of the terminal of standard output; the launcher sets it, to nothing or 0 if it does not know. */
    private static final String COLUMNS = "orrery.columns";

    /** The width of paragraphs where there is room, in columns. */
    private static final int MAX_TEXT_WIDTH = 80;

    /** The width of paragraphs on a terminal that has even fewer columns. */
    private static final int MIN_TEXT_WIDTH = 30;

    private Terminal() {}

    /** Returns the number of columns of standard output; {@link Integer#MAX_VALUE} if it has no width. */
    public static int columns() {
        String columns = System.getProperty(COLUMNS, "");
        return columns.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(columns) : Integer.MAX_VALUE;
    }

    /** Returns the width at which paragraphs are broken, in columns. */
    public static int textWidth() {
        return Math.max(MIN_TEXT_WIDTH, Math.min(MAX_TEXT_WIDTH, columns()));
    }

    /** Prints the lines of a text for people, with escaped control characters. Those that are longer than a line of the terminal are broken between words. */
    public static void printFitted(String text, PrintWriter writer) {
        int columns = columns();
        ControlCharacters.escapeInLines(text.replace("\r\n", "\n"))
                .lines()
                .forEach(line -> TextLayout.fit(line, columns).forEach(writer::println));
        writer.flush();
    }

    /** Returns whether standard output is a terminal. */
    static boolean isOutput() {
        return is("out");
    }

    /** Returns whether standard error is a terminal. */
    public static boolean isError() {
        return is("err");
    }

    /**
     * Returns whether to print in colour on standard output: on a terminal with colours, unless the environment says otherwise
     * by the conventions of no-color.org and bixense.com/clicolors.
     */
    public static boolean showsColour(Map<String, String> environment) {
        if (!environment.getOrDefault("NO_COLOR", "").isEmpty()) {
            return false;
        }
        if (!environment.getOrDefault("CLICOLOR_FORCE", "0").equals("0")) {
            return true;
        }
        return isOutput() && !"dumb".equals(environment.get("TERM"));
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 has no console if a stream is redirected.
    private static boolean is(String stream) {
        if (TERMINALS != null) {
            return List.of(TERMINALS.split(",", -1)).contains(stream);
        }
        Console console = System.console();
        // On Windows, picocli takes TERM=xterm for a terminal even if the output is redirected.
        return console != null && console.isTerminal() && Ansi.AUTO.enabled();
    }

    /** Returns the charset of {@code stdout} or {@code stderr}; ASCII if it is unknown. */
    public static Charset charset(String stream) {
        for (String property : List.of(stream + ".encoding", "native.encoding")) {
            String name = System.getProperty(property);
            if (name != null && Charset.isSupported(name)) {
                return Charset.forName(name);
            }
        }
        return StandardCharsets.US_ASCII;
    }
}
