package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/**
 * A rare situation in the scenario raft-nemesis (for example {@code --scheduler pct} with seed 0x6): after the heal,
 * the leader is outside the core, can send to all servers, but receives nothing. Followers accept its heartbeats, and
 * nothing is committed anymore, unless leaders check that they have a quorum (dissertation §6.2).
 */
final class NemesisScenarioTest {
    private static final String LEADER_CANNOT_RECEIVE = """
        name: deaf
        system: {name: raft-kv, nodes: 5}
        duration: 6s
        workload: {name: register, clients: 2, rate: 20/s}
        faults: [{partition: {target: {role: leader}, direction: to}, at: 1s}]
        heal: {at: 2s, core: random-quorum, converge-within: 2s}
        """;

    /** The seeds to try; with some of them, the leader is outside the core. */
    private static final int SEEDS = 10;

    @Test
    void leaderThatCannotReceiveAfterTheHealIsReplaced() throws IOException {
        try (InputStream in = Library.open("raft-nemesis")) {
            Scenario nemesis = ScenarioReader.read("raft-nemesis", in).scenario();
            assertNotNull(nemesis);
            Scenario plain = ScenarioReader.read("deaf", LEADER_CANNOT_RECEIVE).scenario();
            assertNotNull(plain);
            for (long seed = 0; seed < SEEDS; seed++) {
                assertTrue(passes(plain, nemesis.system(), seed), "seed " + seed);
            }
            assertTrue(!passes(plain, plain.system(), 0), "the run also passes without check-quorum");
        }
    }

    private static boolean passes(Scenario scenario, SystemSpec system, long seed) {
        Scenario changed = scenario.withSystem(system);
        RunResult result = Runs.run(Subject.of(changed, ScenarioWriter.write(changed)), new Seed(seed), RunOptions.LEAN)
                .result();
        return result.outcome().expected();
    }
}
