package dev.orrery.scenarios.determinism;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.determinism.DeterminismTest.Machine;
import dev.orrery.scenarios.library.Library;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs do not depend on the compiler. The interpreter takes thirty times as long, so it runs only some scenarios. */
@Tag("long")
final class InterpretedRunsTest {

    @Test
    void interpretedRunsEqualCompiledOnes() throws Exception {
        List<String> some = DeterminismTest.some(Library.names());
        Machine interpreter = Machine.start(some, "-Xint");
        assertEquals(Fingerprints.of(some, false), interpreter.fingerprints());
    }
}
