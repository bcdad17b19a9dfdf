package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.ClockSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.network.NetworkConfig.Distance;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import java.util.List;

/** Keys of the environment without faults: {@code network}, {@code clock} and {@code disk}. */
final class WorldKeys {

    private WorldKeys() {}

    static Shape<NetworkConfig> network() {
        Key<NetworkConfig, Distribution> latency = Key.<NetworkConfig, Distribution>of(
                        "latency", DistributionKeys.FORM, NetworkConfig::latency, "The latency of a message.")
                .defaultValue("1ms")
                .examples(
                        "500us",
                        "1ms..5ms",
                        "{distribution: lognormal, median: 1ms, p99: 8ms}",
                        "{p50: 1ms, p99: 8ms, p99.9: 40ms}",
                        "{file: reads.hlog, unit: us}");
        Key<NetworkConfig, Probability> loss = Key.<NetworkConfig, Probability>of(
                        "loss", Scalars.PERCENT, NetworkConfig::loss, "The probability that a message is lost.")
                .defaultValue("0%")
                .examples("0.1%", "5%");
        Key<NetworkConfig, Probability> duplicate = Key.<NetworkConfig, Probability>of(
                        "duplicate",
                        Scalars.PERCENT,
                        NetworkConfig::duplicate,
                        "The probability that a message is duplicated. The duplicate has an independent latency.")
                .defaultValue("0%")
                .examples("0.1%", "5%");
        Key<NetworkConfig, List<Distance>> distances = Key.<NetworkConfig, List<Distance>>of(
                        "distances",
                        LatencyFileKeys.orPingMatrix(
                                new ListForm<>("a list of distances between zones", distance(), 1, false)),
                        NetworkConfig::distances,
                        "Latencies between zones, which override latency. The first entry that matches a link"
                                + " applies.")
                .whenOmitted(List.of(), "latency applies to all links")
                .examples(
                        "[{between: [a, b], latency: 30ms}]",
                        "[{between: [a, b], latency: 80ms}]",
                        "{file: pings.csv}");
        Key<NetworkConfig, List<Delivery>> deliveries = Key.<NetworkConfig, List<Delivery>>of(
                        "deliveries",
                        new ListForm<>("a list of deliveries", DeliveryKeys.shape(), 1, false),
                        NetworkConfig::deliveries,
                        "Messages with a fixed latency or loss instead of a random one. Each is identified by its"
                                + " link, type and sequence number. Partitions still block them. `orrery shrink`"
                                + " writes this key.")
                .whenOmitted(List.of(), "random for all messages")
                .examples(
                        "[{from: n2, to: n1, kind: RequestPreVote, number: 1, lost: true}]",
                        "[{from: n2, to: n1, kind: RequestPreVote, number: 1, after: 80ms}]");
        return Shape.<NetworkConfig>of(
                        "network", "The behaviour of all links while no fault is active.", "network: {…}")
                .key(latency)
                .key(loss)
                .key(duplicate)
                .key(distances)
                .key(deliveries)
                .make(values -> new NetworkConfig(
                        values.get(latency),
                        values.get(loss),
                        values.get(duplicate),
                        values.get(distances),
                        values.get(deliveries)));
    }

    private static Shape<Distance> distance() {
        Key<Distance, List<String>> between = Key.<Distance, List<String>>of(
                        "between",
                        new ListForm<>("a list of two zones", Vocabularies.LINKED_ZONE, 2, false),
                        distance -> List.of(distance.zone(), distance.other()),
                        "The two zones. The latency applies in both directions. For links within a zone, list that"
                                + " zone twice. Clients have no zone unless you set one in `workload`.")
                .required()
                .examples("[a, b]", "[b, b]")
                .exampleSiblings("latency: 30ms")
                .exampleFrame("system: {name: raft-kv, nodes: {zones: {a: 1, b: 2}}}\n"
                        + "network: {distances: [{…}, {between: [b, a], latency: 30ms}]}");
        Key<Distance, Distribution> latency = Key.<Distance, Distribution>of(
                        "latency", DistributionKeys.FORM, Distance::latency, "The latency of a message.")
                .required()
                .examples("30ms", "50ms..80ms")
                .exampleSiblings("between: [a, b]");
        return Shape.<Distance>of(
                        "distance", "The latency between the nodes of two zones.", "network: {distances: [{…}]}")
                .key(between)
                .key(latency)
                .rule((values, scope) -> {
                    List<String> zones = values.find(between);
                    if (zones != null && zones.size() > 2) {
                        scope.problem(
                                ProblemCode.NOT_A_NUMBER, values.at(between), "'between' must list exactly two zones");
                    }
                })
                .make(values -> {
                    List<String> zones = values.get(between);
                    return new Distance(zones.get(0), zones.get(1), values.get(latency));
                });
    }

    /** Returns the form of a place with another disk; its value is the name of the place. */
    static Shape<String> profile() {
        Key<String, String> name = Key.<String, String>of(
                        "name", Profile.PLACE.vocabulary("profile"), place -> place, "The name of the environment.")
                .required()
                .examples("lan", "aws-three-zones");
        Key<String, String> disk = Key.<String, String>of(
                        "disk",
                        Profile.DISK.vocabulary("disk"),
                        place -> null,
                        "A disk profile to use instead of the environment's default disk.")
                .defaultDescription("the environment's default disk")
                .examples("hdd", "nvme")
                .exampleSiblings("name: lan");
        return Shape.<String>of("profile", "An environment with a different disk.", "profile: {…}")
                .key(name)
                .key(disk)
                .make(values -> values.get(name));
    }

    static Shape<ClockSpec> clock() {
        Key<ClockSpec, Long> skew = Key.<ClockSpec, Long>of(
                        "skew",
                        Scalars.TIME,
                        ClockSpec::skew,
                        "The maximum wall-clock offset, ahead or behind. Each node gets a random offset.")
                .defaultValue("0s")
                .examples("20ms", "5s");
        Key<ClockSpec, Long> drift = Key.<ClockSpec, Long>of(
                        "drift",
                        Scalars.MAX_DRIFT,
                        ClockSpec::driftPpm,
                        "The maximum drift, in microseconds gained or lost per second. Each node gets a random drift.")
                .defaultValue("0ppm")
                .examples("200ppm", "50000ppm");
        return Shape.<ClockSpec>of("clock", "The initial clock skew and drift of servers and clients.", "clock: {…}")
                .key(skew)
                .key(drift)
                .rule((values, scope) -> Limits.atMost(values, scope, skew, ClockFaultKeys.MAX_OFFSET_NANOS))
                .make(values -> new ClockSpec(values.get(skew), values.get(drift)));
    }

    static Shape<DiskConfig> disk() {
        Key<DiskConfig, Distribution> read = Key.<DiskConfig, Distribution>of(
                        "read", DistributionKeys.FORM, DiskConfig::read, "The latency of a read.")
                .defaultValue("100us")
                .examples("50us", "2ms")
                .exampleFrame("disk: {…}\nfaults: [{kill: {target: {nodes: [n1]}, restart-after: 300ms}, at: 1s}]");
        Key<DiskConfig, Distribution> write = Key.<DiskConfig, Distribution>of(
                        "write",
                        DistributionKeys.FORM,
                        DiskConfig::write,
                        "The latency of an append, write, truncation, rename or removal.")
                .defaultValue("20us")
                .examples("100us", "2ms");
        Key<DiskConfig, Distribution> sync = Key.<DiskConfig, Distribution>of(
                        "sync", DistributionKeys.FORM, DiskConfig::sync, "The latency of a sync.")
                .defaultValue("1ms")
                .examples("2ms", "5ms..20ms");
        Key<DiskConfig, Long> capacity = Key.<DiskConfig, Long>of(
                        "capacity", Scalars.SIZE, DiskConfig::capacityBytes, "The capacity of each disk.")
                .whenOmitted(Long.MAX_VALUE, "unlimited")
                .examples("4KiB", "1MiB");
        return Shape.<DiskConfig>of("disk", "The latency and capacity of all disks.", "disk: {…}")
                .key(read)
                .key(write)
                .key(sync)
                .key(capacity)
                .make(values ->
                        new DiskConfig(values.get(read), values.get(write), values.get(sync), values.get(capacity)));
    }
}
