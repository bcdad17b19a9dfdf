package dev.orrery.junit;

import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that runs scenarios from files, such as the saved cases of bugs that must not return:
 *
 * <pre>{@code
 * @ScenarioTest("cases")
 * void bugsStayFixed(Trial trial) {
 *     trial.servers(3, Store::new).clients(4, StoreClient::new);
 * }
 * }</pre>
 *
 * <p>The method gives the system, unless the scenario names one on the class path. The number of servers and clients is that of the
 * scenario. The method need not run the trial.
 *
 * <p>Each file is a test of its own. That of a saved case passes if its bug is fixed. If a fault or a message of the case no longer
 * occurs, the case proves nothing; the test is then reported as skipped, with the reason.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith(ScenarioTestExtension.class)
@API(status = STABLE, since = "0.2.0")
public @interface ScenarioTest {
    /** Returns the scenario's file, or a folder of them: a resource of the tests, or a path in the module's folder. */
    String value();
}
