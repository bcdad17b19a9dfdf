package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Scripts and scenarios for released versions work with this one. {@code offered-words.txt} has the lines that {@link OfferedWords} prints for
 * those versions; it only grows.
 */
@Tag("long")
@Tag("promises")
final class OfferedWordsTest {
    @Test
    void commandsOptionsExitCodesAndKeysOfAllReleasesExist() throws IOException {
        Set<String> now = OfferedWords.now();
        try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream("offered-words.txt"))) {
            List<String> offered = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            assertTrue(offered.contains("orrery run --seed VALUE"));
            assertEquals(
                    List.of(),
                    offered.stream().filter(line -> !now.contains(line)).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "v1, runs/small/0x1",
        "v1-371baabf, runs/transfers/0x1",
        "v1-bb514a2f, runs/small/0x1",
        "v1-82eb8785, runs/small/0x1",
        "v1-b2e9c141, runs/small/0x1",
        "v1-38689f0c, runs/small/0x1"
    })
    void resultHasTheFieldsThatItHadInARelease(String version, String run, @TempDir Path folder) throws IOException {
        ReleasedFiles files = ReleasedFiles.copy(version, folder);
        String json = files.run("run", run + "/scenario.yaml", "--seed", "1", "--out", "again/", "--json")
                .out();
        Set<String> missing = fields(JsonMapper.shared().readTree(files.path(run + "/result.json")), "");
        assertTrue(missing.contains(".checks.name"), missing::toString);
        missing.removeAll(fields(JsonMapper.shared().readTree(json), ""));
        assertEquals(Set.of(), missing);
    }

    /** Returns the paths of all fields of a document; the elements of an array share its path. */
    static Set<String> fields(JsonNode node, String path) {
        Set<String> fields = new TreeSet<>(Set.of(path));
        node.properties().forEach(field -> fields.addAll(fields(field.getValue(), path + "." + field.getKey())));
        if (node.isArray()) {
            node.forEach(element -> fields.addAll(fields(element, path)));
        }
        return fields;
    }
}
