package dev.orrery.acceptance;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The parts of a type that its users can depend on, one per line: its supertypes, and the members that they can call or override. */
final class Signatures {
    private static final String MUST_IMPLEMENT = "must implement ";
    private static final Pattern OWN_TYPE = Pattern.compile("dev\\.orrery\\.[\\w.$]+");

    private Signatures() {}

    /**
     * Returns the lines of a type. A member is internal if it has that mark or names an internal type, unless users must implement it.
     *
     * @param api the names of the API's types
     */
    static Set<String> of(Class<?> type, Set<String> api) {
        Set<String> lines = new TreeSet<>();
        addSupertypes(type, lines);
        for (Field field : type.getDeclaredFields()) {
            if (isVisible(field.getModifiers()) && !isInternal(field)) {
                lines.add(prefix(field.getModifiers()) + field.getGenericType().getTypeName() + " " + field.getName());
            }
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isVisible(constructor.getModifiers()) && !isInternal(constructor)) {
                lines.add("new" + parameters(constructor));
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            boolean isOffered = !isInternal(method) || Modifier.isAbstract(method.getModifiers());
            if (isVisible(method.getModifiers()) && !method.isSynthetic() && isOffered) {
                lines.add(prefix(method.getModifiers())
                        + method.getGenericReturnType().getTypeName() + " " + method.getName() + parameters(method));
            }
        }
        lines.removeIf(line -> !line.startsWith(MUST_IMPLEMENT)
                && !OWN_TYPE.matcher(line).results().allMatch(name -> api.contains(name.group())));
        return lines;
    }

    static boolean isInternal(AnnotatedElement element) {
        API mark = element.getAnnotation(API.class);
        return mark != null && mark.status() == API.Status.INTERNAL;
    }

    private static void addSupertypes(Class<?> type, Set<String> lines) {
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(supertype -> supertype != Object.class)
                .forEach(supertype -> {
                    lines.add("is a " + supertype.getName());
                    addSupertypes(supertype, lines);
                });
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String prefix(int modifiers) {
        return Modifier.isAbstract(modifiers) ? MUST_IMPLEMENT : Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static String parameters(Executable member) {
        String thrown = names(member.getGenericExceptionTypes());
        return "(" + names(member.getGenericParameterTypes()) + ")" + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }
}
