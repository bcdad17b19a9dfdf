package dev.orrery.programs;

import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The state of the JDK with which each process begins, on whichever machine the simulation runs. */
final class ProcessState {
    private static final int SEED_BYTES = 20;

    /** The properties in which Hikari, Spring Boot and Tomcat keep their state. An earlier test that ran them outside the simulation leaves them behind. */
    private static final Set<String> LEFT_BEHIND =
            Set.of("com.zaxxer.hikari.pool_number", "PID", "catalina.base", "catalina.home");

    private ProcessState() {}

    /** Returns the system properties: those of this virtual machine, except those that describe the real machine. */
    static Properties properties(@Nullable Object usual, MachineSettings machine) {
        Properties properties = new Properties();
        properties.putAll((Properties) Objects.requireNonNull(usual));
        LEFT_BEHIND.forEach(properties::remove);
        properties.putAll(Map.ofEntries(
                Map.entry("java.awt.headless", "true"),
                Map.entry("java.io.tmpdir", "/tmp"),
                Map.entry("native.encoding", "UTF-8"),
                Map.entry("os.arch", "amd64"),
                Map.entry("os.name", "Linux"),
                Map.entry("os.version", "6.12.0"),
                Map.entry("stderr.encoding", "UTF-8"),
                Map.entry("stdout.encoding", "UTF-8"),
                Map.entry("user.country", machine.locale().getCountry()),
                Map.entry("user.dir", "/"),
                Map.entry("user.home", home(machine)),
                Map.entry("user.language", machine.locale().getLanguage()),
                Map.entry("user.name", machine.user()),
                Map.entry("user.timezone", machine.timeZone().getId())));
        properties.putAll(machine.properties());
        return properties;
    }

    private static String home(MachineSettings machine) {
        return machine.user().equals("root") ? "/root" : "/home/" + machine.user();
    }

    static Map<String, String> environment(String host, MachineSettings machine) {
        Map<String, String> all = new TreeMap<>(Map.of(
                "HOME",
                home(machine),
                "HOSTNAME",
                host,
                "LANG",
                machine.locale() + ".UTF-8",
                "PATH",
                "/usr/bin:/bin",
                "PWD",
                "/",
                "USER",
                machine.user()));
        all.putAll(machine.environment());
        return Collections.unmodifiableMap(all);
    }

    /**
     * Returns the value with which a static field of the JDK begins.
     *
     * @param field class and name of the field
     * @param usual the value that it has in this virtual machine
     * @param machine runs the process
     */
    static @Nullable Object initial(String field, @Nullable Object usual, ProgramMachine machine) {
        try {
            return switch (field) {
                case "java/io/ObjectInputFilter$Config.serialFilter",
                        "java/io/ObjectInputFilter$Config.serialFilterFactory",
                        "java/net/ProxySelector.theProxySelector",
                        "javax/net/ssl/HttpsURLConnection.defaultHostnameVerifier",
                        "sun/security/jca/Providers.providerList" -> usual;
                case "java/sql/DriverManager.driversInitialized",
                        "java/nio/file/spi/FileSystemProvider.loadingProviders" -> false;
                // The JDK fills this list on first use, which may already have happened outside the simulation.
                case "java/nio/file/spi/FileSystemProvider.installedProviders" -> null;
                case "java/io/File$TempDirectory.TMPDIR" -> new File("/tmp");
                case "java/nio/file/TempFileHelper.tmpdir" -> Path.of("/tmp");
                case "java/lang/ProcessHandleImpl.current" -> create(type(usual), machine.pid(), machine.startMillis());
                case "java/lang/ProcessEnvironment.theEnvironment" -> {
                    Map<Object, Object> all = new HashMap<>();
                    for (Map.Entry<String, String> each : System.getenv().entrySet()) {
                        all.put(external("Variable", each.getKey()), external("Value", each.getValue()));
                    }
                    yield all;
                }
                case "jdk/internal/misc/Signal.handlers", "jdk/internal/misc/Signal.signals" ->
                    ((Hashtable<?, ?>) Objects.requireNonNull(usual)).clone();
                case "java/security/Security.props" -> {
                    Properties copy = new Properties();
                    copy.putAll((Properties) Objects.requireNonNull(usual));
                    yield copy;
                }
                case "javax/net/ssl/SSLContext.defaultContext" -> SSLContext.getInstance("Default");
                case "sun/security/ssl/SSLContextImpl$DefaultManagersHolder.keyManagers" ->
                    call(field, "getKeyManagers");
                case "sun/security/ssl/SSLContextImpl$DefaultManagersHolder.trustManagers" ->
                    call(field, "getTrustManagers");
                case "sun/nio/ch/SimpleAsynchronousFileChannelImpl$DefaultExecutorHolder.defaultExecutor" -> {
                    Object pool = Objects.requireNonNull(call("sun/nio/ch/ThreadPool.", "createDefault"));
                    Method executor = pool.getClass().getDeclaredMethod("executor");
                    executor.setAccessible(true);
                    yield executor.invoke(pool);
                }
                case "java/util/Locale.defaultLocale",
                        "java/util/Locale.defaultDisplayLocale",
                        "java/util/Locale.defaultFormatLocale" -> machine.settings.locale();
                case "java/util/concurrent/Executors$DefaultThreadFactory.poolNumber",
                        "jdk/internal/misc/InnocuousThread.threadNumber" -> new AtomicInteger(1);
                case "java/util/logging/LogManager.manager" -> {
                    String chosen = System.getProperty("java.util.logging.manager");
                    yield create(chosen == null ? type(usual) : Class.forName(chosen, true, machine.classLoader()));
                }
                case "java/util/logging/Logger.global" -> create(type(usual), "global");
                case "sun/security/provider/SecureRandom$SeederHolder.seeder" ->
                    create(type(usual), (Object) new SecureRandom().generateSeed(SEED_BYTES));
                case "sun/security/provider/AbstractDrbg$SeederHolder.seeder" -> {
                    Field source = Class.forName("sun.security.provider.AbstractDrbg$SeederHolder")
                            .getDeclaredField("prseeder");
                    source.setAccessible(true);
                    yield source.get(null);
                }
                default ->
                    usual instanceof Boolean || usual instanceof Integer
                            ? usual
                            : usual instanceof Map
                                            || usual instanceof Collection
                                            || usual instanceof AtomicInteger
                                            || usual instanceof AtomicLong
                                            || usual instanceof AtomicBoolean
                                            || field.endsWith("ThreadFactory.factory")
                                            || field.endsWith(".tam")
                                    ? create(type(usual))
                                    : null;
            };
        } catch (ReflectiveOperationException | GeneralSecurityException other) {
            throw new IllegalStateException(field, other);
        }
    }

    /** Returns a name or a value of an environment variable as the JDK keeps it for new processes. */
    private static Object external(String type, String text) throws ReflectiveOperationException {
        Method method =
                Class.forName("java.lang.ProcessEnvironment$" + type).getDeclaredMethod("valueOf", String.class);
        method.setAccessible(true);
        return method.invoke(null, text);
    }

    private static Class<?> type(@Nullable Object usual) {
        return Objects.requireNonNull(usual).getClass();
    }

    /** Creates an object with the only constructor that takes this number of arguments. */
    private static Object create(Class<?> type, Object... arguments) throws ReflectiveOperationException {
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (constructor.getParameterCount() == arguments.length) {
                constructor.setAccessible(true);
                return constructor.newInstance(arguments);
            }
        }
        throw new NoSuchMethodException(type + " with " + arguments.length + " parameters");
    }

    /** Calls a static method of the class of a field. */
    private static @Nullable Object call(String field, String name) throws ReflectiveOperationException {
        Method method = Class.forName(field.substring(0, field.indexOf('.')).replace('/', '.'))
                .getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(null);
    }
}
