package dev.orrery.scenarios.result;

import dev.orrery.sim.fault.IneffectiveFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.time.Durations;
import java.util.Locale;

/**
 * A finding about a run: a fault or check that did not take place, an executed fault without an effect, or a setting that changed the
 * experiment, such as too few clients.
 *
 * @param topic what the warning is about
 * @param key the path of the fault in the scenario, as {@code --set} takes it, such as {@code faults.0}; or the ID of one
 *     executed fault, such as {@code f3}
 * @param fault a short description, such as {@code timeout at 5s}; empty for a setting
 * @param fired whether the fault or check took place. A fault that touched nothing counts as one that never fired
 * @param reason the cause, as a clause
 * @param isMinor whether the warning calls for no action, so that only the JSON result has it
 */
public record FaultWarning(Topic topic, String key, String fault, boolean fired, String reason, boolean isMinor) {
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

    /** Creates the record of the fault at a path in the scenario, which did not take place. */
    public static FaultWarning ofFault(String key, String fault, String reason) {
        return new FaultWarning(Topic.FAULT, key, fault, false, reason, false);
    }

    /** Creates the record that none of the random faults took place. */
    public static FaultWarning ofRandomFaults(String reason) {
        return ofFault("nemesis", "the random faults", reason);
    }

    /** Creates the record of a planned fault that did not take place. */
    public static FaultWarning of(IneffectiveFault fault) {
        String when = switch (fault.planned().timing()) {
            case Timing.At at -> " at " + Durations.format(at.time());
            case Timing.Every every -> " every " + every.period();
            case Timing.When _ -> "";
        };
        return ofFault("faults." + fault.index(), fault.planned().fault().kind() + when, fault.reason());
    }

    /** Creates the record of a check or threshold that examined nothing. */
    public static FaultWarning ofCheck(String name, String reason) {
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
        }
        return fault + " (" + key + ") " + (fired ? "had no effect" : "did not take place") + scope + ": " + reason;
    }
}
