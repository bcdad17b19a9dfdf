package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Reflections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * The classes that a program generates in a reused loader, such as Spring's proxies. A loader cannot define a name twice, so a class that an earlier
 * boot has also generated gets a suffix that only the JVM sees.
 */
final class GeneratedClasses {
    private static final String SUFFIX = "$$orrery";

    /** The names of the classes from earlier boots, which this boot must not find. */
    private final Set<String> earlier = new HashSet<>();

    private final Map<String, Class<?>> current = new HashMap<>();
    private int boot;

    void startBoot() {
        earlier.addAll(current.keySet());
        current.clear();
        boot++;
    }

    boolean isFromEarlierBoot(String name) {
        return earlier.contains(name);
    }

    /** Returns the class that this boot has generated with a name. */
    Class<?> find(String name) throws ClassNotFoundException {
        Class<?> type = current.get(name);
        if (type == null) {
            throw new ClassNotFoundException(name);
        }
        return type;
    }

    /** Returns a class file that refers to this boot's classes. */
    byte[] rename(byte[] bytes) {
        if (earlier.isEmpty()) {
            return bytes;
        }
        ClassWriter writer = new ClassWriter(0);
        Remapper names = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                return earlier.contains(name.replace('/', '.')) ? name + SUFFIX + boot : name;
            }
        };
        new ClassReader(bytes).accept(new ClassRemapper(writer, names), 0);
        return writer.toByteArray();
    }

    /** Returns a class name without the suffix. */
    static String original(String name) {
        int end = name.lastIndexOf(SUFFIX);
        return end < 0 ? name : name.substring(0, end);
    }

    void add(Class<?> type) {
        Reflections.rename(type, original(type.getName()));
        current.put(type.getName(), type);
    }
}
