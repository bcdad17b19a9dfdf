package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.algorithms.transaction.lock.LockMode;
import java.util.List;

/** The planted bugs of {@code lock-db}. */
public final class DbMutants implements MutantProvider {
    private static final String ISOLATION = "isolation";
    private static final String ATOMICITY = "atomic-commitment";
    private static final String AVAILABILITY = "availability";

    /** All of them. */
    static final Mutants<DbRules> ALL = new Mutants<>(
            DbRules::new,
            List.of(
                    new Mutant<>(
                            "D01",
                            "A lock that was not granted in time counts as granted.",
                            "YugabyteDB 1.1.9",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean abortsAfterLockTimeout() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D02",
                            "A transaction releases a read lock before it ends.",
                            "Eswaran et al., 1976",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean keepsReadLocks() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D03",
                            "A restarted server does not reacquire the locks of prepared transactions.",
                            "TiKV #11577",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean locksPreparedAgain() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D04",
                            "Wait-die compares a new request with the holders of the lock only, and not again when it changes hands.",
                            "TiKV #20002",
                            AVAILABILITY,
                            () -> new DbRules() {
                                @Override
                                protected boolean appliesPolicyToQueue() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D05",
                            "The locks of a transaction that is aborted by a conflict are not granted to the waiting"
                                    + " transactions.",
                            "H2 #4391",
                            AVAILABILITY,
                            () -> new DbRules() {
                                @Override
                                protected boolean wakesAfterAbort() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D09",
                            "A read lock is not upgraded when the transaction writes.",
                            "TiKV #19864",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                protected LockMode upgraded(LockMode held, LockMode requested) {
                                    return held;
                                }
                            }),
                    new Mutant<>(
                            "D10",
                            "A range read locks only the rows that it finds.",
                            "VanillaDB #37; H2 #2413",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean locksGaps() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D12",
                            "A transaction that locks all keys of a server does not wait for those that have locked some of them.",
                            "Gray et al., 1976",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean respectsIntentions() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D13",
                            "A coordinator announces its decision before the decision is durable.",
                            "Gray and Reuter, 1993",
                            ATOMICITY,
                            () -> new DbRules() {
                                @Override
                                boolean syncsDecision() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D14",
                            "A prepared participant aborts if it receives no decision.",
                            "Skeen, 1981",
                            ATOMICITY,
                            () -> new DbRules() {
                                @Override
                                boolean waitsInDoubt() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D15",
                            "A participant votes before its record is durable.",
                            "Gray and Reuter, 1993",
                            ATOMICITY,
                            () -> new DbRules() {
                                @Override
                                boolean syncsVote() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D17",
                            "Writes continue after their locks' lease has expired, and data servers do not compare"
                                    + " fencing tokens.",
                            "Kleppmann, 2016",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean comparesTokens() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D18",
                            "A compacted log contains the values of undecided transactions, but no undo records for"
                                    + " them.",
                            "Mohan et al., ARIES, 1992",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean compactsOnlyCommitted() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D21",
                            "Each coordinator has its own separate locks.",
                            "Jepsen: Galera, 2015",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean sharesLocks() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D22",
                            "A coordinator reads its own replica of a key without a lock, although that replica may"
                                    + " lag.",
                            "Jepsen: VoltDB 6.3, 2016",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean locksOwnReplica() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D23",
                            "A transaction that was aborted in favour of an older one restarts as the youngest.",
                            "Rosenkrantz et al., 1978",
                            "no-starvation",
                            () -> new DbRules() {
                                @Override
                                boolean keepsAge() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D25",
                            "A transaction that is aborted while it waits for a lock upgrade keeps its existing"
                                    + " lock.",
                            "libSQL #1244",
                            AVAILABILITY,
                            () -> new DbRules() {
                                @Override
                                protected boolean releasesAfterFailedUpgrade() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D26",
                            "A restarted participant votes for a transaction whose earlier locks it has lost.",
                            "Spanner, §4.2",
                            ISOLATION,
                            () -> new DbRules() {
                                @Override
                                boolean refusesForgotten() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "D27",
                            "A transaction takes a write lock on a key that it only reads.",
                            "RelStorage #302",
                            "necessary-aborts",
                            () -> new DbRules() {
                                @Override
                                LockMode readMode() {
                                    return LockMode.EXCLUSIVE;
                                }
                            })));

    @Override
    public Mutants<?> mutants() {
        return ALL;
    }
}
