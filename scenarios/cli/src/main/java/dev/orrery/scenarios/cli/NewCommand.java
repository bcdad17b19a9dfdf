package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.source.ScenarioTemplate;
import dev.orrery.sim.history.ControlCharacters;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery new NAME}: creates a scenario from a template. */
@Command(
        name = "new",
        description = {
            "Creates a scenario file from a template.",
            "",
            "Writes NAME.yaml, a copy of a bundled scenario that is ready to run. An existing file is overwritten"
                    + " only with -f."
        },
        exitCodeList = {" 0:written", " 2:the file exists or cannot be written, or the name is invalid"},
        footer = {
            "%nExamples:%n",
            "  orrery new my-scenario",
            "  orrery new my-scenario --template raft-nemesis",
            "  orrery list scenarios       lists the templates"
        })
final class NewCommand extends Subcommand {

    @Parameters(paramLabel = "NAME", description = "The scenario's name: lower-case letters, digits and hyphens.")
    private String name = "";

    @Option(
            names = "--template",
            paramLabel = "SCENARIO",
            description = "The bundled scenario to copy. Default: " + ScenarioTemplate.USUAL
                    + ", with a CPU model for the servers.")
    private @Nullable String template;

    @Option(names = "--out", paramLabel = "DIR", description = "The output directory. Default: the current directory.")
    private Path folder = Path.of(".");

    @Option(
            names = {"-f", "--force"},
            description = "Overwrite an existing file.")
    private boolean force;

    @Override
    protected int execute() throws FolderException {
        String text = ScenarioTemplate.render(name, template);
        Path file = folder.resolve(name + ".yaml").normalize();
        if (!force && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new UsageException("'" + file + "' already exists; use -f to overwrite it");
        }
        OutputFile.write(file, force ? OutputKind.FORCED : OutputKind.NEW, text);
        out().println("wrote " + ControlCharacters.escape(file.toString()));
        out().println("run it: " + Reproduction.typed("run", file.toString()));
        return ExitCode.OK;
    }
}
