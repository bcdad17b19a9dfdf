package dev.orrery.scenarios.result;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class EarlierResultsTest {
    @Test
    void commandGivesItsScenarioAndOptions() {
        assertEquals(
                List.of("a.yaml", "--set", "checks=[a, b]"),
                EarlierResults.arguments("orrery run a.yaml --seed 0x2A --set 'checks=[a, b]'"));
        assertEquals(List.of(), EarlierResults.arguments("mvn test -Dorrery.seed=0x2A"));
    }

    @Test
    void evidenceShowsWhatWasNotGuaranteed() {
        List<CheckVerdict> checks = List.of(
                new CheckVerdict(
                        "a", Verdict.PASS, "not guaranteed by these quorums: 3 values read", null, null, List.of()),
                new CheckVerdict("b", Verdict.PASS, "3 values read", null, null, List.of()));
        assertEquals(
                Map.of("a", "not guaranteed by these quorums"),
                EarlierResults.details(checks, List.of()).notGuaranteed());
    }
}
