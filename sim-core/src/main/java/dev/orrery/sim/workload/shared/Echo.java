package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.random.RandomStream;
import java.util.List;

/** The workload {@code echo}: answers that repeat the question. */
public final class Echo extends SharedObject {
    /** Creates the workload. */
    public Echo() {
        super(
                "echo",
                "Clients send strings, and the server echoes them.",
                List.of("echo"),
                new Check.OnHistory("echo", "Every response equals the string that was sent.", EchoCheck::new));
    }

    @Override
    Object argument(long fresh, RandomStream random) {
        return "Please echo " + random.below(128);
    }
}
