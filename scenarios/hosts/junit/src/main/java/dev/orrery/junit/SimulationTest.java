package dev.orrery.junit;

import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that runs with many seeds, in parallel on all cores. The test method takes a {@link Trial} or a {@code Sim} parameter and is called once per seed.
 * Each call uses a new instance of the test class, with its {@code @BeforeEach} and {@code @AfterEach} methods. A test fails if another
 * extension injects a field of its class, so use a constructor parameter instead. A failed assumption skips only its own seed.
 *
 * <p>IDEs and test reports show all seeds as a single test. If any seeds fail, the test reports the first failing seed, with the failed
 * check, the location of the HTML report, a shrunk run with the same failure, and the command that reproduces the run. The first seed runs
 * twice to verify that the system is deterministic.
 *
 * <p>You can configure the test with these system properties, or with the corresponding environment variables, such as {@code ORRERY_SEED}:
 *
 * <table>
 * <caption>Settings</caption>
 * <tr><td>{@code orrery.seed}</td><td>runs only this seed, such as {@code 0x2A}</td></tr>
 * <tr><td>{@code orrery.seeds}</td><td>replaces {@link #seeds}: a number, or a range such as {@code 0x0..0xFFFF}</td></tr>
 * <tr><td>{@code orrery.shrink}</td><td>the time limit for shrinking a failed run, by default {@code 10s}; {@code 0s} disables it</td></tr>
 * <tr><td>{@code orrery.explain}</td><td>{@code true} adds the necessary faults to a failure; {@code false} omits its suspect steps</td></tr>
 * <tr><td>{@code orrery.handler}</td><td>the CPU time or blocked time after which a handler that does not return is reported, by default {@code
 *     10s}</td></tr>
 * <tr><td>{@code orrery.break}</td><td>the step before which {@code Breakpoint.reached} is called, for a debugger</td></tr>
 * <tr><td>{@code orrery.similar}</td><td>the number of neighbours and of original seeds in a {@link ScenarioTest}, by default 100</td></tr>
 * <tr><td>{@code orrery.runs}</td><td>the directory for failed runs, by default {@code target/orrery}</td></tr>
 * </table>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Test
@ExtendWith(SimulationTestExtension.class)
@API(status = STABLE, since = "0.2.0")
public @interface SimulationTest {
    /** Returns the number of seeds to run, starting with seed 0. */
    int seeds() default 100;

    /**
     * Returns the nondeterministic calls that servers and clients are allowed to make, such as {@code java.lang.System.nanoTime} for
     * logging. Results must not depend on these calls.
     */
    String[] allowedCalls() default {};

    /** Returns seeds that failed in the past, such as {@code 0x2A}. They run first. */
    long[] regressions() default {};
}
