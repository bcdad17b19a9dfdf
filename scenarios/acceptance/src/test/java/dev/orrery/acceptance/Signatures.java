package dev.orrery.acceptance;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Lists the parts of a type that its users depend on, one per line: its supertypes, and every member that can be called
 * or overridden, with generic types. A later version may add lines, except those that begin with {@value
 * #MUST_IMPLEMENT}. Constructors with their own {@link API} mark are internal, and are omitted.
 *
 * <p>A record's components share one line, because a record pattern depends on their number, types and order. So do the cases of an enum or a
 * sealed type, because an exhaustive switch depends on all of them. Adding a component or a case therefore removes a released line.
 */
final class Signatures {
    /** The prefix of methods that each implementing class must have. */
    static final String MUST_IMPLEMENT = "must implement ";

    private Signatures() {}

    /** Returns all lines of a public type. They include internal methods and fields, because the releases up to 0.5.0 offered such members. */
    static Set<String> of(Class<?> type) {
        return of(type, member -> true);
    }

    /** Returns the lines for a new release's list, which omits the methods and fields that are marked {@code INTERNAL}. */
    static Set<String> offered(Class<?> type) {
        return of(type, member -> {
            API mark = member.getAnnotation(API.class);
            return mark == null || mark.status() != API.Status.INTERNAL;
        });
    }

    private static Set<String> of(Class<?> type, Predicate<AnnotatedElement> isListed) {
        Set<String> lines = new TreeSet<>();
        lines.add(type.isInterface() ? "interface" : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class");
        addSupertypes(type, lines);
        addComponentsOrCases(type, lines);
        boolean isOpen = isOpen(type);
        if (isOpen) {
            lines.add("can be extended");
        }
        for (Field field : type.getFields()) {
            if (isListed.test(field)) {
                lines.add(
                        isStatic(field.getModifiers()) + field.getGenericType().getTypeName() + " " + field.getName());
            }
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isVisible(constructor, isOpen) && !constructor.isAnnotationPresent(API.class)) {
                lines.add("new" + signature(constructor));
            }
        }
        Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
                .filter(method -> isVisible(method, isOpen) && !method.isBridge())
                .filter(method -> method.getDeclaringClass() != Object.class)
                // A mark cannot hide a method that users have to implement.
                .filter(method -> isListed.test(method) || (isOpen && Modifier.isAbstract(method.getModifiers())))
                .forEach(method -> addMethod(method, isOpen, lines));
        return lines;
    }

    /** Returns the changes from the released lines of a type to its current lines that break its users. */
    static List<String> breaks(Set<String> released, Set<String> now) {
        return Stream.concat(
                        released.stream()
                                .filter(line -> !now.contains(line) && !line.startsWith(MUST_IMPLEMENT))
                                .map(line -> "lacks: " + line),
                        now.stream()
                                .filter(line -> line.startsWith(MUST_IMPLEMENT) && !released.contains(line))
                                .map(line -> "asks for more: " + line))
                .toList();
    }

    private static void addComponentsOrCases(Class<?> type, Set<String> lines) {
        if (type.isRecord()) {
            lines.add("has components "
                    + Stream.of(type.getRecordComponents())
                            .map(component -> component.getGenericType().getTypeName() + " " + component.getName())
                            .toList());
        } else if (type.isEnum()) {
            lines.add("has cases "
                    + Stream.of(type.getEnumConstants())
                            .map(constant -> ((Enum<?>) constant).name())
                            .sorted()
                            .toList());
        } else if (type.isSealed()
                && Stream.of(type.getPermittedSubclasses())
                        .anyMatch(subtype -> Modifier.isPublic(subtype.getModifiers()))) {
            // Users cannot switch over a type whose subtypes are all hidden, so those subtypes may change.
            lines.add("has cases "
                    + Stream.of(type.getPermittedSubclasses())
                            .map(Class::getSimpleName)
                            .sorted()
                            .toList());
        }
    }

    private static void addMethod(Method method, boolean isOpen, Set<String> lines) {
        String signature = method.getGenericReturnType().getTypeName() + " " + method.getName() + signature(method);
        lines.add(isStatic(method.getModifiers()) + signature);
        if (isOpen && Modifier.isAbstract(method.getModifiers())) {
            lines.add(MUST_IMPLEMENT + signature);
        }
    }

    private static void addSupertypes(Class<?> type, Set<String> lines) {
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(supertype -> {
                    if (Modifier.isPublic(supertype.getModifiers())) {
                        lines.add("is a " + supertype.getName());
                    }
                    addSupertypes(supertype, lines);
                });
    }

    /** Returns whether users can extend or implement the type. */
    private static boolean isOpen(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers())
                && !type.isSealed()
                && (type.isInterface()
                        || Stream.of(type.getDeclaredConstructors()).anyMatch(made -> isVisible(made, true)));
    }

    private static boolean isVisible(Executable member, boolean isOpen) {
        return !member.isSynthetic()
                && (Modifier.isPublic(member.getModifiers())
                        || (isOpen && Modifier.isProtected(member.getModifiers())));
    }

    private static String isStatic(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static String signature(Executable member) {
        String thrown = Stream.of(member.getGenericExceptionTypes())
                .map(Type::getTypeName)
                .sorted()
                .collect(Collectors.joining(", "));
        return Stream.of(member.getGenericParameterTypes())
                        .map(Type::getTypeName)
                        .collect(Collectors.joining(", ", "(", ")"))
                + (thrown.isEmpty() ? "" : " throws " + thrown);
    }
}
