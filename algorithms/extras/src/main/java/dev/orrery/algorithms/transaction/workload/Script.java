package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Interaction;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The workload {@code script}: transactions whose steps and their order are written down. */
public final class Script extends TransactionWorkload {
    private static final Option<ScriptLines> STEPS = Option.parsed(
            "steps",
            "c1 append x 1; c2 append x 2; c1 commit; c2 commit",
            "Steps in order, one per line or separated by semicolons. Each step starts with its client:"
                    + " c1 begin, c1 r x, c1 rp a z (all keys from a to z), c1 w x 5, c1 append x 5, c1 commit, c1"
                    + " abort. A client's first step starts its transaction.",
            ScriptLines::parse);

    private static final Option<Long> START = Option.duration(
            "start",
            "500ms",
            "Time of the first step. If the system elects a leader, choose a time after the first" + " election.");

    private static final Option<Long> EVERY =
            Option.duration("every", "20ms", "Time between steps. It should be longer than a step takes.");

    /** Creates the provider. */
    public Script() {
        super(
                "script",
                "Each client sends the steps of its transactions at fixed times, so you can script an exact"
                        + " interleaving. A blocked step delays only the later steps of the same client. Rates have no"
                        + " effect.",
                TRANSACTIONS,
                List.of(STEPS, START, EVERY));
    }

    @Override
    public @Nullable String validate(int clients, Options options) {
        int last = options.get(STEPS).clients();
        return last <= clients ? null : "steps: c" + last + " needs clients: " + last + ", not " + clients;
    }

    @Override
    public boolean isInteractive(Options options) {
        return true;
    }

    @Override
    public List<String> ignoredKeys() {
        return List.of("keys", "rate", "think", "stages", "arrival");
    }

    @Override
    public boolean hasIndependentRequests(Options options) {
        return false;
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        ScriptLines script = config.options().get(STEPS);
        long start = config.options().get(START);
        long every = config.options().get(EVERY);
        return new Workload() {
            @Override
            public Invocation next(int client, long ordinal, RandomStream random) {
                ScriptLines.Transaction transaction =
                        script.transactions(client).get((int) ordinal);
                long end =
                        transaction.end() < 0 ? Interaction.NEVER : (transaction.end() - transaction.begin()) * every;
                List<Long> times = transaction.lines().stream()
                        .map(line -> (line - transaction.begin()) * every)
                        .toList();
                return new Invocation(
                        TRANSACTION, null, transaction.steps(), new Interaction(times, end, transaction.commits()));
            }

            @Override
            public long scheduledAt(int client, long ordinal) {
                List<ScriptLines.Transaction> transactions = script.transactions(client);
                return ordinal < transactions.size()
                        ? start + transactions.get((int) ordinal).begin() * every
                        : NO_MORE;
            }
        };
    }
}
