package dev.orrery.programs.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** A check that this JDK has the methods and fields that the agent changes. A renamed method would otherwise keep using the real machine. */
final class JdkMembers {
    private final Map<String, Module> modules = new HashMap<>();
    private final Map<String, Set<String>> members = new HashMap<>();

    private JdkMembers() {
        for (Module module : ModuleLayer.boot().modules()) {
            module.getPackages().forEach(name -> modules.put(name, module));
        }
    }

    /** Checks that these members exist. A member has a name such as {@code java/lang/Thread.start}. */
    static void require(Collection<String> required) {
        JdkMembers jdk = new JdkMembers();
        String missing = required.stream()
                .filter(member -> !jdk.has(member))
                .map(member -> member.replace('/', '.'))
                .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            throw new IllegalStateException("cannot simulate programs on JDK " + Runtime.version()
                    + ", because these members are missing or have changed: " + missing + ". Use JDK "
                    + ProgramAgent.TESTED_JDK);
        }
    }

    private boolean has(String member) {
        String type = member.substring(0, member.indexOf('.'));
        Module module = modules.get(type.substring(0, type.lastIndexOf('/')).replace('/', '.'));
        // A program cannot use a module that this JVM does not have.
        return module == null
                || members.computeIfAbsent(type, first -> read(module, type))
                        .contains(member.substring(type.length() + 1));
    }

    /** Reads the class file, because loading the class would cost more. */
    private static Set<String> read(Module module, String type) {
        ClassNode node = new ClassNode();
        try (InputStream in = module.getResourceAsStream(type + ".class")) {
            if (in != null) {
                new ClassReader(in).accept(node, ClassReader.SKIP_CODE);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        Set<String> names = new HashSet<>();
        Set<String> replaced = JdkChanges.hooks(type).keySet();
        node.fields.stream().filter(field -> !replaced.contains(field.name)).forEach(field -> names.add(field.name));
        for (MethodNode method : node.methods) {
            boolean hasCode = (method.access & (Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT)) == 0;
            if (hasCode
                    && (!replaced.contains(method.name)
                            || JdkRewriter.hasHook(type, method.access, method.name, method.desc))) {
                names.add(method.name);
                names.add(method.name + method.desc);
            }
        }
        return names;
    }
}
