package dev.orrery.scenarios.campaign;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The forms in which a campaign runs its scenarios. */
public enum Search {
    /** The scenarios as they are written, with different seeds. */
    WRITTEN,
    /** A random variation of a scenario for each seed. */
    VARIED,
    /** Both forms in turns. Each finds bugs that the other misses. */
    MIXED;

    /**
     * A scenario in one form.
     *
     * @param scenario the name of the scenario
     * @param varied whether each seed runs a variation
     */
    record Turn(String scenario, boolean varied) {}

    /** Returns the order in which the scenarios run. A scenario that {@link ChosenHoles} excludes from variations always runs as written. */
    List<Turn> turns(Collection<String> scenarios) {
        List<Turn> turns = new ArrayList<>();
        for (String scenario : scenarios) {
            boolean varied = this != WRITTEN && !ChosenHoles.isNeverVaried(scenario);
            if (!varied || (this != VARIED && !PlainScenarios.isPlain(scenario))) {
                turns.add(new Turn(scenario, false));
            }
            if (varied) {
                turns.add(new Turn(scenario, true));
            }
        }
        return turns;
    }
}
