package dev.orrery.programs;

import dev.orrery.junit.Trial;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.random.Seed;
import java.io.File;
import java.io.PrintStream;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs the trial of a {@link Product} with some seeds, and prints a line for each. */
final class ProductRuns {
    private static final ClassLoadingMXBean CLASSES = ManagementFactory.getClassLoadingMXBean();

    private ProductRuns() {}

    /** Loads the classes of a product, apart from the libraries that the tests themselves need. */
    private static ClassLoader loader(String path) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String file : path.split(File.pathSeparator, -1)) {
            urls.add(Path.of(file).toUri().toURL());
        }
        ClassLoader tests = ProductRuns.class.getClassLoader();
        return new URLClassLoader(urls.toArray(URL[]::new), new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.startsWith("dev.orrery.")
                        || name.startsWith("org.jspecify.")
                        || name.startsWith("org.junit.")) {
                    return tests.loadClass(name);
                }
                throw new ClassNotFoundException(name);
            }
        });
    }

    /** Expects a class path, the name of a class with one method that takes a trial or a Sim, and seeds. */
    public static void main(String[] arguments) throws Exception {
        PrintStream results = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        Class<?> type = Class.forName(arguments[1], true, loader(arguments[0]));
        Method run = Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getParameterCount() == 1
                        && Set.of(Trial.class, Sim.class).contains(method.getParameterTypes()[0]))
                // If a test calls a method that returns the result, this is that method.
                .min(Comparator.comparing(method -> method.getReturnType() == void.class))
                .orElseThrow();
        run.setAccessible(true);
        Object test = Modifier.isStatic(run.getModifiers()) ? null : create(type);
        for (String seed : List.of(arguments).subList(2, arguments.length)) {
            long before = processorMillis();
            long loaded = CLASSES.getTotalLoadedClassCount();
            String outcome = outcome(test, run, Seed.parse(seed));
            results.println("seed " + seed + ", " + (processorMillis() - before) + " ms, "
                    + (CLASSES.getTotalLoadedClassCount() - loaded) + " classes: " + outcome);
        }
        // Nothing that a library has left behind keeps the process.
        Runtime.getRuntime().halt(0);
    }

    /** Returns the processor time of all threads, including those that compile and that collect garbage. */
    private static long processorMillis() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
    }

    private static Object create(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    private static String outcome(@Nullable Object test, Method run, Seed seed) throws Exception {
        if (run.getParameterTypes()[0] == Sim.class) {
            return outcomeOfSim(test, run, seed);
        }
        try {
            @Nullable RunResult result = (RunResult) run.invoke(test, Trial.of("product", seed));
            if (result == null) {
                return "passed";
            }
            return Long.toHexString(result.extent().digest()) + " "
                    + result.operations().ok() + " answers, "
                    + result.checks().stream().map(CheckVerdict::name).collect(Collectors.joining(" "));
        } catch (InvocationTargetException failed) {
            if (failed.getCause() instanceof AssertionError violation) {
                return failure(violation);
            }
            throw failed;
        }
    }

    private static String outcomeOfSim(@Nullable Object test, Method run, Seed seed) {
        try {
            Sim.run(seed, sim -> ReflectionSupport.invokeMethod(run, test, sim));
            return "passed";
        } catch (AssertionError violation) {
            return failure(violation);
        }
    }

    private static String failure(AssertionError violation) {
        return "failed: " + String.valueOf(violation.getMessage()).replace("\n", "\\n");
    }
}
