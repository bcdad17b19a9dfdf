package dev.orrery.programs;

import com.example.ClientTrials;
import com.example.CorrectProgramTrials;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs {@link CorrectProgramTrials} and {@link ClientTrials} as {@link ProgramsTest} runs its trials. */
final class CorrectProgramsTest {
    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> huntsWithFewSeeds() throws Exception {
        return ProgramsTest.run(CorrectProgramTrials.class, /* minutes= */ 5);
    }

    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> huntsWithManySeeds() throws Exception {
        return ProgramsTest.run(CorrectProgramTrials.ManySeeds.class, /* minutes= */ 10);
    }

    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> trialsOfClients() throws Exception {
        return ProgramsTest.run(ClientTrials.class, /* minutes= */ 5);
    }
}
