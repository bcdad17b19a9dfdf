package dev.orrery.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.junit.ScenarioTest;
import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Linux;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a JVM on macOS or Windows starts with the agent, and skips the tests that need Linux. */
@Tag("slow")
@Tag("platform")
final class OtherPlatformsTest {
    /** A user's tests. */
    static final class Trials {
        private static final Program SERVER = Program.server((self, all) -> Thread.sleep(1_000_000));

        @SimulationTest
        void scripted(Sim sim) {
            sim.start("a", SERVER);
        }

        @SimulationTest
        void withATrial(Trial trial) {
            trial.servers(1, SERVER)
                    .clients(1, Program.client(servers -> {
                        throw new AssertionError("a client was started");
                    }))
                    .run();
        }

        @Test
        void withoutTheExtension() {
            Sim.run(new Seed(1), this::scripted);
        }

        @ScenarioTest("one-second.yaml")
        void fromAFile(Trial trial) {
            withATrial(trial);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void testsAreSkippedWithTheReason(boolean withAgent) throws Exception {
        String system = Linux.isHost() ? "Mac OS X" : System.getProperty("os.name");
        List<String> options = new ArrayList<>(List.of("-Dos.name=" + system));
        if (withAgent) {
            options.add("-javaagent:" + Processes.agent());
        }
        String printed = Processes.run(options, ProgramsTest.class, "", /* minutes= */ 5, Trials.class.getName());
        assertEquals(
                4,
                printed.lines()
                        .filter(line -> line.matches(".*\t\\S+TestAbortedException: .*Linux.*"))
                        .count(),
                printed);
    }
}
