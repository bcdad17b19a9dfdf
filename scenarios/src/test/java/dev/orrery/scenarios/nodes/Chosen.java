package dev.orrery.scenarios.nodes;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.scenarios.cli.options.PlacementOptions;
import dev.orrery.scenarios.output.FolderException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command with only the placement options, for tests. */
@Command(name = "chosen")
final class Chosen {
    @Mixin
    private PlacementOptions options = new PlacementOptions();

    /** Resolves options that are separated by spaces. */
    static ChosenPlacement by(String arguments, boolean strict) throws FolderException, UnreadableFileException {
        Chosen command = new Chosen();
        new CommandLine(command)
                .setExpandAtFiles(false)
                .parseArgs(arguments.strip().split(" +"));
        return command.options.resolve(strict, false);
    }

    /** Returns the lookup table of a placement in one line. */
    static String table(Placement placement) {
        return placement.table().stream()
                .map(entry -> entry.place() + " " + entry.owner().name())
                .collect(Collectors.joining(", "));
    }

    /** Writes a node file named {@code nodes} and resolves it strictly. */
    static ChosenPlacement from(Path directory, String text, String arguments)
            throws IOException, FolderException, UnreadableFileException {
        return by("-n @" + Files.writeString(directory.resolve("nodes"), text) + " " + arguments, true);
    }
}
