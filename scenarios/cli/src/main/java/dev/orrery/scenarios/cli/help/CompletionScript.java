package dev.orrery.scenarios.cli.help;

import dev.orrery.scenarios.library.Library;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The scripts with which shells complete commands, options, their values, bundled scenarios and files. */
public final class CompletionScript {
    /** The line with which picocli keeps bash from offering files if no other word fits. Most arguments here may be files. */
    private static final String NO_FILES = "  type compopt &>/dev/null && compopt +o default\n";

    private CompletionScript() {}

    /** Returns picocli's script, which serves both bash and zsh. */
    public static String forBash(CommandLine program) {
        offerScenarios(program);
        return AutoComplete.bash(program.getCommandName(), program).replace(NO_FILES, "");
    }

    /** Returns the script for fish, which picocli does not know. */
    public static String forFish(CommandLine program) {
        offerScenarios(program);
        List<String> lines = new ArrayList<>();
        addForFish(program.getCommandName(), program, "", lines);
        return String.join("\n", lines) + "\n";
    }

    private static void offerScenarios(CommandLine program) {
        List<String> names = new ArrayList<>(Library.namesWithReal());
        names.addAll(Library.studies());
        for (CommandLine command : program.getSubcommands().values()) {
            CommandSpec spec = command.getCommandSpec();
            for (PositionalParamSpec argument : List.copyOf(spec.positionalParameters())) {
                if (argument.paramLabel().contains("SCENARIO")) {
                    spec.remove(argument)
                            .add(argument.toBuilder()
                                    .completionCandidates(names)
                                    .build());
                }
            }
        }
    }

    /** Adds the lines of a command, which apply if a condition of fish holds. */
    private static void addForFish(String program, CommandLine command, String condition, List<String> lines) {
        Collection<String> parts = command.getSubcommands().keySet();
        String own = parts.isEmpty() ? condition : both(condition, "not " + seen(String.join(" ", parts)));
        String complete = "complete -c " + program + " -n " + quoted(own);
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (!option.hidden()) {
                lines.add(complete + names(option) + values(option) + description(option.description()));
            }
        }
        for (PositionalParamSpec argument : command.getCommandSpec().positionalParameters()) {
            if (argument.completionCandidates() != null) {
                lines.add(complete + words(argument));
            }
        }
        command.getSubcommands().forEach((name, part) -> {
            String files = condition.isEmpty() ? " -f" : "";
            lines.add(complete + files + " -a " + name
                    + description(part.getCommandSpec().usageMessage().description()));
            addForFish(program, part, both(condition, seen(name)), lines);
        });
    }

    private static String seen(String commands) {
        return "__fish_seen_subcommand_from " + commands;
    }

    private static String both(String first, String second) {
        return first.isEmpty() ? second : first + "; and " + second;
    }

    private static String names(OptionSpec option) {
        StringBuilder names = new StringBuilder();
        for (String name : option.names()) {
            names.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
        }
        return names.toString();
    }

    private static String values(OptionSpec option) {
        if (option.arity().min() == 0) {
            return "";
        }
        return option.completionCandidates() == null ? " -r" : " -x" + words(option);
    }

    private static String words(ArgSpec argument) {
        return " -a " + quoted(String.join(" ", argument.completionCandidates()));
    }

    /** Returns the option of fish with the first sentence of a description. */
    private static String description(String[] lines) {
        return lines.length == 0 ? "" : " -d " + quoted(lines[0].replaceFirst("\\.( .*)?$", ""));
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
