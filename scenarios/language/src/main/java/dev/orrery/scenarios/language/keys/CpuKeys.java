package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Entries;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keys of the capacity of servers: {@code cpu: {cores: 4, service-time: 200us, kinds: {AppendEntries: 20us}, queue: 1000}}. */
final class CpuKeys {
    private static final int MAX_QUEUE = 1_000_000;

    private static final Key<CpuConfig, Integer> CORES = Key.<CpuConfig, Integer>of(
                    "cores",
                    Scalars.count(1, CpuConfig.MAX_CORES),
                    CpuConfig::cores,
                    "The number of messages that a server can process simultaneously.")
            .defaultValue("1")
            .examples("1", "4")
            .exampleSiblings("service-time: 20ms");

    private static final Key<CpuConfig, Distribution> SERVICE_TIME = Key.<CpuConfig, Distribution>of(
                    "service-time",
                    DistributionKeys.FORM,
                    CpuConfig::serviceTime,
                    "The CPU time needed to process a message. Timers and disk operations use no CPU time.")
            .defaultValue("100us")
            .examples("50us", "2ms", "{distribution: exponential, mean: 1ms}");

    private static final Key<CpuConfig, Long> PER_KILOBYTE = Key.<CpuConfig, Long>of(
                    "per-kilobyte",
                    Scalars.TIME,
                    CpuConfig::perKilobyteNanos,
                    "The additional CPU time for each full 1,024 bytes of a snapshot, or of a message that is sent"
                            + " or received. Use it to make the cost grow with the data size.")
            .defaultValue("0s")
            .examples("10us", "20ms")
            .exampleFrame("system: {name: raft-kv, nodes: 3, options: {snapshot-after: 10}}\n"
                    + "workload: {name: register, clients: 8, rate: 200/s, keys: {count: 1000}}\ncpu: {…}");

    private static final Key<CpuConfig, Map<String, Distribution>> KINDS = Key.<CpuConfig, Map<String, Distribution>>of(
                    "kinds",
                    new Entries<>(
                            "a mapping of operations or message types to service times",
                            new Vocabulary("message", ProblemCode.UNKNOWN_OPERATION, scope -> Optional.empty()),
                            DistributionKeys.FORM),
                    CpuConfig::kinds,
                    "Service times for specific operations, such as read, or message types, such as AppendEntries."
                            + " Use the names that appear in the results.")
            .whenOmitted(Map.of(), "service-time applies to all messages")
            .examples("{write: 5ms}", "{AppendEntries: 20us, read: 1ms..2ms}");

    private static final Key<CpuConfig, Integer> QUEUE = Key.<CpuConfig, Integer>of(
                    "queue",
                    Scalars.count(1, MAX_QUEUE),
                    CpuConfig::queue,
                    "The maximum number of messages that can wait for a core. If the queue is full, a new message is"
                            + " dropped and counted in the result.")
            .defaultValue("1000")
            .examples("1", "100")
            .exampleSiblings("service-time: 20ms");

    private CpuKeys() {}

    /** Returns the form of {@code cpu}. */
    static Shape<CpuConfig> shape() {
        return Shape.<CpuConfig>of(
                        "cpu",
                        "The CPU capacity of each server. Messages take time to process, and are queued while all"
                                + " cores are busy.",
                        "workload: {name: register, clients: 8, rate: 200/s}\ncpu: {…}")
                .key(CORES)
                .key(SERVICE_TIME)
                .key(PER_KILOBYTE)
                .key(KINDS)
                .key(QUEUE)
                .rule(CpuKeys::checkKinds)
                .rule(CpuKeys::checkTimes)
                .make(values -> new CpuConfig(
                        values.get(CORES),
                        values.get(SERVICE_TIME),
                        values.get(PER_KILOBYTE),
                        values.get(KINDS),
                        values.get(QUEUE)));
    }

    /** Operations are in lower case and known; types of messages begin with a capital letter, and are known only after a run. */
    private static void checkKinds(Values values, Scope scope) {
        if (!values.has(KINDS) || !(values.at(KINDS) instanceof YamlNode.Mapping kinds)) {
            return;
        }
        scope.known(Facts.SYSTEM).ifPresent(system -> {
            List<String> operations = system.operations();
            for (YamlNode.Entry entry : kinds.entries()) {
                String name = entry.key().text();
                if (!operations.contains(name) && (name.isEmpty() || !Character.isUpperCase(name.charAt(0)))) {
                    scope.unknown(ProblemCode.UNKNOWN_OPERATION, entry.key(), "operation", name, operations);
                }
            }
        });
    }

    private static void checkTimes(Values values, Scope scope) {
        Distribution time = values.find(SERVICE_TIME);
        Long perKilobyte = values.find(PER_KILOBYTE);
        if (time == null || perKilobyte == null || !values.has(SERVICE_TIME)) {
            return;
        }
        long end = scope.known(Facts.END).orElse(Long.MAX_VALUE);
        if (time.mean() >= end) {
            scope.problem(
                    ProblemCode.TOO_LATE,
                    values.at(SERVICE_TIME),
                    "a message that takes " + Durations.format(time.mean())
                            + " cannot be processed before the run ends at " + Durations.format(end));
        } else if (time.mean() == 0 && perKilobyte == 0 && !values.has(KINDS)) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.at(SERVICE_TIME),
                    "with a 'service-time' of 0 the CPU has no effect: write a duration such as 100us, or omit 'cpu'");
        }
    }
}
