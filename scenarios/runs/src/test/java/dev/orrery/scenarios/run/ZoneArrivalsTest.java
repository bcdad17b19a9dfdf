package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.history.History;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of clients that are counted by zone. Each run has the seed 1. */
final class ZoneArrivalsTest {
    @ParameterizedTest
    @CsvSource({"300, 100", "50, 450", "3, 1"})
    void eachZoneSendsItsShareInEverySecond(int first, int second) {
        String text = """
                name: zones
                system: {name: raft-kv, nodes: {count: 3, zones: [a, b]}}
                duration: 3s
                workload: {name: register, zones: {a: %d, b: %d}, rate: 100/s}
                """.formatted(first, second);
        Subject subject = Subject.of(
                Objects.requireNonNull(ScenarioReader.read("zones", text).scenario()), text);
        History history = Runs.run(subject, new Seed(1), RunOptions.LEAN).history();
        int[] sent = new int[4];
        history.operations().stream()
                .filter(operation -> "a".equals(history.zoneOf(operation.client())))
                .forEach(operation -> sent[(int) (operation.intendedAt() / 1_000_000_000)]++);
        int share = 100 * first / (first + second);
        assertEquals(List.of(share, share, share), List.of(sent[0], sent[1], sent[2]));
    }
}
