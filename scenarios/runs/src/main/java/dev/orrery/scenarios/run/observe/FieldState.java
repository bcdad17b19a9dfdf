package dev.orrery.scenarios.run.observe;

import dev.orrery.sim.node.Inspectable;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.system.ClientProcess;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.trace.PlainValues;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reader of the state of users' processes in one run. A process without a {@link Process#describe} method is read by reflection,
 * breadth first, through maps, lists and the objects of its own project.
 */
public final class FieldState implements BiConsumer<Process, StatePanel> {
    /** The name under which a process shows that its state is incomplete. */
    static final String INCOMPLETE = "(not recorded)";

    static final int MAX_VALUES = 2_000;

    /** The limit on all values that a run reads, which take a few seconds. */
    private static final long MAX_VALUES_PER_RUN = 5_000_000;

    private static final int MAX_LENGTH = 400;

    private final PlainValues values = new PlainValues();
    private final Map<Class<?>, List<Field>> fields = new HashMap<>();
    private final Map<Class<?>, Optional<Project>> projects = new HashMap<>();
    private final IdentityHashMap<Object, List<Inspectable>> inspected = new IdentityHashMap<>();
    private final boolean inspects;
    private long read;

    private record Named(String path, @Nullable Object value) {}

    private FieldState(boolean inspects) {
        this.inspects = inspects;
    }

    /** Returns a reader for one run. */
    public static BiConsumer<Process, StatePanel> reader() {
        return new FieldState(false);
    }

    /** Returns a reader that also shows {@link Inspectable} state and opaque entries. Do not store that trace, because a replay would differ. */
    public static BiConsumer<Process, StatePanel> inspecting() {
        return new FieldState(true);
    }

    @Override
    public void accept(Process process, StatePanel panel) {
        Object root = process instanceof ClientProcess holder ? holder.client() : process;
        if (root instanceof Wrapper wrapper) {
            root = wrapper.wrapped();
        }
        Optional<Project> project = projects.computeIfAbsent(root.getClass(), FieldState::reflectedProject);
        if (project.isEmpty()) {
            process.describe(panel);
            if (inspects && Project.of(root.getClass().getName()).isOrrery()) {
                inspect(root, panel);
            }
        } else {
            walk(root, "", project.get(), panel);
        }
    }

    private void inspect(Object root, StatePanel panel) {
        Project project = Project.of(root.getClass().getName());
        for (Inspectable part : inspected.computeIfAbsent(root, first -> inspectables(root, project))) {
            part.inspect().forEach((name, value) -> walk(value, name, project, panel));
        }
    }

    private List<Inspectable> inspectables(Object root, Project project) {
        List<Object> found = new ArrayList<>(List.of(root));
        for (int i = 0; i < found.size(); i++) {
            for (Named field : fields(found.get(i), "")) {
                Object part = field.value();
                if (part != null && isPart(part, project) && found.stream().noneMatch(other -> other == part)) {
                    found.add(part);
                }
            }
        }
        return found.stream()
                .filter(Inspectable.class::isInstance)
                .map(Inspectable.class::cast)
                .toList();
    }

    private static boolean isPart(Object value, Project project) {
        return project.contains(value.getClass().getName())
                && !value.getClass().isSynthetic()
                && !(value instanceof SystemProvider || value instanceof Cluster);
    }

    /** An object of Orrery that stands in for a user's client. */
    public interface Wrapper {
        /** Returns the user's object. */
        Object wrapped();
    }

    private static Optional<Project> reflectedProject(Class<?> type) {
        boolean describes = Stream.of(type.getMethods())
                .anyMatch(method -> method.getName().equals("describe")
                        && List.of(method.getParameterTypes()).equals(List.of(StatePanel.class))
                        && method.getDeclaringClass() != Process.class);
        return Optional.of(Project.of(type.getName())).filter(project -> !describes && !project.isOrrery());
    }

    private void walk(Object root, String name, Project project, StatePanel panel) {
        if (read > MAX_VALUES_PER_RUN) {
            panel.show(INCOMPLETE, "the run is too long: shrink it, or implement describe");
            return;
        }
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        if (name.isEmpty()) {
            seen.add(root);
        }
        Deque<Named> waiting = new ArrayDeque<>(name.isEmpty() ? fields(root, "") : List.of(new Named(name, root)));
        for (int count = 0; count < MAX_VALUES && !waiting.isEmpty(); count++) {
            Named next = waiting.remove();
            Object value = unwrap(next.value());
            read += value instanceof Collection<?> all
                    ? all.size() + 1
                    : value instanceof Map<?, ?> map ? map.size() + 1 : 1;
            try {
                if (value != null && isValue(value)) {
                    panel.show(next.path(), text(value));
                } else if (value != null && inspects && next.path().endsWith("]") && isOpaque(value, project)) {
                    // An entry such as a pending reply matters by its presence.
                    panel.show(next.path(), "(object)");
                } else if (value != null && seen.add(value)) {
                    waiting.addAll(parts(next.path(), value, project));
                }
            } catch (RuntimeException | LinkageError unreadable) {
                // A user's accessor or collection may throw, which must not change the run.
                panel.show(next.path(), "(unreadable)");
            }
        }
        if (!waiting.isEmpty()) {
            panel.show(INCOMPLETE, "more than " + MAX_VALUES + " values");
        }
    }

    private static @Nullable Object unwrap(@Nullable Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.orElse(null);
            case AtomicReference<?> reference -> reference.get();
            case AtomicBoolean flag -> Boolean.valueOf(flag.get());
            case null, default -> value;
        };
    }

    private static boolean isOpaque(Object value, Project project) {
        return !(value instanceof Map
                || value instanceof Collection
                || value.getClass().isArray()
                || isPart(value, project));
    }

    private static boolean isValue(Object value) {
        return PlainValues.isScalar(value)
                || value instanceof Record
                || value instanceof Set
                || value instanceof byte[];
    }

    /** Returns a value's text. A long text ends with its hash, so that a change of the omitted part is still recorded. */
    private String text(Object value) {
        String text = values.text(value);
        read += text.length() / 16;
        return text.length() <= MAX_LENGTH
                ? text
                : text.substring(0, MAX_LENGTH) + "… #" + Integer.toHexString(text.hashCode());
    }

    private List<Named> parts(String path, Object value, Project project) {
        List<Named> parts = new ArrayList<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, part) -> parts.add(new Named(path + "[" + values.text(key) + "]", part)));
            // Hash order differs between processes, so keys without a distinct text cannot be told apart.
            parts.sort(Comparator.comparing(Named::path));
            if (parts.stream().map(Named::path).distinct().count() < parts.size()) {
                return List.of(new Named(path, values.text(map)));
            }
        } else if (value instanceof Collection<?> all) {
            all.stream().limit(MAX_VALUES).forEach(part -> parts.add(new Named(path + "[" + parts.size() + "]", part)));
        } else if (value.getClass().isArray()) {
            return List.of(new Named(path, PlainValues.elements(value)));
        } else if (isPart(value, project)) {
            return fields(value, path + ".");
        }
        return parts;
    }

    private List<Named> fields(Object owner, String prefix) {
        List<Named> parts = new ArrayList<>();
        for (Field field : fields.computeIfAbsent(owner.getClass(), FieldState::readableFields)) {
            try {
                parts.add(new Named(prefix + field.getName(), field.get(owner)));
            } catch (IllegalAccessException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        return parts;
    }

    private static List<Field> readableFields(Class<?> type) {
        Map<String, Field> byName = new TreeMap<>();
        for (Class<?> owner = type; owner != null && owner.getClassLoader() != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && !field.isSynthetic()
                        && field.trySetAccessible()) {
                    byName.putIfAbsent(field.getName(), field);
                }
            }
        }
        return List.copyOf(byName.values());
    }
}
