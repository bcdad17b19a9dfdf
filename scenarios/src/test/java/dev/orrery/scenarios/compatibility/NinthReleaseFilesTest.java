package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the files in {@code v2-42f5b7b3}, from the ninth released version 0.8.0, work with this version. */
@Tag("slow")
final class NinthReleaseFilesTest extends StoredFilesContract {
    NinthReleaseFilesTest(@TempDir Path directory) throws IOException {
        super("v2-42f5b7b3", directory);
    }

    /** Each of these runs depends on a default or on a meaning that later releases have changed. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "redlock-restart",
                "redlock-pause",
                "three-nodes",
                "named-nodes",
                "zoned-lock",
                "profiled-lock",
                "zone-partition",
                "lock-network",
                "ignored-keys",
                "ignored-rate",
                "timeout",
                "nemesis"
            })
    void replayWithFormerDefaultsIsIdentical(String run) {
        Outcome replay = files.succeeds("replay", "runs/" + run + "/0x1");
        assertTrue(replay.out().contains("IDENTICAL"), replay::toString);
    }

    @Test
    void savedCasesStillFail() {
        JsonNode replays = JsonMapper.shared()
                .readTree(files.run("replay", "cases", "--json").out())
                .get("replays");

        // A case whose run now continues after its duration has other events.
        assertEquals(
                Collections.nCopies(9, "still-fails"),
                replays.findValuesAsString("outcome").stream()
                        .map(outcome -> outcome.replace("-with-other-events", ""))
                        .toList());
    }
}
