package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The reference has every command, option, exit code, scenario key and JSON field. */
final class DocumentedNamesTest {
    @Test
    void optionsAndExitCodesAreInTheSectionOfTheirCommand() throws IOException {
        NavigableMap<String, String> sections = new TreeMap<>();
        for (String section : read("docs/reference/commands.md").split("\n## ", -1)) {
            sections.put(section.substring(0, section.indexOf('\n')).replace("`", ""), section);
        }
        assertFalse(hasCommandLine(sections, "orrery walk"));
        assertFalse(hasCommandLine(sections, "orrery run --shard VALUE"));
        assertFalse(hasCommandLine(sections, "orrery run --color sometimes"));
        assertFalse(hasCommandLine(sections, "orrery run exits with 5"));
        assertEquals(
                List.of(),
                current("orrery ")
                        .filter(line -> !hasCommandLine(sections, line))
                        .toList());
    }

    @Test
    void keysAndValuesAreInTheReference() throws IOException {
        Set<String> documented = words(read("docs/reference/scenario.md")
                + read("docs/reference/systems.md")
                + read("docs/reference/checks.md")
                + read("docs/reference/metrics.md"));
        Set<String> missing = new TreeSet<>();
        current("key ").forEach(line -> missing.addAll(words(line)));
        assertTrue(missing.contains("election-timeout"));
        missing.removeAll(documented);
        assertEquals(Set.of(), missing);
    }

    @Test
    @Tag("long")
    @Tag("promises")
    void jsonPageHasExactlyTheFieldsThatCommandsPrint(@TempDir Path directory) throws IOException {
        Map<String, Set<String>> documents = new TreeMap<>();
        for (String command :
                TextFile.resource(JsonPage.class, "json-commands.txt").lines().toList()) {
            String[] words = command.split(" ", -1);
            JsonNode json = run(words, Files.createTempDirectory(directory, words[0]));
            String document =
                    json.isArray() ? words[0] + " --json" : json.get("format").asString();
            Set<String> fields = documents.computeIfAbsent(document, first -> new TreeSet<>());

            fields.addAll(fields(json, ""));
            fields.remove("");
        }
        JsonPage page = new JsonPage(read("docs/reference/json.md"));
        List<String> problems = new ArrayList<>();
        documents.forEach((document, fields) -> {
            fields.stream()
                    .filter(field -> !page.documents(document, field))
                    .forEach(field -> problems.add(document + ": add " + field + " to json.md"));
            page.paths(document).stream()
                    .filter(field -> !fields.contains(field))
                    .forEach(field -> problems.add(document + ": no command printed " + field));
        });
        assertEquals("", String.join("\n", problems));
    }

    @Test
    void jsonFieldCountsOnlyInItsOwnDocumentAndRow() throws IOException {
        JsonPage page = new JsonPage(read("docs/reference/json.md"));
        assertTrue(page.documents("orrery-result", ".requests.neverSent"));
        assertTrue(page.documents("orrery-result", ".system.options.anything"));
        assertFalse(page.documents("orrery-result", ".system.anything"));
        assertFalse(page.documents("orrery-result", ".operations.neverSent"));
        assertFalse(page.documents("orrery-replay", ".requests"));
    }

    /** Returns whether the page has a line of {@link CurrentWords}. The reverse order finds a subcommand before its parent. */
    private static boolean hasCommandLine(NavigableMap<String, String> sections, String line) {
        for (Map.Entry<String, String> section : sections.descendingMap().entrySet()) {
            if ((line + " ").startsWith(section.getKey() + " ")) {
                String rest = line.substring(section.getKey().length()).replace(" VALUE", "");
                Set<String> wanted = words(rest.replace(" exits with", ""));
                String start = rest.startsWith(" exits") ? "\\| \\d.*" : "\\| `.*";
                return (section.getValue() + sections.get("Options of every command"))
                        .lines()
                        .anyMatch(row -> row.matches(start) && words(row).containsAll(wanted));
            }
        }
        return false;
    }

    /** Returns the paths of all fields of a document. The elements of an array share its path. */
    private static Set<String> fields(JsonNode node, String path) {
        Set<String> fields = new TreeSet<>(Set.of(path));
        node.properties().forEach(field -> fields.addAll(fields(field.getValue(), path + "." + field.getKey())));
        if (node.isArray()) {
            node.forEach(element -> fields.addAll(fields(element, path)));
        }
        return fields;
    }

    private static JsonNode run(String[] words, Path directory) throws IOException {
        ReleasedFiles files = ReleasedFiles.copy("v1-38689f0c", directory);
        Outcome outcome = files.run(words);
        assertFalse(outcome.out().isEmpty(), outcome::err);
        return JsonMapper.shared().readTree(outcome.out());
    }

    private static Stream<String> current(String start) {
        return CurrentWords.all().stream().filter(line -> line.startsWith(start));
    }

    private static Set<String> words(String text) {
        Set<String> words = new TreeSet<>(List.of(text.split("[^\\w-]+", -1)));
        words.remove("");
        return words;
    }

    private static String read(String page) throws IOException {
        return Files.readString(ProjectFiles.root().resolve(page)).replace("\r\n", "\n");
    }
}
