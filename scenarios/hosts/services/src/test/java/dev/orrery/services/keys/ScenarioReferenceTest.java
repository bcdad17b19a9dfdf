package dev.orrery.services.keys;

import dev.orrery.scenarios.golden.GoldenFile;
import dev.orrery.scenarios.language.keys.ScenarioReference;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page that is generated from the table of keys, including the keys of services, is up to date. */
@Tag(GoldenFile.TAG)
final class ScenarioReferenceTest {

    @Test
    void referencePageIsUpToDate() throws IOException {
        GoldenFile.assertContent(Path.of("../../../docs/reference/scenario.md"), ScenarioReference.page());
    }
}
