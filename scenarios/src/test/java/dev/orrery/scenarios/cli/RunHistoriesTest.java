package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.language.keys.Catalog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that {@code orrery check} gives the history of a run the same verdict as the run, for every system. */
@Tag("slow")
final class RunHistoriesTest {

    @TempDir
    private Path folder = Path.of("");

    static Stream<String> bundledSystems() {
        return Catalog.onClassPath().systems().values().stream()
                .filter(system -> system.getClass().getName().startsWith("dev.orrery.algorithms."))
                .map(system -> system.name());
    }

    @ParameterizedTest
    @MethodSource("bundledSystems")
    void everyBundledSystem(String system) throws Exception {
        String workload = system.endsWith("lock")
                ? "critical-section"
                : switch (system) {
                    case "dynamo-kv" -> "mv-register";
                    case "paxos-synod" -> "consensus";
                    case "lock-db", "raft-txn" -> "list-append";
                    case "ring-fs" -> "files";
                    case "load-balancer" -> "requests";
                    default -> "register";
                };
        int nodes = switch (system) {
            case "central-lock" -> 1;
            case "ring-fs" -> 6;
            default -> 3;
        };

        assertSameVerdicts(
                "system: {name: " + system + ", nodes: " + nodes + "}\nworkload: {name: " + workload + "}\n");
    }

    @Test
    void semaphoreWithTwoPermits() throws Exception {
        assertSameVerdicts("""
                system: {name: central-lock, servers: 1}
                workload: {name: critical-section, options: {permits: 2, guards: nothing}}
                """);
    }

    @Test
    void bankUnderALock() throws Exception {
        assertSameVerdicts("""
                system: {name: raft-lock, servers: 2}
                workload: {name: critical-section, options: {guards: bank}}
                """);
    }

    @Test
    void checksChosenByTheScenario() throws Exception {
        assertSameVerdicts("system: {name: raft-kv, nodes: 3}\nworkload: {name: register}\nchecks: [causal]\n");
    }

    @Test
    void commandsAppliedTwice() throws Exception {
        Map<String, String> verdicts = assertSameVerdicts("""
                system: {name: raft-kv, nodes: 3, options: {mutant: R66}}
                workload: {name: register, clients: 6, keys: {count: 2}}
                network: {loss: 5%}
                """);

        assertEquals("fail", verdicts.get("linearizable"));
    }

    private Map<String, String> assertSameVerdicts(String scenario) throws IOException {
        Path file = folder.resolve("scenario.yaml");
        Files.writeString(file, "name: checked-twice\nduration: 3s\n" + scenario, StandardCharsets.UTF_8);
        Outcome run = orrery(
                "run",
                file.toString(),
                "--seed",
                "1",
                "--json",
                "--out",
                folder.resolve("runs").toString());
        Path history = folder.resolve("runs/checked-twice/0x1");

        Outcome check = orrery("check", history.toString(), "--json");

        assertNotEquals("", check.out(), run.err() + check.err());
        Map<String, String> again = verdicts(check.out());
        Map<String, String> first = verdicts(run.out());
        first.keySet().retainAll(again.keySet());
        assertEquals(first, again);
        assertNotEquals(Map.of(), again);
        return again;
    }

    private static Map<String, String> verdicts(String json) {
        Map<String, String> verdicts = new TreeMap<>();
        for (JsonNode check : JsonMapper.shared().readTree(json).get("checks")) {
            verdicts.put(check.get("name").asString(), check.get("verdict").asString());
        }
        return verdicts;
    }
}
