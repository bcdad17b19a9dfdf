package dev.orrery.scenarios;

import org.jspecify.annotations.Nullable;

/** The checks that belong to no system or workload, and run without being named in a scenario. */
public enum StandingCheck {
    /** Runs in scenarios with a heal. */
    AVAILABILITY(
            "availability",
            "After the heal, operations of each type complete again within 'heal: converge-within', and continue to complete."
                    + " So do the requests of each client and for each key, unless they may depend on a server that the heal left out."
                    + " Runs in scenarios with a heal. A violation reports how long clients waited and, if the"
                    + " system can determine it, the reason: no leader, a pending request, or a lagging replica."),
    /** Runs in scenarios with a heal, if the system guarantees convergence. */
    CONVERGENCE(
            "convergence",
            "After the heal, replicas converge within 'heal: converge-within', except for values written within that"
                    + " time before the end of the run. Runs in scenarios with a heal, if the system guarantees"
                    + " convergence. Only the healed servers that have not halted are compared. A violation reports the difference and"
                    + " the time of the last change."),
    /** Runs in scenarios with services. */
    TEST(
            "test",
            "The commands under 'test' finish in time, and exit with status 0. Runs in scenarios with 'services'. After a"
                    + " failure, Orrery runs the same seed without faults, and reports whether it fails too."),
    /** Runs for hosted programs. Without services, it is reported only if it does not pass. */
    PROGRAMS_RUN(
            "programs-run",
            "Programs crash only when a fault explains it, and recover afterwards. A fault explains an exit if it"
                    + " affected the node or a node that it communicates with, and ended at most 3s earlier. Only a corrupted disk"
                    + " explains a segmentation fault. The check is inconclusive if the programs do not start, because the run has then"
                    + " not tested what the scenario describes. nodes.log has the programs' output."),
    /** Is reported only if it is inconclusive. */
    INPUTS_HONOURED(
            "inputs-honoured",
            "The run simulates all of its inputs. It is inconclusive if a file from --config has a setting that Orrery cannot simulate, if the"
                    + " scenario lists anything under 'not-simulated', or if replace-node has several targets. It is reported only if it is inconclusive."),

    /** Is reported only if it is inconclusive. */
    FAULTS_FIRE(
            "faults-fire",
            "Each planned fault and at least one random fault take place, and each message under 'network.deliveries' is sent. A fault takes"
                    + " place if it touches a message, disk or process during the test. Otherwise the run is inconclusive. In a sweep, one seed"
                    + " is enough. It is reported only if it is inconclusive."),

    /** Is reported only if it does not pass. */
    WORKS_AT_THE_END(
            "works-at-the-end",
            "The system works again after its faults: requests succeed for every zone, client and key, a job runs, and there is one"
                    + " leader. If it does not work after 'duration', no further fault starts, the servers that the nemesis killed restart, and"
                    + " the run continues. The system gets 30s after its last fault, or 'duration', or four times the longest duration in its"
                    + " options, whichever is longest. It then fails. It is inconclusive if a fault remains, such as a permanent kill, a corrupted"
                    + " disk or a clock jump, or if settling has added four times the run's events plus 500,000. A threshold can allow such an"
                    + " end, such as unavailable: \">= 0s\". It is reported only if it does not pass. A hunt relies on its other seeds."),

    /** Runs always, and is reported only if it fails. */
    NO_EXCEPTION(
            "no-exception",
            "No handler throws an exception, no node handles events endlessly without virtual time advancing, and"
                    + " messages do not multiply without limit. Runs in every scenario, and is reported only if it"
                    + " fails. A violation ends the run, and reports the node, the event and the exception. The"
                    + " trace contains the preceding events.");

    private final String text;
    private final String description;

    StandingCheck(String text, String description) {
        this.text = text;
        this.description = description;
    }

    /** Returns the check with a name; null if there is none. */
    public static @Nullable StandingCheck named(String text) {
        for (StandingCheck check : values()) {
            if (check.text.equals(text)) {
                return check;
            }
        }
        return null;
    }

    /** Returns whether a result lists a check only if it prevents a pass. */
    public static boolean isDoubt(String name) {
        return name.equals(INPUTS_HONOURED.text) || name.equals(FAULTS_FIRE.text) || name.equals(WORKS_AT_THE_END.text);
    }

    /** Returns the name in scenarios and results. */
    public String text() {
        return text;
    }

    /** Returns the description of the check, and of a violation. */
    public String description() {
        return description;
    }
}
