package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The right values for scenarios on which a command could disagree with the run. */
@Tag("slow")
final class CommandAgreementTest {
    private static final String FILES = "src/test/resources/dev/orrery/scenarios/cli/";

    @TempDir
    private Path out = Path.of("");

    private JsonNode json(String command) {
        List<String> words = new ArrayList<>(
                List.of(command.replaceAll("\\S+\\.yaml", FILES + "$0").split(" ", -1)));
        words.addAll(List.of("--json", "--out", out.toString()));
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(words.toArray(String[]::new));
        assertFalse(outcome.out().isEmpty(), outcome::toString);
        return new JsonMapper().readTree(outcome.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sweep locks/bank --seeds 3 --set thresholds.op-latency.p99=<1ms | /verdict | fail
            sweep locks/bank --seeds 3 | /verdict | pass
            sweep agreement/goal.yaml --seeds 1000000 --time-limit 500ms | /verdict | inconclusive
            sweep agreement/rare.yaml --seeds 40 --shard 1/2 | /verdict | pass
            sweep agreement/some-unknown.yaml --seeds 6 | /thresholds/0/worstAtLeast | false
            sweep agreement/rare.yaml --seeds 20 | /verdict | fail
            sweep agreement/expected.yaml --seeds 5 | /signatures/0/check | op-latency.p99
            shrink agreement/random-failovers.yaml --seed 1 | /after/virtualNanos | 39000000000
            shrink agreement/failovers.yaml --seed 1 | /after/faults | 5
            run agreement/killed.yaml --seed 1 | /thresholds/0/verdict | fail
            run agreement/paused-holder.yaml --seed 1 | /impact/periods/1/outage/atLeast | true
            run agreement/standbys.yaml --seed 1 | /thresholds/0/verdict | inconclusive
            run agreement/two-kills.yaml --seed 1 | /impact/periods/2/outage/atLeast | false
            run agreement/goal.yaml --seed 1 --set thresholds.messages/op=<4.5 | /thresholds/0/verdict | fail
            run copies-lost-writes --seed 1 --keep-going --set thresholds={"writes-lost":{"limit":"<1","until":"4s"}} | /thresholds/0/verdict | inconclusive
            compare agreement/expected.yaml --base thresholds=null --base expect=pass --set checks=[election-safety] --seeds 4 | /variants/0/result | inconclusive
            compare agreement/reads.yaml --set system.options.mutant=R59 --seeds 40 | /variants/0/result | worse
            compare agreement/grid.yaml --seeds 10 --set system.nodes=3,5,7 --set network.latency=2ms,5ms,10ms,20ms | /variants/3/result | worse
            compare agreement/grid.yaml --seeds 10 --set network.latency=5ms,100us,500us | /best/0 | network.latency=100us
            compare agreement/grid.yaml --seeds 1 --set network.latency=5ms | /variants/0/result | too few seeds
            compare pairs/one-zone.yaml pairs/three-regions.yaml --seeds 12 | /variants/0/result | mixed
            compare pairs/pair-10.yaml --base faults=null --set system.nodes=7 --seeds 2 | /variants/0/result | no difference found
            """)
    void givesTheRightValue(String command, String field, String value) {
        assertEquals(value, json(command).at(field).asString());
    }

    @ParameterizedTest
    @Tag("long")
    @CsvFileSource(resources = "pairs/changes.csv")
    void obviousFixIsBetter(String file, String change) {
        assertEquals(
                "better",
                json("compare pairs/" + file + " " + change + " --seeds 20")
                        .at("/variants/0/result")
                        .asString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0x0", "0x2D", "0x37"})
    void planOfAHuntGivesItsDigest(String seed) {
        String digest =
                json("run agreement/hunted.yaml --seed " + seed).path("digest").asString();

        CommandLineRun.Outcome plan = CommandLineRun.orrery(
                "run", out.resolve("hunted/" + seed + "/plan.yaml").toString(), "--out", out.toString(), "-v");
        assertTrue(plan.out().contains(digest), plan::toString);
    }
}
