package dev.orrery.junit;

import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.run.Breakpoint;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.time.Durations;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The settings of a test run: system properties or, for build tools that do not pass these on, environment variables. */
final class Settings {
    private static final String SEED = "orrery.seed";
    private static final int MAX_SEEDS = 1_000_000;

    private Settings() {}

    private static <T> Optional<T> get(String property, Function<String, T> parser) {
        String variable = property.replace('.', '_').toUpperCase(Locale.ROOT);
        String text = System.getProperty(property, System.getenv(variable));
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        try {
            return Optional.of(parser.apply(text.strip()));
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(property + ": " + wrong.getMessage(), wrong);
        }
    }

    /** Returns whether only one seed runs, to find the cause of its failure. */
    static boolean isSingleSeed() {
        return get(SEED, Seed::parse).isPresent();
    }

    /** Returns the seeds of a test, in the order in which they run. */
    static List<Seed> seeds(int count, long[] regressions) {
        Optional<Seed> single = get(SEED, Seed::parse);
        if (single.isPresent()) {
            return List.of(single.get());
        }
        if (count < 1) {
            throw new IllegalArgumentException("a simulation test needs at least 1 seed, not " + count);
        }
        SeedRange range = get("orrery.seeds", SeedRange::parse).orElse(new SeedRange(0, count - 1L));
        if (range.count() > MAX_SEEDS) {
            throw new IllegalArgumentException(
                    "a simulation test runs at most " + MAX_SEEDS + " seeds, not " + range.count());
        }
        List<Seed> seeds = new ArrayList<>();
        for (long regression : regressions) {
            seeds.add(new Seed(regression));
        }
        for (long i = 0; i < range.count(); i++) {
            seeds.add(new Seed(range.first() + i));
        }
        return seeds;
    }

    /** Returns the time for shrinking a failed run, in nanoseconds. */
    static long shrinkNanos() {
        return get("orrery.shrink", Durations::parse).orElse(10_000_000_000L);
    }

    /** Returns the time after which a handler that does not return is reported, in nanoseconds. A debugger may stop it for as long as it likes. */
    static long handlerNanos() {
        return get("orrery.handler", Durations::parse)
                .orElse(Breakpoint.isDebugged() ? Long.MAX_VALUE : 10_000_000_000L);
    }

    /** Returns the options of a test's own run, with a breakpoint if one is set. */
    static RunOptions options(Progress progress) {
        RunOptions options = RunOptions.DEFAULT.progress(progress);
        return get("orrery.break", Long::parseUnsignedLong)
                .map(step -> options.observer(new Breakpoint(step, System.out::println)))
                .orElse(options);
    }

    /** Returns whether a failure also gets its necessary faults, which takes a run for each fault and each pair. */
    static boolean explains() {
        return explain().orElse(false);
    }

    /** Returns the time for the search for suspect steps, in nanoseconds. By default, it is the time for shrinking. */
    static long suspectNanos() {
        return explain().map(explains -> explains ? Long.MAX_VALUE : 0).orElseGet(Settings::shrinkNanos);
    }

    private static Optional<Boolean> explain() {
        return get("orrery.explain", Option.flag("orrery.explain", false, "")::parse);
    }

    /** Returns the number of neighbours, and of original seeds, to try when a saved case passes. */
    static @Nullable Integer similarRuns() {
        return get("orrery.similar", Integer::parseUnsignedInt).orElse(null);
    }

    /** Returns the folder for failed runs. */
    static Path runs() {
        return get("orrery.runs", Path::of).orElseGet(() -> Path.of(isGradle() ? "build" : "target", "orrery"));
    }

    private static boolean isGradle() {
        return Files.notExists(Path.of("pom.xml"))
                && (Files.exists(Path.of("build.gradle")) || Files.exists(Path.of("build.gradle.kts")));
    }

    /** Returns a command with the setting that explains its failure. */
    static String explaining(String command) {
        return isGradle()
                ? "ORRERY_EXPLAIN=true " + command
                : command + " " + Reproduction.quoted("-Dorrery.explain=true");
    }

    /** Returns the command that runs a test with one seed. */
    static String command(Class<?> test, String method, Seed seed) {
        if (isGradle()) {
            return "ORRERY_SEED=" + seed.brief() + " gradle test --tests '" + test.getName() + "." + method + "'";
        }
        String name = test.getName()
                .substring(
                        test.getPackageName().isEmpty()
                                ? 0
                                : test.getPackageName().length() + 1);
        // Failsafe runs these classes, after it has built the jar that they may start.
        boolean isIntegration = name.matches("IT[A-Z].*|.*IT(Case)?");
        // PowerShell would expand the $ of a nested class inside the double quotes that cmd needs.
        name = File.separatorChar == '/' ? name : name.replace('$', '*');
        String option = Reproduction.quoted("-D" + SEED + "=" + seed.brief());
        return isIntegration
                ? "mvn verify " + Reproduction.quoted("-Dit.test=" + name + "#" + method) + " " + option
                : "mvn test -Dtest=" + Reproduction.quoted(name + "#" + method) + " " + option;
    }
}
