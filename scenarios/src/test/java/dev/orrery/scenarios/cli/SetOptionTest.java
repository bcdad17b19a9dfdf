package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests of {@code --set}, which changes values of a scenario on the command line. */
final class SetOptionTest {
    @TempDir
    private Path folder = Path.of("");

    private String file = "";

    @BeforeEach
    void writeScenario() throws IOException {
        Path scenario = folder.resolve("shop.yaml");
        Files.writeString(scenario, """
                # The shop.
                name: shop
                system: {name: raft-kv, nodes: 3}
                duration: 1s
                seed: 1
                workload: {name: register, clients: 2, rate: 50/s}
                faults:
                  - pause: {target: {nodes: [n1]}}
                    at: 300ms
                    for: 100ms
                """);
        file = scenario.toString();
    }

    private JsonNode run(String... options) {
        String[] words = new String[options.length + 5];
        System.arraycopy(new String[] {"run", file, "--json", "--out", folder.toString()}, 0, words, 0, 5);
        System.arraycopy(options, 0, words, 5, options.length);
        Outcome outcome = orrery(words);
        assertEquals(0, outcome.exitCode(), outcome::toString);
        return new JsonMapper().readTree(outcome.out());
    }

    @Test
    void configurationOfAProductSetsItsOptionsUnlessTheyAreSet() throws IOException {
        Path scenario = folder.resolve("etcd.yaml");
        Files.writeString(scenario, "name: etcd\nsystem: {nodes: 3}\nduration: 1s\nworkload: {name: register}\n");
        Path configuration = folder.resolve("etcd.conf.yml");
        Files.writeString(configuration, "heartbeat-interval: 50\nelection-timeout: 400\n");
        Outcome outcome = orrery(
                "run",
                scenario.toString(),
                "--config",
                configuration.toString(),
                "--set",
                "system.options.heartbeat=70ms",
                "--out",
                folder.toString());
        assertTrue(
                outcome.words()
                        .startsWith(
                                "etcd with system.like=etcd-3.5, system.options.heartbeat=50ms,"
                                        + " system.options.election-timeout=400ms..800ms, system.options.heartbeat=70ms raft-kv"),
                outcome::toString);
    }

    @Test
    void configurationOfAnotherProductPreventsAPass() throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("etcd.yaml"),
                "name: etcd\nsystem: {like: etcd-3.5, nodes: 3}\nduration: 1s\nworkload: {name: register}\n");
        Path configuration = Files.writeString(folder.resolve("patroni.yml"), "ttl: 30\n");
        Outcome outcome =
                orrery("run", scenario.toString(), "--config", configuration.toString(), "--out", folder.toString());
        assertEquals(3, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("inputs-honoured"), outcome::toString);
    }

    @Test
    void otherNumberOfServersKeepsTheirZones() throws IOException {
        Files.writeString(folder.resolve("zones.yaml"), """
                name: zones
                system:
                  name: raft-kv
                  nodes: [{name: db-1, zone: a}, {name: db-2, zone: a}, {name: db-3, zone: b}, {name: db-4, zone: b}, {name: db-5, zone: c}]
                duration: 1s
                workload: {name: register, clients: 3, rate: 50/s, zones: [a, b, c]}
                """);
        file = folder.resolve("zones.yaml").toString();
        assertEquals(
                "[\"n1\",\"n2\",\"n3\"]",
                run("--set", "system.nodes=3").at("/system/nodes").toString());
        assertEquals(
                "[\"n1\",\"n2\",\"n3\",\"n4\",\"n5\",\"n6\",\"n7\"]",
                run("--set", "system.nodes=7").at("/system/nodes").toString());
    }

    private String error(String... options) {
        String[] words = new String[options.length + 2];
        System.arraycopy(new String[] {"validate", file}, 0, words, 0, 2);
        System.arraycopy(options, 0, words, 2, options.length);
        Outcome outcome = orrery(words);
        assertEquals(2, outcome.exitCode(), outcome::toString);
        return outcome.out() + outcome.err();
    }

    @Test
    void valuesOfMappingsAndListsAreSet() {
        JsonNode result = run("--set", "system.nodes=5", "--set", "faults.0.for=200ms");
        assertEquals(5, result.get("system").get("nodes").size());
        assertEquals(500_000_000, result.get("plan").get(0).get("until").asLong());
    }

    @Test
    void ownValueOfTheFileChangesNoEvent() {
        assertEquals(run().get("digest"), run("--set", "system.nodes=3").get("digest"));
        assertNotEquals(run().get("digest"), run("--set", "system.nodes=5").get("digest"));
    }

    @Test
    void nullRemovesAnElement() {
        assertEquals(0, run("--set", "faults.0=null").get("plan").size());
    }

    @Test
    void thresholdIsSetByItsNameWithDots() {
        JsonNode result = run("--set", "thresholds.op-latency.p99=< 1h");
        assertEquals(
                "op-latency.p99", result.get("thresholds").get(0).get("name").asString());
    }

    @Test
    void variantHasAFolderOfItsOwnThatSaysWhichValuesWereSet() throws IOException {
        run();
        byte[] plain = Files.readAllBytes(folder.resolve("shop/0x1/result.json"));

        JsonNode result = run("--set", "system.nodes=5");

        assertEquals(
                "orrery run " + file + " --seed 0x1 --set system.nodes=5",
                result.get("reproduce").asString());
        assertEquals("system.nodes=5", result.get("overrides").get(0).asString());
        Path variant = folder.resolve("shop/system.nodes=5/0x1");
        assertTrue(
                Files.readString(variant.resolve("scenario.yaml")).startsWith("# --set system.nodes=5\nname: shop\n"));
        assertTrue(Files.readString(variant.resolve("report.html")).contains("With system.nodes=5"));
        assertEquals(new String(plain, UTF_8), Files.readString(folder.resolve("shop/0x1/result.json")));
    }

    @Test
    void variantsWhoseValuesFoldersCannotNameHaveDifferentFolders() {
        run("--set", "description=a/b");
        run("--set", "description=a:b");
        String[] variants = folder.resolve("shop").toFile().list((shop, name) -> name.startsWith("description=a_b~"));
        assertEquals(2, variants == null ? 0 : variants.length);
    }

    @Test
    void savedCaseSaysWhichValuesWereSet() throws IOException {
        Path small = folder.resolve("small.yaml");
        String limit = "thresholds.throughput=> 1000/s";
        orrery("shrink", file, "--set", limit, "--budget", "5", "--out", small.toString());
        assertTrue(Files.readString(small).contains("\n# --set " + limit + "\n"));
    }

    @Test
    void unknownKeyIsReportedAtItsPlaceInTheArgument() {
        assertTrue(error("--set", "system.nods=5").contains("""
                error[S014]: unknown key 'nods'
                 --> --set:1:8
                  |
                1 | system.nods=5
                  |        ^^^^ did you mean 'nodes'?
                """));
    }

    @Test
    void wrongValueIsReportedAtItsPlaceInTheArgument() {
        String error = error("--set", "system.nodes=5", "--set", "duration=soon");
        assertTrue(error.contains(" --> --set:2:10\n"), error);
        assertTrue(error("--set", "workload.keys=[1,").contains(" --> --set:1:18\n"));
    }

    @Test
    void missingListElementIsAnError() {
        assertTrue(error("--set", "faults.4.for=2s").contains("'faults' is a list with 1 element, indexed from 0"));
    }

    @Test
    void argumentWithoutAValueIsAnError() {
        assertTrue(error("--set", "system.nodes")
                .contains("'system.nodes' is not of the form KEY=VALUE: write, for example,"));
    }

    @Test
    void sweepOfAVariantHasAFolderOfItsOwn() {
        Outcome outcome =
                orrery("sweep", file, "--seeds", "2", "--set", "system.nodes=5", "--json", "--out", folder.toString());
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(Files.exists(folder.resolve("shop/system.nodes=5/sweep/0x0..0x1/summary.json")));
    }
}
