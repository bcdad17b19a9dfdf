package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each hint appears if its condition holds, and not otherwise. All runs have seed 1. */
@Tag("slow")
final class SummaryHintsTest {
    @TempDir
    private Path directory = Path.of("");

    static Stream<Arguments> hints() {
        String raft = "workload: register, system: {name: raft-kv, nodes: 3";
        return Stream.of(
                Arguments.of(
                        "run",
                        "never succeeded again",
                        "system: {name: dynamo-kv, nodes: 5}, workload: {name: mv-register, rate: 100/s},"
                                + " thresholds: {latency.max: '< 1ms'}, faults: [{stop: {target: {nodes: [%s]}}, at: 3s}]",
                        "n1, n2",
                        "n1"),
                Arguments.of(
                        "run",
                        "--keep-going",
                        raft + ", options: {reads: local}}, faults: [{delay: 1us, at: %s, for: 1s}]",
                        "9s",
                        "0s"),
                Arguments.of(
                        "run",
                        "unavailable 647ms",
                        raft + ", options: {election-timeout: 600ms}}, warm-up: %s,"
                                + " faults: [{pause: all, at: 5s, for: 200ms}], thresholds: {unavailable: '< 5s'}",
                        "0s",
                        "3s"),
                Arguments.of(
                        "explain",
                        "at least",
                        raft + "}, thresholds: {latency.max: '< 100ms'}, warm-up: 1s,"
                                + " faults: [{delay: 1us, at: 2s, for: 1s}, {pause: all, at: 5s, for: %s}]",
                        "3s",
                        "120ms"),
                Arguments.of(
                        "explain",
                        "at the time of this outage",
                        raft + "}, warm-up: 1s, faults: [{pause: all, at: 5s, for: 2s}], thresholds: {%s}",
                        "",
                        "answered: '> 99%'"),
                Arguments.of(
                        "explain",
                        "only one of the run's outages",
                        raft + "}, warm-up: 1s, faults: [{pause: all, at: 2s, for: 3s}, {pause: %s, at: 8s, for: 2s}]",
                        "all",
                        "follower"));
    }

    @ParameterizedTest
    @MethodSource("hints")
    void hintFollowsItsCondition(String command, String hint, String keys, String met, String unmet)
            throws IOException {
        for (String value : List.of(met, unmet)) {
            String file = Files.writeString(
                            directory.resolve("a.yaml"),
                            "{name: a, seed: 1, duration: 12s, " + keys.formatted(value) + "}")
                    .toString();
            var outcome = command.equals("run")
                    ? CommandLineRun.orrery(command, file, "-v", "--out=" + directory)
                    : CommandLineRun.orrery(command, file, "--budget=1h");
            assertTrue(List.of(0, 1, 3).contains(outcome.exitCode()), outcome::toString);
            String out = outcome.out();
            assertEquals(
                    value.equals(met),
                    out.lines()
                            .map(line -> line.replaceAll(" +", " "))
                            .dropWhile(line -> command.equals("explain") && !line.contains("without it"))
                            .anyMatch(line -> line.contains(hint)),
                    out);
        }
    }
}
