package dev.orrery.algorithms.raft.mutant;

import dev.orrery.algorithms.raft.BugHooks;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.algorithms.statemachine.Sessions;
import dev.orrery.algorithms.statemachine.StateMachine;

/** Planted bugs in the service to clients: reads, leases and repeated commands. */
final class ClientBugs {
    private ClientBugs() {}

    /** R19: a leader partitioned with a minority returns stale values. */
    static final class ReadsWithTooFew extends BugHooks {
        @Override
        public int readQuorum(int majority) {
            return Math.max(1, majority - 1);
        }
    }

    /** R59: a leader that was deposed without knowing it returns stale values. */
    static final class ReadsLocally extends BugHooks {
        @Override
        public boolean skipsLog(Command command) {
            return KeyValueStore.isRead(command.f());
        }
    }

    /** R60: the leader does not know yet which entries its predecessors had committed. */
    static final class ReadsBeforeCommitting extends RaftRules {
        @Override
        public long readIndex(long commitIndex, long firstOfTerm) {
            return commitIndex;
        }
    }

    /** R62: another server is elected while the partitioned leader still answers reads. */
    static final class HoldsLeaseTooLong extends RaftRules {
        @Override
        public long leaseEnd(long roundBegan, long lease) {
            return roundBegan + 10 * lease;
        }
    }

    /** R66: an overwritten value reappears, and a compare-and-set that took effect reports that it failed. */
    static final class AppliesTwice extends RaftRules {
        @Override
        public Sessions sessions(StateMachine stateMachine, EffectListener effects) {
            return new Sessions(stateMachine, effects) {
                @Override
                protected boolean isNew(long sequenceNum, long lastSequenceNum) {
                    return sequenceNum >= lastSequenceNum;
                }
            };
        }
    }

    /** R71: a successor that gets the request late is elected at once, while the old leader answers reads again. */
    static final class KeepsLeaseInTransfer extends BugHooks {
        @Override
        public boolean keepsLeaseInTransfer() {
            return true;
        }
    }

    /** R72: a server that restarts quickly helps to elect a new leader, while the old one still answers reads. */
    static final class ForgetsLeaseInRestart extends BugHooks {
        @Override
        public boolean forgetsLeaseInRestart() {
            return true;
        }
    }
}
