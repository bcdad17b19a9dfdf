package dev.orrery.programs;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The settings of the simulated machine on which a program runs. The defaults are the same wherever the test runs, and you can override
 * them:
 *
 * <pre>{@code
 * Program.server(main).on(MachineSettings.DEFAULT.processors(1).environment("PORT", "7000"))
 * }</pre>
 *
 * @param processors the number of processors, which programs and the JDK use to size their pools; 4 by default
 * @param memoryBytes the JVM's memory in bytes; 4 GiB by default
 * @param locale the locale; {@code en_US} by default
 * @param timeZone the time zone; UTC by default
 * @param user the user name; {@code root} by default
 * @param hostName the machine's own host name; if empty (the default), the node name is used
 * @param environment extra environment variables, besides {@code HOME}, {@code HOSTNAME}, {@code LANG}, {@code PATH}, {@code PWD} and
 *     {@code USER}
 * @param properties system properties in addition to the test JVM's properties, which a program cannot change
 */
@API(status = STABLE, since = "0.2.0")
public record MachineSettings(
        int processors,
        long memoryBytes,
        Locale locale,
        ZoneId timeZone,
        String user,
        String hostName,
        Map<String, String> environment,
        Map<String, String> properties) {
    /** The default settings. */
    public static final MachineSettings DEFAULT =
            new MachineSettings(4, 4L << 30, Locale.US, ZoneId.of("UTC"), "root", "", Map.of(), Map.of());

    /** Creates machine settings. */
    public MachineSettings {
        if (processors < 1) {
            throw new IllegalArgumentException("processors must be at least 1, but is " + processors);
        }
        if (memoryBytes < 1) {
            throw new IllegalArgumentException("memoryBytes must be at least 1, but is " + memoryBytes);
        }
        environment = Map.copyOf(environment);
        properties = Map.copyOf(properties);
    }

    private static Map<String, String> with(Map<String, String> map, String name, String value) {
        Map<String, String> changed = new TreeMap<>(map);
        changed.put(name, value);
        return changed;
    }

    /** Returns a copy with the given number of processors. */
    public MachineSettings processors(int number) {
        return new MachineSettings(number, memoryBytes, locale, timeZone, user, hostName, environment, properties);
    }

    /** Returns a copy with the given memory size in bytes. */
    public MachineSettings memoryBytes(long bytes) {
        return new MachineSettings(processors, bytes, locale, timeZone, user, hostName, environment, properties);
    }

    /** Returns a copy with the given locale. */
    public MachineSettings locale(Locale other) {
        return new MachineSettings(processors, memoryBytes, other, timeZone, user, hostName, environment, properties);
    }

    /** Returns a copy with the given time zone, such as {@code Europe/Berlin}. */
    public MachineSettings timeZone(String id) {
        return new MachineSettings(
                processors, memoryBytes, locale, ZoneId.of(id), user, hostName, environment, properties);
    }

    /** Returns a copy with the given user name. */
    public MachineSettings user(String name) {
        return new MachineSettings(processors, memoryBytes, locale, timeZone, name, hostName, environment, properties);
    }

    /** Returns a copy with the given host name. Other nodes still address the machine by its node name. */
    public MachineSettings hostName(String name) {
        return new MachineSettings(processors, memoryBytes, locale, timeZone, user, name, environment, properties);
    }

    /** Returns a copy with the given environment variable set. */
    public MachineSettings environment(String name, String value) {
        return new MachineSettings(
                processors, memoryBytes, locale, timeZone, user, hostName, with(environment, name, value), properties);
    }

    /** Returns a copy with the given system property set, as with {@code java -D}. */
    public MachineSettings property(String name, String value) {
        return new MachineSettings(
                processors, memoryBytes, locale, timeZone, user, hostName, environment, with(properties, name, value));
    }
}
