package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes and links that a nemesis chooses among services. */
@Tag("slow")
final class ServiceNemesisTest extends ServiceRuns {
    /** Returns the descriptions of the faults among five replicas, of which {@code s-2} leads, and an idle service. */
    private List<String> faults(String header, String nemesis) throws Exception {
        // The programs send nothing, so network faults do not take place.
        run(nemesis.contains("network") ? 3 : 0, """
                %s
                name: own
                duration: 900s
                services:
                  s: {command: 'echo I am {self}; sleep 999', replicas: 5, roles: {leader: am s-2}}
                  other: {command: sleep 999}
                test: sleep 900
                nemesis: {swarm: false, for: 1s, %s}
                """.formatted(header, nemesis));
        return faults();
    }

    private List<String> faults() throws Exception {
        return Files.readAllLines(directory.resolve("out/own/0x1/nodes.log")).stream()
                .filter(line -> line.matches(".* fault +f\\d+ \\S+: .*"))
                .map(line -> line.replaceFirst(".* f\\d+ ", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"'', 0.5", "'# stored with the defaults of orrery 0.6.0', 0.1"})
    void halfOfTheFaultsTargetTheLeader(String header, double share) throws Exception {
        List<String> pauses = faults(header, "profile: crashes, budget: {lost: 0}").stream()
                .filter(fault -> fault.matches("(pause|stop|slow): .*"))
                .toList();
        long ofLeader =
                pauses.stream().filter(fault -> fault.contains(": s-2 is ")).count();
        assertEquals(share, (double) ofLeader / pauses.size(), 0.15, pauses::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leader     | s-1,s-3,s-4,s-5,other
            s          | other
            other, s-1 | s-2,s-3,s-4,s-5
            """)
    void faultsAffectOnlyTheTargets(String targets, String spared) throws Exception {
        List<String> faults = faults("", "profile: crashes, targets: [" + targets + "]");
        assertFalse(faults.isEmpty());
        for (String node : spared.split(",", -1)) {
            assertEquals(
                    List.of(),
                    faults.stream().filter(fault -> fault.contains(node)).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'# stored with the defaults of orrery 0.6.0', false"})
    void networkFaultsIncludeResets(String header, boolean hasResets) throws Exception {
        assertEquals(
                hasResets, faults(header, "profile: network").stream().anyMatch(fault -> fault.startsWith("reset")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"talker", "test"})
    void everyPartitionSeparatesProgramsThatTalk(String sender) throws Exception {
        String talk =
                "for i in $(seq 1500); do timeout 0.1 bash -c 'true < /dev/tcp/s-1/80' 2> /dev/null || sleep 0.05; done";
        run(0, """
                name: own
                duration: 60s
                services: {s: {command: sleep 999, replicas: 4}, talker: {command: "%s; sleep 999"}}
                test: {run: "%s; sleep 60", timeout: 5m}
                nemesis: {profile: partitions, swarm: false, for: 1s}
                """.formatted(sender.equals("talker") ? talk : "true", sender.equals("test") ? talk : "true"));
        List<String> partitions = faults();
        long idle = partitions.size()
                - Long.parseLong(result().checks().get(0).message().replaceFirst(".* (\\d+) faults", "$1"));
        // A partition inside another one may see no message.
        assertTrue(partitions.size() > 15 && idle <= partitions.size() / 5, idle + " of " + partitions);
    }
}
