package dev.orrery.scenarios.study;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A service provider that runs a study. A file selects the provider by name with the {@code study:} key. Providers are discovered by
 * {@link java.util.ServiceLoader} and are stateless.
 */
@API(status = STABLE, since = "0.1.0")
public interface StudyProvider {

    /** Returns the name, in lower case with hyphens. */
    String name();

    /** Returns alternative names for the {@code study:} key, such as the name of the bundled study. */
    default List<String> aliases() {
        return List.of();
    }

    /** Returns what the study measures, in one or two sentences. */
    String description();

    /** Returns the options. With their defaults, the study takes at most a minute on two processors. */
    default List<Option<?>> options() {
        return List.of();
    }

    /** Validates the options, and returns the reason why they are invalid, or null if they are valid. */
    default @Nullable String validate(Options options) {
        return null;
    }

    /**
     * Runs the study. The same options and the same seed give the same result, on any number of threads.
     *
     * @param options values for {@link #options}, which {@link #validate} has accepted
     * @param progress receives progress reports, and may cancel the study
     * @throws CancellationException if the study was cancelled
     */
    Study run(Options options, Seed seed, Progress progress);

    /** Returns the sentence that answers the study's question, for the top of its report; null to show the question. */
    @API(status = API.Status.INTERNAL)
    default @Nullable String headline(Study study) {
        return null;
    }
}
