package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Products whose leader hands over when it ends, so that clients wait only until they repeat their requests. */
final class HandOverTest {

    @ParameterizedTest
    @CsvSource({
        "etcd-3.5, stop: {}, true",
        "etcd-3.5, 'kill: {disk: keep}', false",
        "zookeeper-3.9, stop: {}, true",
        "zookeeper-3.9, 'kill: {disk: keep}', true",
        "zookeeper-3.9, kill: {}, false",
        "kafka-3.9, stop: {}, true",
        "postgres-patroni, stop: {}, true",
        "redis-sentinel, stop: {}, false",
        "mongodb-7, stop: {}, true"
    })
    void leaderThatEndsIsReplacedAtOnce(String product, String end, boolean isReplacedAtOnce) {
        String role = product.matches("etcd.*|zoo.*") ? "leader" : "primary";
        String text = "name: end\nsystem: {like: " + product + ", nodes: 3}\nprofile: lan\nduration: 50s\n"
                + "workload: {name: register, clients: 10, rate: 20/s}\nthresholds: {unavailable: \"< 1s\"}\n"
                + "faults: [{"
                + end.replace("{", "{target: {role: " + role + "}, ").replace(", }", "}") + ", at: 18s}]\n";
        Scenario scenario = ScenarioReader.read("end.yaml", text).scenario();
        Subject subject = Subject.of(Objects.requireNonNull(scenario, text), text);
        long outage = Durations.parse(Runs.run(subject, new Seed(1), RunOptions.LEAN)
                .result()
                .thresholds()
                .get(0)
                .value());
        assertEquals(isReplacedAtOnce, outage < 1_000_000_000, () -> Durations.format(outage));
    }
}
