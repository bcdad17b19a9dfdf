package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.nodes.ReferenceCaches.Pool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default output of {@code balance} fits on one screen. */
@Tag("slow")
final class FirstScreenTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "true, 3, --no-ranking",
        "true, 40, --threshold=keys=9",
        "false, 40, --threshold=9",
        "true, 3, --cache-size=10",
        "true, 3, --simulate",
        "true, 3, --simulate --cache-size=10 --method=plain --then=10.0.0.1:80 --threshold=9"
    })
    void hasAtMost20LinesAndTheReportBeforeTheConclusion(boolean hashes, int servers, String options)
            throws IOException {
        Pool pool = Pool.of(hashes, servers);
        List<String> words = new ArrayList<>(List.of(
                "balance",
                "--nodes=@" + Files.writeString(directory.resolve("nodes"), pool.configuration()),
                "--keys=" + Files.write(directory.resolve("keys"), new ReferenceCaches(1, 10, 400).log(pool)),
                "--out=" + directory.resolve("out"),
                "--log-format=url=url",
                "--no-charts"));
        words.addAll(List.of(options.split(" ", -1)));

        Outcome outcome = orrery(words.toArray(String[]::new));

        List<String> lines = outcome.out().lines().toList();
        assertTrue(
                lines.size() >= 8 && lines.size() <= 20 && !lines.getLast().contains("report.html"),
                outcome.toString());
    }
}
