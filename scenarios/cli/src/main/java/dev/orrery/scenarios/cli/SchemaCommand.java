package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.output.ConsoleWriter.Content;
import dev.orrery.scenarios.language.keys.ScenarioReference;
import dev.orrery.scenarios.language.keys.ScenarioSchema;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code orrery schema}: prints the JSON Schema of the scenario language, or its reference page. */
@Command(
        name = "schema",
        description = {
            "Prints the JSON Schema for scenario files, for use in editors.",
            "",
            "The schema follows draft 7, and includes the systems and workloads on the class path. With it, your"
                    + " editor can complete and describe keys, and mark errors as you type."
        },
        footer = {
            "%nExamples:%n",
            "  orrery schema > orrery-scenario.schema.json",
            "  orrery schema --markdown > REFERENCE.md",
            "",
            "With the YAML language server, specify the schema in the scenario's first line:",
            "  # yaml-language-server: $schema=orrery-scenario.schema.json"
        })
final class SchemaCommand extends Subcommand {

    @Option(names = "--markdown", description = "Print the reference for all keys as Markdown instead.")
    private boolean markdown;

    @Override
    protected Content content() {
        return markdown ? super.content() : Content.JSON;
    }

    @Override
    protected int execute() {
        out().print(markdown ? ScenarioReference.page() : ScenarioSchema.text());
        return ExitCode.OK;
    }
}
