package dev.orrery.scenarios.language;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The problems found in one file so far, without duplicates. */
public final class Problems {

    private final String file;
    private final Set<Problem> found = new LinkedHashSet<>();

    /** Creates an empty collection for the file of that name. */
    public Problems(String file) {
        this.file = file;
    }

    /** Adds a problem with a node, and a suggestion for what was probably meant. */
    public void add(ProblemCode code, YamlNode at, String message, Optional<String> meant) {
        found.add(new Problem(code, file, at.line(), at.column(), at.length(), message, meant.orElse(null)));
    }

    void add(ProblemCode code, int line, int column, int length, String message) {
        found.add(new Problem(code, file, line, column, Math.max(1, length), message, null));
    }

    /** Returns all problems, from the top of the file to its bottom. */
    public List<Problem> sorted() {
        return found.stream().sorted(Problem.BY_PLACE).toList();
    }
}
