package dev.orrery.scenarios.coverage;

import dev.orrery.scenarios.run.Project;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the calls of {@link dev.orrery.sim.node.Host#sometimes} in the code of a system, whether a run reaches them or not. */
public final class SituationCalls {
    /** The situations by class, since a campaign begins very many sweeps of one system. */
    private static final ClassValue<Set<String>> KNOWN = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return in(List.of(type));
        }
    };

    private SituationCalls() {}

    /** Returns the situations that a class names, or other classes of its project that it uses. */
    static Set<String> of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Returns the situations that some classes name, or other classes of their projects that they use. */
    public static Set<String> in(Collection<Class<?>> classes) {
        Set<String> situations = new TreeSet<>();
        Set<Project> projects = new LinkedHashSet<>();
        Set<String> seen = new LinkedHashSet<>();
        Deque<String> left = new ArrayDeque<>();
        ClassLoader loader = SituationCalls.class.getClassLoader();
        for (Class<?> each : classes) {
            projects.add(Project.of(each.getName()));
            loader = each.getClassLoader() == null ? loader : each.getClassLoader();
            if (seen.add(each.getName())) {
                left.add(each.getName());
            }
        }
        while (!left.isEmpty()) {
            ClassFile file = ClassFile.of(left.remove(), loader);
            situations.addAll(file.situations());
            for (String call : file.calls()) {
                String owner = call.substring(0, call.lastIndexOf('.'));
                if (projects.contains(Project.of(owner)) && seen.add(owner)) {
                    left.add(owner);
                }
            }
        }
        return situations;
    }
}
