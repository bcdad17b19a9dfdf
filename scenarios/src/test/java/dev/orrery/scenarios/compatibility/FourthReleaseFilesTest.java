package dev.orrery.scenarios.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the files in {@code v1-bb514a2f}, from the fourth released version 0.3.0, work with this version. */
@Tag("slow")
final class FourthReleaseFilesTest extends StoredFilesContract {
    FourthReleaseFilesTest(@TempDir Path directory) throws IOException {
        super("v1-bb514a2f", directory);
    }
}
