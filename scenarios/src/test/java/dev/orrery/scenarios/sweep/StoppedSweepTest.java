package dev.orrery.scenarios.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.Ending;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** A sweep that stopped early has the same verdict in each of its outputs. */
final class StoppedSweepTest {
    @ParameterizedTest
    @CsvSource({
        "true, pass, INTERRUPTED, INCONCLUSIVE",
        "true, pass, TIME_LIMIT, PASS",
        "false, pass, INTERRUPTED, FAIL",
        "false, no-page-lost, INTERRUPTED, INCONCLUSIVE",
        "false, no-page-lost, TIME_LIMIT, PASS"
    })
    void interruptedSweepDoesNotPass(boolean isDurable, String expect, Ending ending, Verdict expected)
            throws FolderException {
        String scenario = (isDurable ? Sweeps.CAREFUL : Sweeps.FORGETFUL) + "expect: " + expect;
        Part first = Sweeps.sweep(scenario, "60", 1);
        Part stopped = new Part(Sweeps.plan(Sweeps.subject(scenario), "100"), first.done(), first.tally(), ending);
        Summary summary = new Summary(stopped);

        assertEquals(expected, summary.verdict());
        assertEquals(
                expected.word(),
                JsonMapper.shared()
                        .readTree(Sweeps.json(stopped))
                        .get("verdict")
                        .asString());
        assertTrue(new SweepPage(summary).html().contains("class=\"verdict " + expected.word() + "\""));
        assertTrue(JUnitReport.of(summary, 1, seed -> "")
                .contains("failures=\"%d\" errors=\"%d\""
                        .formatted(expected == Verdict.FAIL ? 1 : 0, expected == Verdict.INCONCLUSIVE ? 1 : 0)));
    }
}
