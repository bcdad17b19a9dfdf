package dev.orrery.scenarios.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks for parts that a profile assumes, and that none of the files has. */
final class Topology {
    private final Product product;
    private final List<Setting> counts;
    private final List<Setting> settings;
    private final Report report;

    private Topology(Product product, List<ProductFile> files, Report report) {
        this.product = product;
        this.counts = files.stream().flatMap(file -> file.counts().stream()).toList();
        this.settings = Stream.concat(files.stream().flatMap(file -> file.settings().stream()), counts.stream())
                .toList();
        this.report = report;
    }

    /** Reports what the files lack, and adds what follows from the product's defaults to the scenario's values. */
    static void complete(Product product, List<ProductFile> files, List<String> values, Report report) {
        Topology topology = new Topology(product, files, report);
        if (product.isServer("redis")) {
            topology.sentinels();
        } else if (product.isServer("kafka")) {
            topology.controllers();
            topology.replicationFactor(values);
        }
        if (values.stream().noneMatch(value -> value.startsWith(Report.NODES))) {
            topology.singleServer();
        }
    }

    private void singleServer() {
        counts.stream()
                .filter(count -> count.name().equals(Product.MEMBERS))
                .findFirst()
                .ifPresent(
                        count -> report.voidResult(
                                Report.NODES,
                                count.place()
                                        + ": the file has only one server, which may be a part of a cluster; add --set system.nodes=N with the number of servers"));
    }

    private void sentinels() {
        Optional<Setting> servers = counts.stream().findFirst().or(() -> key("replicaCount|slaveCount"));
        if (servers.isPresent()
                && key("sentinel.*|quorum|down-after-milliseconds").isEmpty()) {
            report.voidResult(
                    servers.get(),
                    "Redis without Sentinel",
                    "the real cluster never fails over, but the simulated cluster does; add Sentinels, or add their file with --config");
        }
    }

    private void controllers() {

        named("process.roles")
                .filter(roles -> roles.word().contains("broker") && roles.word().contains("controller"))
                .findFirst()
                .ifPresent(
                        roles -> report.voidResult(
                                roles,
                                "a broker that is also a controller",
                                "real controllers fail with their brokers, but the simulated ones never do; use separate controllers"));
    }

    private void replicationFactor(List<String> values) {
        // A producer's file says nothing about topics.
        Optional<Setting> broker = key("(?!acks).*")
                .or(() -> Stream.of("process.roles", "broker.id", "node.id", "log.dirs", "zookeeper.connect")
                        .flatMap(this::named)
                        .findFirst());
        if (broker.isPresent() && key("default.replication.factor").isEmpty()) {
            report.note(
                    broker.get().file()
                            + ": default.replication.factor is not set, so Kafka's default of 1 is used; for a topic with another factor, add --set system.nodes=N");
            values.add(Report.NODES + "=1");
        }
    }

    /** Returns the first setting of a simulated key whose name matches a pattern. */
    private Optional<Setting> key(String names) {
        return settings.stream()
                .filter(each -> product.key(each)
                        .filter(key -> key.name().matches(names))
                        .isPresent())
                .findFirst();
    }

    private Stream<Setting> named(String name) {
        return settings.stream().filter(each -> product.sets(each, name));
    }
}
