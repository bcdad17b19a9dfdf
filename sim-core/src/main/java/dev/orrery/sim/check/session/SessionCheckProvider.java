package dev.orrery.sim.check.session;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckProvider;
import java.util.Arrays;
import java.util.List;

/** Provides a named check for each session guarantee. */
public final class SessionCheckProvider implements CheckProvider {
    @Override
    public List<Check> checks() {
        return Arrays.stream(SessionGuarantee.values())
                .map(SessionCheckProvider::check)
                .toList();
    }

    private static Check check(SessionGuarantee guarantee) {
        return new Check.OnHistory(
                guarantee.text(),
                guarantee.description()
                        + " A session consists of a client's operations up to the first one with an unknown"
                        + " outcome. Checks registers, multi-value registers and list transactions.",
                () -> SessionCheck.of(guarantee));
    }
}
