package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.Plugins;
import dev.orrery.algorithms.hashing.NamedAlgorithm;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The options of the load balancer. */
final class ProxyOptions {
    private static final List<String> BUILT_IN =
            List.of("round-robin", "least-connections", "two-choices", "random", "hash");

    static final Map<String, PolicyProvider> OWN_POLICIES =
            Plugins.byName(ServiceLoader.load(PolicyProvider.class), PolicyProvider::name, BUILT_IN);

    private static final List<String> POLICIES =
            Stream.concat(BUILT_IN.stream(), OWN_POLICIES.keySet().stream()).toList();

    static final Option<String> POLICY = Option.choice(
                    "policy",
                    "round-robin",
                    POLICIES,
                    "How a proxy chooses a server. Every built-in policy honours weights. two-choices takes the less busy of two random"
                            + " servers. hash uses the placement, or round robin for a request without a key. You can add your own policy with a PolicyProvider.")
            .varied("least-connections", "two-choices");

    static final Option<String> RULES = Option.choice(
                    "rules",
                    "nginx",
                    List.of("nginx", "haproxy"),
                    "Product whose rules apply to ties, random choices, retries and backup servers.")
            .varied("haproxy");

    static final Option<List<String>> SERVERS = Option.several(
            Option.text(
                    "servers",
                    "",
                    "Configuration of each node, in order: the name that is hashed, and then any of "
                            + ServerConfig.PARAMETERS + ". By default, the node's name is hashed."),
            "");

    static final Option<String> PLACEMENT = forHash(Option.choice(
            "placement",
            "ring",
            NamedAlgorithm.all().stream().map(Object::toString).toList(),
            "Hashing algorithm, from `orrery list algorithms`."));

    static final Option<String> METHOD = forHash(Option.text(
            "placement-method",
            "",
            "Variant of the placement, such as map-based: the --method, --client or --order of `orrery balance`."));

    static final Option<Long> SIZE = forHash(Option.count(
            "placement-size",
            0,
            0,
            1_000_000,
            "Size parameter of the placement, such as its virtual nodes. 0 means its default."));

    static final Option<String> HASH = forHash(Option.text(
            "hash",
            "",
            "Hash function for keys, as in `orrery balance`. For keys that are IP addresses, haproxy also has source, and"
                    + " nginx has binary-address."));

    static final Option<String> HASH_TAG =
            forHash(Option.text("hash-tag", "", "The hash_tag of twemproxy, such as '{}'."));

    static final Option<Long> BALANCE_FACTOR = forHash(Option.count(
            "balance-factor",
            0,
            0,
            1_000_000,
            "Bounded loads: a server's limit of requests in flight, in per cent of the mean, such as 125. Further"
                    + " requests go to the key's next server. 0 means no limit."));

    static final Option<Long> PROXIES = Option.count(
            "proxies",
            1,
            1,
            99,
            "Number of proxies, named proxy-1, proxy-2 and so on. Each request goes to a random proxy, and proxies"
                    + " share no state.");

    static final Option<Long> CONNECTIONS = Option.count(
                    "connections",
                    0,
                    0,
                    100_000,
                    "Number of long-lived connections, as with gRPC or HTTP/2, from each zone's clients to each proxy. Each request uses"
                            + " a random connection, and the policy chooses a server only when a connection opens. With 0, it chooses for each request.")
            .ignoredWith("policy", "hash");

    static final Option<Long> MAX_CONNECTION_AGE = optional(
                    "max-connection-age",
                    "0s",
                    "Time after which a connection is replaced, so that new servers get requests. As in gRPC, it varies by 10% in both"
                            + " directions. 0s means no limit.")
            .ignoredWith("connections", "0");

    static final Option<Long> ZONE_MIN_SERVERS = Option.count(
            "zone-min-servers",
            0,
            0,
            10_000,
            "Zone-aware routing: a request stays in its client's zone while that zone has at least this many available servers."
                    + " Otherwise, it may go to any zone. 0 disables it.");

    static final Option<Long> TIMEOUT = Option.duration(
                    "timeout", "60s", "Time that a proxy waits for a server's response.")
            .varied(AnyDuration.SAFE);

    static final Option<Long> CONNECT_TIMEOUT = optional(
                    "connect-timeout",
                    "0s",
                    "Time that a proxy waits for a machine that is off or partitioned. 0s means timeout.")
            .varied(AnyDuration.SAFE);

    static final Option<Long> QUEUE_TIMEOUT = optional(
                    "queue-timeout",
                    "0s",
                    "Time that a request waits for a server at max-conns. 0s means connect-timeout.")
            .ignoredWith("rules", "nginx");
    static final Option<Long> RETRIES = Option.count(
            "retries", 3, 0, 100_000, "Maximum number of retries of a request. nginx tries each server at most once.");

    static final Option<List<String>> RETRY_ON = Option.several(
            Option.choice(
                    "retry-on",
                    "any",
                    AttemptFailure.WORDS,
                    "Failures that are retried. Three words stand for several: refused is any failure to connect, as is HAProxy's default; reset"
                            + " adds connection-reset; and any is all except error-response, as is nginx's default."),
            "any");

    static final Option<Long> NON_IDEMPOTENT = Option.percent(
                    "non-idempotent",
                    0,
                    0,
                    100,
                    "Percentage of the requests, chosen at random, that are retried only after a failure to connect. nginx treats POST"
                            + " and PATCH in this way.")
            .ignoredWith("retry-on", "refused");

    static final Option<Boolean> REDISPATCH = Option.flag(
                    "redispatch",
                    true,
                    "Whether a retry may go to another server, as with HAProxy's option redispatch. With hashing, only the"
                            + " retries of redispatch-interval do.")
            .ignoredWith("rules", "nginx");

    static final Option<Long> REDISPATCH_INTERVAL = Option.count(
                    "redispatch-interval",
                    0,
                    0,
                    1_000_000,
                    "With N, every Nth retry goes to another server, as with HAProxy's option redispatch N. 0 means the last retry.")
            .ignoredWith("rules", "nginx");

    static final Option<Long> MAX_FAILS = Option.count(
                    "max-fails",
                    1,
                    0,
                    1_000_000,
                    "Passive health check of nginx: number of failures after which a server is skipped for fail-timeout. 0 disables it.")
            .ignoredWith("rules", "haproxy");

    static final Option<Long> FAIL_TIMEOUT = optional(
                    "fail-timeout",
                    "10s",
                    "Time for which a failed server is skipped. As in nginx, it lasts until the next full second.")
            .ignoredWith("rules", "haproxy")
            .varied(AnyDuration.SAFE);

    static final Option<Long> CHECK_INTERVAL = optional(
                    "check-interval", "0s", "Time between active health checks of a server. 0s disables them.")
            .varied(AnyDuration.SAFE);

    static final Option<Long> CHECK_TIMEOUT = forChecks(optional(
                    "check-timeout",
                    "0s",
                    "Time that an HTTP check waits for its response, once it has connected within connect-timeout and"
                            + " check-interval. With 0s, the whole check may take check-interval."))
            .varied(AnyDuration.SAFE);

    static final Option<String> CHECK = forChecks(Option.choice(
            "check",
            "http",
            List.of("http", "tcp"),
            "Kind of active health check. An http check waits in the server's queue. A tcp check only connects, so a"
                    + " hung server passes it."));

    static final Option<Long> FALL = forChecks(Option.count(
            "check-fall",
            3,
            1,
            1_000_000,
            "Number of consecutive failed checks that mark a server as down."
                    + " With rules: haproxy, a server that fails its very first check is down immediately."));

    static final Option<Long> RISE = forChecks(Option.count(
            "check-rise", 2, 1, 1_000_000, "Number of consecutive passed checks that mark a server as up."));

    static final Option<Long> PANIC_THRESHOLD = Option.percent(
            "panic-threshold",
            0,
            0,
            100,
            "Percentage of healthy servers below which a proxy ignores its health checks and zones, like Envoy's panic threshold."
                    + " Backup servers do not count. 0 disables it.");

    static final Option<Long> SLOW_START = optional(
            "slow-start",
            "0s",
            "Time over which the weight and max-conns of a server grow to their full values, after it was added or marked as up"
                    + " again, like HAProxy's slowstart. A map-based placement ignores the weight. 0s disables it.");
    static final Option<Long> CACHE_SIZE = Option.count(
            "cache-size",
            0,
            0,
            Integer.MAX_VALUE,
            "Number of keys in each server's LRU cache, which a restart empties. 0 means no cache.");

    static final Option<Long> MISS_COST = optional("miss-cost", "10ms", "Additional service time of a cache miss.")
            .ignoredWith("cache-size", "0");

    static final List<Option<?>> ALL = List.of(
            POLICY,
            RULES,
            SERVERS,
            PLACEMENT,
            METHOD,
            SIZE,
            HASH,
            HASH_TAG,
            BALANCE_FACTOR,
            PROXIES,
            CONNECTIONS,
            MAX_CONNECTION_AGE,
            ZONE_MIN_SERVERS,
            TIMEOUT,
            CONNECT_TIMEOUT,
            QUEUE_TIMEOUT,
            RETRIES,
            RETRY_ON,
            NON_IDEMPOTENT,
            REDISPATCH,
            REDISPATCH_INTERVAL,
            MAX_FAILS,
            FAIL_TIMEOUT,
            CHECK_INTERVAL,
            CHECK_TIMEOUT,
            CHECK,
            FALL,
            RISE,
            PANIC_THRESHOLD,
            SLOW_START,
            CACHE_SIZE,
            MISS_COST);

    private ProxyOptions() {}

    private static <T> Option<T> forHash(Option<T> option) {
        return option.ignoredWith(
                "policy", POLICIES.stream().filter(name -> !name.equals("hash")).toArray(String[]::new));
    }

    private static <T> Option<T> forChecks(Option<T> option) {
        return option.ignoredWith("check-interval", "0s");
    }

    /** Creates an option for a duration that may be 0. */
    private static Option<Long> optional(String name, String initial, String description) {
        return Option.parsed(name, initial, description, Durations::parse);
    }

    static boolean isHaproxy(Options options) {
        return options.get(RULES).equals("haproxy");
    }

    static boolean hashes(Options options) {
        return options.get(POLICY).equals("hash");
    }

    /** Returns the time in nanoseconds for which a proxy waits for a connection. */
    static long connectTimeout(Options options) {
        return options.get(options.get(CONNECT_TIMEOUT) == 0 ? TIMEOUT : CONNECT_TIMEOUT);
    }
}
