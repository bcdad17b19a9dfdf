package dev.orrery.scenarios.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Exported runs follow the rules of the tools that read them. */
final class TraceFormatsTest {
    private static final String LOSSY = """
            name: lossy
            system: {name: raft-kv, nodes: 3}
            duration: 1s
            network: {loss: 5%, duplicate: 5%}
            workload: {name: register, clients: 2, rate: 100/s}
            faults: [{kill: {target: {nodes: [n1]}, restart-after: 100ms}, at: 400ms}]
            """;

    private static String export(String format) throws IOException {
        return export(format, LOSSY);
    }

    private static String export(String format, String text) throws IOException {
        Scenario scenario = ScenarioReader.read("exported.yaml", text).scenario();
        Subject subject = Subject.of(Objects.requireNonNull(scenario), text);
        StringWriter out = new StringWriter();
        try {
            RunFormat.named(format)
                    .orElseThrow()
                    .exporter()
                    .write(new ExportedRun(null, () -> subject, new Seed(1), null, null, Progress.NONE), out);
        } catch (UsageException | NotDeterministicException unexpected) {
            throw new AssertionError(unexpected);
        }
        return out.toString();
    }

    @Test
    void perfettoFlowsBeginBeforeTheyEnd() throws IOException {
        JsonNode events = new JsonMapper().readTree(export("perfetto")).get("traceEvents");
        Set<String> begun = new HashSet<>();
        int arrows = 0;
        for (JsonNode event : events) {
            if (event.has("flow_out")) {
                begun.add(event.get("bind_id").asString());
            } else if (event.has("flow_in")) {
                assertTrue(begun.contains(event.get("bind_id").asString()), event::toString);
                arrows++;
            }
        }
        assertTrue(arrows > 100, arrows + " messages");
    }

    @Test
    void perfettoOperationsBeginBeforeTheyEnd() throws IOException {
        Map<String, Integer> open = new HashMap<>();
        for (JsonNode event : new JsonMapper().readTree(export("perfetto")).get("traceEvents")) {
            String phase = event.get("ph").asString();
            if (phase.equals("b") || phase.equals("e")) {
                open.merge(event.get("id").asString(), phase.equals("b") ? 1 : -1, Integer::sum);
            }
        }
        assertFalse(open.isEmpty());
        assertTrue(open.values().stream().allMatch(count -> count == 0 || count == 1), open::toString);
    }

    /** ShiViz refuses a vector clock that skips an event of its own host, or names a host without events. */
    @Test
    void shivizVectorClocksCountTheEventsOfEachHost() throws IOException {
        List<String> lines = export("shiviz").lines().toList();
        Pattern clock = Pattern.compile("(\\S*) (\\{.*\\})");
        Map<String, Integer> steps = new HashMap<>();
        Set<String> named = new HashSet<>();
        for (int i = 4; i < lines.size(); i += 2) {
            Matcher line = clock.matcher(lines.get(i));
            assertTrue(line.matches(), lines.get(i));
            JsonNode times = new JsonMapper().readTree(line.group(2));
            int step = steps.merge(line.group(1), 1, Integer::sum);
            assertEquals(step, times.get(line.group(1)).asInt(), lines.get(i));
            named.addAll(times.propertyNames());
        }
        assertTrue(steps.size() > 3);
        assertEquals(steps.keySet(), named);
    }

    @Test
    void mermaidDiagramHasOneStatementPerLine() throws IOException {
        List<String> lines = export("mermaid").lines().toList();
        assertEquals("sequenceDiagram", lines.get(0));
        Pattern statement = Pattern.compile(
                "  (participant \\w+|\\w+(-\\)|--x)\\w+: [^;]*|Note over \\w+(,\\w+)?: ([^;]|#\\d+;)*)");
        for (String line : lines.subList(1, lines.size())) {
            assertTrue(statement.matcher(line).matches(), line);
        }
    }

    @Test
    void mermaidDiagramShowsOnlyMessagesThatCausedTheViolation() throws IOException {
        Path bug = Path.of("library", "bugs", "raft-vote-without-log-check-shrunk.yaml");
        String diagram = export("mermaid", Files.readString(bug));
        assertTrue(diagram.contains(": RequestVoteReply"), diagram);
        assertFalse(diagram.contains(": AppendEntries"), diagram);
    }

    /** The check of the history finds the violation only after the run, but its cause is the wrong response. */
    @Test
    void mermaidDiagramShowsTheWrongResponseOfAFailedHistoryCheck() throws IOException {
        Path bug = Path.of("library", "bugs", "raft-reads-locally.yaml");
        String diagram = export("mermaid", Files.readString(bug));
        assertTrue(diagram.contains(" linearizable: "), diagram);
        assertTrue(diagram.contains(": ClientReply"), diagram);
        assertFalse(diagram.contains(": AppendEntries"), diagram);
    }

    @Test
    void latencyLogCanBeReadByHdrHistogram() throws IOException {
        byte[] log = export("hlog").getBytes(StandardCharsets.UTF_8);
        EncodableHistogram first = new HistogramLogReader(new ByteArrayInputStream(log)).nextIntervalHistogram();
        assertNotNull(first);
        assertEquals("cas", first.getTag());
    }

    @Test
    void latencyInCsvIsMeasuredFromTheIntendedStart() throws IOException {
        List<String> rows = export("csv").lines().toList();
        assertTrue(rows.get(0).endsWith(",intended_ns,invoked_ns,completed_ns,latency_ns"), rows.get(0));
        for (String row : rows.subList(1, rows.size())) {
            String[] cells = row.split(",", -1);
            int last = cells.length - 1;
            if (!cells[last].isEmpty()) {
                long waited = Long.parseLong(cells[last - 1]) - Long.parseLong(cells[last - 3]);
                assertEquals(waited, Long.parseLong(cells[last]), row);
            }
        }
        assertTrue(rows.size() > 50, rows.size() + " rows");
    }
}
