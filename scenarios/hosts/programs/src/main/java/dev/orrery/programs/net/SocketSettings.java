package dev.orrery.programs.net;

import dev.orrery.tcp.KeepAlive;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketOptions;
import java.net.StandardSocketOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** The options of a socket, most of which have no effect, with the values that they have on Linux at first. */
final class SocketSettings {
    private static final int BUFFER_BYTES = 65_536;

    private static final Map<SocketOption<?>, Object> INITIAL = Map.of(
            StandardSocketOptions.IP_MULTICAST_LOOP,
            true,
            StandardSocketOptions.IP_MULTICAST_TTL,
            1,
            StandardSocketOptions.IP_TOS,
            0,
            StandardSocketOptions.SO_LINGER,
            -1,
            StandardSocketOptions.SO_RCVBUF,
            BUFFER_BYTES,
            StandardSocketOptions.SO_SNDBUF,
            BUFFER_BYTES,
            ExtendedSocketOptions.TCP_KEEPIDLE,
            7_200,
            ExtendedSocketOptions.TCP_KEEPINTERVAL,
            75,
            ExtendedSocketOptions.TCP_KEEPCOUNT,
            9);

    /** The options of a connection. */
    static final Set<SocketOption<?>> STREAM = Set.of(
            ExtendedSocketOptions.TCP_KEEPCOUNT,
            ExtendedSocketOptions.TCP_KEEPIDLE,
            ExtendedSocketOptions.TCP_KEEPINTERVAL,
            ExtendedSocketOptions.TCP_QUICKACK,
            StandardSocketOptions.IP_TOS,
            StandardSocketOptions.SO_KEEPALIVE,
            StandardSocketOptions.SO_LINGER,
            StandardSocketOptions.SO_RCVBUF,
            StandardSocketOptions.SO_REUSEADDR,
            StandardSocketOptions.SO_REUSEPORT,
            StandardSocketOptions.SO_SNDBUF,
            StandardSocketOptions.TCP_NODELAY);

    /** The options of a listening socket. */
    static final Set<SocketOption<?>> SERVER = Set.of(
            StandardSocketOptions.SO_RCVBUF, StandardSocketOptions.SO_REUSEADDR, StandardSocketOptions.SO_REUSEPORT);

    static final Set<SocketOption<?>> DATAGRAM = Set.of(
            StandardSocketOptions.IP_MULTICAST_IF,
            StandardSocketOptions.IP_MULTICAST_LOOP,
            StandardSocketOptions.IP_MULTICAST_TTL,
            StandardSocketOptions.IP_TOS,
            StandardSocketOptions.SO_BROADCAST,
            StandardSocketOptions.SO_RCVBUF,
            StandardSocketOptions.SO_REUSEADDR,
            StandardSocketOptions.SO_REUSEPORT,
            StandardSocketOptions.SO_SNDBUF);

    /** The options by their numbers in {@link SocketOptions}. */
    private static final Map<Integer, SocketOption<?>> NUMBERS = Map.of(
            SocketOptions.IP_TOS, StandardSocketOptions.IP_TOS,
            SocketOptions.SO_BROADCAST, StandardSocketOptions.SO_BROADCAST,
            SocketOptions.SO_KEEPALIVE, StandardSocketOptions.SO_KEEPALIVE,
            SocketOptions.SO_LINGER, StandardSocketOptions.SO_LINGER,
            SocketOptions.SO_RCVBUF, StandardSocketOptions.SO_RCVBUF,
            SocketOptions.SO_REUSEADDR, StandardSocketOptions.SO_REUSEADDR,
            SocketOptions.SO_REUSEPORT, StandardSocketOptions.SO_REUSEPORT,
            SocketOptions.SO_SNDBUF, StandardSocketOptions.SO_SNDBUF,
            SocketOptions.TCP_NODELAY, StandardSocketOptions.TCP_NODELAY);

    private final Set<SocketOption<?>> supported;
    private final Map<Object, Object> values = new HashMap<>();

    SocketSettings(Set<SocketOption<?>> supported) {
        this.supported = supported;
        if (supported.equals(SERVER)) {
            values.put(StandardSocketOptions.SO_REUSEADDR, true);
        }
        if (supported.equals(DATAGRAM)) {
            values.put(StandardSocketOptions.SO_BROADCAST, true);
        }
    }

    Set<SocketOption<?>> supported() {
        return supported;
    }

    private void require(SocketOption<?> option) {
        if (!supported.contains(Objects.requireNonNull(option))) {
            throw new UnsupportedOperationException("'" + option + "' not supported");
        }
    }

    <T> void set(SocketOption<T> option, T value) {
        require(option);
        values.put(option, value);
    }

    <T> @Nullable T get(SocketOption<T> option) {
        require(option);
        Object initial = INITIAL.getOrDefault(option, option.type() == Boolean.class ? false : null);
        return option.type().cast(values.getOrDefault(option, initial));
    }

    /** Sets an option by its number in {@link SocketOptions}. */
    void set(int number, Object value) {
        SocketOption<?> option = NUMBERS.get(number);
        boolean isUnset = StandardSocketOptions.SO_LINGER.equals(option) && value instanceof Boolean;
        values.put(option == null ? number : option, isUnset ? -1 : value);
    }

    Object get(int number) throws SocketException {
        SocketOption<?> option = NUMBERS.get(number);
        Object value = option == null
                ? values.getOrDefault(number, number == SocketOptions.SO_TIMEOUT ? (Object) 0 : false)
                : get(option);
        return Objects.requireNonNull(value);
    }

    /** Returns the options for keep-alive; null if it is off. */
    KeepAlive.@Nullable Settings keepAlive() {
        if (!Boolean.TRUE.equals(values.get(StandardSocketOptions.SO_KEEPALIVE))) {
            return null;
        }
        return new KeepAlive.Settings(
                TimeUnit.SECONDS.toNanos(positive(ExtendedSocketOptions.TCP_KEEPIDLE)),
                TimeUnit.SECONDS.toNanos(positive(ExtendedSocketOptions.TCP_KEEPINTERVAL)),
                positive(ExtendedSocketOptions.TCP_KEEPCOUNT));
    }

    private int positive(SocketOption<Integer> option) {
        return Math.max(1, Objects.requireNonNull(get(option)));
    }

    /** Returns whether closing breaks the connection at once. */
    boolean resets() {
        return Integer.valueOf(0).equals(values.get(StandardSocketOptions.SO_LINGER));
    }
}
