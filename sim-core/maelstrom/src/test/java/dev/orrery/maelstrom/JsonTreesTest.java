package dev.orrery.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Jackson's mapper is the reference. */
final class JsonTreesTest {
    @Test
    void textsAreReadAndWrittenAsByTheMapper() {
        String text = """
                {"a": [1, -0, 3000000000, 100000000000000000000, 1.0, 2e40, 1e999, -0.0, true, false, null, {}, []],
                 "b": 1, "ä\\n": "\\"\\\\\\u0001😀", "b": {"c": ""}}
                """;
        JsonNode expected = JsonMapper.shared().readTree(text);
        assertEquals(expected, JsonTrees.read(text));
        assertEquals(expected.toString(), JsonTrees.write(expected));
    }

    @Test
    void textThatIsNotOneValueIsMissing() {
        for (String text : List.of("", "hello", "{", "[1", "{\"a\"}", "{} {}", "{} x", "[".repeat(100_000))) {
            assertTrue(JsonTrees.read(text).isMissingNode(), text);
        }
    }

    @Test
    void valuesAreWrittenAsByTheMapper() {
        Object value = Map.of("txn", List.of(Arrays.asList("r", 1, null), List.of("append", 1L << 40, true, 0.5)));
        assertEquals(JsonMapper.shared().writeValueAsString(value), JsonTrees.write(JsonTrees.of(value)));
    }
}
