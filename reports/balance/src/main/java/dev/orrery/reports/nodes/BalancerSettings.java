package dev.orrery.reports.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.IpAddress;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.PlacementSettings;
import dev.orrery.algorithms.hashing.RedisSlots;
import dev.orrery.algorithms.hashing.ServerList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The settings of nginx, HAProxy, twemproxy or Envoy that affect placement, in the product's own words.
 *
 * @param method one of {@link #methods}
 * @param hash one of {@link #hashes}, or empty if the product has no choice
 * @param hashTag twemproxy's {@code hash_tag}, or empty
 * @param ejects twemproxy's {@code auto_eject_hosts}
 */
public record BalancerSettings(
        Algorithm product, String method, String hash, String hashTag, boolean ejects, HashKey key) {
    /** The assumption behind each ring of HAProxy. */
    public static final String HAPROXY_VERSIONS =
            "HAProxy is not a 3.0, 3.1 or 3.2 release from before 16 October 2025; these build another ring";

    static final String CONSISTENT = "consistent";
    static final String AVALANCHE = "+avalanche";

    /**
     * The key that a configuration hashes.
     *
     * @param field the matching field of an access log, or else the expression; null if the configuration does not say
     * @param conversion a function from the field's value to the bytes that are hashed
     * @param source whether this is HAProxy's {@code balance source}, which does not use the hash function
     */
    public record HashKey(@Nullable String field, UnaryOperator<byte[]> conversion, boolean source) {
        static final HashKey UNKNOWN = of(null);
        static final HashKey BINARY_ADDRESS = new HashKey("client", IpAddress::bytes, false);

        static HashKey of(@Nullable String field) {
            return new HashKey(field, UnaryOperator.identity(), false);
        }
    }

    /** Returns the methods of an algorithm, with the default first. The list is empty unless it is one of these products. */
    public static List<String> methods(Algorithm algorithm) {
        return switch (algorithm) {
            case NGINX, HAPROXY, TWEMPROXY, ENVOY -> PlacementSettings.methods(algorithm);
            default -> List.of();
        };
    }

    /** Returns the hash functions that a product lets you choose. */
    public static List<String> hashes(Algorithm product) {
        return product != Algorithm.HAPROXY && product != Algorithm.TWEMPROXY
                ? List.of()
                : PlacementSettings.hashes(product).stream()
                        .filter(name -> !name.startsWith("source"))
                        .toList();
    }

    /** Returns a product's settings for a method, with the default hash function of that method. */
    static BalancerSettings of(Algorithm product, String method, HashKey key) {
        String hash = hashes(product).stream().findFirst().orElse("");
        boolean avalanche = product == Algorithm.HAPROXY && method.equals(CONSISTENT);
        return new BalancerSettings(product, method, avalanche ? hash + AVALANCHE : hash, "", false, key);
    }

    /** Returns the settings that apply if neither a file nor an option says otherwise. */
    public static BalancerSettings defaults(Algorithm product) {
        return of(product, methods(product).get(0), HashKey.UNKNOWN);
    }

    /** Returns these settings with each argument that is not null. Another HAProxy method resets the hash function. */
    public BalancerSettings override(@Nullable String newMethod, @Nullable String newHash, @Nullable String newTag) {
        String chosen = newMethod == null ? method : newMethod;
        boolean changed = !chosen.equals(method);
        String kept = changed && product == Algorithm.HAPROXY
                ? of(product, chosen, key).hash()
                : hash;
        return new BalancerSettings(
                product,
                chosen,
                newHash == null ? kept : newHash,
                newTag == null ? hashTag : newTag,
                ejects,
                chosen.equals("ip_hash") ? HashKey.of("client") : key);
    }

    /** Returns these settings with HAProxy's avalanche step, if it can be added. */
    public Optional<BalancerSettings> withAvalanche() {
        return Optional.of(hash + AVALANCHE)
                .filter(hashes(product)::contains)
                .map(mixed -> override(null, mixed, null));
    }

    /** Returns these settings without the hash tag, the subnets of {@code ip_hash}, or the cutting of a URL. */
    public BalancerSettings ofWholeKeys() {
        return new BalancerSettings(
                product, method.equals("ip_hash") ? CONSISTENT : method, hash, "", ejects, HashKey.of(key.field()));
    }

    /** Returns the part of a key that decides its server, as text. Keys with the same part always share a server. */
    public byte[] hashedPart(byte[] whole) {
        if (!hashTag.isEmpty()) {
            return RedisSlots.tagged(whole, hashTag.charAt(0), hashTag.charAt(1));
        }
        if (method.equals("ip_hash")) {
            return new String(whole, ISO_8859_1)
                    .replaceFirst("^(\\d+\\.\\d+\\.\\d+)\\.\\d+$", "$1.0")
                    .getBytes(ISO_8859_1);
        }
        return "client".equals(key.field()) ? whole : key.conversion().apply(whole);
    }

    /** Returns whether a string is valid as a hash tag. */
    public static boolean isHashTag(String tag) {
        return tag.matches("\\p{ASCII}{2}");
    }

    /** Returns a short description, such as {@code twemproxy (ketama, fnv1a_64)}. */
    public String description(@Nullable Integer size) {
        String details = switch (product) {
            case NGINX -> method.equals(CONSISTENT) ? "hash consistent" : method.replace("plain", "plain hash");
            case HAPROXY -> method + ", " + haproxyFunction();
            case TWEMPROXY -> method + ", " + hash + (hashTag.isEmpty() ? "" : ", hash tag " + hashTag);
            default -> method;
        };
        return product + " (" + details + (size == null ? "" : ", size " + size) + ")";
    }

    /**
     * Creates the placement.
     *
     * @param size Envoy's ring or table size, or null for the default
     * @throws IllegalArgumentException if the product does not accept these servers
     */
    public Placement place(ServerList servers, @Nullable Integer size) {
        return new PlacementSettings(product, method, haproxyFunction(), hashTag, size)
                .place(servers, key.conversion(), ejects);
    }

    /**
     * Returns these settings for the {@code load-balancer} system, whose keys are the {@linkplain #hashedPart hashed parts}.
     *
     * @throws IllegalArgumentException if that system lacks them
     */
    public PlacementSettings simulated(@Nullable Integer size) {
        boolean isBinary = key.equals(HashKey.BINARY_ADDRESS);
        if (isBinary && product == Algorithm.HAPROXY) {
            throw new IllegalArgumentException(
                    "--simulate does not model 'balance hash src': try a copy of the file with 'balance source'");
        }
        return new PlacementSettings(product, method, isBinary ? "binary-address" : haproxyFunction(), hashTag, size);
    }

    private String haproxyFunction() {
        return key.source() ? hash.replaceFirst("\\w+", "source") : hash;
    }
}
