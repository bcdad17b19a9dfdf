package dev.orrery.scenarios.result;

import dev.orrery.sim.fault.IneffectiveFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.time.Durations;
import java.util.Locale;

/**
 * A warning about a fault of the scenario that never fired or had no effect, so that the run did not test it. A warning without a fault
 * is about a setting that changed the experiment, such as too few clients.
 *
 * @param topic what the warning is about
 * @param key the path of the fault in the scenario, as {@code --set} takes it, such as {@code faults.0}; or the ID of one
 *     executed fault, such as {@code f3}
 * @param fault a short description, such as {@code timeout at 5s}; empty for a setting
 * @param fired whether the fault fired at least once
 * @param reason the cause, as a clause
 * @param isMinor whether the warning calls for no action, so that only the JSON result has it
 */
public record FaultWarning(Topic topic, String key, String fault, boolean fired, String reason, boolean isMinor) {
    /** The key of the warning that a test of services finished long before the faults did. */
    public static final String SHORT_TEST = "test.run";

    /** The key of the warning that no random fault had an effect. */
    public static final String NO_FAULT = "nemesis";

    /** The subjects of warnings. */
    public enum Topic {
        /** A setting that changed the experiment. */
        SETTING,
        /** A fault as the scenario states it, with all its repetitions. */
        FAULT,
        /** One executed fault. */
        STEP,

        /** A check or threshold of the scenario that examined nothing. */
        CHECK;

        /** Returns the name in JSON. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Creates a warning about the setting at a path, from a sentence that says what happened and what to change. */
    public static FaultWarning ofSetting(String key, String sentence) {
        return new FaultWarning(Topic.SETTING, key, "", true, sentence, false);
    }

    /** Creates a warning about the fault at a path in the scenario. */
    public static FaultWarning ofFault(String key, String fault, boolean fired, String reason) {
        return new FaultWarning(Topic.FAULT, key, fault, fired, reason, false);
    }

    /** Creates a warning about a planned fault. */
    public static FaultWarning of(IneffectiveFault fault) {
        Timing timing = fault.planned().timing();
        String when = timing instanceof Timing.At at
                ? " at " + Durations.format(at.time())
                : timing instanceof Timing.Every every ? " every " + every.period() : "";
        return ofFault("faults." + fault.index(), fault.planned().fault().kind() + when, fault.fired(), fault.reason());
    }

    /** Creates the record of a check or threshold that examined nothing. */
    static FaultWarning ofCheck(String name, String reason) {
        return new FaultWarning(Topic.CHECK, "checks." + name, name, false, reason, false);
    }

    /** Creates a warning about an executed fault that had no effect. */
    public static FaultWarning ofStep(String id, String kind, String reason) {
        return new FaultWarning(Topic.STEP, id, kind, true, reason, false);
    }

    /** Returns this warning for the JSON result only, because it calls for no action. */
    public FaultWarning minor() {
        return new FaultWarning(topic, key, fault, fired, reason, true);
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
        if (topic == Topic.SETTING) {
            return reason;
        } else if (topic == Topic.CHECK) {
            return fault + " was not exercised" + scope + ": " + reason;
        } else if (key.equals(SHORT_TEST)) {
            return "faults occurred without any load from the test: " + reason;
        }
        return fault + " (" + key + ") " + (fired ? "had no effect" : "never fired") + scope + ": " + reason;
    }
}
