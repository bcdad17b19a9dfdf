package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.algorithms.mutant.Mutants;
import java.util.List;

/** The planted bugs of transactions with timestamps. */
public final class TimestampMutants implements MutantProvider {
    private static final String ISOLATION = "isolation";
    private static final String ATOMICITY = "atomic-commitment";

    /** All of them. */
    static final Mutants<TimestampRules> ALL = new Mutants<>(
            TimestampRules::new,
            List.of(
                    new Mutant<>(
                            "T01",
                            "A commit is acknowledged to the client before the deciding group has recorded it.",
                            "Spanner, §4.2",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean awaitsDecision() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T02",
                            "An abort on behalf of an unresponsive coordinator is not recorded, so the coordinator"
                                    + " can still commit.",
                            "TiKV #7364",
                            ATOMICITY,
                            () -> new TimestampRules() {
                                @Override
                                boolean recordsAbort() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T05",
                            "A read does not record its timestamp, so a later transaction can commit with an earlier"
                                    + " one.",
                            "TiKV #9069",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean marksReads() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T06",
                            "A new leader does not know which reads earlier leaders served, and lets transactions"
                                    + " commit below their timestamps.",
                            "CockroachDB #60520",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean inheritsMarks() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T08",
                            "A transaction commits before its timestamp has passed on all clocks.",
                            "Spanner, §4.1.2",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean awaitsTimestamp() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T09",
                            "A read skips a newer version that may have been committed before the read.",
                            "CockroachDB, §3.3",
                            "no-stale-reads",
                            () -> new TimestampRules() {
                                @Override
                                boolean heedsUncertainty() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T11",
                            "A transaction that commits after its read timestamp validates only the keys that it"
                                    + " writes, as in snapshot isolation.",
                            "Berenson et al., 1995",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean refreshesReads() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T12",
                            "A retried transaction writes values that it computed from its earlier reads.",
                            "Jepsen: TiDB 2.1.7",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean readsAgain() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T13",
                            "A client that gets no response retries the transaction as a new one.",
                            "Jepsen: jetcd 0.8.2",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean sendsOnce() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T14",
                            "Only the leader remembers that a transaction was aborted.",
                            "CockroachDB #36349",
                            ATOMICITY,
                            () -> new TimestampRules() {
                                @Override
                                boolean replicatesAbort() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T16",
                            "A server that finds an intent of a parallel commit missing does not prevent it from"
                                    + " arriving later.",
                            "CockroachDB, parallel commits",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean preventsMissingIntents() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T18",
                            "Old versions are garbage-collected while a transaction is still reading them.",
                            "TiKV #9526",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean refusesCollected() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "T19",
                            "A new oracle starts from the time on its own clock.",
                            "Percolator, §2.2",
                            ISOLATION,
                            () -> new TimestampRules() {
                                @Override
                                boolean inheritsNumbers() {
                                    return false;
                                }
                            })));

    @Override
    public Mutants<?> mutants() {
        return ALL;
    }
}
