package dev.orrery.programs;

import com.example.JdkTrials;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs {@link JdkTrials} on a later JDK with the agent. */
final class JdkTest {
    @TestFactory
    List<DynamicTest> nativeCallsAndInitializersOnALaterJdk() throws Exception {
        return ProgramsTest.run(JdkTrials.class, /* minutes= */ 5);
    }
}
