package dev.orrery.programs;

import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.rewrite.ProgramLoader;
import java.io.Serializable;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The code of a program.
 *
 * @param classes finds its original classes
 * @param files its class path, if that is not the test's
 */
record ProgramCode(ClassLoader classes, List<String> files, Entry entry) {

    /** The work of the main thread. */
    @FunctionalInterface
    interface Entry {
        void run(ProgramLoader loader, String self, List<String> servers) throws Throwable;
    }

    static ProgramCode of(Program.Main main) {
        return ofLambda(main, (loader, self, servers) -> loader.here(main).invokeWithArguments(self, servers));
    }

    /** Returns code that runs an action and then waits, so that the process stays up. */
    static ProgramCode staying(Node.Action<?> action) {
        return ofLambda(action, (loader, self, servers) -> {
            loader.here(action).invokeWithArguments();
            Thread.currentThread().join();
        });
    }

    /** Returns code that only waits, with the classes of a test. */
    static ProgramCode idle(ClassLoader classes) {
        return new ProgramCode(
                classes,
                List.of(),
                (loader, self, servers) -> Thread.currentThread().join());
    }

    private static ProgramCode ofLambda(Serializable lambda, Entry entry) {
        return new ProgramCode(lambda.getClass().getClassLoader(), List.of(), entry);
    }

    static ProgramCode of(Class<?> type, List<String> arguments) {
        mainMethod(type);
        ClassLoader classes = type.getClassLoader();
        return new ProgramCode(
                classes == null ? ProgramCode.class.getClassLoader() : classes,
                List.of(),
                main(type.getName(), arguments));
    }

    static ProgramCode of(Path file, List<String> arguments) {
        ExecutableJar jar = ExecutableJar.open(file);
        return new ProgramCode(jar.classes(), jar.files(), main(jar.mainClass(), arguments));
    }

    private static Entry main(String type, List<String> arguments) {
        return (loader, self, servers) -> runMain(Hooks.forName(type, true, loader), arguments.toArray(String[]::new));
    }

    private static void runMain(Class<?> type, String[] arguments) throws Throwable {
        Method main = mainMethod(type);
        main.setAccessible(true);
        MethodHandles.lookup().unreflect(main).asFixedArity().invokeWithArguments((Object) arguments);
    }

    private static Method mainMethod(Class<?> type) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            Method main = declaredMain(each);
            if (main != null && Modifier.isStatic(main.getModifiers())) {
                return main;
            }
        }
        throw new IllegalArgumentException(type.getName()
                + " has no static main(String[]) method: choose another class, or start it in a lambda expression");
    }

    private static @Nullable Method declaredMain(Class<?> type) {
        try {
            return type.getDeclaredMethod("main", String[].class);
        } catch (NoSuchMethodException missing) {
            return null;
        }
    }
}
