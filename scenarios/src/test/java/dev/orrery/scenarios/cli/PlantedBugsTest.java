package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that sweeps with random faults find planted bugs, and that the failures can be shrunk, saved, explained, and
 * replayed by another process. The random faults replace those that the bundled scenario plans to provoke its bug.
 */
@Tag("long")
final class PlantedBugsTest {
    private static final int MAX_DECISIONS = 30;
    private static final int MAX_FAULTS = 3;

    @TempDir
    private Path folder = Path.of("");

    private static final String CLIENTS_CUT_OFF = """
        faults:
          - clog: {target: {nodes: [c1, c2, c3], mode: one}}
            every: 2s..4s
            for: 500ms..2s
        """;

    private static final String LEADERS_SLOW_AND_CUT_OFF = """
        faults:
          - clock-drift: {target: {role: leader}, by: -400000ppm}
            every: 1s..2s
            for: 500ms..900ms
          - partition: {target: {role: leader}}
            every: 1s..2s
            for: 500ms..900ms
        """;

    private static final String MEMBERS_CHANGE_AND_LOSE_TOUCH = """
        nemesis: {profile: membership, swarm: true, intensity: 60%}
        faults:
          - partition: {shape: halves}
            every: 300ms..700ms
            for: 100ms..300ms
        """;

    private static final String MEMBERS_LEAVE_AND_GO_ON = """
        duration: 12s
        network: {latency: {distribution: lognormal, median: 40ms, p99: 60ms}}
        faults:
          - remove-node: {target: {mode: one}, leave-after: 1h}
            every: {period: 100ms..2s, times: 8}
        heal: {at: 6s, converge-within: 3s}
        """;

    /**
     * Returns a scenario with the system of a bug, random faults that the correct system survives, and a small load.
     */
    private static String underRandomFaults(String bug) throws IOException {
        String own = text(bug);
        String world = world(bug);
        return "name: generic\n"
                + entry("system", own)
                + (world.contains("duration: ") ? "" : "duration: 10s\n")
                + (world.contains("network: ")
                        ? ""
                        : "network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}\n")
                + load(bug, own)
                + world;
    }

    private static String load(String bug, String own) {
        if (bug.contains("/raft-lease")) {
            return "workload: {name: register, clients: 2, rate: 50/s, mix: {read: 19, write: 1}}\n";
        }
        if (bug.contains("/ring")) {
            return "workload: {name: mv-register, clients: 4, rate: 100/s, keys: {count: 8}}\n";
        }
        return bug.contains("/raft") ? "workload: {name: register, clients: 2, rate: 20/s}\n" : entry("workload", own);
    }

    /** Returns the faults for a bug, with a duration and a network if they matter. */
    private static String world(String bug) {
        return switch (bug) {
            // Deadlocks are checked only while there are no faults, and only after the clients' patience.
            case "bugs/lock-never-inquires", "bugs/lock-partial-locks-stay" -> "duration: 30s\n";
            // A nemesis hits only servers, but this bug needs late writes of clients.
            case "bugs/lock-fences-not-compared" -> CLIENTS_CUT_OFF;
            // The clock errors of a nemesis are too small.
            case "bugs/raft-lease-clocks-drift" -> LEADERS_SLOW_AND_CUT_OFF;
            // The servers cannot distinguish a damaged last record from an unfinished write, so they do not survive
            // damaged disks.
            case "bugs/paxos-promise-forgotten", "bugs/paxos-own-value-kept" -> nemesis("crashes");
            // A crashed peer blocks this lock for ever, and Redlock's stores restart without their keys.
            case "bugs/lock-ties-by-timestamp-only", "bugs/lock-release-deletes-anything" -> nemesis("partitions");
            // The profile all does not include changes of membership.
            case "bugs/ring-serves-too-early" -> nemesis("membership");
            case "bugs/raft-joint-one-half" -> MEMBERS_CHANGE_AND_LOSE_TOUCH;
            // Removed servers keep running for long, and the latency makes elections slow.
            case "bugs/raft-removed-server-deposes" -> MEMBERS_LEAVE_AND_GO_ON;
            default -> nemesis("all");
        };
    }

    private static String nemesis(String profile) {
        return "nemesis: {profile: " + profile + ", swarm: true, intensity: 60%}\n";
    }

    private static String text(String bug) throws IOException {
        try (InputStream in = Library.open("bugs/" + bug.replaceFirst(".*/", ""))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the lines of a top-level key. */
    private static String entry(String key, String text) {
        Matcher entry = Pattern.compile("(?m)^" + key + ":.*\n(?: .*\n)*").matcher(text);
        assertTrue(entry.find(), text);
        return entry.group();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bugs/raft-vote-without-log-check",
                "bugs/raft-vote-not-synced",
                "bugs/raft-lease-clocks-drift",
                "bugs/raft-reads-locally",
                "bugs/raft-without-sessions",
                "bugs/raft-joint-one-half",
                "bugs/raft-removed-server-deposes",
                "bugs/ring-last-write-wins",
                "bugs/ring-serves-too-early",
                "bugs/paxos-promise-forgotten",
                "bugs/paxos-own-value-kept",
                "bugs/lock-release-deletes-anything",
                "bugs/lock-partial-locks-stay",
                "bugs/lock-fences-not-compared",
                "bugs/lock-ties-by-timestamp-only",
                "bugs/lock-never-inquires",
                "bugs/lock-token-made-twice",
                "bugs/lock-waited-too-long"
            })
    void aPlantedBugIsFoundAmongRandomFaultsShrunkExplainedAndReplayed(String bug)
            throws IOException, InterruptedException {
        Path scenario = Files.writeString(folder.resolve("generic.yaml"), underRandomFaults(bug));
        Path cases = folder.resolve("cases");
        Outcome sweep = sweep(scenario, "--seeds", "3000", "--fail-fast", "--save-failures", cases.toString());
        assertEquals(1, sweep.exitCode(), sweep::toString);
        Path found = only(cases);

        assertEquals(text(bug).contains("mutant: "), Files.readString(found).contains("mutant: "), "the bug itself");
        JsonNode size = JsonMapper.shared()
                .readTree(orrery("shrink", found.toString(), "--budget", "1", "--json", "--out", folder + "/again.yaml")
                        .out())
                .path("after");
        assertTrue(size.path("decisions").asInt(Integer.MAX_VALUE) <= MAX_DECISIONS, size::toString);
        assertTrue(size.path("faults").asInt(Integer.MAX_VALUE) <= MAX_FAULTS, size::toString);

        Outcome explained = orrery("explain", found.toString(), "--points", "3", "--tries", "5");
        assertEquals(0, explained.exitCode(), explained::toString);
        assertTrue(
                explained.out().lines().anyMatch(line -> line.matches("Necessary faults( and deliveries)?")),
                explained::out);

        Program.Outcome replayed = elsewhere("replay", found.toString());
        assertEquals(1, replayed.exitCode(), replayed::toString);
        assertTrue(replayed.out().contains(", with the same digest"), replayed::out);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bugs/raft-vote-without-log-check",
                "bugs/raft-vote-not-synced",
                "bugs/raft-joint-one-half",
                "bugs/raft-removed-server-deposes",
                "bugs/ring-last-write-wins",
                "bugs/ring-serves-too-early",
                "bugs/paxos-own-value-kept",
                "bugs/lock-release-deletes-anything",
                "bugs/lock-fences-not-compared",
                "bugs/lock-ties-by-timestamp-only",
                "bugs/lock-never-inquires",
                "bugs/lock-token-made-twice"
            })
    void withoutTheBugTheSameFaultsAreSurvived(String bug) throws IOException {
        String good = underRandomFaults(bug).replaceFirst("mutant: [A-Z0-9]+", "mutant: none");
        Path scenario = Files.writeString(folder.resolve("good.yaml"), good);
        Outcome sweep = sweep(scenario, "--seeds", "20", "--json");
        assertEquals(0, JsonMapper.shared().readTree(sweep.out()).path("failed").asInt(-1), sweep::out);
    }

    private Outcome sweep(Path scenario, String... options) {
        List<String> words = Stream.concat(
                        Stream.of("sweep", scenario.toString(), "--out", folder + "/runs"), Stream.of(options))
                .toList();
        return orrery(words.toArray(String[]::new));
    }

    private static Path only(Path cases) throws IOException {
        try (Stream<Path> files = Files.list(cases)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Program.Outcome elsewhere(String... words) throws IOException, InterruptedException {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        Stream<String> program = Stream.of(
                ProjectFiles.java().toString(), "-XX:TieredStopAtLevel=1", "-cp", classPath, Orrery.class.getName());
        return new Program(Stream.concat(program, Stream.of(words)).toList(), folder, Map.of()).run();
    }
}
