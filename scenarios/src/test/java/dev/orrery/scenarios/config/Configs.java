package dev.orrery.scenarios.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Shorthands for reading configuration files in tests. */
final class Configs {
    static final String ETCD = "etcd-3.5";
    static final String ZOOKEEPER = "zookeeper-3.9";
    static final String PATRONI = "postgres-patroni";
    static final String REDIS = "redis-sentinel";
    static final String MONGODB = "mongodb-7";
    static final String KAFKA = "kafka-3.9";

    private Configs() {}

    /** Reads files with the names a, b and so on. */
    static ProductConfiguration read(String product, String... texts) {
        List<Source> sources = new ArrayList<>();
        for (String text : texts) {
            sources.add(Source.of(Character.toString('a' + sources.size()), text.getBytes(UTF_8)));
        }
        return ProductConfiguration.read(product, sources);
    }

    /** Returns the values without their common prefix. */
    static String values(String product, String... texts) {
        return read(product, texts).values().stream()
                .map(value -> value.replaceFirst("^system\\.(options\\.)?", ""))
                .collect(Collectors.joining(" "));
    }

    static String warnings(String product, String... texts) {
        ProductConfiguration configuration = read(product, texts);
        List<String> lines = new ArrayList<>(configuration.voids().values());
        lines.addAll(configuration.warnings());
        return String.join("\n", lines);
    }
}
