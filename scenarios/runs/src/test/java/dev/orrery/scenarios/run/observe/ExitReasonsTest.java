package dev.orrery.scenarios.run.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ExitReasonsTest {
    @Test
    void crashIsAnErrorOrARepeatedExitWhateverTheProgramPrinted() {
        NodeId node = new NodeId(0, "n1");
        ProcessExit clean = new ProcessExit(node, 1, 0, false, "; child exited at 1s with status 1");
        ProcessExit error = new ProcessExit(node, 1, 1, false, "");
        assertEquals(
                List.of(false, true, true),
                Stream.of(List.of(clean), List.of(error), List.of(clean, clean))
                        .map(exits -> new ExitReasons(exits).crashes().isPresent())
                        .toList());
    }
}
