package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** If a run's message names a setting, applying that setting removes the message. The runs use seed 1, and seed 0x2B for an outage during a random fault. */
@Tag("seeds")
final class FollowedAdviceTest {
    private static final String RAFT =
            "system: {name: raft-kv, nodes: 3}\nduration: 8s\nworkload: {name: register, rate: 20/s}\n";
    private static final String RING =
            "system: {name: dynamo-kv, nodes: 4}\nduration: 8s\nworkload: {name: mv-register, rate: 50/s}\n";
    private static final String LOCK = """
            system: {name: redlock, servers: 3, options: {ttl: 2s}}
            duration: 20s
            workload: {name: critical-section, clients: 3, think: 100ms, options: {length: 100ms}}
            """;
    private static final String PROXY = "system: load-balancer\nduration: 3s\nworkload: requests\n";
    private static final String SERVICE = "duration: 10s\ntest: {verify: 'true'}\nservices: {own: {%s}}\n";
    private static final String OUTAGE = "faults: [{kill: [n1, n2], at: 2s, for: 2s}]\n";

    private static final String NO_SCHEDULER = "use 'nemesis' and more seeds";

    /** The sources of a run's advice. */
    private static final List<String> SOURCES = List.of(
            "runs/src/main/java/dev/orrery/scenarios/run", "../reports/src/main/java/dev/orrery/reports/wording");

    private static final Pattern NAMES_A_SETTING =
            Pattern.compile("\"[^\"]*\\b(set|raise|use|add|remove|omit|give|shorten|compare)\\b[^\"]* '[a-z]");

    /** A part of a message, a scenario that gets it, and the ways to follow it, each as options separated by {@code &}. */
    private record Advice(String words, String scenario, List<String> remedies) {
        @Override
        public String toString() {
            return words;
        }
    }

    private static Advice advice(String words, String scenario, String... remedies) {
        return new Advice(words, scenario, List.of(remedies));
    }

    static Stream<Advice> all() {
        return Stream.of(ofFaults(), ofLoad(), ofThresholds(), ofLocks(), ofServices())
                .flatMap(List::stream);
    }

    private static List<Advice> ofFaults() {
        return List.of(
                advice(
                        "to allow this, add",
                        RAFT + "faults: [{kill: [n1, n2], at: 2s}]",
                        "thresholds={unavailable: '>= 0s'}"),
                advice(
                        "or remove it from 'checks'",
                        RAFT + "checks: [linearizable, lease-safety]",
                        "checks=[linearizable]"),
                advice(
                        "run its seed with --keep-going",
                        RING.replace("nodes: 4", "nodes: 4, options: {mutant: S06}") + "faults: [{kill: n1, at: 7s}]",
                        "--keep-going"),
                advice(
                        "set 'cpu.service-time', or the fault's 'cost'",
                        PROXY + "faults: [{slow: {target: n1, factor: 10}, at: 1s, for: 1s}]",
                        "cpu.service-time=1ms",
                        "faults.0.slow.cost=1ms"),
                advice(
                        "remove 'network.distances', or use a 'profile' with one zone",
                        PROXY + "profile: aws-three-zones\nthresholds: {op-latency.p99: '< 1s'}",
                        "profile=aws-same-zone"),
                advice(
                        "write one fault for each server",
                        RAFT + "faults: [{replace-node: [n1, n2], at: 1s}]",
                        "faults=[{replace-node: n1, at: 1s}, {replace-node: n2, at: 4s}]"),
                advice(
                        "to keep them together, use 'groups'",
                        RAFT + "faults: [{partition: [n1, n2], at: 1s, for: 1s}]",
                        "faults.0.partition={shape: groups, groups: [[n1, n2], [n3]]}"),
                advice(
                        "start it earlier, or raise 'duration'",
                        RAFT
                                + "faults: [{kill: [n1, n2], at: 7s, for: 1500ms}, {pause: n3, when: {event: leader-elected, after: 8s}, for: 1s}]",
                        "faults.1.when.after=2s",
                        "duration=12s"),
                advice(
                        "list read-your-writes and monotonic-reads",
                        RING.replace("nodes: 4", "nodes: 4, options: {read-quorum: 1}"),
                        "checks=[no-lost-writes, read-your-writes, monotonic-reads]"));
    }

    private static List<Advice> ofLoad() {
        String few = "system: {name: raft-kv, nodes: 3}\nduration: 4s\nworkload: {name: register, rate: 400/s, %s}\n";
        return List.of(
                advice(
                        "omit or raise 'workload.clients'",
                        few.formatted("clients: 1"),
                        "workload.clients=null",
                        "workload.clients=200"),
                advice(
                        "raise the numbers in 'workload.zones'",
                        few.formatted("zones: {a: 1}").replace("nodes: 3", "nodes: {count: 3, zones: [a]}"),
                        "workload.zones={a: 200}"),
                advice(
                        "raise 'workload.clients', or lower 'workload.rate'",
                        LOCK.replace("think: 100ms", "rate: 20/s, arrival: poisson"),
                        "workload.rate=1/s"),
                advice(
                        "set a higher 'workload.clients'",
                        PROXY.replace("3s", "1500ms")
                                        .replace("requests", "{name: requests, rate: 12000/s, timeout: 9s}")
                                + "faults: [{pause: all, at: 1ms, for: 1s}]\nthresholds: {unavailable: '< 2s'}",
                        "workload.clients=20000"),
                advice(
                        "raise 'workload.driver.max-pool-size'",
                        few.formatted("driver: {max-pool-size: 1}"),
                        "workload.driver.max-pool-size=500"),
                advice(
                        "use 'rate', or limit 'unavailable'",
                        RAFT.replace("rate: 20/s", "think: 50ms") + OUTAGE + "thresholds: {answered: '> 90%'}",
                        "workload.think=null & workload.rate=20/s",
                        "thresholds={unavailable: '< 5s'}"));
    }

    private static List<Advice> ofThresholds() {
        String early = RAFT + "warm-up: 3s\nthresholds: {unavailable: '< 200ms'}\n"
                + "faults: [{kill: leader, when: {event: leader-elected, after: 1s}}]";
        return List.of(
                advice(
                        "trigger it later, or set a shorter 'warm-up'",
                        early,
                        "faults.0.when.after=4s",
                        "warm-up=500ms"),
                advice(
                        "shorten 'warm-up', or give this threshold a 'from'",
                        early,
                        "warm-up=500ms",
                        "thresholds={unavailable: {limit: '< 2s', from: 3s}}"),
                advice(
                        "set 'duration' above",
                        RAFT.replace("rate: 20/s", "stages: [{rate: 20/s, for: 6s}, {rate: 40/s, for: 6s}]")
                                + "thresholds: {answered: '> 50%'}",
                        "duration=13s"),
                advice(
                        "remove 'from', 'until' and 'zone'",
                        RAFT.replace("raft-kv", "primary-copy")
                                + "thresholds: {writes-lost: {limit: '<= 0', from: 1s}}",
                        "thresholds={writes-lost: '<= 0'}"),
                advice(
                        "for all zones: remove 'zone'",
                        RAFT.replace("nodes: 3", "nodes: {count: 3, zones: [a]}")
                                        .replace("20/s", "20/s, zone: a")
                                + "thresholds: {several-leaders: {limit: '< 1s', zone: a}}",
                        "thresholds={several-leaders: '< 1s'}"));
    }

    private static List<Advice> ofLocks() {
        return List.of(
                advice(
                        "use 'arrival: pairs', 'think' or more load",
                        "system: central-lock\nduration: 10s\nworkload: {name: critical-section, clients: 2, rate: 1/s}",
                        "workload.arrival=pairs",
                        "workload.rate=null & workload.think=1ms",
                        "workload.rate=200/s"),
                advice("raise 'workload.timeout'", """
                        system: central-lock
                        duration: 30s
                        workload: {name: scheduled-job, timeout: 1s, options: {period: 5s, length: 2s}}
                        faults: [{pause: holder, when: {event: lock-acquired}, for: 4s}]
                        """, "workload.timeout=20s"));
    }

    private static List<Advice> ofServices() {
        return List.of(
                advice(NO_SCHEDULER, SERVICE.formatted("command: sleep 999"), "nemesis={profile: crashes}"),
                advice(
                        "give it 'restart: no'",
                        SERVICE.formatted(
                                        "command: 'echo >> /data/boots; test $(wc -l < /data/boots) = 2 && exit 1; sleep 999'")
                                + "faults: [{kill: {node: own, disk: keep}, at: 1s, for: 1s}]",
                        "services.own.restart=no"),
                advice(
                        "or set 'restart: always'",
                        SERVICE.formatted("command: 'echo up; sleep 5', ready: {log: up}"),
                        "services.own.restart=always",
                        "services.own.ready={exit: 0}"),
                advice(
                        "compare 'roles' with nodes.log",
                        SERVICE.formatted("command: 'echo leading; sleep 999', roles: {leader: elected}"),
                        "services.own.roles={leader: leading}"),
                advice(
                        "set 'history: output'",
                        SERVICE.formatted("command: 'echo > /data/ops; sleep 999'")
                                .replace("'true'", "'true', history: /data/ops"),
                        "test.history=output"),
                advice(
                        "make sure that a node matches 'nemesis.targets'",
                        RAFT + "nemesis: {profile: crashes, targets: [recovering]}",
                        "nemesis.targets=[leader]"),
                advice(
                        "add them to 'mount'",
                        SERVICE.formatted("command: 'cat DIRECTORY/../data.txt && sleep 999', mount: []"),
                        "services.own.mount=[DIRECTORY/../data.txt]"));
    }

    @ParameterizedTest
    @MethodSource("all")
    void messageGoesOnceItIsFollowed(Advice advice, @TempDir Path temporary) throws IOException {
        if (advice.scenario().contains("services:")) {
            ServiceRuns.requireNativePrograms();
        }
        Path directory = Files.createDirectory(temporary.resolve("scenario"));
        Files.writeString(temporary.resolve("data.txt"), "data");
        Path file = Files.writeString(
                directory.resolve("advised.yaml"),
                "name: advised\n" + advice.scenario().replace("DIRECTORY/..", temporary.toString()));
        String before = output(
                        advice, file, advice.words().equals(NO_SCHEDULER) ? List.of("--scheduler=pct") : List.of())
                .toString();
        assertTrue(before.replaceAll("\\s+", " ").contains(advice.words()), before);

        for (String remedy : advice.remedies()) {
            String changes = remedy.replace("DIRECTORY/..", temporary.toString());
            CommandLineRun.Outcome after = output(advice, file, List.of(changes.split(" & ", -1)));
            assertTrue(List.of(0, 1, 3).contains(after.exitCode()), after.err());
            assertFalse(after.toString().replaceAll("\\s+", " ").contains(advice.words()), remedy + ": " + after);
        }
    }

    @Test
    void eachAdviceInTheSourceIsFollowed() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String source : SOURCES) {
            try (Stream<Path> files = Files.walk(Path.of(source))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        assertEquals(
                List.of(),
                lines.stream()
                        .filter(NAMES_A_SETTING.asPredicate())
                        .filter(line -> all().map(Advice::words).noneMatch(line::contains))
                        .toList());
    }

    private static CommandLineRun.Outcome output(Advice advice, Path file, List<String> changes) {
        List<String> arguments = new ArrayList<>(
                advice.words().equals(NO_SCHEDULER)
                        ? List.of("sweep", "--seeds=1..1")
                        : List.of("run", "--seed=1", "-v"));
        arguments.addAll(
                List.of(file.toString(), "--out", file.resolveSibling("runs").toString()));
        changes.forEach(change -> arguments.add(change.startsWith("--") ? change : "--set=" + change));
        return orrery(arguments.toArray(String[]::new));
    }
}
