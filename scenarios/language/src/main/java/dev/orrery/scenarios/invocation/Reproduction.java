package dev.orrery.scenarios.invocation;

import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command that reproduces a run, ready to paste into a shell.
 *
 * @param scenario the name of a bundled scenario, or a file
 * @param seed the seed of the run
 * @param options all other options that influence the run
 */
public record Reproduction(String scenario, Seed seed, List<String> options) {
    /** The path by which the launcher was called; the launcher sets it. */
    private static final String PROGRAM = System.getProperty("orrery.command", "orrery");

    private static final boolean IS_WINDOWS =
            System.getProperty("os.name", "").startsWith("Windows") || PROGRAM.endsWith(".cmd");

    /** Returns the command with the path by which this program was called. */
    public String typed() {
        return line(PROGRAM, words());
    }

    /** Returns the command for any place where {@code orrery} is on the path. */
    public String anywhere() {
        return anywhere(words());
    }

    /** Returns a command with the path by which this program was called. */
    public static String typed(String... words) {
        return line(PROGRAM, List.of(words));
    }

    /** Returns a command for any place where {@code orrery} is on the path. */
    public static String anywhere(List<String> words) {
        return line("orrery", words);
    }

    /** Returns the command with the arguments that the user gave, which may start with an option. */
    public static String repeating(List<String> arguments) {
        return Stream.concat(Stream.of("orrery"), arguments.stream())
                .map(Reproduction::quoted)
                .collect(Collectors.joining(" "));
    }

    /** Returns the scenario, followed by the options. */
    public List<String> arguments() {
        return Stream.concat(Stream.of(scenario), options.stream()).toList();
    }

    /** Returns another command for some {@link #arguments}, with an option that chooses the seeds. */
    public static String command(String name, List<String> arguments, String option, String seeds) {
        return anywhere(words(name, arguments, option, seeds));
    }

    private List<String> words() {
        return words("run", arguments(), "--seed", seed.brief());
    }

    private static List<String> words(String name, List<String> arguments, String option, String seeds) {
        List<String> words = new ArrayList<>(List.of(name, arguments.get(0), option, seeds));
        words.addAll(arguments.subList(1, arguments.size()));
        return words;
    }

    private static String line(String program, List<String> words) {
        StringBuilder line = new StringBuilder(quoted(program));
        for (int i = 0; i < words.size(); i++) {
            // The word after the command is a path, which must not look like an option.
            boolean isMistakable = i == 1 && words.get(i).matches("(?s)-.+");
            line.append(' ').append(quoted((isMistakable ? "./" : "") + words.get(i)));
        }
        return line.toString();
    }

    /** Quotes a word for this platform's shell, if necessary. */
    public static String quoted(String word) {
        return quoted(word, IS_WINDOWS);
    }

    /** Quotes a word for cmd and PowerShell, or else for a POSIX shell, if necessary. */
    public static String quoted(String word, boolean isWindows) {
        if (isWindows) {
            // PowerShell splits an option such as -Da.b at the dot. Backslashes are special only before a quote.
            return word.matches("(?!~|-\\w.*\\.)[A-Za-z0-9_./\\\\:=+~-]+")
                    ? word
                    : '"' + word.replaceAll("(\\\\+)(?=\"|$)", "$1$1").replace("\"", "\"\"") + '"';
        }
        if (!ControlCharacters.escape(word).equals(word.replace("\n", "\\n"))) {
            return "$'" + ControlCharacters.escape(word.replace("\\", "\\\\").replace("'", "\\'")) + "'";
        }
        return word.matches("[A-Za-z0-9_./:=@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
