package dev.orrery.acceptance;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The groups of source files in which each file depends on all others, directly or indirectly.
 *
 * @param uses by file, the files that it refers to
 */
record FileCycles(Map<String, Set<String>> uses) {

    /** Collects the references within each package. Another rule rejects cycles that span packages. */
    static FileCycles of(JavaClasses classes) {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (JavaClass type : classes) {
            Set<String> used = uses.computeIfAbsent(fileOf(type), file -> new TreeSet<>());
            type.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(target -> target.getPackageName().equals(type.getPackageName()))
                    .forEach(target -> used.add(fileOf(target)));
        }
        return new FileCycles(uses);
    }

    private static String fileOf(JavaClass type) {
        return type.getPackageName() + "/" + type.getSourceCodeLocation().getSourceFileName();
    }

    /** Returns the cycles that have more than this number of files. */
    List<Set<String>> largerThan(int files) {
        Map<String, Set<String>> reached = new TreeMap<>();
        uses.keySet().forEach(file -> reached.put(file, reachedFrom(file)));
        return reached.keySet().stream()
                .map(file -> cycleOf(file, reached))
                .filter(cycle -> cycle.size() > files)
                .distinct()
                .toList();
    }

    private static Set<String> cycleOf(String file, Map<String, Set<String>> reached) {
        Set<String> cycle = new TreeSet<>(reached.getOrDefault(file, Set.of()));
        cycle.removeIf(other -> !reached.getOrDefault(other, Set.of()).contains(file));
        return cycle;
    }

    private Set<String> reachedFrom(String start) {
        Set<String> reached = new TreeSet<>();
        Deque<String> next = new ArrayDeque<>(List.of(start));
        while (!next.isEmpty()) {
            uses.getOrDefault(next.pop(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(next::push);
        }
        return reached;
    }
}
