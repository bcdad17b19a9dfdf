package dev.orrery.algorithms.hashing;

import java.util.List;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An algorithm with its settings by name. An empty string or a null size selects the default.
 *
 * @param method one of the algorithm's {@link #methods}
 * @param hash one of the algorithm's {@link #hashes}
 * @param hashTag the two characters of twemproxy's {@code hash_tag}
 * @param size see {@link Algorithm#size()}
 */
public record PlacementSettings(
        NamedAlgorithm algorithm,
        String method,
        String hash,
        String hashTag,
        @Nullable Integer size) {
    private static final String AVALANCHE = "+avalanche";

    /** The hash of HAProxy's {@code balance source}. */
    private static final String SOURCE = "source";

    /** The hash of nginx's {@code $binary_remote_addr}. */
    private static final String BINARY_ADDRESS = "binary-address";

    /**
     * Validates the names.
     *
     * @throws IllegalArgumentException if the algorithm does not have a setting
     */
    public PlacementSettings {
        require(algorithm, "method", method, methods(algorithm));
        require(algorithm, "hash", hash, hashes(algorithm));
        if (!hashTag.isEmpty() && (algorithm != Algorithm.TWEMPROXY || !hashTag.matches("\\p{ASCII}{2}"))) {
            throw new IllegalArgumentException("a hash-tag needs twemproxy and two ASCII characters, such as '{}'");
        }
        if (size != null && algorithm.size().isEmpty()) {
            throw new IllegalArgumentException(algorithm + " does not accept a size");
        }
    }

    private static void require(NamedAlgorithm algorithm, String what, String word, List<String> known) {
        if (!word.isEmpty() && !known.contains(word)) {
            throw new IllegalArgumentException(algorithm + " has no " + what + " '" + word + "': "
                    + (known.isEmpty() ? "omit it" : "use one of " + String.join(", ", known)));
        }
    }

    /** Returns the variants of an algorithm, with the default first: a load balancer's methods, client libraries, or orders of buckets. */
    public static List<String> methods(NamedAlgorithm algorithm) {
        if (!(algorithm instanceof Algorithm builtIn)) {
            return List.of();
        }
        return switch (builtIn) {
            case NGINX -> List.of("consistent", "plain", "ip_hash");
            case HAPROXY -> List.of("consistent", "map-based");
            case TWEMPROXY -> List.of("ketama", "modula");
            case ENVOY -> List.of("ring-hash", "maglev");
            case KETAMA -> names(List.of(KetamaClient.values()));
            case KAFKA -> List.of("java", "librdkafka");
            default -> algorithm.ordersByName() ? List.of("name", "given") : List.of();
        };
    }

    /** Returns the hash functions that you can choose for an algorithm. */
    public static List<String> hashes(NamedAlgorithm algorithm) {
        if (!(algorithm instanceof Algorithm builtIn)) {
            return names(List.of(HashFunction.values()));
        }
        return switch (builtIn) {
            case NGINX -> List.of(BINARY_ADDRESS);
            case HAPROXY ->
                Stream.concat(names(List.of(Haproxy.Hash.values())).stream(), Stream.of(SOURCE))
                        .flatMap(function -> Stream.of(function, function + AVALANCHE))
                        .toList();
            case TWEMPROXY -> names(List.of(TwemproxyHash.values()));
            case KAFKA -> names(Kafka.FUNCTIONS);
            case ENVOY, REDIS -> List.of();
            default -> names(List.of(HashFunction.values()));
        };
    }

    private static List<String> names(List<?> values) {
        return values.stream().map(Object::toString).toList();
    }

    private static <T> T named(String name, T[] values, T fallback) {
        return name.isEmpty() ? fallback : values[names(List.of(values)).indexOf(name)];
    }

    /**
     * Creates the placement. A twemproxy pool ejects its failed servers.
     *
     * @throws IllegalArgumentException if the algorithm does not support these servers
     */
    public Placement place(ServerList servers) {
        return place(servers, hash.equals(BINARY_ADDRESS) ? IpAddress::bytes : UnaryOperator.identity(), true);
    }

    /**
     * Creates the placement for a configuration.
     *
     * @param part the part of a key that nginx or HAProxy hashes
     * @param ejects twemproxy's {@code auto_eject_hosts}
     */
    public Placement place(ServerList servers, UnaryOperator<byte[]> part, boolean ejects) {
        if (!(algorithm instanceof Algorithm builtIn)) {
            return place(servers.members());
        }
        return switch (builtIn) {
            case NGINX ->
                method.equals("ip_hash")
                        ? Nginx.ipHash(servers)
                        : Nginx.converting(
                                method.equals("plain") ? Nginx.plain(servers) : Nginx.consistent(servers), part);
            case HAPROXY ->
                method.equals("map-based")
                        ? Haproxy.mapBased(servers, haproxyHash("sdbm", part))
                        : Haproxy.consistent(servers, haproxyHash("sdbm" + AVALANCHE, part));
            case TWEMPROXY ->
                Twemproxy.of(
                        servers,
                        new Twemproxy.Pool(
                                method.equals("modula"),
                                named(hash, TwemproxyHash.values(), Twemproxy.Pool.DEFAULT.hash()),
                                hashTag,
                                ejects));
            case ENVOY ->
                method.equals("maglev")
                        ? Envoy.maglev(servers, size == null ? Envoy.TABLE_SIZE : size)
                        : Envoy.ringHash(servers, size == null ? Envoy.RING_SIZE : size);
            default -> place(servers.members());
        };
    }

    /** Creates the placement of an algorithm that is not a configurable load balancer. Its weights need not be integers. */
    public Placement place(Members members) {
        if (algorithm == Algorithm.KAFKA) {
            return Kafka.of(members, function(method.equals("librdkafka") ? HashFunction.CRC32 : HashFunction.MURMUR2));
        }
        if (algorithm == Algorithm.KETAMA) {
            KetamaClient client = named(method, KetamaClient.values(), KetamaClient.LIBKETAMA);
            return hash.isEmpty()
                    ? Ketama.of(members, client)
                    : Ketama.of(members, client, function(HashFunction.MD5)::of);
        }
        Placement placement = withDefaultHash(members);
        return hash.isEmpty() ? placement : function(HashFunction.XXH64).applyTo(placement);
    }

    private HashFunction function(HashFunction fallback) {
        return named(hash, HashFunction.values(), fallback);
    }

    private Placement withDefaultHash(Members members) {
        if (method.equals("given")) {
            return algorithm.placeAsGiven(members);
        }
        return size != null && algorithm instanceof Algorithm sized
                ? sized.place(members, size)
                : algorithm.place(members);
    }

    private ToIntFunction<byte[]> haproxyHash(String fallback, UnaryOperator<byte[]> part) {
        String chosen = hash.isEmpty() ? fallback : hash;
        String name = chosen.replace(AVALANCHE, "");
        Haproxy.Hash function = name.equals(SOURCE) ? null : named(name, Haproxy.Hash.values(), Haproxy.Hash.SDBM);
        ToIntFunction<byte[]> plain =
                function == null ? Haproxy::source : key -> function.of(Haproxy.hashed(part.apply(key)));
        return chosen.endsWith(AVALANCHE) ? key -> Haproxy.avalanche(plain.applyAsInt(key)) : plain;
    }
}
