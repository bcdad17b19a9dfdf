package dev.orrery.scenarios.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.sim.system.SetupException;
import org.junit.jupiter.api.Test;

final class RealBenchmarksTest {

    @Test
    void serversThatNeverRespondHaveNoTimingWithSeed0() {
        String scenario = "name: s\nsystem: {name: raft-kv, nodes: 3}\nduration: 2s\nworkload: {name: register}\n";
        assertEquals(1, RealBenchmarks.served(scenario).run(1));

        Work dead = RealBenchmarks.served(scenario + "faults: [{kill: all, at: 0s}]");
        assertEquals(
                "cannot measure raft-kv, so check its installation: no request succeeded",
                assertThrows(SetupException.class, () -> dead.run(1)).getMessage());
    }
}
