package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.nio.file.*;
import java.util.*;
import java.util.logging.*;
import java.util.logging.Formatter;

/** The JDK's logging, as servers configure it. */
public final class Logs {
    private Logs() {}

    public static void main(String... names) {
        run(Logs.class, names);
    }

    static Logger logger(String name, Handler handler) {
        Logger l = Logger.getLogger(name);
        l.setUseParentHandlers(false);
        l.setLevel(Level.ALL);
        handler.setLevel(Level.ALL);
        l.addHandler(handler);
        return l;
    }

    static final Formatter PLAIN = new Formatter() {
        @Override
        public String format(LogRecord r) {
            return r.getLevel() + " " + formatMessage(r) + "\n";
        }
    };

    static void file() throws Exception {
        FileHandler h = new FileHandler("app.log");
        h.setFormatter(PLAIN);
        Logger l = logger("app", h);
        l.info("started");
        l.log(Level.WARNING, "slow {0} of {1}", new Object[] {3, "x"});
        print(Files.exists(Path.of("app.log.lck")));
        h.close();
        print(Files.readAllLines(Path.of("app.log")) + " " + Files.exists(Path.of("app.log.lck")));
    }

    static void rotation() throws Exception {
        FileHandler h = new FileHandler("r%g.log", 50, 3);
        h.setFormatter(PLAIN);
        Logger l = logger("rotated", h);
        for (int i = 0; i < 20; i++) {
            l.info("record " + i);
        }
        h.close();
        for (int i = 0; i < 4; i++) {
            Path p = Path.of("r" + i + ".log");
            print(p + " " + (Files.exists(p) ? Files.readAllLines(p) : "none"));
        }
    }

    static void appended() throws Exception {
        for (int i = 0; i < 2; i++) {
            FileHandler h = new FileHandler("a.log", true);
            h.setFormatter(PLAIN);
            logger("appended" + i, h).info("run " + i);
            h.close();
        }
        print(Files.readAllLines(Path.of("a.log")));
    }

    static void sameFileTwice() throws Exception {
        FileHandler a = new FileHandler("same.log");
        FileHandler b = new FileHandler("same.log");
        logger("s1", a).info("a");
        logger("s2", b).info("b");
        a.close();
        b.close();
        print(new File("same.log").exists() + " " + new File("same.log.1").exists());
    }

    static void configuration() throws Exception {
        Files.writeString(
                Path.of("logging.properties"),
                "handlers=java.util.logging.MemoryHandler\njava.util.logging.MemoryHandler.target=java.util.logging.ConsoleHandler\n.level=WARNING\na.b.level=FINE\n");
        try (InputStream in = new FileInputStream("logging.properties")) {
            LogManager.getLogManager().readConfiguration(in);
        }
        print(Logger.getLogger("").getLevel() + " " + Logger.getLogger("a.b").isLoggable(Level.FINE) + " "
                + Logger.getLogger("a.b.c").isLoggable(Level.FINE) + " "
                + Logger.getLogger("a").isLoggable(Level.INFO));
        print(Logger.getLogger("").getHandlers()[0].getClass().getSimpleName());
    }

    static void memoryHandler() {
        List<String> out = new ArrayList<>();
        Handler target = new Handler() {
            public void publish(LogRecord r) {
                out.add(r.getMessage());
            }

            public void flush() {}

            public void close() {}
        };
        Logger l = logger("mem", new MemoryHandler(target, 3, Level.SEVERE));
        for (int i = 0; i < 5; i++) {
            l.info("i" + i);
        }
        print(out);
        l.severe("down");
        print(out);
    }

    static void filterAndParents() {
        List<String> out = new ArrayList<>();
        Handler h = new Handler() {
            public void publish(LogRecord r) {
                out.add(r.getLoggerName() + ":" + r.getMessage() + ":" + r.getSourceMethodName());
            }

            public void flush() {}

            public void close() {}
        };
        Logger parent = logger("top", h);
        Logger child = Logger.getLogger("top.child");
        child.setFilter(r -> !r.getMessage().contains("secret"));
        child.info("secret 1");
        child.fine("shown");
        print(out + " " + (child.getParent() == parent) + " " + child.getLevel());
    }

    static void exceptionInHandler() {
        Handler h = new StreamHandler(
                new OutputStream() {
                    public void write(int b) throws IOException {
                        throw new IOException("disk full");
                    }
                },
                PLAIN);
        List<String> errors = new ArrayList<>();
        h.setErrorManager(new ErrorManager() {
            @Override
            public void error(String m, Exception e, int code) {
                errors.add(e.getMessage() + " " + code);
            }
        });
        logger("bad", h).info("x");
        h.flush();
        print(errors);
    }

    static void systemLogger() {
        System.Logger l = System.getLogger("sys");
        print(l.getName() + " " + l.isLoggable(System.Logger.Level.INFO) + " "
                + l.isLoggable(System.Logger.Level.DEBUG));
        List<String> out = new ArrayList<>();
        Logger.getLogger("sys").setUseParentHandlers(false);
        Logger.getLogger("sys").addHandler(new Handler() {
            public void publish(LogRecord r) {
                out.add(r.getLevel() + " " + r.getMessage());
            }

            public void flush() {}

            public void close() {}
        });
        l.log(System.Logger.Level.WARNING, "careful");
        print(out);
    }

    static void xml() {
        LogRecord r = new LogRecord(Level.INFO, "a < b");
        r.setInstant(java.time.Instant.ofEpochSecond(1));
        r.setSequenceNumber(5);
        print(new XMLFormatter().format(r).contains("<message>a &lt; b</message>"));
        print(new SimpleFormatter().formatMessage(r));
    }

    static void sequence() {
        long first = new LogRecord(Level.INFO, "").getSequenceNumber();
        print(new LogRecord(Level.INFO, "").getSequenceNumber() - first);
    }

    private static final List<Logger> KEPT = new ArrayList<>();

    static void flushedByHook() throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            for (Handler h : Logger.getLogger("late").getHandlers()) {
                h.close();
            }
            try {
                print(Files.readString(Path.of("late.log")).strip());
            } catch (IOException e) {
                print(e);
            }
        }));
        FileOutputStream out = new FileOutputStream("late.log");
        // Without a reference, the logger may be collected before the hook runs, on the JDK as well.
        Logger late = logger("late", new StreamHandler(new BufferedOutputStream(out), PLAIN));
        late.info("last words");
        print(new File("late.log").length());
        KEPT.add(late);
        System.exit(0);
    }
}
