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
 * A test that runs scenario files, such as saved cases that you keep as regression tests:
 *
 * <pre>{@code
 * @ScenarioTest("cases")
 * void bugsStayFixed(Trial trial) {
 *     trial.servers(3, Store::new).clients(4, StoreClient::new);
 * }
 * }</pre>
 *
 * <p>The test method supplies the system, unless the scenario specifies a system on the class path. The scenario determines the number of
 * servers and clients. The method does not need to run the trial.
 *
 * <p>Each file is a separate test. A saved case passes only if similar runs pass too: its neighbours, and seeds of the scenario that it was
 * shrunk from. The method is called for each of these runs. If they do not decide whether the bug is fixed, for example because
 * they fail another check or are too few for a rare bug, the test is reported as skipped, with the reason.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith(ScenarioTestExtension.class)
@API(status = STABLE, since = "0.2.0")
public @interface ScenarioTest {
    /** Returns the scenario file, or a directory of scenario files. This is either a test resource or a path in the module's directory. */
    String value();
}
