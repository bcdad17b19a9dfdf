package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tables of 200 requests whose timestamps a spreadsheet has rounded. Each request takes 50 ms. */
final class RoundedTimesTest {
    private static final long START_MILLIS = 1_767_607_200_000L;

    @TempDir
    private Path directory;

    /** The ways to write a timestamp in milliseconds. */
    private enum Spelling {
        EXACT,
        SECONDS,
        EXPONENT,
        ZEROS,
        MINUTES;

        String of(long millis) {
            BigDecimal rounded = new BigDecimal(millis, new MathContext(6));
            return switch (this) {
                case EXACT -> String.valueOf(millis);
                case SECONDS -> String.valueOf(millis / 1000);
                case EXPONENT -> rounded.toString();
                case ZEROS -> rounded.toPlainString();
                case MINUTES ->
                    Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.MINUTES).toString();
            };
        }
    }

    @ParameterizedTest
    @CsvSource({
        "EXACT, 500, throughput>50/s, 1",
        "EXACT, 500, throughput>1/s, 0",
        "EXACT, 10000, throughput<1/s, 0",
        "SECONDS, 500, throughput>1/s, 0",
        "EXPONENT, 500, throughput>50/s, 3",
        "EXPONENT, 60000, throughput>1/s, 3",
        "ZEROS, 500, throughput>50/s, 3",
        "MINUTES, 500, throughput>3/s, 3",
        "EXPONENT, 500, p50<60ms, 0",
        "EXPONENT, 500, p50<40ms, 1",
        "EXPONENT, 500, failed<1%, 0"
    })
    void onlyTheRateDependsOnExactTimestamps(Spelling spelling, long gapMillis, String limit, int exitCode)
            throws IOException {
        Outcome outcome = run("report", table(spelling, gapMillis), "--threshold=" + limit);
        assertEquals(exitCode, outcome.exitCode(), outcome.toString());
    }

    @Test
    void reportHasNoRate() throws IOException {
        JsonNode report = new JsonMapper()
                .readTree(run("report", table(Spelling.EXPONENT, 60_000), "--json")
                        .out());
        assertEquals(
                "null 1", report.get("throughput") + " " + report.get("notes").size());
    }

    @ParameterizedTest
    @CsvSource({"EXACT, 0", "EXPONENT, 2"})
    void periodNeedsExactTimestamps(Spelling spelling, int exitCode) throws IOException {
        assertEquals(
                exitCode, run("report", table(spelling, 500), "--until=30s").exitCode());
    }

    @Test
    void simulationNeedsExactTimestamps() throws IOException {
        assertEquals(
                2,
                run("balance", "-n=a,b", "-k=" + table(Spelling.EXPONENT, 500), "--simulate")
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource({"EXACT, 1", "EXPONENT, 2"})
    void durationsAreNotComputedFromRoundedTimestamps(Spelling spelling, int exitCode) throws IOException {
        Stream<String> rows = IntStream.range(0, 200)
                .mapToObj(i -> spelling.of(START_MILLIS + i) + "," + spelling.of(START_MILLIS + i + 9_000));
        assertEquals(
                exitCode,
                run("report", write("start,end", rows), "--threshold=p50<5s").exitCode());
    }

    private String table(Spelling spelling, long gapMillis) throws IOException {
        return write(
                "start,latency_ms,status,url",
                IntStream.range(0, 200).mapToObj(i -> spelling.of(START_MILLIS + i * gapMillis) + ",50,200,/"));
    }

    private String write(String header, Stream<String> rows) throws IOException {
        return Files.write(
                        directory.resolve("requests.csv"),
                        Stream.concat(Stream.of(header), rows).toList())
                .toString();
    }

    private Outcome run(String... words) {
        return orrery(Stream.concat(Stream.of(words), Stream.of("--out=" + directory.resolve("report")))
                .toArray(String[]::new));
    }
}
