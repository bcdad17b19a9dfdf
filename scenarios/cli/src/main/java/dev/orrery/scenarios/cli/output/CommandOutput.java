package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.TextLayout;
import dev.orrery.sim.history.ControlCharacters;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;

/**
 * The output of a command: its result goes to standard output, everything else to standard error.
 *
 * @param symbols for text on standard output
 * @param quiet whether only the verdict is printed, and no progress
 * @param verbose whether more details are printed
 * @param json whether the result is printed as JSON, and nothing else
 */
public record CommandOutput(
        PrintWriter out, PrintWriter err, StatusSymbols symbols, boolean quiet, boolean verbose, boolean json) {

    /** Returns whether people see more than the verdict. */
    public boolean isDetailed() {
        return !json && !quiet;
    }

    /** Returns an output that prints only errors and notes. */
    public CommandOutput silent() {
        return new CommandOutput(new PrintWriter(Writer.nullWriter()), err, symbols, true, false, false);
    }

    /** Prints lines of the result. Those that are longer than a line of the terminal are broken between words. */
    public void print(List<String> lines) {
        for (String line : lines) {
            (json ? List.of(line) : TextLayout.fit(line, Terminal.columns())).forEach(out::println);
        }
        out.flush();
    }

    /** Prints lines of a summary, which are broken at its width even if the terminal is wider. */
    public void printWrapped(List<String> lines) {
        print(lines.stream()
                .flatMap(String::lines)
                .flatMap(line -> TextLayout.fit(line, Math.min(RunSummary.WIDTH, Terminal.columns())).stream())
                .toList());
    }

    /** Prints a blank line and then some lines of a summary, if there are any. */
    void printParagraph(List<String> lines) {
        if (!lines.isEmpty()) {
            print(List.of(""));
            printWrapped(lines);
        }
    }

    /** Prints a document, which ends with a line end. */
    public void printDocument(String document) {
        out.print(document);
        out.flush();
    }

    /** Prints a value of the result, aligned with other fields. */
    public void printField(String name, String value) {
        print(List.of(TextLayout.field(name, value)));
    }

    /** Prints a line of the result, unless the output is only the verdict. */
    public void printDetail(String line) {
        if (isDetailed()) {
            print(List.of(line));
        }
    }

    /** Prints the path of something that was written, unless the output is only the verdict. */
    public void printPath(String name, Path path) {
        printDetail(TextLayout.field(name, ControlCharacters.escape(path.toString())));
    }

    /** Prints a line that is not part of the result. */
    public void report(String line) {
        Terminal.printFitted(line, err);
    }

    /** Returns the display of progress, which shows nothing if the command is quiet. */
    public ProgressDisplay progress() {
        return new ProgressDisplay(err, quiet, Terminal.isError());
    }
}
