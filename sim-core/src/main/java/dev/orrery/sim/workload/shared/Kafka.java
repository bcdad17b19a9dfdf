package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.eventual.EventualCheck;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.BundledWorkload;
import dev.orrery.sim.workload.FinalReads;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.RotatingKeys;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The workload {@code kafka}: logs of messages, one for each key. The values are those of Jepsen's workload: {@code [[send key message]]}, answered by
 * {@code [[send key [offset message]]]}, and {@code [[poll]]}, answered by {@code [[poll {key [[offset message] ...]}]]}.
 */
public final class Kafka extends BundledWorkload {
    /** The operation that appends a message to a log. */
    public static final String SEND = "send";

    /** The operation that reads the next messages of the logs that a client reads. */
    public static final String POLL = "poll";

    /** The operation that chooses the logs that a client reads: a list. In a new one it begins where others have read. */
    public static final String ASSIGN = "assign";

    /** Creates the provider. */
    public Kafka() {
        super(
                "kafka",
                "Clients append messages to logs, one per key, and poll them. Occasionally a client switches to"
                        + " other logs, and starts at the offsets that other clients have reached.",
                OperationMix.of(SEND, 10).and(POLL, 10).and(ASSIGN, 1),
                List.of(SharedObject.QUIET, RotatingKeys.WRITES_PER_KEY));
    }

    @Override
    public List<Check> checks(Options options) {
        return List.of(new Check.OnHistory(
                "in-order",
                "Each client polls a log's messages in order, without duplicates or gaps. After the load"
                        + " and the faults end, every acknowledged message has been polled by some client. A violation means that"
                        + " a message was lost, duplicated or delivered too early.",
                EventualCheck::ofLogs));
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        RotatingKeys keys = new RotatingKeys(config);
        FinalReads last = FinalReads.of(config.durationNanos(), config.options().get(SharedObject.QUIET));
        return new Workload() {
            @Override
            public Invocation next(int client, long ordinal, RandomStream random) {
                // Jepsen's clients begin like this, too.
                String f = ordinal == 0 ? ASSIGN : config.mix().pick(random);
                return switch (f) {
                    case SEND ->
                        new Invocation(
                                f,
                                null,
                                List.of(List.of(
                                        f,
                                        String.valueOf(
                                                keys.use(config.keys().sample(random.next()), /* isWrite= */ true)),
                                        client + ordinal * config.clients())));
                    case ASSIGN -> {
                        List<String> logs = names(keys.current());
                        List<String> some = logs.stream()
                                .filter(log -> random.below(2) == 0)
                                .toList();
                        yield new Invocation(f, null, some.isEmpty() ? logs : some);
                    }
                    default -> poll();
                };
            }

            @Override
            public FinalReads finalReads() {
                return last;
            }

            /** Polls all logs until there is nothing more. */
            @Override
            public @Nullable Invocation finalRead(@Nullable Invocation previous, @Nullable Object answer) {
                if (previous == null) {
                    return new Invocation(ASSIGN, null, names(keys.all()));
                }
                return previous.f().equals(ASSIGN) || !isEmpty(answer) ? poll() : null;
            }
        };
    }

    private static List<String> names(List<Long> logs) {
        return logs.stream().map(String::valueOf).toList();
    }

    private static Invocation poll() {
        return new Invocation(POLL, null, List.of(List.of(POLL)));
    }

    /** Returns whether a poll has found nothing more. */
    private static boolean isEmpty(@Nullable Object answer) {
        return !(answer instanceof List<?> steps
                && steps.get(0) instanceof List<?> step
                && step.get(1) instanceof Map<?, ?> found
                && found.values().stream().anyMatch(messages -> !((Collection<?>) messages).isEmpty()));
    }
}
