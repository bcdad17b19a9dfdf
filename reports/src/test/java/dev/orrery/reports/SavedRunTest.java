package dev.orrery.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of reading a run's folder, and of the errors for folders that cannot be read. */
final class SavedRunTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void writeRun() throws IOException {
        SampleRun.small().writeTo(folder);
    }

    @Test
    void completeRunIsRead() throws Exception {
        SavedRun run = SavedRun.read(folder);

        assertEquals("raft-leader-isolated", run.result().source().scenario());
        assertEquals(Verdict.PASS, run.result().outcome().verdict());
        assertEquals(
                List.of("n1", "n2", "n3", "n4", "n5"), run.result().system().nodes());
        assertEquals("50ms", run.result().system().options().get("heartbeat"));
        assertEquals(1, run.result().versions().trace());
        assertEquals(run.history().size(), run.result().operations().all());
        assertEquals(List.of(), aboutFiles(run));
    }

    @Test
    void folderWithoutAResultIsRefused() throws IOException {
        Files.delete(folder.resolve("result.json"));

        assertEquals(folder + " is not a run directory: it has no result.json", refusal());
    }

    @Test
    void truncatedResultIsRefused() throws IOException {
        String whole = Files.readString(folder.resolve("result.json"));
        for (int length = 0; length < whole.length() - 2; length += 97) {
            Files.writeString(folder.resolve("result.json"), whole.substring(0, length));

            String refusal = refusal();
            assertTrue(refusal.startsWith("cannot read " + folder.resolve("result.json") + ": it "), refusal);
        }
    }

    @Test
    void resultOfAnotherVersionIsRefused() throws IOException {
        replaceInResult("\"v\":1,", "\"v\":3,");

        assertEquals(
                "cannot read " + folder.resolve("result.json") + ": it has version 3, but this orrery reads version 2:"
                        + " use the version of orrery that wrote it, or run the scenario again",
                refusal());
    }

    @Test
    void otherJsonDocumentIsRefused() throws IOException {
        Files.writeString(folder.resolve("result.json"), "[]");

        assertTrue(refusal().endsWith("it is not in the format orrery-result"), refusal());
    }

    @Test
    void missingAndWrongFieldsAreNamedByTheirPath() throws IOException {
        replaceInResult(
                "\"verdict\":\"pass\",\"message\":\"no two logs", "\"verdikt\":\"pass\",\"message\":\"no two logs");
        assertTrue(refusal().endsWith("result.json: checks[1].verdict is missing"), refusal());

        SampleRun.small().writeTo(folder);
        replaceInResult("\"events\":1284311", "\"events\":\"many\"");
        assertTrue(refusal().endsWith("result.json: events is not an integer"), refusal());

        SampleRun.small().writeTo(folder);
        replaceInResult("\"verdict\":\"pass\",\"expect", "\"verdict\":\"perhaps\",\"expect");
        assertTrue(refusal().endsWith("result.json: verdict is not one of pass, fail, inconclusive"), refusal());
    }

    @Test
    void unknownFieldsAreIgnored() throws Exception {
        replaceInResult("\"interrupted\":", "\"moon\":{\"phase\":[1,2,null]},\"interrupted\":");

        assertEquals(
                "raft-leader-isolated", SavedRun.read(folder).result().source().scenario());
    }

    @Test
    void missingHistoryAndScenarioLeadToNotices() throws Exception {
        Files.delete(folder.resolve("history.edn"));
        Files.delete(folder.resolve("scenario.yaml"));

        SavedRun run = SavedRun.read(folder);

        assertEquals(0, run.history().size());
        assertEquals(
                List.of(
                        "history.edn is missing, so no operations are shown.",
                        "scenario.yaml is missing, so the scenario is not shown."),
                aboutFiles(run));
    }

    @Test
    void truncatedHistoryLeadsToANoticeWithLineAndColumn() throws Exception {
        Files.writeString(folder.resolve("history.edn"), "{:index 0, :time 5");

        assertEquals(
                List.of(
                        "history.edn cannot be read, so no operations are shown: line 1, column 1: '{' is never closed"),
                aboutFiles(SavedRun.read(folder)));
    }

    private String refusal() {
        return String.valueOf(assertThrows(RunFolderException.class, () -> SavedRun.read(folder))
                .getMessage());
    }

    private void replaceInResult(String old, String replacement) throws IOException {
        Path file = folder.resolve("result.json");
        String text = Files.readString(file);
        assertTrue(text.contains(old), old);
        Files.writeString(file, text.replace(old, replacement));
    }

    /** Returns the notices that follow the result's own notices. */
    private static List<String> aboutFiles(SavedRun run) {
        return run.notices()
                .subList(run.result().notices().size(), run.notices().size());
    }
}
