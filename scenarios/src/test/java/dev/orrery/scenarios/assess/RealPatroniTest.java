package dev.orrery.scenarios.assess;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.NodeLog;
import dev.orrery.scenarios.run.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The profile of Patroni, compared with the installed Patroni, PostgreSQL and etcd. Orrery has no client for PostgreSQL, so a script on the
 * node {@code writers} measures the outage and the lost writes.
 */
@Tag("long")
@Tag("servers")
final class RealPatroniTest {
    private static final long SEED = 1;
    private static final int WARM_UP_SECONDS = 15;

    /** A fault starts halfway between two renewals of the lease. */
    private static final String AT = ", at: 26500ms}]";

    private static Subject model(int servers, boolean isSynchronous, int seconds, String fault) {
        return Impact.subject(
                "{name: patroni, system: {like: postgres-patroni}, profile: lan,"
                        + " workload: {name: register, clients: 10, rate: 10/s, mix: {write: 1}}}",
                List.of(
                        "system.nodes=" + servers,
                        "system.options.confirm=" + (isSynchronous ? "standby" : "alone"),
                        "duration=" + seconds + "s",
                        "faults=[{" + fault + AT));
    }

    private static Subject real(int servers, boolean isSynchronous, int seconds, String fault) {
        List<String> names = IntStream.rangeClosed(1, servers)
                .mapToObj(number -> "n" + number)
                .toList();
        List<Object> nodes = new ArrayList<>(List.of("lock-service"));
        String writers =
                "/usr/bin/python3 writers.py " + WARM_UP_SECONDS + " " + seconds + " " + String.join(" ", names);
        nodes.add(Map.of("name", "writers", "command", writers, "files", Map.of("writers.py", file("writers.py"))));
        Map<String, String> files = Map.of(
                "start.py", file("start.py"),
                "patroni.yml", file("patroni.yml").replace("$SYNCHRONOUS", String.valueOf(isSynchronous)));
        for (String name : names) {
            // The first server becomes the primary.
            String command =
                    "test -d pg || sleep " + 2 * names.indexOf(name) + "; exec /usr/bin/python3 start.py patroni.yml";
            nodes.add(Map.of("name", name, "command", command, "files", files));
        }
        // Like the model's clients, the writers reach both sides of a partition.
        String sameFault = fault.replace(
                "partition: {target: {nodes: [n1]}}",
                "partition: {groups: [[n1, writers], [writers, lock-service, "
                        + String.join(", ", names.subList(1, servers)) + "]]}");
        return Impact.subject(
                "{name: patroni, profile: lan, workload: {name: register, clients: 1, rate: 1/s}, system: {name: real-etcd, nodes: "
                        + JsonMapper.shared().writeValueAsString(nodes) + "}}",
                List.of("duration=" + (seconds + 2) + "s", "faults=[{" + sameFault + AT));
    }

    private static String file(String name) {
        return TextFile.resource(RealPatroniTest.class, "patroni/" + name);
    }

    private static Impact measured(FinishedRun run) {
        List<String> lines = run.log().stream()
                .filter(line -> line.source().equals("writers"))
                .map(NodeLog.Line::text)
                .toList();
        return lines.stream()
                .filter(line -> line.startsWith("measured "))
                .map(line -> line.split(" ", -1))
                .map(words -> new Impact(Long.parseLong(words[1]), Long.parseLong(words[2])))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the writers have measured nothing: " + lines + " "
                        + run.result().checks()));
    }

    @BeforeAll
    static void requirePatroni() {
        assumeTrue(OS.LINUX.isCurrentOs(), "real servers need Linux");
        assertTrue(
                Files.exists(Path.of("/usr/bin/patroni")),
                "Patroni is not installed: run 'apt install patroni python3-etcd python3-psycopg2'");
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "patroni/comparisons.csv", delimiter = '|')
    void profileAgreesWithTheProduct(
            String failureMode, int servers, boolean isSynchronous, int seconds, String fault) {
        Impact real = measured(Impact.run(real(servers, isSynchronous, seconds, fault), SEED));

        Impact.assertAgree(real, Impact.median(model(servers, isSynchronous, seconds, fault)));
    }
}
