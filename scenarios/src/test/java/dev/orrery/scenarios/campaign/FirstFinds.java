package dev.orrery.scenarios.campaign;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/** The record of the first failed run of the campaign for each planted bug. */
final class FirstFinds {
    /** Lines with bug, scenario and seed, from the output of {@code orrery mutants --json}. */
    static final String RECORD = "first-finds.txt";

    private FirstFinds() {}

    /**
     * A failed run of a campaign.
     *
     * @param code the code of the planted bug
     * @param scenario the name of the scenario in the library
     */
    record Find(String code, String scenario, Seed seed) {

        /** Returns whether the run is one of the first of the family's campaign. */
        boolean isAmong(MutantFamily family, long runs) {
            Campaign.Batches batches = new Campaign.Batches(family.scenarios(), Campaign.RunRange.first(runs));
            while (batches.hasNext()) {
                Campaign.Batch batch = batches.next();
                if (batch.scenario().equals(scenario)
                        && batch.seeds().first() <= seed.value()
                        && seed.value() <= batch.seeds().last()) {
                    return true;
                }
            }
            return false;
        }

        /** Returns whether the run fails with the planted bug, and only with it. */
        boolean showsBug() {
            return failsWith(code) && !failsWith(Mutants.NONE);
        }

        private boolean failsWith(String mutant) {
            return Signature.of(Runs.run(Campaign.subject(scenario, mutant), seed, RunOptions.LEAN)
                            .result())
                    .isPresent();
        }
    }

    /** Returns the recorded run for a bug. */
    static Optional<Find> of(String code) {
        try (InputStream record = Objects.requireNonNull(FirstFinds.class.getResourceAsStream(RECORD))) {
            return new String(record.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(code + " "))
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Find(code, words[1], Seed.parse(words[2])))
                    .findFirst();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
