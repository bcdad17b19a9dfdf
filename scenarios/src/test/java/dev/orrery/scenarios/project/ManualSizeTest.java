package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the manual stays short enough to read. */
final class ManualSizeTest {
    @Test
    void manualHasAtMostTwentyPages() throws IOException {
        List<Path> pages = pages();
        assertTrue(pages.size() <= 20, pages::toString);
    }

    @Test
    void readmeHasFewerThan170Lines() throws IOException {
        int lines = Files.readAllLines(ProjectFiles.root().resolve("README.md")).size();
        assertTrue(lines < 170, lines + " lines");
    }

    /** Returns the pages of the manual, without its reference. */
    static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.list(ProjectFiles.root().resolve("docs"))) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }
}
