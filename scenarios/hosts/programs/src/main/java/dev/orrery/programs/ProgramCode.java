package dev.orrery.programs;

import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.rewrite.ProgramLoader;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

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
        return (loader, self, servers) -> runMain(type, loader, arguments.toArray(String[]::new));
    }

    /** Calls the main method of a class as the {@code java} command does. */
    static void runMain(String name, ProgramLoader loader, String[] arguments) throws Throwable {
        Class<?> type = Hooks.forName(name, true, loader);
        Method main = mainMethod(type);
        main.setAccessible(true);
        MethodHandle call = MethodHandles.lookup().unreflect(main).asFixedArity();
        if (!Modifier.isStatic(main.getModifiers())) {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            call = call.bindTo(
                    MethodHandles.lookup().unreflectConstructor(constructor).invoke());
        }
        call.invokeWithArguments(main.getParameterCount() == 0 ? List.of() : List.of((Object) arguments));
    }

    private static Method mainMethod(Class<?> type) {
        return findMain(type, String[].class)
                .or(() -> findMain(type))
                .orElseThrow(() -> new IllegalArgumentException(type.getName()
                        + " has no main method: choose another class, or start it in a lambda expression"));
    }

    private static Optional<Method> findMain(Class<?> type, Class<?>... parameters) {
        Stream<Method> declared = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()));
        return Stream.concat(declared, Stream.of(type.getMethods()))
                .filter(method ->
                        method.getName().equals("main") && Arrays.equals(method.getParameterTypes(), parameters))
                .filter(method -> method.getReturnType() == void.class && !Modifier.isPrivate(method.getModifiers()))
                .findFirst();
    }
}
