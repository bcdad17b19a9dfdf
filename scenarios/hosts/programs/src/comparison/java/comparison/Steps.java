package comparison;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;

/** The words in which the programs of this package say what the JDK did. Each prints lines that are the same in every run on the JDK. */
final class Steps {
    private Steps() {}

    interface Call {
        Object call() throws Throwable;
    }

    interface Action {
        void run() throws Throwable;
    }

    /** Runs the programs of a class: those that are named, or all. The process ends with the last one. */
    static void run(Class<?> programs, String... names) {
        // What ends a thread is printed with a stack trace, which differs between versions.
        System.setErr(new java.io.PrintStream(java.io.OutputStream.nullOutputStream()));
        String[] chosen = names.length > 0
                ? names
                : Arrays.stream(programs.getDeclaredMethods())
                        .filter(method -> method.getParameterCount() == 0 && method.getReturnType() == void.class)
                        .map(Method::getName)
                        .sorted(Comparator.naturalOrder())
                        .toArray(String[]::new);
        for (String name : chosen) {
            try {
                Method program = programs.getDeclaredMethod(name);
                program.setAccessible(true);
                program.invoke(null);
                print("end of " + name);
            } catch (InvocationTargetException thrown) {
                print(name + " threw " + thrown.getCause());
            } catch (ReflectiveOperationException missing) {
                throw new IllegalArgumentException("there is no program " + name, missing);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    /** Prints a line, without what differs between runs: addresses of objects, the progress of pools, and ports. */
    static void print(Object value) {
        String folder = System.getProperty("user.dir");
        System.out.println(String.valueOf(value)
                .replace(folder.equals("/") ? "/\0" : folder, "")
                .replaceAll("(?<=/a)\\d{12,}", "number")
                .replace('\n', ' ')
                .replaceAll("(0x|@)[0-9a-f]{4,}", "$1…")
                .replaceAll("(?<=ThreadPoolExecutor@…)\\[.*]", "")
                .replaceAll("(?<=127.0.0.1:)\\d+", "port"));
        System.out.flush();
    }

    /** Prints what a call returns or throws. */
    static void result(String label, Call call) {
        String result;
        try {
            result = String.valueOf(call.call());
        } catch (Throwable thrown) {
            result = thrown.getClass().getName() + ": " + thrown.getMessage();
        }
        print(label + " -> " + result);
    }

    /** Prints whether an action succeeds, or what it throws. */
    static void attempt(String label, Action action) {
        result(label, () -> {
            action.run();
            return "ok";
        });
    }

    static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    static Thread start(Action action) {
        return start("other", action);
    }

    /** Starts a daemon thread, which prints what ends it. */
    static Thread start(String name, Action action) {
        Thread thread = new Thread(
                () -> {
                    try {
                        action.run();
                    } catch (Throwable thrown) {
                        print("thread " + name + " threw " + thrown.getClass().getName() + ": " + thrown.getMessage());
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Returns how long an action takes, rounded to 100 ms, and what it throws. */
    static String duration(Action action) {
        long begin = System.nanoTime();
        Throwable thrown = null;
        try {
            action.run();
        } catch (Throwable each) {
            thrown = each;
        }
        // Before any text is built: the first concatenation of a process takes tens of milliseconds.
        long millis = Math.round((System.nanoTime() - begin) / 1e8) * 100;
        return millis + "ms" + (thrown == null ? "" : " " + thrown.getClass().getName() + ": " + thrown.getMessage());
    }
}
