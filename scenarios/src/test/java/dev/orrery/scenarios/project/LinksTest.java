package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the relative links and images in all Markdown pages lead to a file, and to a heading if they specify one. */
public final class LinksTest {
    private static final Pattern LINK = Pattern.compile("(?:]\\(|src=\"|srcset=\")([^)\"\\s]+)");

    @Test
    void allLinksOfTheProjectWork(@TempDir Path copy) throws IOException {
        assertEquals(List.of(), brokenLinks(ProjectFiles.copySources(copy)));
    }

    @Test
    void missingFilesAndHeadingsAreFound(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("a.md"), "## A `key`\n[1](#a-key) [2](a.md#other) [3](b.md) `[4](c.md)`\n");

        assertEquals(List.of("a.md: a.md#other", "a.md: b.md"), brokenLinks(directory));
    }

    /** Returns the broken links of all pages under a directory. */
    public static List<String> brokenLinks(Path root) throws IOException {
        List<String> broken = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList()) {
                Matcher link = LINK.matcher(withoutBlocks(page).replaceAll("`[^`\n]*`", ""));
                while (link.find()) {
                    if (!link.group(1).contains(":") && !exists(page, link.group(1))) {
                        broken.add(root.relativize(page) + ": " + link.group(1));
                    }
                }
            }
        }
        return broken;
    }

    private static boolean exists(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1
                        || withoutBlocks(target)
                                .lines()
                                .filter(line -> line.startsWith("#"))
                                .map(LinksTest::anchor)
                                .anyMatch(parts[1]::equals));
    }

    private static String anchor(String heading) {
        return heading.replaceAll("[^\\p{L}\\p{N} _-]", "")
                .strip()
                .toLowerCase(Locale.ROOT)
                .replace(' ', '-');
    }

    private static String withoutBlocks(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?ms)^```.*?^```", "");
    }
}
