package dev.orrery.programs;

import com.example.ClassPathTrials;
import com.example.JdkTrials;
import com.example.ReuseTrials;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs {@link JdkTrials}, {@link ClassPathTrials} and {@link ReuseTrials} in a process with the agent. */
@Tag("long")
@Tag("programs")
final class JdkTest {
    @TestFactory
    List<DynamicTest> nativeCallsAndInitializers() throws Exception {
        return ProgramsTest.run(JdkTrials.class, /* minutes= */ 5);
    }

    @TestFactory
    List<DynamicTest> classPathResources() throws Exception {
        return ProgramsTest.run(ClassPathTrials.class, /* minutes= */ 5);
    }

    @TestFactory
    List<DynamicTest> reusedClasses() throws Exception {
        return ProgramsTest.run(ReuseTrials.class, /* minutes= */ 5);
    }
}
