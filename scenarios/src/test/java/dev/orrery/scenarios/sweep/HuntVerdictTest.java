package dev.orrery.scenarios.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.workload.OperationMix;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The summary of a hunt with seeds 0 to 19. */
final class HuntVerdictTest {
    private static Scenario raft(String more) {
        return Objects.requireNonNull(ScenarioReader.read("s.yaml", """
        name: short
        system: {name: raft-kv, nodes: 3, options: {snapshot-after: 0}}
        duration: 1s
        workload: {name: register, clients: 2, think: 20ms}
        hunt: true
        """ + more).scenario());
    }

    private static Summary hunt(Scenario scenario) throws FolderException {
        Subject subject = Subject.of(scenario, "");
        return new Summary(Sweep.run(
                subject,
                SweepPlan.of("short", subject, new SeedRange(0, 19)),
                new Sweep.Limits(1, false, Long.MAX_VALUE),
                Sweep.Listener.NONE));
    }

    @Test
    void correctSystemPassesAlthoughSomeVariationsTestNothing() throws FolderException {
        Summary summary = hunt(raft(""));
        assertTrue(summary.inconclusive() > 0);
        assertEquals(Verdict.PASS, summary.verdict());
    }

    @Test
    void systemThatNeverRespondsIsInconclusive() throws FolderException {
        assertEquals(Verdict.INCONCLUSIVE, hunt(raft("network: {latency: 2s}")).verdict());
    }

    @Test
    void checkThatThrowsInAFewVariationsIsInconclusive() throws FolderException {
        HistoryCheck fragile = new HistoryCheck() {
            @Override
            public String name() {
                return "fragile";
            }

            @Override
            public CheckResult check(History history) {
                return CheckResult.pass(name(), "quotient " + 1 / (history.size() % 7));
            }
        };
        Summary summary = hunt(raft("").withCriteria(
                        List.of(new Check.OnHistory("fragile", "Divides by zero.", () -> fragile)),
                        List.of(),
                        List.of()));
        assertTrue(summary.tested() >= 7);
        assertEquals(Verdict.INCONCLUSIVE, summary.verdict());
        assertEquals(Verdict.INCONCLUSIVE, new Summary(PartFile.read(PartFile.text(summary.part()))).verdict());
    }

    @Test
    void coverageListsOnlyMessageTypesThatWereNeverSent() throws FolderException {
        List<String> types = hunt(raft("")).holes().stream()
                .filter(hole -> hole.what().equals("message types"))
                .findFirst()
                .orElseThrow()
                .names();
        assertTrue(types.contains("InstallSnapshot"), types::toString);
        assertFalse(types.contains("AppendEntries"), types::toString);
    }

    /** Without writes, the register never has the value that a compare-and-set expects. */
    @Test
    void operationThatNeverSucceedsIsInconclusive() throws FolderException {
        Scenario scenario = raft("");
        OperationMix mix = new OperationMix(new TreeMap<>(Map.of("read", 1L, "cas", 1L)));
        Summary summary = hunt(scenario.withWorkload(scenario.workload().withMix(mix)));
        assertTrue(summary.tested() >= 7);
        assertEquals(Verdict.INCONCLUSIVE, summary.verdict());
    }
}
