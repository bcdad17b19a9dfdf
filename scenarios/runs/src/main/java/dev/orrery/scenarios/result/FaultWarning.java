package dev.orrery.scenarios.result;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/**
 * A warning about a fault of the scenario that never fired or had no effect, so that the run did not test it.
 *
 * @param key the path of the fault in the scenario, as {@code --set} takes it, such as {@code faults.0}
 * @param fault a short description, such as {@code timeout at 5s}
 * @param fired whether the fault fired at least once
 * @param reason the cause, as a clause
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record FaultWarning(String key, String fault, boolean fired, String reason) {
    /** The key of the warning that a test of services finished long before the faults did. */
    @API(status = API.Status.INTERNAL)
    public static final String SHORT_TEST = "test.run";

    /** The key of the warning that a test of services met no random fault. */
    @API(status = API.Status.INTERNAL)
    public static final String NO_FAULT = "nemesis";

    /** Returns the warning in one line, without a full stop. */
    public String text() {
        return text("");
    }

    /** Returns the warning for a sweep in which it applied to every run. The reason is taken from one of the runs. */
    public String textForAllSeeds() {
        return text(" in any seed");
    }

    private String text(String scope) {
        if (key.equals(SHORT_TEST)) {
            return "faults occurred without any load from the test: " + reason;
        }
        return fault + " (" + key + ") " + (fired ? "had no effect" : "never fired") + scope + ": " + reason;
    }
}
