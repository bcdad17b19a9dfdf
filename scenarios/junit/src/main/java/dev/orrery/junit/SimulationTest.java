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
 * A test that runs with many seeds, on all cores. The method has a parameter of type {@link Trial}, and is called once for each
 * seed, on a new instance of its class whose methods for {@code @BeforeEach} and {@code @AfterEach} are called too. Extensions
 * that fill fields do so only for an instance that is not used.
 *
 * <p>In the IDE and in reports this is one test. If seeds fail, it reports the first of them, with the failed check, the
 * address of the run's page, a smaller run with the same failure, and the command that repeats this seed. The first seed runs
 * again to prove that the system is deterministic.
 *
 * <p>System properties, or the environment variables {@code ORRERY_SEED} and so on:
 *
 * <table>
 * <caption>Settings</caption>
 * <tr><td>{@code orrery.seed}</td><td>runs only this seed, such as {@code 0x2A}</td></tr>
 * <tr><td>{@code orrery.seeds}</td><td>replaces {@link #seeds}: a number, or a range such as {@code 0x0..0xFFFF}</td></tr>
 * <tr><td>{@code orrery.shrink}</td><td>the time for shrinking a failed run, by default {@code 10s}; {@code 0s} for none</td></tr>
 * <tr><td>{@code orrery.handler}</td><td>the time after which a handler that does not return is reported, by default {@code
 *     10s}</td></tr>
 * <tr><td>{@code orrery.runs}</td><td>the folder for failed runs, by default {@code target/orrery}</td></tr>
 * </table>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Test
@ExtendWith(SimulationTestExtension.class)
@API(status = STABLE, since = "0.2.0")
public @interface SimulationTest {
    /** Returns the number of seeds, which are counted from 0. */
    int seeds() default 100;

    /**
     * Returns calls that servers and clients may make although they depend on more than the seed, such as {@code
     * java.lang.System.nanoTime} for a log. No result may depend on them.
     */
    String[] allowedCalls() default {};

    /** Returns seeds that failed in the past, such as {@code 0x2A}. They run first. */
    long[] regressions() default {};
}
