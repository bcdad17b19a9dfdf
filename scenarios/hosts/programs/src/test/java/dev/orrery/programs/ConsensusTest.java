package dev.orrery.programs;

import com.example.ConsensusTrials;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs {@link ConsensusTrials} as {@link ProgramsTest} runs its trials. */
@Tag("long")
@Tag("programs")
final class ConsensusTest {
    @TestFactory
    List<DynamicTest> trialsOfConsensusLibraries() throws Exception {
        return ProgramsTest.run(ConsensusTrials.class, /* minutes= */ 10);
    }
}
