package dev.orrery.scenarios.campaign;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/** The record of the first failed run of the campaign for each planted bug. */
final class FirstFinds {
    /** Lines with bug, scenario, seed and, for a variation, the word {@code variation}, from the output of {@code orrery mutants --json}. */
    static final String RECORD = "first-finds.txt";

    private FirstFinds() {}

    /**
     * A failed run of a campaign.
     *
     * @param code the code of the planted bug
     * @param scenario the name of the scenario in the library
     * @param varied whether the run is a variation of the scenario
     */
    record Find(String code, String scenario, Seed seed, boolean varied) {

        /** Returns whether the run is one of the first of the family's campaign. */
        boolean isAmong(MutantFamily family, long runs) {
            Campaign.Batches batches = new Campaign.Batches(
                    Search.MIXED.turns(family.scenarios()), name -> 1, new Campaign.RunRange(0, runs));
            while (batches.hasNext()) {
                Campaign.Batch batch = batches.next();
                if (batch.turn().equals(new Search.Turn(scenario, varied))
                        && batch.seeds().first() <= seed.value()
                        && seed.value() <= batch.seeds().last()) {
                    return true;
                }
            }
            return false;
        }

        /** Returns whether the run fails with the planted bug, and only with it. */
        boolean showsBug() {
            Scenario drawn = Variation.of(
                    Campaign.subject(Campaign.read(scenario), code).scenario().withHunt(varied), seed);
            RunResult result = Runs.run(Campaign.subject(drawn, code), seed, RunOptions.LEAN)
                    .result();
            return Signature.of(result).isPresent() && !Campaign.failsWithoutBug(drawn, seed);
        }
    }

    /** Returns the recorded run for a bug. */
    static Optional<Find> of(String code) {
        try (InputStream record = Objects.requireNonNull(FirstFinds.class.getResourceAsStream(RECORD))) {
            return new String(record.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(code + " "))
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Find(code, words[1], Seed.parse(words[2]), words.length > 3))
                    .findFirst();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
