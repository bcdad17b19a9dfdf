package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Code for the first released version works with this one, both as source and compiled. {@code offered-api-1.txt}
 * contains the public types of that version, as printed by {@link Signatures}, and never changes.
 */
final class OfferedApiTest {
    @Test
    void typesOfTheFirstReleaseAreCompatible() throws IOException {
        List<String> broken = new ArrayList<>();
        offered().forEach((name, lines) -> {
            Set<String> now;
            try {
                now = Signatures.of(Class.forName(name));
            } catch (ClassNotFoundException gone) {
                broken.add(name + " is gone");
                return;
            }
            lines.stream().filter(line -> !now.contains(line)).forEach(line -> broken.add(name + " lacks: " + line));
            now.stream()
                    .filter(line -> line.startsWith(Signatures.MUST_IMPLEMENT) && !lines.contains(line))
                    .forEach(line -> broken.add(name + " asks for more: " + line));
        });
        assertEquals("", String.join("\n", broken));
    }

    private static Map<String, Set<String>> offered() throws IOException {
        Map<String, Set<String>> types = new LinkedHashMap<>();
        Set<String> lines = new TreeSet<>();
        try (InputStream file = Objects.requireNonNull(OfferedApiTest.class.getResourceAsStream("offered-api-1.txt"))) {
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\\R", -1)) {
                if (line.startsWith("  ")) {
                    lines.add(line.strip());
                } else if (!line.isEmpty()) {
                    lines = new TreeSet<>();
                    types.put(line, lines);
                }
            }
        }
        return types;
    }
}
