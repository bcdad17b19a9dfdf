package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.OutputFile;
import dev.orrery.scenarios.folder.OutputKind;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    /** The template for those who choose none. */
    private static final String USUAL = "raft-leader-isolated";

    private static final String CAPACITY = """

            # Handling a message takes CPU time, so load affects latency. To measure this cluster's capacity, run
            # `orrery run capacity --set options.scenario=NAME.yaml`.
            cpu: {cores: 1, service-time: 50us}
            """;

    private static final Pattern NAME_LINE = Pattern.compile("^name: .*$", Pattern.MULTILINE);

    private static final String HEAD = """
            # Run it:         orrery run NAME.yaml
            # Look up a key:  orrery explain workload.rate
            # Editor support: run `orrery schema > orrery-scenario.schema.json`, and start this file with
            #                 # yaml-language-server: $schema=orrery-scenario.schema.json
            """;

    @Parameters(paramLabel = "NAME", description = "The scenario's name: lower-case letters, digits and hyphens.")
    private String name = "";

    @Option(
            names = "--template",
            paramLabel = "SCENARIO",
            description = "The bundled scenario to copy. Default: " + USUAL + ", with a CPU model for the servers.")
    private @Nullable String template;

    @Option(names = "--out", paramLabel = "DIR", description = "The output directory. Default: the current directory.")
    private Path folder = Path.of(".");

    /** Accepts the name that {@code --out} had in 0.1.0. */
    @Option(names = "--dir", hidden = true)
    void setFolder(Path path) {
        folder = path;
    }

    @Option(
            names = {"-f", "--force"},
            description = "Overwrite an existing file.")
    private boolean force;

    @Override
    int execute() throws FolderException {
        String text = rendered();
        Path file = folder.resolve(name + ".yaml").normalize();
        if (!force && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new UsageException("'" + file + "' already exists; use -f to overwrite it");
        }
        OutputFile.write(file, force ? OutputKind.FORCED : OutputKind.NEW, text);
        PrintWriter out = out();
        out.println("wrote " + file);
        out.println("run it: " + Reproduction.typed("run", file.toString()));
        out.flush();
        return ExitCode.OK;
    }

    /**
     * Returns the text of the new scenario.
     *
     * @throws UsageException if it would be invalid
     */
    private String rendered() {
        String copied = template == null ? USUAL : template;
        if (!Library.has(copied)) {
            throw new UsageException(UnknownWord.message("unknown bundled scenario", copied, Library.namesWithReal()));
        }
        String body = body(copied).replaceFirst("^# yaml-language-server: .*\\R", "");
        String named = NAME_LINE.matcher(body).replaceFirst(Matcher.quoteReplacement("name: " + name));
        String text = (HEAD + named + (template == null ? CAPACITY : "")).replace("NAME.yaml", name + ".yaml");
        Scenario scenario = ScenarioReader.read(name + ".yaml", text).scenario();
        // The rest is a copy of the template, which is valid.
        if (scenario == null || !scenario.name().equals(name)) {
            String near = name.toLowerCase(Locale.ROOT)
                    .replaceFirst("\\.ya?ml$", "")
                    .replaceAll("[^a-z0-9]+", "-")
                    .replaceAll("^[^a-z]+|-$", "");
            throw new UsageException(
                    "'" + name + "' is not a valid scenario name: use lower-case letters, digits and hyphens, without"
                            + " .yaml"
                            + (near.isEmpty() ? "" : ", such as " + near));
        }
        return text;
    }

    private static String body(String template) {
        try (InputStream in = Library.open(template)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException("cannot read the bundled scenario " + template, broken);
        }
    }
}
