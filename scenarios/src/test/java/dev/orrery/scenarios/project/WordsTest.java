package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The sources follow the most important rules of technical English. */
final class WordsTest {
    private static final Map<String, Pattern> MISTAKES = Map.of(
            "a Javadoc begins with a noun or a verb",
            Pattern.compile("/\\*\\*\\s+(?:\\*\\s+)?(?:What|How|Who|That|Whoever|Whose|Whom)\\b"),
            "a message says \"is not a\", never \"is no\"",
            Pattern.compile("\"[^\"\n]*(?<![Tt]here )\\bis no (?!longer|such)[a-z]"),
            "an upper limit is MAX_",
            Pattern.compile("\\bMOST_(?!RANKED_KEYS|NODES|DEPTH|EVENTS)"),
            "nodes, messages and values are things in a comment: it, none, each",
            Pattern.compile("(?m)^\\s*(?:/\\*)?[*/]+ .*\\b(?:[Nn]obody|[Ss]omebody|[Ww]hoever|[Ee]verybody)\\b"));

    @Test
    void sourcesFollowTheRulesOfWording() throws IOException {
        List<String> mistakes = new ArrayList<>();
        for (Path sources : modules()) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(each -> each.toString().endsWith(".java"))
                        .filter(each ->
                                !sources.relativize(each).getName(0).toString().endsWith("test"))
                        .sorted()
                        .toList()) {
                    find(file, mistakes);
                }
            }
        }
        assertEquals("", String.join("\n", mistakes));
    }

    /** Returns the folders of the sources of all modules. */
    private static List<Path> modules() throws IOException {
        try (Stream<Path> folders = Files.find(ProjectFiles.root(), 4, (path, file) -> path.endsWith("src"))) {
            return folders.filter(folder -> Files.exists(folder.resolveSibling("pom.xml")))
                    .sorted()
                    .toList();
        }
    }

    private static void find(Path file, List<String> mistakes) throws IOException {
        String text = Files.readString(file);
        MISTAKES.forEach((rule, mistake) -> {
            Matcher matcher = mistake.matcher(text);
            while (matcher.find()) {
                long line = text.substring(0, matcher.start()).lines().count() + 1;
                mistakes.add(
                        file.getFileName() + ":" + line + ": " + matcher.group().strip() + ": " + rule);
            }
        });
    }
}
