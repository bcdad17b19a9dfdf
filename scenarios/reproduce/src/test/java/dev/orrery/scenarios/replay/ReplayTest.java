package dev.orrery.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Notebooks;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplayTest {
    private final Notebooks notebooks = new Notebooks();
    private final Subject subject = notebooks.subject();

    @TempDir
    private Path folder = Path.of("");

    private Path trace = Path.of("");

    @BeforeEach
    void record() throws IOException {
        trace = folder.resolve("trace.jsonl");
        record(subject, Progress.NONE);
    }

    private FinishedRun record(Subject what, Progress progress) throws IOException {
        try (OutputStream out = Files.newOutputStream(trace)) {
            return Runs.run(
                    what,
                    new Seed(3),
                    RunOptions.DEFAULT.recording(new Recording.Stream(out)).progress(progress));
        }
    }

    @Test
    void traceContainsEverythingToRepeatTheRun() throws Exception {
        TraceFile file = TraceFile.read(trace);
        assertEquals("notebook", file.scenario());
        assertEquals(new Seed(3), file.seed());
        assertEquals(subject.text(), file.source());
        assertEquals(subject.sha256(), file.sha256());
        assertTrue(assertNotNullEnd(file).intact());
    }

    @Test
    void repeatedRunIsIdentical() throws Exception {
        assertInstanceOf(Replay.Same.class, replay());
    }

    @Test
    void traceOfTheLastEventsIsCompared() throws Exception {
        notebooks.duration = 60 * Notebooks.SECOND;
        Subject longer = notebooks.subject();
        try (OutputStream out = Files.newOutputStream(trace)) {
            Runs.run(longer, new Seed(3), RunOptions.DEFAULT.recording(new Recording.Last(50)))
                    .writeTrace(out);
        }
        assertTrue(Files.readAllLines(trace).get(1).contains("\"trace-cut\""));
        assertInstanceOf(Replay.Same.class, Replay.of(TraceFile.read(trace), longer, Progress.NONE));
    }

    @Test
    void interruptedRunIsReplayedToItsEnd() throws Exception {
        notebooks.duration = 3600 * Notebooks.SECOND;
        Subject longer = notebooks.subject();
        FinishedRun interrupted = record(longer, Notebooks.cancelAt(3 * Notebooks.SECOND));
        assertTrue(interrupted.result().outcome().interrupted());
        Replay replay = Replay.of(TraceFile.read(trace), longer, Progress.NONE);
        assertEquals(
                interrupted.result().extent().digest(),
                assertInstanceOf(Replay.Same.class, replay).result().extent().digest());
    }

    @Test
    void editedEventIsFound() throws Exception {
        List<String> lines = new ArrayList<>(Files.readAllLines(trace));
        String edited = lines.get(700).replaceFirst("\"t\":", "\"t\":1");
        lines.set(700, edited);
        Files.write(trace, lines);
        assertFalse(assertNotNullEnd(TraceFile.read(trace)).intact());
        Replay.Different different = assertInstanceOf(Replay.Different.class, replay());
        assertEquals(700, different.event());
        assertEquals(edited, different.recorded());
        assertTrue(different.replayed().startsWith("{\"i\":700,"), different::toString);
    }

    @Test
    void missingEventIsFound() throws Exception {
        List<String> lines = new ArrayList<>(Files.readAllLines(trace));
        lines.remove(lines.size() - 2);
        Files.write(trace, lines);
        assertEquals(
                lines.size() - 1,
                assertInstanceOf(Replay.Different.class, replay()).event());
    }

    @Test
    void truncatedTraceIsComparedToItsEnd() throws Exception {
        byte[] bytes = Files.readAllBytes(trace);
        for (int length : List.of(bytes.length / 2, bytes.length - 1)) {
            Files.write(trace, Arrays.copyOf(bytes, length));
            assertNull(TraceFile.read(trace).end());
            long whole = Files.readAllLines(trace).size() - (bytes[length - 1] == '\n' ? 1L : 2L);
            assertEquals(
                    whole, assertInstanceOf(Replay.Truncated.class, replay()).events());
        }
    }

    @Test
    void differentSystemIsDetected() throws Exception {
        notebooks.options.put("durable", "false");
        Replay replay = Replay.of(TraceFile.read(trace), notebooks.subject(), Progress.NONE);
        assertInstanceOf(Replay.Different.class, replay);
    }

    @Test
    void fileThatIsNotATraceIsRejected() throws Exception {
        for (String text : List.of(
                "",
                "{}\n",
                "hello\n",
                "{\"format\":\"orrery-trace\",\"v\":1",
                "{\"format\":\"orrery-trace\",\"v\":1}\n",
                "{\"format\":\"orrery-result\",\"v\":1}\n")) {
            Files.writeString(trace, text);
            UnreadableRunException refused =
                    assertThrows(UnreadableRunException.class, () -> TraceFile.read(trace), text);
            assertTrue(String.valueOf(refused.getMessage()).startsWith(trace + " is not "), refused::getMessage);
        }
    }

    @Test
    void traceWithAnotherFormatVersionIsRejected() throws Exception {
        Files.writeString(trace, Files.readString(trace).replaceFirst("\"v\":1", "\"v\":2"));
        UnreadableRunException refused = assertThrows(UnreadableRunException.class, () -> TraceFile.read(trace));
        assertEquals(trace + " has format version 2, but this version of orrery reads version 1", refused.getMessage());
    }

    private static TraceFile.End assertNotNullEnd(TraceFile file) {
        TraceFile.End end = file.end();
        assertNotNull(end);
        return end;
    }

    private Replay replay() throws IOException, UnreadableRunException {
        return Replay.of(TraceFile.read(trace), subject, Progress.NONE);
    }

    @Test
    void wordingOfAFaultCountsOnlyInTheSameVersion() throws Exception {
        String text =
                "name: kill\nsystem: raft-kv\nduration: 300ms\nworkload: register\nfaults: [{kill: n1, at: 100ms}]";
        Subject killed = Subject.of(
                Objects.requireNonNull(ScenarioReader.read("kill", text).scenario()), text);
        String version = record(killed, Progress.NONE).result().source().version();
        Files.writeString(trace, Files.readString(trace).replace("n1 is killed", "n1 dies"));
        assertInstanceOf(Replay.Different.class, Replay.of(TraceFile.read(trace), killed, Progress.NONE));
        Files.writeString(trace, Files.readString(trace).replace(version, "9.9.9"));
        assertInstanceOf(Replay.Same.class, Replay.of(TraceFile.read(trace), killed, Progress.NONE));
    }
}
