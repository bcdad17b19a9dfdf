package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The links of the test during a partition of services. */
@Tag("slow")
final class ServicePartitionsTest extends ServiceRuns {
    /** Runs a test that passes if the node {@code s-1} or {@code s} refuses its connection during the partition. The partition then blocks nothing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | 3 | s-1 | ''
            3 | 3 | {groups: [[s-1], [s-2, s-3]]} | ''
            3 | 3 | {between: [s-1, servers]} | ''
            1 | 3 | {groups: [[s-1], [s-2, s-3, test]]} | ''
            1 | 3 | {between: [s-1, test]} | ''
            1 | 3 | test | ''
            1 | 1 | s | ''
            1 | 3 | s-1 | '# stored with the defaults of orrery 0.5.0'
            1 | 3 | {groups: [[s-1], [s-2, s-3]]} | '# digest: 0, orrery 0.4.0'
            """)
    void testIsCutOffOnlyOnPurpose(int exitCode, int replicas, String partition, String header) throws Exception {
        run(exitCode, """
                %s
                name: own
                duration: 4s
                services: {s: {command: sleep 999, replicas: %d}}
                test: sleep 2; timeout 1 bash -c 'true < /dev/tcp/%s/80' || [ $? = 1 ]
                faults: [{partition: %s, at: 1s}]
                """.formatted(header, replicas, replicas == 1 ? "s" : "s-1", partition));
        assertEquals(exitCode == 3, result().hasOnlyOmissions());
    }

    @Test
    void randomPartitionsSeparateRunningProgramsAndSometimesTheTest() throws Exception {
        // The programs send nothing, so no partition takes place.
        run(3, """
                name: own
                duration: 300s
                services: {s: {command: sleep 999, replicas: 3}, setup: {command: 'true', ready: {exit: 0}}}
                test: sleep 300
                nemesis: {profile: partitions, swarm: false, for: 1s}
                """);
        List<String> partitions = Files.readAllLines(directory.resolve("out/own/0x1/nodes.log")).stream()
                .filter(line -> line.contains(" partition: "))
                .toList();
        assertEquals(
                List.of(),
                partitions.stream()
                        .filter(line -> line.contains("setup") || line.contains("time-out"))
                        .toList());
        assertEquals(
                0.25,
                (double) partitions.stream()
                                .filter(line -> line.contains("test"))
                                .count()
                        / partitions.size(),
                0.12);
    }

    @Test
    void failedStartNamesTheRefusedCall() throws Exception {
        String output = run(3, "s: {command: 'kill -STOP $$ 2> /dev/null', ready: {port: 80}}", "run: 'true'", "");
        assertTrue(result().checks().get(0).message().contains("SIGSTOP"), output);
    }

    @Test
    void explanationShowsAChangeOfRole() throws Exception {
        run(1, "s: {command: 'sleep 2; seq 50; sleep 999', roles: {leader: '20'}}", "run: sleep 3; false", "");
        assertTrue(orrery(0, "explain", file("out/own/0x1")).contains("s becomes leader"));
    }

    @Test
    void changedRunOfAnOldReleaseReplays() throws Exception {
        Files.writeString(directory.resolve("old.yaml"), """
                # stored with the defaults of orrery 0.5.0
                name: own
                duration: 3s
                services: {s: {command: sleep 999, replicas: 3}}
                test: {run: sleep 2}
                faults: [{partition: s-1, at: 1s}]
                """);
        orrery(3, "run", file("old.yaml"), "--seed=1", "--set=test.reaches-all-sides=true", "--out=" + file("out"));
        orrery(0, "replay", file("out/latest"));
    }
}
