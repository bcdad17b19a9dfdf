package dev.orrery.programs;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The machine on which a program runs. It is the same wherever the test runs, unless the test sets something else:
 *
 * <pre>{@code
 * Program.server(main).on(MachineSettings.DEFAULT.processors(1).environment("PORT", "7000"))
 * }</pre>
 *
 * @param processors number of processors, 4 by default, by which programs and the JDK size their pools
 * @param memoryBytes memory of the virtual machine, 4 GiB by default
 * @param locale language and country, {@code en_US} by default
 * @param timeZone time zone, UTC by default
 * @param user name of the user, {@code root} by default
 * @param hostName name that the machine knows itself by; empty, as by default, for the name of its node
 * @param environment environment variables in addition to {@code HOME}, {@code HOSTNAME}, {@code LANG}, {@code PATH}, {@code PWD} and {@code USER}
 * @param properties system properties in addition to those of the test's process, which a program cannot change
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
    /** A machine with the defaults. */
    public static final MachineSettings DEFAULT =
            new MachineSettings(4, 4L << 30, Locale.US, ZoneId.of("UTC"), "root", "", Map.of(), Map.of());

    /** Creates the settings of a machine. */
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

    /** Returns these settings with another number of processors. */
    public MachineSettings processors(int number) {
        return new MachineSettings(number, memoryBytes, locale, timeZone, user, hostName, environment, properties);
    }

    /** Returns these settings with another size of the memory. */
    public MachineSettings memoryBytes(long bytes) {
        return new MachineSettings(processors, bytes, locale, timeZone, user, hostName, environment, properties);
    }

    /** Returns these settings with another language and country. */
    public MachineSettings locale(Locale other) {
        return new MachineSettings(processors, memoryBytes, other, timeZone, user, hostName, environment, properties);
    }

    /** Returns these settings with another time zone, such as {@code Europe/Berlin}. */
    public MachineSettings timeZone(String id) {
        return new MachineSettings(
                processors, memoryBytes, locale, ZoneId.of(id), user, hostName, environment, properties);
    }

    /** Returns these settings with another user. */
    public MachineSettings user(String name) {
        return new MachineSettings(processors, memoryBytes, locale, timeZone, name, hostName, environment, properties);
    }

    /** Returns these settings with another name of the host. Other nodes know it by the name of its node. */
    public MachineSettings hostName(String name) {
        return new MachineSettings(processors, memoryBytes, locale, timeZone, user, name, environment, properties);
    }

    /** Returns these settings with an environment variable. */
    public MachineSettings environment(String name, String value) {
        return new MachineSettings(
                processors, memoryBytes, locale, timeZone, user, hostName, with(environment, name, value), properties);
    }

    /** Returns these settings with a system property, as the option {@code -D} of {@code java} sets it. */
    public MachineSettings property(String name, String value) {
        return new MachineSettings(
                processors, memoryBytes, locale, timeZone, user, hostName, environment, with(properties, name, value));
    }
}
