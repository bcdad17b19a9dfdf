package dev.orrery.junit;

import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.run.play.Stage;
import dev.orrery.sim.random.Seed;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExecutableInvoker;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.function.Executable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** The method of a simulation test, which can be called many times, each time on a new instance of its class, unless JUnit keeps one. */
final class TestMethod {
    private static final ThreadLocal<@Nullable Object> CURRENT = new ThreadLocal<>();
    private static final int MAX_NAME = 64;

    private final ExecutableInvoker invoker;
    private final Method method;
    private final Class<?> type;
    /** The objects that JUnit keeps for all tests of a class with {@code @TestInstance(PER_CLASS)}. */
    private final Map<Class<?>, Object> shared = new HashMap<>();

    TestMethod(ExtensionContext context) {
        invoker = context.getExecutableInvoker();
        method = context.getRequiredTestMethod();
        type = context.getRequiredTestClass();
        for (Optional<ExtensionContext> of = Optional.of(context);
                of.isPresent();
                of = of.get().getParent()) {
            Class<?> known = of.get().getTestClass().orElse(null);
            if (known != null && of.get().getTestInstanceLifecycle().equals(Optional.of(Lifecycle.PER_CLASS))) {
                context.getRequiredTestInstances()
                        .findInstance(known)
                        .ifPresent(instance -> shared.put(known, instance));
            }
        }
    }

    /** Creates the same test from the classes of another loader. */
    TestMethod(TestMethod original, ClassLoader loader) throws ClassNotFoundException {
        invoker = original.invoker;
        type = loader.loadClass(original.type.getName());
        method = Stream.of(loader.loadClass(original.method.getDeclaringClass().getName())
                        .getDeclaredMethods())
                .filter(each -> each.toString().equals(original.method.toString()))
                .findFirst()
                .orElseThrow();
    }

    /** Calls the method, and then runs the trial if the method has not. */
    void run(Trial trial) throws Throwable {
        call(trial);
        if (trial.played().isEmpty()) {
            trial.run();
        }
    }

    /** Runs a trial, and returns its last run, whether it passes or not; null if the trial did not run. */
    Trial.@Nullable Played attempt(Trial trial) {
        try {
            run(trial);
        } catch (Throwable failed) {
            // The result of the run contains the failure.
        }
        return trial.last();
    }

    /** Returns the trial or the driver with which the current thread calls a method. */
    static Optional<Object> currentArgument() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Returns the constructor of a type with which a test drives a run step by step, such as {@code Sim}; empty for other types. */
    static Optional<Constructor<?>> driver(Class<?> parameter) {
        return Stream.of(parameter)
                .filter(each -> each.getName().startsWith("dev.orrery."))
                .flatMap(each -> Stream.of(each.getDeclaredConstructors()))
                .filter(each -> List.of(each.getParameterTypes()).equals(List.of(Stage.class)))
                .findFirst();
    }

    /** Returns the constructor of the driver that a method takes; empty if it takes none. */
    static Optional<Constructor<?>> driver(Method taking) {
        return Stream.of(taking.getParameterTypes())
                .flatMap(parameter -> driver(parameter).stream())
                .findFirst();
    }

    Class<?> type() {
        return type;
    }

    <A extends Annotation> A annotation(Class<A> annotation) {
        return AnnotationSupport.findAnnotation(method, annotation).orElseThrow();
    }

    /** Returns a new trial, named after the method. Its system is named after the class: {@code store} for StoreTest. */
    Trial trial(Seed seed, RunOptions options) {
        String system = name(type.getSimpleName().replaceFirst("(Simulation)?Tests?$", ""));
        return new Trial(name(method.getName()), system, seed, options);
    }

    /** Returns a name for the scenario language: {@code a-read-sees} for {@code aReadSees}. */
    private static String name(String java) {
        String name = java.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "-")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceFirst("^[^a-z]+", "");
        return name.isEmpty() ? "test" : name.substring(0, Math.min(name.length(), MAX_NAME));
    }

    /** Returns whether all seeds use the same object of a class, so that they must run one after the other. */
    boolean sharesInstances() {
        return !shared.isEmpty();
    }

    /** Calls the method for one of many seeds. Returns why the run showed nothing if other seeds can make up for it, and otherwise null. */
    @Nullable
    AssertionError callAmongSeeds(Trial trial) throws Throwable {
        try {
            call(trial);
            return null;
        } catch (AssertionError failed) {
            if (failed.equals(trial.idleError)) {
                return failed;
            }
            throw failed;
        }
    }

    /** Calls the method with a trial or, if it takes a driver, as the script of that trial. */
    void call(Trial trial) throws Throwable {
        Constructor<?> driver = driver(method).orElse(null);
        if (driver == null) {
            callWith(trial);
        } else {
            driver.setAccessible(true);
            MethodHandle create = MethodHandles.lookup().unreflectConstructor(driver);
            trial.run(stage -> callWith(create.invoke(stage)), type);
        }
    }

    /**
     * Calls the method between its {@code BeforeEach} and {@code AfterEach} methods, in JUnit's order. The latter also run after a failure. The first
     * failure is thrown, with later ones suppressed.
     */
    private void callWith(Object argument) throws Throwable {
        CURRENT.set(argument);
        List<Executable> ends = new ArrayList<>();
        Throwable failure = null;
        try {
            List<Object> instances = newInstances();
            for (Object instance : instances) {
                ends.addAll(0, annotated(AfterEach.class, HierarchyTraversalMode.BOTTOM_UP, instance));
            }
            for (Object instance : instances) {
                for (Executable each : annotated(BeforeEach.class, HierarchyTraversalMode.TOP_DOWN, instance)) {
                    each.execute();
                }
            }
            invoke(method, instances.get(instances.size() - 1));
        } catch (Throwable thrown) {
            failure = thrown;
        }
        for (Executable each : ends) {
            try {
                each.execute();
            } catch (Throwable thrown) {
                if (failure == null) {
                    failure = thrown;
                } else if (failure != thrown) {
                    failure.addSuppressed(thrown);
                }
            }
        }
        CURRENT.remove();
        if (failure != null) {
            throw failure;
        }
    }

    /** Calls a method. Before JUnit 5.11, its invoker cannot resolve our argument, so it is used only for the parameters of other extensions. */
    private void invoke(Method called, Object instance) {
        Object argument = CURRENT.get();
        if (called.getParameterCount() == 1 && called.getParameterTypes()[0].isInstance(argument)) {
            ReflectionSupport.invokeMethod(called, instance, argument);
            return;
        }
        try {
            invoker.invoke(called, instance);
        } catch (ParameterResolutionException unresolved) {
            if (String.valueOf(unresolved.getMessage()).contains("registered for parameter [dev.orrery.")) {
                throw new BrokenRuleError(called.getName() + " has further parameters, which needs JUnit 5.11 or later:"
                        + " upgrade JUnit, or remove these parameters");
            }
            throw unresolved;
        }
    }

    /** Returns the objects for one call, starting with the outermost class. */
    List<Object> newInstances() {
        List<Object> instances = new ArrayList<>();
        addInstance(type, instances);
        return instances;
    }

    /** Adds an object of a class after those of its outer classes. Where JUnit keeps one object for all tests, it is that one. */
    private Object addInstance(Class<?> of, List<Object> instances) {
        Class<?> outer = of.getEnclosingClass();
        boolean isInner = outer != null && !Modifier.isStatic(of.getModifiers());
        Object outerInstance = isInner ? addInstance(outer, instances) : null;
        Object instance = shared.get(of);
        if (instance == null) {
            Constructor<?> constructor = of.getDeclaredConstructors()[0];
            instance = isInner ? invoker.invoke(constructor, outerInstance) : invoker.invoke(constructor);
        }
        instances.add(instance);
        return instance;
    }

    private List<Executable> annotated(
            Class<? extends Annotation> annotation, HierarchyTraversalMode order, Object instance) {
        return AnnotationSupport.findAnnotatedMethods(instance.getClass(), annotation, order).stream()
                .<Executable>map(each -> () -> invoke(each, instance))
                .toList();
    }

    /** Returns the command that runs this test with one seed. */
    String command(Seed seed) {
        return Settings.command(type, method.getName(), seed);
    }
}
