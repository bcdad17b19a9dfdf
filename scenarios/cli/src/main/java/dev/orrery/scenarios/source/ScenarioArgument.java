package dev.orrery.scenarios.source;

import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.FolderName;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.Seed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A scenario that is named on the command line.
 *
 * @param word the argument as it was typed
 * @param options the options that change the scenario
 * @param subject the scenario with its text
 */
public record ScenarioArgument(String word, List<String> options, Subject subject) {

    /** The option for another system. */
    public static final String SYSTEM = "--system";

    /** The first line of a file that the next command may replace. */
    public static final String GENERATED = "# Written by orrery maelstrom, which replaces this file at its next start.";

    /** Keeps a copy of the list. */
    public ScenarioArgument {
        options = List.copyOf(options);
    }

    /**
     * Returns the name of the folder of its runs: the name of the scenario, with its folder if it is bundled. A variant with
     * other values has a subfolder.
     */
    public String folder() {
        String name = !ScenarioSource.isFile(word) && Library.has(word) && !options.contains(SYSTEM)
                ? word
                : subject.scenario().name();
        return folder(name, subject.overrides());
    }

    /** Returns the name of the folder of a scenario or study in which some values are set. */
    public static String folder(String name, Overrides overrides) {
        return overrides.isEmpty() ? name : name + "/" + FolderName.of(String.join(",", overrides.shown()));
    }

    /** Returns the options that set some values. */
    public static List<String> options(Overrides overrides) {
        return overrides.arguments().stream()
                .flatMap(value -> Stream.of(Overrides.OPTION, value))
                .toList();
    }

    /** Returns a variant of this scenario, made by further options. */
    public ScenarioArgument with(Subject other, List<String> words) {
        List<String> all = new ArrayList<>(options);
        all.addAll(words);
        return new ScenarioArgument(word, all, other);
    }

    /**
     * Returns the command that reproduces a run.
     *
     * @param run the folder of the run, which contains the text if it came from standard input, was generated, or read data files
     * @param more further options of the run
     */
    public Reproduction reproduction(Path run, Seed seed, List<String> more) {
        if (needsCopy()) {
            return new Reproduction(run.resolve(RunFolder.SCENARIO).toString(), seed, more);
        }
        List<String> all = new ArrayList<>(options);
        all.addAll(more);
        return new Reproduction(word, seed, all);
    }

    /**
     * Returns the commands that reproduce runs which have no directory of their own. If necessary, this saves the scenario for them.
     *
     * @param base the directory of all runs
     * @param more further options of the runs
     */
    public Function<Seed, Reproduction> reproductions(Path base, List<String> more) throws FolderException {
        if (!needsCopy()) {
            return seed -> reproduction(base, seed, more);
        }
        String copy = saveCopy(base);
        return seed -> new Reproduction(copy, seed, more);
    }

    /** Saves the scenario with all its options below the directory of all runs, and returns the file's path. */
    public String saveCopy(Path base) throws FolderException {
        Path copy =
                base.resolve(folder()).resolve("scenario-" + subject.sha256().substring(0, 8) + ".yaml");
        OutputFile.write(copy, OutputKind.CASE, subject.text());
        return copy.toString();
    }

    /** Returns whether commands need a copy of the scenario, because the argument may change its meaning or has private values. */
    private boolean needsCopy() {
        return word.equals(ScenarioSource.STANDARD_INPUT)
                || subject.text().startsWith(GENERATED)
                || subject.overrides().isPrivate()
                || !subject.inputs().isEmpty();
    }
}
