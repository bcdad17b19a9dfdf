package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.library.Library;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The program with the installed Redis and etcd. Each scenario runs with its own seed. */
@Tag("long")
@Tag("servers")
final class RealServersTest {
    @TempDir
    private Path directory;

    /** Runs a command line, and returns its output. Skips the test if this machine cannot run native programs. */
    private String orrery(int exitCode, String option, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                ProjectFiles.java().toString(),
                "-XX:TieredStopAtLevel=1",
                option,
                "-jar",
                ProjectFiles.jar().toString()));
        command.addAll(List.of(words));
        Program.Outcome outcome = new Program(command, directory, Map.of()).run();
        String output = outcome.out() + outcome.err();
        assumeFalse(output.contains("this machine cannot run native programs"), output);
        assertEquals(exitCode, outcome.exitCode(), output);
        return output;
    }

    private String orrery(int exitCode, List<String> words) throws Exception {
        return orrery(exitCode, "-Dorrery.namespaces=true", words.toArray(String[]::new));
    }

    static Stream<String> scenarios() {
        return Library.namesWithReal().stream()
                .filter(name -> name.startsWith("real/"))
                .filter(name -> !List.of("real/services", "real/history").contains(name));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void scenarioEndsAsExpectedAndRepeatsEachSystemCall(String name) throws Exception {
        orrery(0, List.of("run", name, "--set", "system.options.hash-calls=true", "--out", "runs"));

        assertContains("IDENTICAL", orrery(0, List.of("replay", onlyRun())));
    }

    @ParameterizedTest
    @CsvSource({"real/redis-quick-restart", "real/etcd-serializable"})
    void runRepeatsWithoutNamespaces(String name) throws Exception {
        orrery(0, "-Dorrery.namespaces=false", "run", name, "--set", "system.options.hash-calls=true");

        assertContains("IDENTICAL", orrery(0, "-Dorrery.namespaces=false", "replay", onlyRun()));
    }

    @Test
    void explanationShowsCommandsWithoutTcpHeaders() throws Exception {
        String steps = orrery(0, List.of("explain", "real/redis-quick-restart", "--seed", "1", "--budget", "0s"));

        assertContains("receives \"*2 $3 GET ", steps);
        assertEquals(-1, steps.indexOf("checksum"), steps);
    }

    @Test
    void knownBugOfEtcdFailsOnTheOldVersionAndReplayNamesBothBinaries() throws Exception {
        String old = System.getenv("ORRERY_OLD_ETCD");
        assumeTrue(old != null, "SKIPPED: set ORRERY_OLD_ETCD to the directory of etcd 3.4.16");

        assertContains("no order explains", orrery(1, "-Dorrery.path=" + old, "run", "real/etcd-single-member"));
        assertContains("etcd Version: 3.4.16", orrery(4, List.of("replay", onlyRun())));
    }

    @Test
    void lockOnEtcdExcludesUnderALeaderCrash() throws Exception {
        Files.writeString(directory.resolve("lock.yaml"), """
                name: lock
                system: {name: real-etcd-lock, servers: 3, options: {ttl: 3s, renewal-interval: 1s}}
                seed: 1
                duration: 15s
                workload: {name: critical-section, clients: 3, timeout: 5s, think: 100ms, options: {length: 1500ms}}
                faults: [{kill: {target: {role: leader}}, at: 6s}]
                checks: [mutual-exclusion]
                """);

        assertContains("acquisitions, none while", orrery(0, List.of("run", "lock.yaml")));
    }

    private void write(String nodes, String rest) throws Exception {
        Files.writeString(
                directory.resolve("own.yaml"),
                "name: own\nduration: 8s\nworkload: {name: register, clients: 4, rate: 50/s}\n"
                        + "system: {name: real-redis, nodes: " + nodes + ", options: {endpoints: [r1]}}\n" + rest);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redis-server --apendonly yes | keeps crashing with status 1
            test -e booted && exit 1; touch booted; sleep 9 | keeps crashing with status 1
            test -e ran && exit 0; touch ran; exit 1 | crashed with status 1
            """)
    void failingProgramMakesTheRunInconclusive(String command, String reason) throws Exception {
        write(
                "[r1, {name: r2, command: '" + command + "'}]",
                "faults: [{kill: {target: {nodes: [r2]}, disk: keep, restart-after: 1s}, at: 1s}]");

        assertContains("r2 " + reason, orrery(3, List.of("run", "own.yaml", "--seed", "1")));
    }

    @Test
    void faultOnAnUnrelatedNodeExplainsNoCrash() throws Exception {
        write("[r1, {name: op, command: 'sleep 5; exit 1'}]", "faults: [{pause: r1, at: 4s, for: 2s}]");

        assertContains("op crashed with status 1", orrery(3, List.of("run", "own.yaml", "--seed", "1")));
    }

    @ParameterizedTest
    @CsvSource({"kill, 1", "pause, 0"})
    void scriptFailsTheRunIfAFaultBreaksItsAssertion(String fault, int exitCode) throws Exception {
        write(
                "[r1, r2, {name: op, command: 'sleep 1; redis-cli -h r2 config set hz 20; sleep 6; redis-cli -h r2 config get hz | grep 20'}]",
                "faults: [{" + fault + ": r2, at: 2s, for: 1s}]");

        orrery(exitCode, List.of("run", "own.yaml", "--seed", "1"));
    }

    @Test
    void healIncludesTheOnlyServerBesideCommands() throws Exception {
        write(
                "[r1, {name: a, command: sleep 99}, {name: b, command: sleep 99}]",
                "faults: [{pause: r1, at: 1s}]\nheal: 2s");

        orrery(0, List.of("sweep", "own.yaml", "--seeds", "6"));
    }

    @Test
    void shrunkFailureOfAnOwnScriptStillFails() throws Exception {
        write(
                "[r1, {name: op, command: ./op.sh, files: {op.sh: \"#!/bin/sh\\nsleep 1; redis-cli -h r1 flushall\"}}]",
                "");
        orrery(0, List.of("shrink", "own.yaml", "--seed", "1", "--out", "small.yaml", "--budget", "20"));

        assertContains("still fails linearizable", orrery(1, List.of("replay", "small.yaml")));
    }

    @Test
    void missingServerIsAUsageErrorWithItsFix() throws Exception {
        assertContains(
                "orrery-missing is not on the PATH: install it",
                orrery(2, List.of("run", "real/etcd-nemesis", "--set", "system.options.server=orrery-missing")));
    }

    private String onlyRun() throws Exception {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.endsWith("result.json"))
                    .findFirst()
                    .map(Path::getParent)
                    .orElseThrow()
                    .toString();
        }
    }

    private static void assertContains(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }
}
