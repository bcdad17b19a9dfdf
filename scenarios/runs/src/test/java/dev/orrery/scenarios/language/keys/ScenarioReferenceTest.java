package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The page that is generated from the table of keys is up to date. */
final class ScenarioReferenceTest {

    @Test
    void referencePageIsUpToDate() throws IOException {
        String kept = Files.readString(Path.of("../REFERENCE.md")).replace("\r\n", "\n");
        assertEquals(
                ScenarioReference.page(),
                kept,
                "REFERENCE.md is out of date; to update it: scenarios/orrery schema --markdown > scenarios/REFERENCE.md");
    }
}
