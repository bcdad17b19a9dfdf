package dev.orrery.reports.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceReaderTest {
    @TempDir
    private Path folder = Path.of("");

    private TraceReader open(String header) throws IOException {
        return TraceReader.open(Files.writeString(folder.resolve("trace.jsonl"), header + "\n"));
    }

    @Test
    void headerNamesTheNodes() throws IOException {
        assertEquals(
                List.of("n1", "c1"),
                open("{\"format\":\"orrery-trace\",\"v\":1,\"nodes\":[\"n1\",\"c1\"]}")
                        .nodes());
    }

    @Test
    void traceOfALaterFormatIsRefused() {
        IOException refused =
                assertThrows(IOException.class, () -> open("{\"format\":\"orrery-trace\",\"v\":2,\"nodes\":[\"n1\"]}"));
        assertEquals(
                folder.resolve("trace.jsonl") + " has format version 2; this version of orrery reads version 1",
                refused.getMessage());
    }
}
