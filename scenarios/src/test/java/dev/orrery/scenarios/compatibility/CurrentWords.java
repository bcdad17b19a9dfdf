package dev.orrery.scenarios.compatibility;

import dev.orrery.scenarios.cli.CommandLineRun;
import dev.orrery.scenarios.project.ProjectFiles;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists the words that scripts and scenarios depend on, one per line: commands, options, their choices, exit codes, and keys. */
final class CurrentWords {
    private CurrentWords() {}

    /** Returns the lines of this version. */
    static Set<String> all() {
        Set<String> lines = new TreeSet<>();
        CommandLineRun.commands().getSubcommands().values().forEach(command -> addCommand(command, lines));
        JsonNode schema =
                JsonMapper.shared().readTree(ProjectFiles.root().resolve("scenarios/orrery-scenario.schema.json"));
        addKeys(schema, schema, "", lines);
        return lines;
    }

    private static void addCommand(CommandLine command, Set<String> lines) {
        CommandSpec spec = command.getCommandSpec();
        String name = spec.qualifiedName();
        lines.add(name);
        for (OptionSpec option : spec.options()) {
            for (String word : option.names()) {
                lines.add(name + " " + word + (option.arity().min() > 0 ? " VALUE" : ""));
                addChoices(name + " " + word, option, lines);
            }
        }
        spec.positionalParameters().forEach(argument -> addChoices(name, argument, lines));
        for (String codes : spec.usageMessage().exitCodeList().keySet()) {
            for (String code : codes.split(",", -1)) {
                lines.add(name + " exits with " + code.strip());
            }
        }
        command.getSubcommands().values().forEach(part -> addCommand(part, lines));
    }

    private static void addChoices(String before, ArgSpec argument, Set<String> lines) {
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(word -> lines.add(before + " " + word.toLowerCase(Locale.ROOT)));
        }
    }

    /** Adds the keys and the constant values below a part of the schema. */
    private static void addKeys(JsonNode schema, JsonNode part, String path, Set<String> lines) {
        if (part.has("const")) {
            lines.add("key " + path + ": " + part.get("const").asString());
        }
        part.path("properties").properties().forEach(key -> {
            String below = path.isEmpty() ? key.getKey() : path + "." + key.getKey();
            lines.add("key " + below);
            addKeys(schema, key.getValue(), below, lines);
        });
        if (part.has("$ref")) {
            addKeys(schema, schema.at(part.get("$ref").asString().substring(1)), path, lines);
        }
        for (String word : Set.of("oneOf", "anyOf", "allOf")) {
            part.path(word).forEach(each -> addKeys(schema, each, path, lines));
        }
        for (String word : Set.of("items", "then", "else", "additionalProperties")) {
            if (part.has(word)) {
                addKeys(schema, part.get(word), path, lines);
            }
        }
    }
}
