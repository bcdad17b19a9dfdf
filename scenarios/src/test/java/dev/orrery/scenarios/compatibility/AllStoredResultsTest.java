package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the migration on every {@code result.json} that any release stored. */
final class AllStoredResultsTest {
    static List<Path> results() throws IOException, URISyntaxException {
        Path first = Path.of(
                Objects.requireNonNull(ReleasedFiles.class.getResource("v1")).toURI());
        try (Stream<Path> files = Files.walk(first.resolveSibling(""))) {
            return files.filter(file -> file.endsWith("result.json")).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("results")
    void migratedResultIsAValidCurrentResult(Path file) throws IOException {
        String current = ResultJson.DOCUMENT.text(read(file));

        assertEquals(current, ResultJson.DOCUMENT.text(ResultJson.DOCUMENT.read(current)));
        assertFalse(current.matches("(?s).*\"(copies|closed|fsynced)-lasts?\".*"));
    }

    @ParameterizedTest
    @MethodSource("results")
    void partsOfTheLatencyKeepTheirTotal(Path file) throws IOException {
        assertEquals(
                stored(file)
                        .path("latencyBreakdown")
                        .valueStream()
                        .map(row -> row.get("total").longValue())
                        .toList(),
                read(file).result().breakdown().stream()
                        .map(LatencyBreakdown::total)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("results")
    void successfulRequestsAreCounted(Path file) throws IOException {
        JsonNode stored = stored(file);

        assertEquals(
                stored.at(stored.has("requests") ? "/requests/ok" : "/operations/ok")
                        .longValue(),
                read(file).result().requests().counts().ok());
    }

    @ParameterizedTest
    @MethodSource("results")
    void outageWithoutRecordedWaitsHasItsReasonInANotice(Path file) throws IOException {
        JsonNode stored = stored(file);
        String notices = String.join("\n", read(file).result().notices());

        for (JsonNode outage : stored.path("outages")) {
            assertTrue(
                    stored.path("impact").has("slowFrom")
                            || notices.contains(outage.get("reason").asString()),
                    notices);
        }
    }

    private static ResultDocument read(Path file) throws IOException {
        return ResultJson.DOCUMENT.read(Files.readString(file));
    }

    private static JsonNode stored(Path file) {
        return JsonMapper.shared().readTree(file);
    }
}
