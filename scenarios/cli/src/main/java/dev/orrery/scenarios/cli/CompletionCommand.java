package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.help.CompletionScript;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code orrery completion [SHELL]}: prints a script with which a shell completes commands. */
@Command(
        name = "completion",
        description = "Prints a completion script for bash, zsh or fish.",
        footer = {
            "%nExamples:%n",
            "  source <(orrery completion bash)      in ~/.bashrc",
            "  source <(orrery completion zsh)       in ~/.zshrc",
            "  orrery completion fish | source       in ~/.config/fish/config.fish"
        })
final class CompletionCommand extends Subcommand {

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

    @Parameters(paramLabel = "SHELL", arity = "0..1", description = "One of ${COMPLETION-CANDIDATES}. Default: bash.")
    private Shell shell = Shell.BASH;

    @Override
    protected int execute() {
        CommandLine orrery = Orrery.withAllCommands();
        out().print(shell == Shell.FISH ? CompletionScript.forFish(orrery) : CompletionScript.forBash(orrery));
        return ExitCode.OK;
    }
}
