package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.gallery.Gallery;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code orrery gallery}: regenerates the manual's screenshots and charts. */
@Command(
        name = "gallery",
        hidden = true,
        description = {
            "Regenerates the manual's images (for Orrery developers).",
            "",
            "Each image is generated from a bundled scenario, in a light and a dark version.",
            "The screenshot of the viewer requires Chromium or Chrome, and is skipped if neither is installed."
        },
        footer = {"%nExample:%n", "  orrery gallery --out target/gallery"})
final class GalleryCommand extends Subcommand {

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory for the images. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("gallery");

    @Override
    int execute() throws FolderException {
        new Gallery(GalleryCommand::runQuietly).write(out, out()::println);
        return ExitCode.OK;
    }

    /** Runs a command without showing its output. */
    static void runQuietly(String... words) throws IOException {
        StringWriter output = new StringWriter();
        int code = Orrery.commandLine(words)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(words);
        if (code != ExitCode.OK) {
            throw new IOException("orrery " + String.join(" ", words) + " exited with code " + code + ": " + output);
        }
    }
}
