package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.document.ReleasedNames;
import dev.orrery.scenarios.golden.GoldenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The JSON schema and the reference pages for systems and checks agree with the finished program, which has no test systems. */
@Tag(GoldenFile.TAG)
final class ReferencePagesIT {
    private static final String GENERATED =
            "<!-- Generated; do not edit. `mvn -Dquick -Paccept verify` regenerates it. -->";

    @Test
    void schemaFileIsUpToDate() throws Exception {
        GoldenFile.assertContent(Path.of("orrery-scenario.schema.json"), orrery("schema"));
    }

    @Test
    void pageOfSystemsIsUpToDate() throws Exception {
        StringBuilder page = new StringBuilder("""
                # Systems

                %s

                Choose one of these systems with `system: {name: NAME}` in a [scenario](scenarios.md). To see its options, roles and events, run
                `orrery list NAME`. The [checks](checks.md) have their own page.

                | system | description | operations |
                |---|---|---|
                """.formatted(GENERATED));
        for (JsonNode system : list("systems")) {
            page.append(row(system, system.get("description").asString(), "operations"));
        }
        GoldenFile.assertContent(Path.of("../docs/systems.md"), page.toString());
    }

    @Test
    void pageOfChecksIsUpToDate() throws Exception {
        StringBuilder page = new StringBuilder("""
                # Checks

                %s

                A run uses all checks of its [system](systems.md) and its workload, unless the scenario selects some with `checks: [NAME, …]`.
                For the full definition of a check and the meaning of a violation, run `orrery explain NAME`.

                | check | what must hold | applies to |
                |---|---|---|
                """.formatted(GENERATED));
        for (JsonNode check : list("checks")) {
            String firstSentence =
                    check.get("description").asString().split("(?<=\\.)(?<! al\\.|Fig\\.) (?=[A-Z])", 2)[0];
            page.append(row(check, firstSentence, "of"));
        }
        GoldenFile.assertContent(Path.of("../docs/checks.md"), page.toString());
    }

    private static String row(JsonNode entry, String description, String list) {
        String names = entry.get(list).valueStream().map(JsonNode::asString).collect(Collectors.joining(", "));
        return "| `%s` | %s | %s |\n"
                .formatted(
                        ReleasedNames.CHECKS.current(entry.get("name").asString()),
                        description.replace("|", "\\|"),
                        names.isEmpty() ? "any" : names);
    }

    private static JsonNode list(String topic) throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(orrery("list", topic, "--json"));
    }

    private static String orrery(String... arguments) throws IOException, InterruptedException {
        List<String> words = Stream.concat(
                        Stream.of(
                                ProjectFiles.java().toString(),
                                "-jar",
                                ProjectFiles.jar().toString()),
                        Stream.of(arguments))
                .toList();
        Program.Outcome outcome = new Program(words, ProjectFiles.target(), Map.of()).run();
        assertEquals(0, outcome.exitCode(), outcome::toString);
        return outcome.out();
    }
}
