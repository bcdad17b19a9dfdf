package dev.orrery.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Runs the steps of {@code action.yml} as a runner of GitHub does. A script replaces {@code gh}, and keeps the comment. */
@Tag("long")
@Tag("release")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the steps are for bash")
final class ActionTest {
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ (\\S+) }}");

    private static final String IF_FAILED = "steps.sweep.outputs.exit-code != '0'";

    /** The values of expressions. */
    private final Map<String, String> context = new HashMap<>(Map.of(
            "github.token", "token",
            "github.event.pull_request.html_url", "7",
            "inputs.archive", Release.file(Release.NAME + ".tar.gz").toString()));

    @TempDir
    private Path folder = Path.of("");

    @Test
    void failingSweepKeepsItsCaseCommentsAndFails() throws Exception {
        context.put("inputs.upload-secrets", "true");
        Files.writeString(folder.resolve("my cluster.yaml"), """
                name: my-cluster
                system: {name: raft-kv, nodes: 3, options: {mutant: R01, pre-vote: false}}
                workload: {name: register, clients: 1, rate: 10/s}
                duration: 5s
                faults: [{partition: {target: {role: follower}}, at: 1s, for: 2s}]
                """);
        Program.Outcome last = run("my cluster.yaml", "--fail-fast --jobs 1");
        assertEquals(1, last.exitCode(), last::toString);
        String comment = Files.readString(folder.resolve("comment"));
        assertTrue(comment.contains("reproduce") && comment.contains("Necessary faults"), comment);
        try (Stream<Path> cases = Files.list(Path.of(value("${{ steps.sweep.outputs.out }}"), "cases"))) {
            assertEquals(
                    1, cases.filter(file -> file.toString().endsWith(".yaml")).count());
        }
    }

    @Test
    void passingSweepSaysNothing() throws Exception {
        context.put("inputs.seeds", "1");
        Program.Outcome last = run("raft-steady", "");
        assertEquals(0, last.exitCode(), last::toString);
        assertFalse(Files.exists(folder.resolve("comment")));
        assertTrue(Files.readString(folder.resolve("summary")).contains("PASSED"));
    }

    @Test
    void directoryIsSweptAsAWhole() throws Exception {
        context.put("inputs.seeds", "1");
        Path scenarios = Files.createDirectory(folder.resolve("slos"));
        for (String limit : List.of("1ms", "10s")) {
            Files.writeString(
                    scenarios.resolve(limit + ".yaml"),
                    "name: within-" + limit
                            + "\nsystem: raft-kv\nworkload: register\nduration: 2s\nthresholds: {op-latency.p99: '< "
                            + limit + "'}\n");
        }
        Program.Outcome last = run("slos", "");
        assertEquals(1, last.exitCode(), last::toString);
        assertTrue(Files.readString(folder.resolve("comment")).contains("1 of 2 scenarios"));
        try (Stream<Path> files = Files.walk(Path.of(value("${{ steps.sweep.outputs.out }}")))) {
            List<String> uploaded =
                    files.map(file -> file.getFileName().toString()).toList();
            assertTrue(uploaded.contains("report.html"), uploaded::toString);
            assertFalse(
                    uploaded.stream().anyMatch(name -> name.matches(".*\\.yaml|trace\\.jsonl")), uploaded::toString);
        }
    }

    @Test
    void otherArchiveIsRefused() throws Exception {
        context.put("inputs.archive", Release.file(Release.NAME + ".zip").toString());
        Program.Outcome last = run("raft-steady", "");
        assertEquals(2, last.exitCode(), last::toString);
        assertTrue(last.out().contains("its checksum differs"), last::toString);
    }

    /** Runs the action, and returns the outcome of its last step or of the first one that fails. */
    private Program.Outcome run(String scenario, String options) throws IOException, InterruptedException {
        JsonNode action = new YAMLMapper().readTree(Release.file("action.yml"));
        context.putAll(Map.of("inputs.scenario", scenario, "inputs.options", options));
        action.get("inputs")
                .properties()
                .forEach(input -> context.putIfAbsent(
                        "inputs." + input.getKey(),
                        value(input.getValue().path("default").asString(""))));
        Path tools = Files.createDirectory(folder.resolve("tools"));
        Path gh = Files.writeString(
                tools.resolve("gh"), "#!/bin/sh\n[ \"$1 $2 $3\" = 'pr comment 7' ] && cp \"$5\" comment\n");
        assertTrue(gh.toFile().setExecutable(true));
        Path path = Files.writeString(folder.resolve("path"), tools + "\n");
        Path output = Files.createFile(folder.resolve("output"));
        Program.Outcome outcome = new Program.Outcome(0, "", "");
        for (JsonNode step : action.at("/runs/steps")) {
            boolean isSkipped = step.path("if").asString("").startsWith(IF_FAILED)
                    && value("${{ steps.sweep.outputs.exit-code }}").equals("0");
            if (isSkipped || !step.has("run")) {
                continue;
            }
            Map<String, String> variables = new HashMap<>(Map.of(
                    "RUNNER_TEMP", folder.toString(),
                    "GITHUB_PATH", path.toString(),
                    "GITHUB_OUTPUT", output.toString(),
                    "GITHUB_STEP_SUMMARY", folder.resolve("summary").toString(),
                    "PATH", Files.readString(path).replace("\n", File.pathSeparator) + System.getenv("PATH")));
            step.path("env")
                    .properties()
                    .forEach(each ->
                            variables.put(each.getKey(), value(each.getValue().asString())));
            outcome = Release.script(folder, variables, step.get("run").asString())
                    .run();
            if (outcome.exitCode() != 0) {
                break;
            }
            for (String line : Files.readAllLines(output)) {
                String[] pair = line.split("=", 2);
                context.put("steps.sweep.outputs." + pair[0], pair[1]);
            }
        }
        return outcome;
    }

    private String value(String text) {
        return EXPRESSION
                .matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Objects.requireNonNull(context.get(found.group(1)), text)));
    }
}
