package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.golden.GoldenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The schema file that bundled scenarios name for editors equals the schema that the program prints. */
@Tag(GoldenFile.TAG)
final class SchemaIT {

    @Test
    void schemaFileIsUpToDate() throws IOException, InterruptedException {
        Program.Outcome now = new Program(
                        List.of(
                                ProjectFiles.java().toString(),
                                "-jar",
                                ProjectFiles.jar().toString(),
                                "schema"),
                        ProjectFiles.target(),
                        Map.of())
                .run();
        assertEquals(0, now.exitCode(), now::toString);
        GoldenFile.assertContent(Path.of("orrery-scenario.schema.json"), now.out());
    }
}
