package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Commands say beside the verdict if they ran another experiment than the scenario describes. */
final class VerdictWarningsTest {
    private final Path directory;

    VerdictWarningsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private String output(String scenario, String command) throws IOException {
        Path file = Files.writeString(directory.resolve("warned.yaml"), "name: warned\n" + scenario);
        return CommandLineRun.orrery(Stream.concat(
                                Stream.of(command.split(" ", -1)),
                                Stream.of(
                                        file.toString(),
                                        "--out",
                                        directory.resolve("runs").toString()))
                        .toArray(String[]::new))
                .out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"run --seed 1", "sweep --seeds 2", "compare --seeds 2 --set system.nodes=2"})
    void quietCommandSaysThatClientsHeldTheLoadBack(String command) throws IOException {
        String scenario =
                "system: load-balancer\nduration: 2s\nnetwork: {latency: 20ms}\nworkload:\n  name: requests\n";
        assertTrue(output(scenario + "  clients: 2", command + " --quiet").contains("workload.clients"));
        assertFalse(output(scenario + "  clients: 20", command + " --quiet").contains("WARNING"));
    }

    @ParameterizedTest
    @CsvSource({"disks, 6, 1, 0", "partitions, 0, 0.5, 1"})
    void sweepCountsOnlyEffectiveFaults(String profile, int untested, double bound, int kinds) throws IOException {
        String scenario =
                "system: load-balancer\nduration: 10s\nworkload: requests\nnemesis: {intensity: 90%, profile: "
                        + profile + "}";
        JsonNode sweep = JsonMapper.shared().readTree(output(scenario, "sweep --seeds 6 --json"));
        assertEquals(untested, sweep.get("untested").asInt());
        assertEquals(bound, sweep.get("outlook").get("failureBound95").asDouble());
        assertEquals(kinds, sweep.get("faults").size());
    }
}
