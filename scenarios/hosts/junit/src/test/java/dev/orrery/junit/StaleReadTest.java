package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.example.StoreTrials;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A store with stale reads fails at once, with nothing configured but its servers and clients. */
@Tag("slow")
final class StaleReadTest {
    @Test
    void aStaleReadIsExplainedAndShownOnAPage() throws IOException {
        String failure = Launched.run(StoreTrials.class, "readsFromBackups", "orrery.shrink", "0s")
                .failure();
        assertTrue(failure.startsWith("seed 0x0 fails: linearizable failed"), failure);
        assertTrue(failure.contains("no order explains all their responses"), failure);
        Matcher page = Pattern.compile("report +(file:\\S+)").matcher(failure);
        assertTrue(page.find(), failure);
        assertTrue(Files.readString(Path.of(URI.create(page.group(1)))).contains("reads-from-backups"));
    }

    @Test
    void aStoreThatReadsFromItsPrimaryPasses() {
        assertEquals("", Launched.run(StoreTrials.class, "readsFromThePrimary").failure());
    }
}
