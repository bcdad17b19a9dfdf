package dev.orrery.scenarios.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.cli.output.ConsoleWriter.Content;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

final class ConsoleWriterTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "US-ASCII", "windows-1252", "IBM850", "Shift_JIS"})
    void jsonMeansTheSameInUtf8AndInTheCodePage(String name) {
        Charset charset = Charset.forName(name);
        for (int seed = 0; seed < 20; seed++) {
            int[] points = new Random(seed)
                    .ints(9_000, 0, 0x11000)
                    .filter(c -> c < 0xD800 || c > 0xDFFF)
                    .toArray();
            String text = "\\→…µ" + new String(points, 0, points.length);
            byte[] json = printed(JsonMapper.shared().writeValueAsString(text), charset, Content.JSON);
            assertEquals(text, JsonMapper.shared().readTree(json).asString(), "seed " + seed);
            assertEquals(new String(json, UTF_8), new String(json, charset), "seed " + seed);
        }
    }

    @Test
    void textReplacesOnlyWhatTheCodePageLacks() {
        Charset charset = Charset.forName("IBM850");
        assertEquals("café -> \\u6771...", new String(printed("café → 東…", charset, Content.TEXT), charset));
    }

    @Test
    void fileIsAlwaysUtf8() {
        assertEquals("é → 東", new String(printed("é → 東", Charset.forName("IBM850"), Content.FILE), UTF_8));
    }

    private static byte[] printed(String text, Charset charset, Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ConsoleWriter writer = new ConsoleWriter(new PrintStream(bytes, false, UTF_8), charset);
        writer.setContent(content);
        writer.print(text);
        writer.flush();
        return bytes.toByteArray();
    }
}
