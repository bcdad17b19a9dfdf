package dev.orrery.scenarios.project;

import static dev.orrery.scenarios.project.Markdown.code;
import static dev.orrery.scenarios.project.Markdown.codes;
import static dev.orrery.scenarios.project.Markdown.paragraph;
import static dev.orrery.scenarios.project.Markdown.table;

import dev.orrery.scenarios.cli.CommandLineRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The generated parts of the reference page for commands. Unlike the help, they include hidden commands and options. */
final class CommandSections {
    private final List<CommandSpec> commands = below(CommandLineRun.commands()).toList();
    private final List<List<String>> common =
            new ArrayList<>(arguments(commands.get(0)).toList());

    CommandSections() {
        commands.forEach(command -> common.retainAll(arguments(command).toList()));
    }

    String index() {
        return table(List.of("command", "purpose"), commands.stream().map(CommandSections::indexRow));
    }

    String commonOptions() {
        return table(List.of("option", "meaning"), common.stream());
    }

    String sections() {
        return commands.stream().map(this::section).collect(Collectors.joining());
    }

    private static Stream<CommandSpec> below(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .flatMap(command -> Stream.concat(Stream.of(command.getCommandSpec()), below(command)));
    }

    private static List<String> indexRow(CommandSpec command) {
        return List.of(
                "[`%s`](#%s)".formatted(command.qualifiedName(), command.qualifiedName("-")),
                command.usageMessage().description()[0]);
    }

    private String section(CommandSpec command) {
        StringBuilder section = new StringBuilder("## " + code(command.qualifiedName()) + "\n\n");
        text(command.usageMessage().description()).lines().forEach(line -> section.append(paragraph(line)));
        section.append(table(List.of("argument", "meaning"), arguments(command).filter(row -> !common.contains(row))));
        for (ArgGroupSpec group : command.argGroups()) {
            section.append(paragraph(text(group.heading()).replace('\n', ' ')));
            section.append(table(List.of("argument", "meaning"), rows(group.options().stream())));
        }
        section.append(table(
                List.of("exit code", "meaning"),
                command.usageMessage().exitCodeList().entrySet().stream()
                        .map(exit -> List.of(exit.getKey().strip(), exit.getValue()))));
        String footer = text(command.usageMessage().footer()).replaceAll("\n\n+ ", "\n ");
        return footer.isEmpty() ? section.toString() : section + "```text\n" + footer + "\n```\n\n";
    }

    private static Stream<List<String>> arguments(CommandSpec command) {
        return Stream.concat(
                command.positionalParameters().stream()
                        .map(argument -> List.of(code(argument.paramLabel()), meaning(argument))),
                rows(command.options().stream().filter(option -> option.group() == null)));
    }

    private static Stream<List<String>> rows(Stream<OptionSpec> options) {
        return options.sorted(Comparator.comparing(OptionSpec::longestName))
                .map(option -> List.of(names(option), meaning(option)));
    }

    private static String names(OptionSpec option) {
        String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        return codes(Stream.of(option.names()).map(name -> name + value));
    }

    /** Returns the description, followed by the possible values unless it mentions them all. */
    private static String meaning(ArgSpec argument) {
        String description = text(argument.description());
        List<String> values = new ArrayList<>();
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(value -> values.add(value.toLowerCase(Locale.ROOT)));
        }
        return List.of(description.split("[^\\w-]+", -1)).containsAll(values)
                ? description
                : description + " Values: " + codes(values.stream()) + ".";
    }

    /** Joins lines of picocli's format strings. */
    private static String text(String... lines) {
        return String.join("\n", lines).replace("%n", "\n").replace("%%", "%").strip();
    }
}
