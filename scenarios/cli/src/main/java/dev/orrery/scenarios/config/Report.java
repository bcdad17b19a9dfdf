package dev.orrery.scenarios.config;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The messages about the files. A message may have a name that Orrery knows or a value that it took, but no other text from a file. */
final class Report {
    /** The scenario key for the number of servers. */
    static final String NODES = "system.nodes";

    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    private final Map<String, String> voids = new LinkedHashMap<>();

    /** Records something that the model omits although the result depends on it. */
    void voidResult(Setting place, String what, String why) {
        voidResult(what, place.place() + ": " + what + " is not simulated: " + why);
    }

    /** Records an input that Orrery cannot honour. If its name is a scenario key, the user can supply the value with {@code --set}. */
    void voidResult(String name, String problemAndFix) {
        voids.putIfAbsent(name, problemAndFix);
    }

    void addAll(Report other) {
        warnings.addAll(other.warnings);
        other.voids.forEach(this::voidResult);
    }

    Map<String, String> voids() {
        return voids;
    }

    void note(String note) {
        notes.add(note);
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
