package dev.orrery.scenarios.language.keys;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scenarios in the vocabulary of Chaos Mesh, Jepsen and Toxiproxy. Each works, or its errors say what to write.
 *
 * <p>{@code «guess|standard»} marks a difference from the standard spelling. A third part is the text that the error must contain, if that
 * is not the standard spelling itself.
 */
final class FirstGuessTest {
    private static final Pattern DIFFERENCE = Pattern.compile("«([^|»]*)\\|([^|»]*)(?:\\|([^»]*))?»");

    private static final String CLUSTER = """
            name: first-guess
            system: {name: raft-kv, nodes: 5}
            workload: {name: register, clients: 4, rate: 100/s}
            """;

    private static String faults(String... entries) {
        return CLUSTER + "faults:\n  - {" + String.join("}\n  - {", entries) + "}\n";
    }

    static Stream<String> accepted() {
        return Stream.of(
                faults(
                        "partition: {«|shape: groups, »groups: [[n1, n2], [n3, n4, n5]]}, at: 5s, «duration|for»: 5s",
                        "«crash: {node: n3}|kill: {target: {nodes: [n3]}}», at: 15s",
                        "kill: {target: {nodes: [n2]}«}, for: 3s|, restart-after: 3s}», at: 20s"),
                "name: a\nsystem: «redlock|{name: redlock}»\nworkload: «critical-section|{name: critical-section}»\nprofile: aws-three-zones\n",
                "name: a\nsystem: «redis-sentinel|{like: redis-sentinel}»\nworkload: {name: register, keys: «1000, distribution: zipfian|{count: 1000, distribution: zipfian}»}\n",
                faults(
                        "kill: «n3|{target: {nodes: [n3]}}», at: 1s",
                        "pause: {target: «n1|{nodes: [n1]}»}, at: 1s, for: 1s",
                        "stop: «minority|{target: {mode: minority}}», at: 2s",
                        "kill: {target: «[n1, n2], mode: one|{nodes: [n1, n2], mode: one}»}, at: 3s",
                        "partition: {target: «leader|{role: leader}»}, at: 4s, for: 1s"),
                faults(
                        "partition: «majorities-ring|{shape: majorities-ring}», at: 5s, for: 5s",
                        "partition: «[[n1], [n2, n3]]|{groups: [[n1], [n2, n3]]}», at: 25s, for: 5s",
                        "partition: «leader|{target: {role: leader}}», at: 35s, for: 1s",
                        "partition: {direction: «inbound|to»}, at: 37s, for: 1s",
                        "pause: n2, for: 1s, «at: 3s, every: 4s|every: {period: 4s, first: 3s}»",
                        "delay: «100ms|{by: 100ms}», at: 1s, for: 1s",
                        "loss: «5%|{percent: 5%}», at: 1s, for: 1s",
                        "pause: {nodes: «n1|[n1]»}, at: 1s, for: 1s",
                        "remove-node: «n2|{node: n2}», at: 40s"),
                CLUSTER
                        + "heal: «45s|{at: 45s}»\nchecks: «linearizable|[linearizable]»\ngoals: «leader-elected|[leader-elected]»",
                "name: a\nworkload: mv-register\nsystem: {name: dynamo-kv, options: {«n|replicas»: 5, «r|read-quorum»: 1, «w|write-quorum»: 4}}",
                "name: a\nworkload: critical-section\nsystem: {name: raft-lock, options: {«ttl|lease»: 3s}}",
                // Chaos Mesh
                faults(
                        "delay: {«latency|by»: 10ms, jitter: 2ms, «mode: all|target: {mode: all}»}, at: 5s, «duration|for»: 30s"),
                faults(
                        "loss: {«loss|percent»: 25%, correlation: 25%}, at: 5s, «duration|for»: 10s",
                        "corrupt: {«corrupt|percent»: 4%, mode: undetected, «role: leader|target: {role: leader}»}, at: 9s, for: 1s"),
                faults(
                        "«crash|kill»: {«mode: fixed, value: 2}, duration: 5s|target: {mode: fixed, value: 2}, restart-after: 5s}», at: 9s"),
                // Jepsen
                faults(
                        "«network-partition|partition»: {shape: majorities-ring}, «interval|every»: 10s, «duration|for»: 5s",
                        "stop: {«nodes: [n1, n2]}, for: 2s|target: {nodes: [n1, n2]}, restart-after: 2s}», «interval|every»: 20s"),
                // Toxiproxy
                faults(
                        "«latency: {latency|delay: {by»: 1s, jitter: 100ms, «node: n1|target: {nodes: [n1]}», direction: to}, at: 1s, for: 5s",
                        "«packet-loss|loss»: {percent: 5%}, at: 10s, for: 5s"));
    }

    static Stream<String> corrected() {
        return Stream.of(
                // Chaos Mesh
                """
                name: delay
                «apiVersion: chaos-mesh.org/v1alpha1||not a Kubernetes resource»
                «kind: NetworkChaos||not a Kubernetes resource»
                system: «etcd|{like: etcd-3.5}|write like instead of name»
                workload: {name: register}
                «spec: {action: delay}|faults: [{delay: {by: 100ms}, at: 5s, for: 10s}]»
                """,
                faults(
                        "«action: pod-kill|kill: {target: {nodes: [n1]}}», «selector: {app: db}, ||target: {role: leader}»"
                                + "«scheduler: {cron: '@every 30s'}|every: 30s»",
                        "«pod-failure: {}|kill: {}», at: 5s, duration: 30s"),
                faults(
                        "loss: {loss: «'25'|25%», correlation: «0.5|50%»}, every: «'@every 10s'|10s», duration: 5s",
                        "bandwidth: {rate: «1mbps|1MB/s», «limit|queue»: 20MiB«, buffer: 10000||remove the key»}, at: 5s, duration: 5s"),
                faults(
                        "clock-skew: {«timeOffset|by»: -10m}, at: 5s, duration: 5s",
                        "«time-chaos|clock-skew»: {by: 1s}, at: 5s, duration: 5s",
                        "clock-jump: {by: «+5m|5m», mode: «random-max-percent|fixed-percent», value: 50}, at: 5s"),
                // Jepsen
                """
                name: etcd
                «db|system»: {like: etcd-3.5}
                workload: «cas-register|register»
                nemesis: «[partition, kill]|all|nemesis: all»
                «time-limit|duration»: 60s
                «concurrency: 10||write 'clients' in 'workload'»
                «checker|checks»: [linearizable]
                """,
                """
                name: register
                system: «raft|raft-kv»
                workload: {«type|name»: register, «concurrency|clients»: 10, rate: «10|10/s», keys: 100}
                nemesis: «partition-random-halves|partitions»
                duration: «60|60s»
                """,
                """
                name: lin-kv
                system: {name: raft-kv, «replicas|nodes»: 3}
                workload: {name: «lin-kv|register», rate: «100rps|100/s»}
                nemesis: {«faults: [kill]|profile: partitions», «interval: 10|intensity: 30%»}
                heal: 45s
                """,
                faults(
                        "partition: majorities-ring, at: 5s, for: 5s",
                        "partition: {shape: «random-halves|halves»}, «start|at»: 15s, «until: 20s|for: 5s»",
                        "partition: [[n1], [n2, n3]], at: 25s, for: 5s"),
                faults(
                        "kill: {target: «primaries|{role: leader}», «restartAfter|restart-after»: 1s}, at: 5s",
                        "«hammer-time|pause»: {}, interval: 10s, for: 2s",
                        "pause: {«targets|target»: {mode: minority}}, at: 1s, for: 2s"),
                CLUSTER + "faults: [«kill|{kill: {}, at: 5s}»]\nchecks: [«linearizability|linearizable»]\n",
                // Toxiproxy
                faults(
                        "«name: slow, ||remove the key»«type: latency|delay: {by: 50ms}», «stream: downstream, ||direction: from»"
                                + "«toxicity: 1.0, ||remove the key»«attributes: {latency: 50}, ||in the fault itself»at: 1s, for: 5s"),
                faults(
                        "latency: {latency: «1000|1000ms», node: n1, direction: «upstream|to»}, at: 1s, for: 1s",
                        "bandwidth: {rate: «100|100kB/s»}, at: 3s, for: 1s",
                        "«timeout: 5s|partition: {}», at: 5s, for: 1s",
                        "«reset_peer: {}|partition: {block: reject}», at: 7s, for: 1s"),
                // Kubernetes leases and ShedLock
                """
                name: lease
                system: {name: raft-lock, servers: 3, options: {«leaseDuration|lease»: 15s, «renewDeadline|renewal-timeout»: 10s, «retryPeriod|poll»: 2s}}
                workload: {name: scheduled-job, options: {«lockAtLeastFor|min-hold»: 5s, «lockAtMostFor|max-hold»: 30s, «interval|period»: 1m}}
                faults: [{kill: {role: «primary|holder»}, at: 6s}]
                """,
                """
                name: key
                system: {name: redlock, servers: 1, options: {«leaseDuration|ttl»: 15s, «retryPeriod|retry-delay»: 2s}}
                workload: {name: leader-election}
                faults: [{kill: {role: «leader|holder»}, at: 6s}]
                """,
                // The Dynamo paper, and service-level objectives
                """
                name: quorum
                system: {name: dynamo-kv, options: {«conflict-resolution|conflicts»: siblings, «hinted-handoff|sloppy»: true}}
                workload: {name: mv-register, «read-ratio: 0.8|mix: {read: 80, write: 20}»}
                network: {«latency: 2ms, jitter: 1ms|latency: 1ms..3ms»}
                faults: [{kill: {}, at: «3s..6s|3s|is a range»}]
                """,
                """
                name: objectives
                system: {name: dynamo-kv}
                workload: {name: mv-register}
                checks: [«no-data-loss|no-lost-writes»]
                thresholds: {p99: "< 500ms", «errors|error-rate»: "< 1%", «success-rate|answered»: "> 99%"}
                """,
                """
                name: ring
                system: {name: «hash-ring|dynamo-kv»}
                workload: {name: mv-register}
                thresholds: {«imbalance|balance.requests»: "< 1.5", «happiness|failed|orrery list metrics»: "< 1%"}
                """,
                "name: lock\nsystem: {name: «lock|redlock»}\nworkload: {name: «lock|critical-section»}",
                faults(
                        "rolling: {«interval|pause»: 2s}, at: 2s",
                        "rolling: «2s|{pause: 2s}», at: 20s",
                        "disk-slow: {«latency: 50ms|factor: 100»}, at: 1s, for: 1s"),
                // No particular tool
                faults(
                        "«restart: n3|kill: {restart-after: 5s}», at: 5s",
                        "delay: 100ms, at: 1s, for: 1s",
                        "pause: {target: {role: «primary|leader»}}, at: 9s, for: 1s"),
                CLUSTER + "network: {latency: «1-5ms|1ms..5ms», loss: «0.01|1%»}\ndisk: {capacity: «1Gi|1GiB»}\n");
    }

    static String guess(String marked) {
        return DIFFERENCE.matcher(marked).replaceAll("$1");
    }

    private static Scenario valid(String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("x", text);
        assertNotNull(reading.scenario(), () -> text + reading.errors());
        return reading.scenario();
    }

    private static Scenario standard(String marked) {
        return valid(DIFFERENCE.matcher(marked).replaceAll("$2"));
    }

    @ParameterizedTest
    @MethodSource("accepted")
    void unambiguousGuessMeansTheSameAsTheStandardSpelling(String marked) {
        assertEquals(standard(marked), valid(guess(marked)));
    }

    @ParameterizedTest
    @MethodSource("corrected")
    void errorsNameTheReplacementsThatMakeAGuessValid(String marked) {
        List<Problem> errors = ScenarioReader.read("x", guess(marked)).errors();
        Matcher difference = DIFFERENCE.matcher(marked);
        while (difference.find()) {
            String fix = difference.group(difference.group(3) == null ? 2 : 3);
            long line = guess(marked.substring(0, difference.start()))
                            .chars()
                            .filter(c -> c == '\n')
                            .count()
                    + 1;
            assertTrue(
                    errors.stream().anyMatch(error -> error.line() == line && offers(error, fix)),
                    () -> "no error in line " + line + " offers '" + fix + "': " + errors);
        }
        standard(marked);
    }

    /** A list of all allowed words does not count as an offer. */
    private static boolean offers(Problem error, String fix) {
        return fix.equals(error.suggestion())
                || error.message()
                        .replaceFirst("(allowed here|known):[^(]*", "")
                        .contains(fix);
    }

    @Test
    void noHintMovesAKeyToWhereItDisplacesAnother() {
        for (String fault : List.of(
                "pause: {interval: 2s}, at: 1s, for: 1s",
                "pause: {delay: 2s}, at: 1s, for: 1s",
                "pause: {duration: 2s}, at: 1s, for: 1s",
                "pause: {interval: 2s}, for: 1s")) {
            assertEquals(
                    !fault.contains("at:"),
                    ScenarioReader.read("x", faults(fault))
                            .errors()
                            .get(0)
                            .message()
                            .contains("same level"),
                    fault);
        }
    }

    @Test
    void aliasTogetherWithItsKeyIsAnError() {
        for (String fault : List.of(
                "kill: {restart-after: 1s}, at: 1s, for: 2s",
                "kill: {}, crash: {}, at: 1s",
                "pause: {node: n1, target: {nodes: [n2]}}, at: 1s, for: 1s")) {
            assertEquals(
                    List.of(ProblemCode.DUPLICATE_KEY),
                    ScenarioReader.read("x", faults(fault)).errors().stream()
                            .map(Problem::code)
                            .toList(),
                    fault);
        }
    }

    @Test
    void overrideReplacesAnOptionUnderEitherName() {
        String lock = "name: a\nworkload: critical-section\nsystem: {name: raft-lock, options: {%s}}";
        for (String name : List.of("ttl", "lease")) {
            Overrides longer = new Overrides(List.of("system.options." + name + "=4s"));
            assertEquals(
                    valid(lock.formatted("lease: 4s")).system(),
                    requireNonNull(ScenarioReader.read("x", lock.formatted("ttl: 3s"), longer, Catalog.onClassPath())
                                    .scenario())
                            .system());
        }
        assertEquals(
                1,
                ScenarioReader.read("x", lock.formatted("ttl: 3s, lease: 4s"))
                        .errors()
                        .size());
    }

    @Test
    void throughputLimitMayBeAFraction() {
        assertEquals(
                0.1,
                valid(CLUSTER + "thresholds: {throughput: '> 0.1/s'}")
                        .thresholds()
                        .get(0)
                        .limit()
                        .doubleValue());
    }
}
