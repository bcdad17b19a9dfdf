package dev.orrery.scenarios.coverage;

import dev.orrery.scenarios.run.observe.Project;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.SelfDescribingMessage;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The things that a system's code can do, whether a run reaches them or not.
 *
 * @param situations the names that it passes to {@link dev.orrery.sim.node.Host#sometimes}
 * @param messages the message types that it creates, except those that choose their own names
 */
public record ReachableCode(Set<String> situations, Set<String> messages) {
    /** The results by class, since a campaign begins very many sweeps of one system. */
    private static final ClassValue<ReachableCode> KNOWN = new ClassValue<>() {
        @Override
        protected ReachableCode computeValue(Class<?> type) {
            return in(List.of(type));
        }
    };

    /** Reads a class, and the other classes of its project that it uses. */
    static ReachableCode of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Reads some classes, and the other classes of their projects that they use. */
    public static ReachableCode in(Collection<Class<?>> classes) {
        Set<String> created = new TreeSet<>();
        Set<String> situations = new TreeSet<>();
        Set<Project> projects = new LinkedHashSet<>();
        Set<String> seen = new LinkedHashSet<>();
        Deque<String> left = new ArrayDeque<>();
        ClassLoader loader = ReachableCode.class.getClassLoader();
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
                if (call.endsWith(".<init>") && seen.contains(owner)) {
                    created.add(owner);
                }
            }
        }
        return new ReachableCode(situations, messagesAmong(created, loader));
    }

    private static Set<String> messagesAmong(Set<String> classes, ClassLoader loader) {
        Set<String> messages = new TreeSet<>();
        for (String name : classes) {
            try {
                Class<?> type = Class.forName(name, false, loader);
                if (type.isRecord()
                        && Message.class.isAssignableFrom(type)
                        && !SelfDescribingMessage.class.isAssignableFrom(type)) {
                    messages.add(type.getSimpleName());
                }
            } catch (ClassNotFoundException | LinkageError missing) {
                // A class of an optional library that is absent cannot be sent.
            }
        }
        return messages;
    }
}
