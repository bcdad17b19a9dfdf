package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;

/** Programs about the state of a process: properties, hooks, loggers, streams. */
public final class ProcessState {
    private ProcessState() {}

    public static void main(String... names) {
        run(ProcessState.class, names);
    }

    private sealed interface Shape permits Corner, Circle {}

    private enum Corner implements Shape {
        LEFT,
        RIGHT
    }

    private record Circle() implements Shape {}

    static void patternSwitchesOnEnums() {
        for (Corner corner : Corner.values()) {
            print(
                    switch (corner) {
                        case LEFT -> "left";
                        case Corner other -> "not left";
                    });
        }
        for (Shape shape : List.of(Corner.LEFT, Corner.RIGHT, new Circle())) {
            print(
                    switch (shape) {
                        case Corner.RIGHT -> "right";
                        case Corner other -> "corner";
                        case Circle circle -> "circle";
                    });
        }
    }

    static void hooks() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> print("hook ran")));
        new Thread(() -> {
                    try {
                        sleep(100);
                        System.exit(3);
                    } finally {
                        print("finally after exit");
                    }
                })
                .start();
        sleep(1000);
        print("not reached");
    }

    static void hookRules() throws Exception {
        Thread h = new Thread(() -> {});
        Runtime r = Runtime.getRuntime();
        r.addShutdownHook(h);
        attempt("twice", () -> r.addShutdownHook(h));
        print(r.removeShutdownHook(h) + " " + r.removeShutdownHook(h));
    }

    static void references() throws Exception {
        var q = new java.lang.ref.ReferenceQueue<Object>();
        result("remove(50)", () -> q.remove(50));
        var c = java.lang.ref.Cleaner.create();
        Object o = new Object();
        c.register(o, () -> print("cleaned")).clean();
    }

    static void systemIn() {
        result("in.read", () -> System.in.read());
        result("console", () -> System.console() == null);
    }

    static void calendar() throws Exception {
        long now = System.currentTimeMillis();
        for (String s : List.of("x")) {
            print("Calendar.getInstance " + near(Calendar.getInstance().getTimeInMillis(), now));
            print("GregorianCalendar " + near(new GregorianCalendar().getTimeInMillis(), now));
            print("Date " + near(new Date().getTime(), now));
            print("with zone "
                    + near(Calendar.getInstance(TimeZone.getTimeZone("UTC")).getTimeInMillis(), now));
            print("LogRecord "
                    + near(new java.util.logging.LogRecord(java.util.logging.Level.INFO, "x").getMillis(), now));
            print("ZipEntry " + near(new java.util.zip.ZipEntry("x").getTime(), now) + " (-1 on both)");
            print("FileTime " + near(Files.createTempFile("abc", "x").toFile().lastModified(), now));
            print("Timestamp "
                    + near(new Date(java.time.Clock.systemDefaultZone().millis()).getTime(), now));
            print("ProcessHandle start "
                    + near(ProcessHandle.current().info().startInstant().get().toEpochMilli(), now));
            print("uptime<60s "
                    + (java.lang.management.ManagementFactory.getRuntimeMXBean().getUptime() < 60_000));
        }
    }

    static String near(long a, long b) {
        return Math.abs(a - b) < 60_000 ? "now" : "another day";
    }

    static void properties() throws Exception {
        print("my.property at the beginning: " + System.getProperty("my.property"));
        System.setProperty("my.property", "set by the program");
        print("zone " + TimeZone.getDefault().getID().equals("Asia/Tokyo"));
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        print("library used " + javax.demo.Library.uses++);
    }

    static void serviceLoader() throws Exception {
        print(Thread.currentThread().getContextClassLoader() == ProcessState.class.getClassLoader());
        print(Class.forName("comparison.Steps") == Steps.class);
        print(ProcessState.class.getClassLoader().getResource("comparison/Steps.class") != null);
        Object pr = java.lang.reflect.Proxy.newProxyInstance(
                ProcessState.class.getClassLoader(), new Class<?>[] {Runnable.class}, (a, b, c) -> null);
        ((Runnable) pr).run();
        print("proxy");
    }

    static void logging() throws Exception {
        var l = java.util.logging.Logger.getLogger("a");
        l.setUseParentHandlers(false);
        l.addHandler(new java.util.logging.Handler() {
            public void publish(java.util.logging.LogRecord r) {
                print(r.getMessage() + " " + Thread.currentThread().getName());
            }

            public void flush() {}

            public void close() {}
        });
        l.info("hello");
    }

    static void urlFactory() throws Exception {
        attempt("URL factory", () -> URL.setURLStreamHandlerFactory(q -> null));
    }

    static void inheritedIo() throws Exception {
        System.setOut(new PrintStream(new ByteArrayOutputStream()));
        System.out.println("lost");
        print("set");
    }

    static void javaUtilLogging() throws Exception {
        result("level", () -> java.util.logging.Logger.getLogger("q").getLevel());
        java.util.logging.Logger.getLogger("q").setLevel(java.util.logging.Level.FINE);
    }

    static void printf() {
        print(String.format("%tY", System.currentTimeMillis()).length());
        System.out.printf("a%n");
        System.err.println("e");
    }
}
