package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A primary with copies loses confirmed writes, and does not if a majority has them. */
final class PrimaryCopyTest {
    private static final String LOST = "no-confirmed-write-lost";

    @Test
    void primaryThatConfirmsAloneLosesTheWritesOfAPartition() throws IOException {
        String message = failure("copies-lost-writes", 1).orElseThrow().message();
        assertTrue(message.matches("n1 discarded [0-9]+ acknowledged writes that n3 never received, .*"), message);
    }

    @Test
    void lostCasHasTheSignatureOfALostWriteWithSeeds0To11() throws IOException {
        Set<ViolationKind> kinds = new LinkedHashSet<>();
        for (int seed = 0; seed < 12; seed++) {
            failure("copies-lost-writes", seed, "workload.mix={read: 2, write: 1, cas: 3}", "workload.keys=1")
                    .filter(check -> check.name().equals(LOST))
                    .ifPresent(check -> kinds.add(check.kind()));
        }
        assertEquals(Set.of(new ViolationKind("discarded-write")), kinds);
    }

    @Test
    void anyCopyMayLackWhatAMajorityHas() throws IOException {
        assertEquals(
                LOST,
                failure("copies-majority", 12, "system.options.promote=any")
                        .map(CheckVerdict::name)
                        .orElse(""));
    }

    @Test
    void copiesAnswerWithOldValues() throws IOException {
        assertEquals(
                "linearizable",
                failure("copies-majority", 3, "system.options.reads=any", "workload.driver.load-balancing=random")
                        .map(CheckVerdict::name)
                        .orElse(""));
    }

    @Test
    void nothingIsLostWithAMajorityAndFencing() throws IOException {
        for (int seed = 0; seed < 15; seed++) {
            assertEquals(Optional.empty(), failure("copies-majority", seed), "seed " + seed);
        }
    }

    private static Optional<CheckVerdict> failure(String name, long seed, String... values) throws IOException {
        try (InputStream in = Library.open(name)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Overrides overrides = new Overrides(List.of(values));
            Subject subject = Subject.of(
                    Objects.requireNonNull(ScenarioReader.read(name, text, overrides, Catalog.onClassPath())
                            .scenario()),
                    text,
                    overrides);
            RunResult result =
                    Runs.run(subject, new Seed(seed), RunOptions.LEAN).result();
            return result.checks().stream()
                    .filter(check -> check.verdict() == Verdict.FAIL)
                    .findFirst();
        }
    }
}
