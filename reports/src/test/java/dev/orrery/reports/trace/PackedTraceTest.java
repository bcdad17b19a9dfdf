package dev.orrery.reports.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.document.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of packing a trace for the page. */
final class PackedTraceTest {
    private static final String HEADER = "{\"format\":\"orrery-trace\",\"v\":1}\n";

    @TempDir
    private Path folder;

    private final StringBuilder lines = new StringBuilder(HEADER);
    private final List<Long> turns = new ArrayList<>();
    private int events;

    @Test
    void folderWithoutATraceGivesNoBlocks() throws Exception {
        assertEquals(
                List.of(), PackedTrace.read(folder, List.of(), json -> json).blocks());
    }

    @Test
    void eventsArePackedWithDistancesToTheirCausesAndMessages() throws Exception {
        add(5, "\"n\":\"n1\",\"k\":\"send\",\"m\":1,\"to\":\"n2\",\"type\":\"Ping\",\"body\":{\"cause\":7}", 0);
        add(9, "\"n\":\"n2\",\"k\":\"recv\",\"m\":1,\"from\":\"n1\"", 1);

        Map<?, ?> block = unpack(read().blocks().get(0));

        assertEquals(List.of(0L, 4L), block.get("t"));
        assertEquals(List.of(0L, 1L), block.get("c"));
        assertEquals(List.of("n1", "n2"), block.get("n"));
        assertEquals(List.of("send", "recv"), block.get("k"));
        assertEquals(
                List.of(
                        Map.of("m", 0L, "to", "n2", "type", "Ping", "body", Map.of("cause", 7L)),
                        Map.of("m", 1L, "from", "n1")),
                block.get("r"));
    }

    @Test
    void blockBeginsWithTheStatesOfAllNodes() throws Exception {
        add(1, "\"n\":\"n1\",\"k\":\"state\",\"role\":\"leader\"", 0);
        add(1, "\"n\":\"n1\",\"k\":\"state\",\"d\":{\"commit\":41}", 0);
        add(1, "\"n\":\"n2\",\"k\":\"state\",\"term\":3", 0);
        add(2, "\"n\":\"n2\",\"k\":\"crash\",\"how\":\"kill\"", 0);
        fill(10_000);

        PackedTrace trace = read();

        assertEquals(2, trace.blocks().size());
        assertEquals(
                Map.of(
                        "n1", Map.of("role", List.of("leader", 1L), "commit", List.of(41L, 2L)),
                        "n2", Map.of("role", List.of("down", 4L))),
                unpack(trace.blocks().get(1)).get("s"));
    }

    @Test
    void longIntegersArePackedAsStrings() {
        assertEquals(
                "\"id\":\"\\u0001-2108840808065961044\",\"t\":\"x:2108840808065961044\",\"n\":[12,1.5e300]",
                Json.withExactNumbers(
                        "\"id\":-2108840808065961044,\"t\":\"x:2108840808065961044\",\"n\":[12,1.5e300]"));
    }

    @Test
    void eventsOfOneMomentStayInOneBlock() throws Exception {
        for (int i = 0; i < 9000; i++) {
            add(7, "\"n\":\"n1\",\"k\":\"timer.fire\",\"timer\":\"x\"", 0);
        }
        add(8, "\"n\":\"n1\",\"k\":\"timer.fire\",\"timer\":\"x\"", 0);

        assertEquals(
                List.of(1L, 9001L),
                read().blocks().stream().map(PackedTrace.Packed::first).toList());
    }

    @Test
    void truncatedTraceIsShownUpToItsEndWithANotice() throws Exception {
        fill(5);
        lines.append("{\"i\":6,\"t\":6,\"n\":\"n");

        PackedTrace trace = read();

        assertEquals(5, trace.last());
        assertEquals(
                List.of("trace.jsonl is truncated or corrupt after event 5, so the viewer ends there."),
                trace.notices());
    }

    @Test
    void reformattedTraceLeadsToANotice() throws Exception {
        lines.append("{\"i\": 1, \"t\": 1, \"n\": \"n1\", \"k\": \"start\"}\n");

        assertEquals(
                List.of("trace.jsonl cannot be read: its first event is not in Orrery's format."), read().notices());
    }

    @Test
    void oldestEventsAreLeftOutOfATraceThatIsTooLong() throws Exception {
        fill(30_000);

        PackedTrace trace = readInto(1000);

        assertEquals(30_000, trace.last());
        assertEquals(24_577, trace.blocks().get(0).first());
        assertEquals(List.of("The viewer omits events 1 to 24576: they do not fit in the report."), trace.notices());
    }

    @Test
    void eventsAroundFaultsAreKeptInATraceThatIsTooLong() throws Exception {
        turns.add(1_000_000_000L);
        for (int i = 0; i < 40_000; i++) {
            add(i * 1_000_000L, "\"n\":\"n1\",\"k\":\"timer.fire\",\"timer\":\"x\"", 0);
        }

        int oneBlock = read().blocks().get(0).text().length();
        PackedTrace trace = readInto(oneBlock * 5 / 2);

        assertEquals(
                List.of(1L, 32_769L),
                trace.blocks().stream().map(PackedTrace.Packed::first).toList());
        assertEquals(
                List.of("The viewer omits events 8193 to 32768: they do not fit in the report, and are far from"
                        + " faults and outages."),
                trace.notices());
    }

    @Test
    void firstViolationIsNeverLeftOut() throws Exception {
        fill(10);
        add(events + 1L, "\"k\":\"violation\",\"prop\":\"p\",\"msg\":\"m\",\"nodes\":[]", 1);
        fill(30_000);

        PackedTrace trace = readInto(1000);

        assertEquals(1, trace.blocks().get(0).first());
        assertEquals(11, trace.violations().get(0).event());
        assertEquals(
                List.of("The viewer ends at event " + trace.last() + ": later events do not fit in the report."),
                trace.notices());
    }

    @Test
    void markupInJsonIsEscaped() {
        String json = Json.of(List.of("</script>&\"\u2028"));

        assertEquals("[\"\\u003c/script\\u003e\\u0026\\\"\\u2028\"]", json);
        assertTrue(JsonReader.read(json) instanceof List<?> list && list.get(0).equals("</script>&\"\u2028"));
    }

    private void fill(int count) {
        for (int i = 0; i < count; i++) {
            add(events + 1L, "\"n\":\"n1\",\"k\":\"timer.fire\",\"timer\":\"x\"", 0);
        }
    }

    private void add(long at, String what, int cause) {
        lines.append("{\"i\":").append(++events).append(",\"t\":").append(at).append(',');
        lines.append(what).append(",\"cause\":").append(cause).append("}\n");
    }

    private PackedTrace read() throws IOException {
        return readInto(Long.MAX_VALUE);
    }

    private PackedTrace readInto(long characters) throws IOException {
        Files.writeString(folder.resolve(PackedTrace.FILE), lines);
        return PackedTrace.read(folder, turns, json -> json, characters);
    }

    private static Map<?, ?> unpack(PackedTrace.Packed block) throws IOException {
        byte[] zipped = Base64.getDecoder().decode(block.text());
        try (GZIPInputStream stream = new GZIPInputStream(new ByteArrayInputStream(zipped))) {
            return assertInstanceOf(
                    Map.class, JsonReader.read(new String(stream.readAllBytes(), StandardCharsets.UTF_8)));
        }
    }
}
