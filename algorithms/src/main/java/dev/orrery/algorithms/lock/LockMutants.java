package dev.orrery.algorithms.lock;

import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.sim.node.Clock;
import java.util.List;

/** The planted bugs of the locks. */
public final class LockMutants implements MutantProvider {
    private static final String KLEPPMANN = "Kleppmann, How to do distributed locking, 2016";
    private static final String REDIS = "Redis documentation, Distributed Locks with Redis";

    /** All planted bugs, ordered by code. */
    public static final Mutants<LockRules> ALL = new Mutants<>(
            LockRules::new,
            List.of(
                    new Mutant<>(
                            "L01",
                            "a holder continues to write after its lease has expired",
                            KLEPPMANN,
                            "exclusion at the resource",
                            NeverLooksAtTheClock::new),
                    new Mutant<>(
                            "L02",
                            "a Redlock store expires keys by the wall clock despite expiry-clock: monotonic",
                            KLEPPMANN,
                            "exclusion",
                            ExpiresByWallClock::new),
                    new Mutant<>(
                            "L03",
                            "a Redlock store restarts without its keys and ignores delayed-restart",
                            REDIS,
                            "exclusion",
                            ServesAtOnce::new),
                    new Mutant<>(
                            "L05",
                            "a Redlock release deletes the key without comparing its value",
                            REDIS,
                            "exclusion",
                            DeletesAnything::new),
                    new Mutant<>(
                            "L08",
                            "a failed Redlock acquisition leaves its keys on some stores",
                            REDIS,
                            "liveness",
                            LeavesPartialLocks::new),
                    new Mutant<>(
                            "L11",
                            "the resource does not compare fencing tokens",
                            KLEPPMANN,
                            "exclusion at the resource",
                            ComparesNoFences::new),
                    new Mutant<>(
                            "L12",
                            "Ricart and Agrawala's lock orders requests by timestamp only, with no tie-breaker",
                            "Ricart and Agrawala 1981, §2",
                            "exclusion",
                            TimestampsOnly::new),
                    new Mutant<>(
                            "L13",
                            "in Maekawa's lock, voters never try to recall their vote",
                            "Maekawa 1985, §3",
                            "deadlock freedom",
                            NeverInquires::new),
                    new Mutant<>(
                            "L14",
                            "in Suzuki and Kasami's lock, a token is regenerated while the old one still exists",
                            "Suzuki and Kasami 1985",
                            "exclusion",
                            RegeneratesAtOnce::new),
                    new Mutant<>(
                            "L15",
                            "a client of the lease lock takes the lock although its lease expired while it waited",
                            "Jepsen: etcd 3.4.3, 2020; etcd #11456",
                            "exclusion",
                            TakesWhatItWaitedFor::new),
                    new Mutant<>(
                            "L16",
                            "a new leader of the lease lock revokes the leases that only earlier leaders have renewed",
                            "etcd #4778",
                            "lease-kept",
                            CountsOnlyItsOwnRenewals::new)));

    @Override
    public Mutants<?> mutants() {
        return ALL;
    }

    /** Returns the rules of clients that never look at their lease, as many programs do. */
    public static LockRules unchecked() {
        return new NeverLooksAtTheClock();
    }

    /** L01: like Kleppmann's client, it does not check the lease between acquiring the lock and writing. */
    private static final class NeverLooksAtTheClock extends LockRules {
        @Override
        public boolean shouldContinue(boolean held) {
            return true;
        }
    }

    /** L02: the store ignores its option, so a clock jump expires a key whose lock is still held. */
    private static final class ExpiresByWallClock extends LockRules {
        @Override
        public long expiryClock(Clock clock, boolean monotonic) {
            return clock.wall();
        }
    }

    /** L03: a store that has lost a key grants it to a second client. */
    private static final class ServesAtOnce extends LockRules {
        @Override
        public long restartDelay(long longestTtl) {
            return 0;
        }
    }

    /** L05: a late client deletes the key of the present holder. */
    private static final class DeletesAnything extends LockRules {
        @Override
        public boolean mayDelete(String stored, String given) {
            return true;
        }
    }

    /** L08: clients that each lock a minority of the stores block each other until the keys expire. */
    private static final class LeavesPartialLocks extends LockRules {
        @Override
        public boolean unlocksAfterFailure() {
            return false;
        }
    }

    /** L11: fencing tokens have no effect, since the resource does not compare them. */
    private static final class ComparesNoFences extends LockRules {
        @Override
        public boolean acceptsFence(long fence, long highest) {
            return true;
        }
    }

    /** L12: two requests with the same timestamp are both granted, since neither has precedence. */
    private static final class TimestampsOnly extends LockRules {
        @Override
        public boolean precedes(long ownTime, int self, long theirTime, int them) {
            return ownTime < theirTime;
        }
    }

    /** L13: peers with overlapping quorums each hold a vote that the other needs, and wait forever. */
    private static final class NeverInquires extends LockRules {
        @Override
        public boolean inquires() {
            return false;
        }
    }

    /** L14: a delayed token is considered lost. */
    private static final class RegeneratesAtOnce extends LockRules {
        @Override
        public boolean mayRegenerate(int promised, int others) {
            return true;
        }
    }

    /** L16: clients that renew their leases in time lose them. */
    private static final class CountsOnlyItsOwnRenewals extends LockRules {
        @Override
        public long timeAfterElection(long duration) {
            return 0;
        }
    }

    /** L15: the key was deleted with the expired lease, and another client may hold the lock. */
    private static final class TakesWhatItWaitedFor extends LockRules {
        @Override
        public boolean looksAgainAfterWaiting() {
            return false;
        }
    }
}
