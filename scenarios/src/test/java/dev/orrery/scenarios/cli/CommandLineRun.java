package dev.orrery.scenarios.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/** Runs one command in this process. */
public final class CommandLineRun {

    /** The exit code and the output, with LF as the end of each line. */
    public record Outcome(int exitCode, String out, String err) {
        /** Returns the output with one space between words, so that neither line breaks nor alignment matter. */
        public String words() {
            return out.replaceAll("\\s+", " ");
        }
    }

    private CommandLineRun() {}

    /** Runs a command with these arguments. */
    public static Outcome orrery(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = Orrery.execute(words, new PrintWriter(out), new PrintWriter(err));
        return new Outcome(exitCode, lines(out), lines(err));
    }

    /** Returns picocli's model of all commands. */
    public static CommandLine commands() {
        return Orrery.withAllCommands();
    }

    private static String lines(StringWriter written) {
        return written.toString().replace(System.lineSeparator(), "\n");
    }
}
