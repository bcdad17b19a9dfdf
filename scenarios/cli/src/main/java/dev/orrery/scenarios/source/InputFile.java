package dev.orrery.scenarios.source;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.output.FolderException;
import java.io.IOException;
import java.nio.file.Path;

/** A text file that a command cannot do without. */
public final class InputFile {
    private InputFile() {}

    /** Reads the text. The exception has a message for the user. */
    public static String read(Path file) throws FolderException {
        try {
            return TextFile.read(file);
        } catch (IOException failed) {
            throw FolderException.of("read", file, failed);
        }
    }
}
