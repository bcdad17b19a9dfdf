package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.check.transaction.BankTotals;
import dev.orrery.sim.check.transaction.isolation.Isolation;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The workload {@code bank} of Jepsen: transfers between accounts, and reads of all of them. The sum never changes. */
public final class Bank extends TransactionWorkload {
    private static final Option<Long> ACCOUNTS = Option.count("accounts", 8, 2, 1000, "Number of accounts.");

    private static final Option<Long> MAX_AMOUNT =
            Option.count("max-amount", 5, 1, 1_000_000, "Maximum amount of a transfer.");

    /** Creates the provider. */
    public Bank() {
        super(
                "bank",
                "Clients transfer money between accounts, and read all accounts in one transaction. Writes are"
                        + " computed from reads, so lost updates and non-snapshot reads change the total.",
                OperationMix.of("transfer", 50).and("read", 50),
                List.of(ACCOUNTS, MAX_AMOUNT));
    }

    /** Returns the check of the totals for each level that reads snapshots; other levels do not promise the same total. */
    @Override
    public @Nullable String isolationCheck(String promised) {
        boolean readsSnapshots = IsolationLevel.named(promised)
                .map(level -> level.isolation().implies(Isolation.SNAPSHOT_ISOLATION)
                        || level.isolation().implies(Isolation.REPEATABLE_READ))
                .orElse(false);
        return readsSnapshots ? BankTotals.NAME : withoutOrder(promised);
    }

    /** Returns the isolation level without the order of real time and of sessions; null for a promise that is not a level. */
    static @Nullable String withoutOrder(String promised) {
        return IsolationLevel.named(promised)
                .map(level -> level.isolation().text())
                .orElse(null);
    }

    @Override
    public List<String> ignoredKeys() {
        return List.of("keys");
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        long accounts = config.options().get(ACCOUNTS);
        List<Long> all = LongStream.range(0, accounts).boxed().toList();
        return (client, ordinal, random) -> config.mix().pick(random).equals("transfer")
                ? new Invocation("transfer", null, transfer(config, accounts, random))
                : new Invocation("read", null, all);
    }

    private static Map<String, Long> transfer(WorkloadConfig config, long accounts, RandomStream random) {
        long from = random.below(accounts);
        long to = (from + 1 + random.below(accounts - 1)) % accounts;
        Map<String, Long> transfer = new LinkedHashMap<>();
        transfer.put("from", from);
        transfer.put("to", to);
        transfer.put("amount", 1 + random.below(config.options().get(MAX_AMOUNT)));
        return transfer;
    }
}
