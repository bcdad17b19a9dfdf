package dev.orrery.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the report includes the results of {@code shrink} and {@code explain}. */
final class InsightTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void write() throws Exception {
        SampleRun.small().writeTo(folder);
    }

    @Test
    @Tag("long")
    @Tag("reports")
    void pageShowsWhenTheFailureBecameInevitable() throws Exception {
        Files.writeString(folder.resolve("explanation.json"), """
                {"likelihood":{"tries":20,"horizon":9,"points":[{"event":0,"t":0,"failing":5},
                {"event":71,"t":514401918,"failing":20}],
                "turn":{"event":71,"t":514401918,"failing":20,"failingBefore":18,"what":"n2 receives <b>"}}}""");

        String page = Files.readString(Report.write(folder));

        assertTrue(page.contains("n2 receives &lt;b&gt;"));
        assertEquals(
                List.of("20 runs per point,0,25,", "20 runs per point,71,100,"),
                Files.readAllLines(folder.resolve("charts/likelihood.csv")).subList(1, 3));
    }

    @Test
    @Tag("slow")
    void pageShowsTheSizeOfTheShrunkRun() throws Exception {
        Files.writeString(folder.resolve("shrunk.json"), """
                {"runs":51,"before":{"virtualNanos":9,"events":21792,"servers":5},
                "after":{"virtualNanos":1,"events":81,"servers":3}}""");

        Report.write(folder);

        assertEquals(
                List.of("events,original,21792", "events,shrunk,81"),
                Files.readAllLines(folder.resolve("charts/shrunk.csv")).subList(1, 3));
    }

    @Test
    void damagedResultsOfAnalysesLeadToNotices() throws Exception {
        Files.writeString(folder.resolve("shrunk.json"), "{\"runs\":5");
        Files.writeString(folder.resolve("explanation.json"), "{\"likelihood\":{}}");

        String page = Files.readString(Report.writePage(folder));

        assertTrue(page.contains("shrunk.json is corrupt"));
        assertTrue(page.contains("explanation.json is corrupt, so it is not shown: likelihood.tries is missing"), page);
        assertFalse(page.contains("id=\"insight\""));
    }
}
