package dev.orrery.reports.latency;

import static dev.orrery.reports.latency.LogAnalysisTest.analysis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.scenarios.result.Verdict;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each log has one request for each of many titles, and 50 requests for a route among them. */
final class RareNamesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void rareValuesAreJoinedInAnyOrder(int seed) throws IOException {
        assertEquals(Map.of("/blog/{name}", 500L, "/blog/search", 50L), endpoints(500, seed));
    }

    @Test
    void fewValuesKeepTheirNamesWithSeed1() throws IOException {
        assertEquals(61, endpoints(60, 1).size());
    }

    @Test
    void endpointWithAThresholdKeepsItsNameWithSeed1() throws IOException {
        assertEquals(1, endpoints(500, 1, "/blog/on-h:p99<1s").get("/blog/on-h"));
    }

    @Test
    @Tag("slow")
    void moreNamesThanTheTableHoldsAreJoinedWithSeed1() throws IOException {
        assertEquals(Map.of("/blog/{name}", 210_050L), endpoints(210_000, 1));
    }

    @Test
    void thresholdOnAPatternCoversBusyValuesWithSeed1() throws IOException {
        assertEquals(Map.of("/blog/{name}", 550L), endpoints(500, 1, "/blog/{name}:failed<1%"));
    }

    @ParameterizedTest
    @CsvSource({"/blog/search, INCONCLUSIVE", "/blog/{name}, PASS"})
    void patternPassesOnlyWithAllItsRequestsWithSeed1(String other, Verdict verdict) throws IOException {
        assertEquals(
                verdict,
                LogReport.of(analysis(log(500, 1), "/blog/{name}:max<1s", other + ":p50<1s"))
                        .verdict());
    }

    @Test
    void comparedLogsGetTheSameNamesWithSeed1() throws IOException {
        RequestTable few = table(95);
        RequestTable many = table(120);
        few.shareNamesWith(many);
        assertEquals(Set.of("/blog/{name}", "/blog/search"), few.endpoints.keySet());
        assertEquals(few.endpoints.keySet(), many.endpoints.keySet());
    }

    private static RequestTable table(int titles) throws IOException {
        RequestTable table = new RequestTable(List.of());
        table.read(
                "log",
                RequestReader.open(
                        new ByteArrayInputStream(log(titles, 1).getBytes(StandardCharsets.UTF_8)), LogOptions.DETECT));
        return table;
    }

    private static String log(int titles, int seed) {
        List<String> rows = new ArrayList<>(Collections.nCopies(50, "1,5,/blog/search"));
        for (int i = 0; i < titles; i++) {
            rows.add("1,5,/blog/on-"
                    + String.valueOf(i)
                            .chars()
                            .mapToObj(digit -> Character.toString(digit - '0' + 'a'))
                            .collect(Collectors.joining()));
        }
        Collections.shuffle(rows, new Random(seed));
        return "start_ms,latency_ms,url\n" + String.join("\n", rows);
    }

    private static Map<String, Long> endpoints(int titles, int seed, String... thresholds) throws IOException {
        return analysis(log(titles, seed), thresholds).endpoints.stream()
                .collect(Collectors.toMap(RequestGroup::name, RequestGroup::requests));
    }

    @ParameterizedTest
    @CsvSource({"500, true", "60, false"})
    void joinedNamesAreNotedWithSeed1(int titles, boolean isNoted) throws IOException {
        assertEquals(
                isNoted, analysis(log(titles, 1)).notes().stream().anyMatch(note -> note.contains("/blog/{name}")));
    }
}
