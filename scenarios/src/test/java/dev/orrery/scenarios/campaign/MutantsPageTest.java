package dev.orrery.scenarios.campaign;

import dev.orrery.scenarios.golden.GoldenFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(GoldenFile.TAG)
final class MutantsPageTest {

    @Test
    void pageOfPlantedBugsIsUpToDate() throws IOException {
        GoldenFile.assertContent(Path.of("../algorithms/MUTANTS.md"), MutantsPage.text());
    }
}
