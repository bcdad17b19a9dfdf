package dev.orrery.junit;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** The check for fields that other extensions set on JUnit's instance of a test class, and that the instances of the seeds would lack. */
final class InjectedFields {
    /** Annotations that ask for no value. Older versions of JUnit lack some of these types. */
    private static final List<String> NOT_INJECTING = List.of("RegisterExtension", "AutoClose", "Deprecated");

    private InjectedFields() {}

    /**
     * Compares JUnit's instances with new ones. Only a test's first call compares, which must precede the {@code BeforeEach} methods.
     *
     * @throws BrokenRuleError if a field was injected
     */
    static void reject(ExtensionContext context) throws IllegalAccessException {
        ExtensionContext.Store checked = context.getStore(ExtensionContext.Namespace.create(InjectedFields.class));
        if (checked.get(context.getUniqueId()) != null) {
            return;
        }
        checked.put(context.getUniqueId(), true);
        List<Object> prepared = context.getRequiredTestInstances().getAllInstances();
        List<Object> created = new TestMethod(context).newInstances();
        for (int i = 0; i < created.size(); i++) {
            for (Field field : ReflectionSupport.findFields(
                    created.get(i).getClass(), InjectedFields::isSettable, HierarchyTraversalMode.TOP_DOWN)) {
                if (isInjected(field, prepared.get(i), created.get(i))) {
                    throw new BrokenRuleError("an extension injects the field "
                            + field.getDeclaringClass().getSimpleName() + "." + field.getName()
                            + ", but each seed runs on a new instance without that value: use a constructor parameter"
                            + " instead, or set the field in a @BeforeEach method");
                }
            }
        }
    }

    private static boolean isSettable(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && !Modifier.isFinal(field.getModifiers())
                && field.trySetAccessible();
    }

    /** An initializer may give each instance another value, so a difference counts only for a field that is unset or marked for an extension. */
    private static boolean isInjected(Field field, Object prepared, Object created) throws IllegalAccessException {
        Object initial = field.get(created);
        boolean isUnset = Objects.equals(initial, Array.get(Array.newInstance(field.getType(), 1), 0));
        boolean isMarked = Stream.of(field.getAnnotations())
                .anyMatch(annotation ->
                        !NOT_INJECTING.contains(annotation.annotationType().getSimpleName()));
        return (isUnset || isMarked) && !Objects.deepEquals(initial, field.get(prepared));
    }
}
