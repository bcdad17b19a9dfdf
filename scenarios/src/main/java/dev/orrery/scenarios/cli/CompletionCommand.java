package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.help.CompletionScript;
import dev.orrery.scenarios.cli.options.VersionProvider;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code orrery completion [SHELL]}: prints a script with which a shell completes commands. */
@Command(
        name = "completion",
        description = "Prints a completion script for bash, zsh or fish.",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        footer = {
            "%nExamples:%n",
            "  source <(orrery completion bash)      in ~/.bashrc",
            "  source <(orrery completion zsh)       in ~/.zshrc",
            "  orrery completion fish | source       in ~/.config/fish/config.fish"
        })
final class CompletionCommand implements Runnable {

    /** The values of {@code SHELL}. */
    enum Shell {
        BASH,
        ZSH,
        FISH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "SHELL", arity = "0..1", description = "One of ${COMPLETION-CANDIDATES}. Default: bash.")
    private Shell shell = Shell.BASH;

    @Override
    public void run() {
        CommandLine orrery = Orrery.withAllCommands();
        PrintWriter out = spec.commandLine().getOut();
        out.print(shell == Shell.FISH ? CompletionScript.forFish(orrery) : CompletionScript.forBash(orrery));
        out.flush();
    }
}
