package dev.orrery.scenarios.result;

import java.util.regex.Pattern;

/**
 * A warning about a fault of the scenario that never fired or had no effect, so that the run did not test it. A warning without a fault
 * is about a setting that changed the experiment, such as too few clients.
 *
 * @param key the path of the fault in the scenario, as {@code --set} takes it, such as {@code faults.0}; or the ID of one
 *     executed fault, such as {@code f3}
 * @param fault a short description, such as {@code timeout at 5s}; empty for a setting
 * @param fired whether the fault fired at least once
 * @param reason the cause, as a clause
 */
public record FaultWarning(String key, String fault, boolean fired, String reason) {
    /** The key of the warning that a test of services finished long before the faults did. */
    public static final String SHORT_TEST = "test.run";

    /** The key of the warning that no random fault had an effect. */
    public static final String NO_FAULT = "nemesis";

    /** The mark of a minor warning. A released record cannot gain a component for it. */
    private static final String MINOR = " (no threshold depends on this)";

    private static final Pattern STEP = Pattern.compile("f[0-9]+");

    /** The subjects of warnings. */
    public enum Topic {
        /** A setting that changed the experiment. */
        SETTING,
        /** A fault as the scenario states it, with all its repetitions. */
        FAULT,
        /** One executed fault. */
        STEP
    }

    /** Creates a warning about the setting at a path, from a sentence that says what happened and what to change. */
    public static FaultWarning ofSetting(String key, String sentence) {
        return new FaultWarning(key, "", true, sentence);
    }

    /** Returns this warning for the JSON result only, because it calls for no action. */
    public FaultWarning minor() {
        return new FaultWarning(key, fault, fired, reason + MINOR);
    }

    boolean isMinor() {
        return reason.endsWith(MINOR);
    }

    /** Returns what the warning is about. */
    public Topic topic() {
        return fault.isEmpty() ? Topic.SETTING : STEP.matcher(key).matches() ? Topic.STEP : Topic.FAULT;
    }

    /** Returns the warning in one line, without a full stop. */
    public String text() {
        return text("");
    }

    /** Returns the warning for a sweep in which it applied to every run. The reason is taken from one of the runs. */
    public String textForAllSeeds() {
        return text(" in any seed");
    }

    private String text(String scope) {
        if (topic() == Topic.SETTING) {
            return reason;
        } else if (key.equals(SHORT_TEST)) {
            return "faults occurred without any load from the test: " + reason;
        }
        return fault + " (" + key + ") " + (fired ? "had no effect" : "never fired") + scope + ": " + reason;
    }
}
