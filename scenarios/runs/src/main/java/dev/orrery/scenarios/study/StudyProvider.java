package dev.orrery.scenarios.study;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Runs a study. A file selects the provider by its name with the key {@code study:}. Providers are found by {@link
 * java.util.ServiceLoader} and are stateless.
 */
@API(status = STABLE, since = "0.1.0")
public interface StudyProvider {

    /** Returns the name, in lower case with hyphens. */
    String name();

    /** Returns alternative names for the key {@code study:}, such as that of the bundled study. */
    default List<String> aliases() {
        return List.of();
    }

    /** Returns what the study measures, in one or two sentences. */
    String description();

    /** Returns the options. With their defaults, the study takes at most a minute on two processors. */
    default List<Option<?>> options() {
        return List.of();
    }

    /** Returns the reason why these options are not possible; null if they are. */
    default @Nullable String validate(Options options) {
        return null;
    }

    /** Calls {@link #validate}, under its former name. Override either method. To delegate to another provider, call this one. */
    default @Nullable String objection(Options options) {
        return validate(options);
    }

    /**
     * Runs the study. The same options and the same seed give the same result, on any number of threads.
     *
     * @param options values for {@link #options}, without an {@link #objection}
     * @param progress receives the progress, and may cancel the study
     * @throws CancellationException if the study was cancelled
     */
    Study run(Options options, Seed seed, Progress progress);

    /** Receives the progress of a study in steps, which take about the same time. Reports may come from any thread. */
    @API(status = STABLE, since = "0.1.0")
    interface Progress extends dev.orrery.sim.Progress {
        /** Ignores all reports, and never cancels the study. */
        Progress UNHEARD = (done, all) -> {};

        /**
         * The former name of {@link #report}.
         *
         * @deprecated call {@link #report}
         */
        @Deprecated
        void at(long done, long all);

        @Override
        default void report(long done, long total) {
            at(done, total);
        }

        /** Returns the progress of a study that passes everything on to another one. */
        static Progress of(dev.orrery.sim.Progress progress) {
            return new Progress() {
                @Override
                public void at(long done, long all) {
                    progress.report(done, all);
                }

                @Override
                public boolean isCancelled() {
                    return progress.isCancelled();
                }
            };
        }
    }
}
