package dev.orrery.scenarios.language.keys;

import static dev.orrery.scenarios.language.keys.SchemaAgreement.agree;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The JSON schema accepts and rejects the same files as the validator, as far as a schema can express the rules. */
@Tag("slow")
final class ScenarioSchemaTest {

    private static final String MINIMAL = """
            name: least
            system: {name: raft-kv}
            workload: {name: register}
            """;

    /** Errors that can be detected without knowledge of the names and times in the scenario. */
    private static final List<String> WRONG = List.of(
            "name: least\nsystem: {name: raft-kv}\n",
            "nam: least\nsystem: {name: raft-kv}\nworkload: {name: register}\n",
            "name: Bad Name\nsystem: {name: raft-kv}\nworkload: {name: register}\n",
            "name: least\nsystem: {name: zab}\nworkload: {name: register}\n",
            "name: least\nsystem: {name: raft-kv, nodes: 0}\nworkload: {name: register}\n",
            "name: least\nsystem: {name: raft-kv, nodes: 10001}\nworkload: {name: register}\n",
            "name: least\nsystem: {name: raft-kv, nodes: []}\nworkload: {name: register}\n",
            "name: least\nsystem: {name: raft-kv, options: {heartbeats: 1s}}\nworkload: {name: register}\n",
            "name: least\nsystem: {name: raft-kv, options: {heartbeat: 1}}\nworkload: {name: register}\n",
            "name: least\nsystem: {name: raft-kv}\nworkload: {name: register, rate: 200}\n",
            "name: least\nsystem: {name: raft-kv}\nworkload: {name: register, rate: 1/s, think: 1s}\n",
            "name: least\nsystem: {name: raft-kv}\nworkload: {name: register, clients: many}\n",
            "name: least\nsystem: {name: raft-kv}\nworkload: {name: register, mix: {read: -1}}\n",
            "name: least\nsystem: {name: raft-kv}\nworkload: {name: register, keys: {distribution: gauss}}\n",
            "name: least\nsystem: [raft-kv]\nworkload: {name: register}\n",
            MINIMAL + "seed: -1\n",
            MINIMAL + "seed: 18446744073709551616\n",
            MINIMAL + "duration: 5\n",
            MINIMAL + "duration: 0s\n",
            MINIMAL + "duration: -5s\n",
            MINIMAL + "network: {loss: 0.5}\n",
            MINIMAL + "network: {loss: 101%}\n",
            MINIMAL + "network: {latency: {distribution: lognormal, median: 1ms}}\n",
            MINIMAL + "network: {latency: {distribution: gauss, mean: 1ms}}\n",
            MINIMAL + "network: {latency: {distribution: exponential, mean: 1ms, p99: 2ms}}\n",
            MINIMAL + "network: {latency: 1ms...5ms}\n",
            MINIMAL + "network: {latency: {p99: 1ms}}\n",
            MINIMAL + "network: {latency: {p50: 1ms, mean: 2ms}}\n",
            MINIMAL + "network: {latency: {file: reads.hlog, unit: hours}}\n",
            MINIMAL + "clock: {drift: 200}\n",
            MINIMAL + "disk: {capacity: 1000}\n",
            MINIMAL + "faults: {pause: {}}\n",
            MINIMAL + "faults: [{pause: {}, for: 1s}]\n",
            MINIMAL + "faults: [{at: 1s}]\n",
            MINIMAL + "faults: [{pause: {}, stop: {}, at: 1s}]\n",
            MINIMAL + "faults: [{pause: {}, at: 1s, when: {role: leader}, for: 1s}]\n",
            MINIMAL + "faults: [{kill: {}, crash: {}, at: 1s}]\n",
            MINIMAL + "faults: [{delay: {by: 1s, latency: 1s}, at: 1s, for: 1s}]\n",
            MINIMAL + "faults: [{crash: {mode: some}, at: 1s}]\n",
            MINIMAL + "faults: [{paus: {}, at: 1s}]\n",
            MINIMAL + "faults: [{partition: {shape: triangle}, at: 1s, for: 1s}]\n",
            MINIMAL + "faults: [{pause: {target: {role: leader, zone: a}}, at: 1s, for: 1s}]\n",
            MINIMAL + "faults: [{pause: {target: {nodes: [n1, n1]}}, at: 1s, for: 1s}]\n",
            MINIMAL + "faults: [{loss: {}, at: 1s, for: 1s}]\n",
            MINIMAL + "faults: [{slow: {factor: 1}, at: 1s, for: 1s}]\n",
            MINIMAL + "faults: [{clock-skew: {by: 0s}, at: 1s, for: 1s}]\n",
            MINIMAL + "faults: [{clock-drift: {by: 0ppm}, at: 1s, for: 1s}]\n",
            MINIMAL + "faults: [{pause: {}, when: {after: 1s}, for: 1s}]\n",
            MINIMAL + "faults: [{bandwidth: {rate: 1MiB}, at: 1s, for: 1s}]\n",
            MINIMAL + "nemesis: everything\n",
            MINIMAL + "nemesis: {swarm: maybe}\n",
            MINIMAL + "heal: {core: random-quorum}\n",
            MINIMAL + "heal: {at: 50s, core: quorum}\n",
            MINIMAL + "checks: []\n",
            MINIMAL + "thresholds: {op-latency.p: \"< 1s\"}\n",
            MINIMAL + "thresholds: {unavailable: 1s}\n",
            MINIMAL + "thresholds: {failed: \"< 5\"}\n");

    @Test
    void schemaAndValidatorAcceptAllExamples() {
        for (KeyEffects.Effect effect : KeyEffects.all()) {
            agree(effect.one(), true);
            agree(effect.other(), true);
        }
    }

    @Test
    void schemaAndValidatorAcceptCommonSpellings() {
        List.of(
                        "duration: 1m30s",
                        "duration: 5 sec",
                        "network: {latency: 1 ms .. 5 ms, loss: 1 %}",
                        "disk: {capacity: 64 KiB}",
                        "clock: {drift: 200 ppm}",
                        "faults: []",
                        "faults:",
                        "thresholds: ~",
                        "network:")
                .forEach(line -> agree(MINIMAL + line + "\n", true));
    }

    @Test
    void schemaAndValidatorAcceptAliases() {
        FirstGuessTest.accepted().forEach(marked -> agree(FirstGuessTest.guess(marked), true));
    }

    @Test
    void schemaAndValidatorRejectTheSameErrors() {
        WRONG.forEach(text -> agree(text, false));
    }
}
