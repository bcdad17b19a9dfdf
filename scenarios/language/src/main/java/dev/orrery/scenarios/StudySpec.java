package dev.orrery.scenarios;

import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Options;
import java.util.Optional;

/**
 * The description of a study in a file. Study, seed and version determine the result.
 *
 * @param name the name, in lower case with hyphens
 * @param description the purpose of the study; may be empty
 * @param provider the implementation
 * @param options values for the provider's options
 * @param seed the default seed; empty to draw one
 */
public record StudySpec(
        String name, String description, StudyProvider provider, Options options, Optional<Seed> seed) {}
