package dev.orrery.scenarios.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The number of pods or Compose services that run a product's servers. */
final class Servers {
    private final Product product;
    private final String file;
    private final Map<String, Setting> counts = new LinkedHashMap<>();
    private boolean isSharded;

    Servers(Product product, String file) {
        this.product = product;
        this.file = file;
    }

    /** Returns the name of a container's image, without its registry and tag. */
    static String image(Tree container) {
        String image = container.get("image").value().replaceAll("\\$\\{\\w+:?-([^}]*)}", "$1");
        return image.substring(image.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
    }

    /** Counts a container with its replicas, if it is a server. */
    void add(String name, Tree container, Tree replicas, List<Setting> settings) {
        String names = name + " " + image(container);
        if (!product.isServer(names) || product.isOther(name) || product.isOther(image(container))) {
            return;
        }
        boolean isSentinel = names.contains("sentinel")
                || container
                        .get("command")
                        .all()
                        .anyMatch(word -> word.value().matches("(?s).*(--|redis-)sentinel\\b.*"));
        boolean isController = has(settings, "KAFKA_(CFG_)?PROCESS_ROLES", "controller");
        boolean isAgent = product.name().startsWith("consul")
                && !name.contains("server")
                && !has(settings, "server", "true")
                && !has(settings, "CONSUL_AGENT_MODE", "server");
        isSharded |= settings.stream()
                .anyMatch(each -> each.name().matches("shardsvr|configsvr|configdb|MONGODB_SHARDING_MODE")
                        || (each.name().equals("cluster-enabled") && each.word().equals("true")));
        if (!isController && !isAgent) {
            count(isSentinel ? "sentinels" : Product.MEMBERS, replicas);
        }
    }

    /** Counts the brokers in a Strimzi node pool. */
    void addPool(Tree spec) {
        if (product.isServer("kafka")
                && spec.get("roles").all().anyMatch(role -> role.value().equals("broker"))) {
            count(Product.MEMBERS, spec.get("replicas"));
        }
    }

    List<Setting> counts() {
        return isSharded ? List.of() : List.copyOf(counts.values());
    }

    /** Returns whether the servers form several replica sets, so that their number means nothing. */
    boolean isSharded() {
        return isSharded;
    }

    private void count(String key, Tree replicas) {
        String value = replicas.value().isEmpty() ? "1" : replicas.value();
        counts.merge(key, new Setting(key, value, file, replicas.line(), 0), Servers::sum);
    }

    /** Returns the sum of two counts, or the count that is not a number, so that it is reported. */
    static Setting sum(Setting first, Setting second) {
        if (!first.value().matches("[0-9]{1,6}")) {
            return first;
        }
        return second.value().matches("[0-9]{1,6}")
                ? first.as(first.name(), Integer.parseInt(first.value()) + Integer.parseInt(second.value()))
                : second;
    }

    private static boolean has(List<Setting> settings, String name, String word) {
        return settings.stream()
                .anyMatch(each -> each.name().matches(name) && each.word().equals(word));
    }
}
