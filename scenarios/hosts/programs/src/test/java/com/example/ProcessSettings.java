package com.example;

import dev.orrery.programs.Journal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputFilter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.HttpURLConnection;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.spi.FileSystemProvider;
import java.security.Provider;
import java.security.Security;
import java.sql.Driver;
import java.sql.DriverManager;
import java.util.Collections;
import java.util.Locale;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** Changes whatever the JDK keeps for a process, and writes down what it was before. */
final class ProcessSettings {
    private ProcessSettings() {}

    private interface Change {
        void run() throws Exception;
    }

    private static void change(String name, Callable<?> value, Change change) throws Exception {
        // Without the addresses of objects.
        String before = String.valueOf(value.call()).replaceAll("@[0-9a-f]+", "");
        Journal.add(name + " " + before);
        change.run();
        if (before.equals(String.valueOf(value.call()).replaceAll("@[0-9a-f]+", ""))) {
            throw new IllegalStateException(name + " has not changed");
        }
    }

    /** Changes each setting, after it has written down the value that it finds. */
    static void changeAll() throws Exception {
        change("property", () -> System.getProperty("x"), () -> System.setProperty("x", "1"));
        change("properties", () -> System.getProperty("y"), () -> {
            Properties all = (Properties) System.getProperties().clone();
            all.put("y", "1");
            System.setProperties(all);
        });
        change("security property", () -> Security.getProperty("x"), () -> Security.setProperty("x", "1"));
        change(
                "security provider",
                () -> Security.getProvider("X"),
                () -> Security.addProvider(new Provider("X", "1", "") {}));
        change("locale", Locale::getDefault, () -> Locale.setDefault(Locale.FRANCE));
        change(
                "time zone",
                () -> TimeZone.getDefault().getID(),
                () -> TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo")));
        change(
                "uncaught",
                Thread::getDefaultUncaughtExceptionHandler,
                () -> Thread.setDefaultUncaughtExceptionHandler((a, b) -> {}));
        change("authenticator", Authenticator::getDefault, () -> Authenticator.setDefault(new Authenticator() {}));
        change("cookies", CookieHandler::getDefault, () -> CookieHandler.setDefault(new CookieManager()));
        change("proxies", () -> ProxySelector.getDefault() == null, () -> ProxySelector.setDefault(null));
        change("redirects", HttpURLConnection::getFollowRedirects, () -> HttpURLConnection.setFollowRedirects(false));
        change(
                "file names",
                () -> URLConnection.getFileNameMap().getContentTypeFor("a.txt"),
                () -> URLConnection.setFileNameMap(name -> "x/y"));
        change(
                "caches",
                () -> URLConnection.getDefaultUseCaches("ftp"),
                () -> URLConnection.setDefaultUseCaches("ftp", false));
        change(
                "URL handlers",
                ProcessSettings::protocol,
                () -> URL.setURLStreamHandlerFactory(protocol -> protocol.equals("x")
                        ? new java.net.URLStreamHandler() {
                            @Override
                            protected URLConnection openConnection(URL url) {
                                throw new UnsupportedOperationException();
                            }
                        }
                        : null));
        change(
                "verifier",
                HttpsURLConnection::getDefaultHostnameVerifier,
                () -> HttpsURLConnection.setDefaultHostnameVerifier((host, session) -> true));
        change(
                "TLS",
                () -> SSLContext.getDefault().getProtocol(),
                () -> SSLContext.setDefault(SSLContext.getInstance("TLSv1.2")));
        change(
                "filter",
                ObjectInputFilter.Config::getSerialFilter,
                () -> ObjectInputFilter.Config.setSerialFilter(info -> ObjectInputFilter.Status.ALLOWED));
        change("JDBC timeout", DriverManager::getLoginTimeout, () -> DriverManager.setLoginTimeout(7));
        change(
                "JDBC log",
                DriverManager::getLogWriter,
                () -> DriverManager.setLogWriter(new PrintWriter(new StringWriter())));
        change(
                "JDBC drivers",
                () -> Collections.list(DriverManager.getDrivers()).size(),
                () -> DriverManager.registerDriver(driver()));
        change(
                "log level",
                () -> Logger.getLogger("").getLevel(),
                () -> Logger.getLogger("").setLevel(Level.FINE));
        change(
                "log handlers",
                () -> Logger.getLogger("").getHandlers().length,
                () -> Logger.getLogger("")
                        .addHandler(new StreamHandler(new ByteArrayOutputStream(), new SimpleFormatter())));
        change(
                "MBeans",
                () -> ManagementFactory.getPlatformMBeanServer().isRegistered(new ObjectName("x:type=Y")),
                () -> ManagementFactory.getPlatformMBeanServer()
                        .registerMBean(new javax.management.timer.Timer(), new ObjectName("x:type=Y")));
        change(
                "MBean servers",
                () -> MBeanServerFactory.findMBeanServer(null).size(),
                MBeanServerFactory::createMBeanServer);
        change(
                "pool threads",
                () -> ForkJoinPool.commonPool().getPoolSize(),
                () -> ForkJoinPool.commonPool().submit(() -> {}).get());
        change("pool names", ProcessSettings::threadName, () -> {});
        change("thread names", () -> new Thread(() -> {}).getName(), () -> {});
        change("process", () -> ProcessHandle.current().info().startInstant().isPresent() + " " + ++runs, () -> {});
        change("hook", ProcessSettings::addHook, () -> {});
        change("file systems", () -> FileSystemProvider.installedProviders().size() + " " + ++runs, () -> {});
        change("input", () -> System.in.read(), () -> System.setIn(new ByteArrayInputStream(new byte[] {1, 1})));
        change(
                "output",
                () -> System.out.getClass().getName(),
                () -> System.setOut(new PrintStream(new ByteArrayOutputStream()) {}));
    }

    private static int runs;

    private static String threadName() {
        String[] name = new String[1];
        Executors.newCachedThreadPool(task -> {
                    Thread thread = Executors.defaultThreadFactory().newThread(task);
                    name[0] = thread.getName();
                    return thread;
                })
                .execute(() -> {});
        return name[0];
    }

    private static int addHook() {
        for (int i = 0; i < 100; i++) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));
        }
        return ++runs;
    }

    private static String protocol() {
        try {
            return URI.create("x://y").toURL().getProtocol();
        } catch (java.net.MalformedURLException unknown) {
            return "unknown";
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private static Driver driver() {
        return (Driver) java.lang.reflect.Proxy.newProxyInstance(
                ProcessSettings.class.getClassLoader(),
                new Class<?>[] {Driver.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "hashCode" -> 1;
                    case "equals" -> proxy == arguments[0];
                    default -> null;
                });
    }
}
