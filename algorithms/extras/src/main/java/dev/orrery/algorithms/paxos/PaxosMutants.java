package dev.orrery.algorithms.paxos;

import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The planted bugs of Paxos. */
public final class PaxosMutants implements MutantProvider {
    /** All planted bugs, ordered by code. */
    public static final Mutants<PaxosRules> ALL = new Mutants<>(
            PaxosRules::new,
            List.of(
                    mutant(
                            "P01",
                            "accepting does not raise the promise",
                            "Paxos Made Simple §2.2, in one possible reading",
                            AcceptsWithoutPromising::new),
                    mutant(
                            "P02",
                            "promise and accepted value are not in stable storage",
                            "Paxos Made Simple §2.5",
                            Forgets::new),
                    mutant(
                            "P03",
                            "a proposer proposes its own value although a promise reports another one",
                            "Paxos Made Simple P2c",
                            KeepsItsOwnValue::new),
                    mutant(
                            "P11",
                            "two proposers may use the same proposal number",
                            "Paxos Made Simple §2.5",
                            SharesNumbers::new),
                    mutant(
                            "P14",
                            "a Multi-Paxos replica that lost its disk rejoins and votes",
                            "Michael et al., Recovering Shared Objects Without Stable Storage, 2017",
                            VotesWithoutItsDisk::new),
                    new Mutant<>(
                            "P15",
                            "a Multi-Paxos replica does not request the chosen values that it has missed",
                            "Paxos Made Simple §2.3",
                            "replicas-catch-up",
                            ForgoesMissedValues::new)));

    @Override
    public Mutants<?> mutants() {
        return ALL;
    }

    private static Mutant<PaxosRules> mutant(
            String code, String description, String source, Supplier<PaxosRules> rules) {
        return new Mutant<>(code, description, source, "agreement", rules);
    }

    /** P15: a replica that has missed a value applies nothing from there on, unless it is elected. */
    private static final class ForgoesMissedValues extends PaxosRules {
        @Override
        public boolean requestsMissedValues() {
            return false;
        }
    }

    /** P01: an acceptor that accepts without a prepare request can accept a lower proposal later. */
    private static final class AcceptsWithoutPromising extends PaxosRules {
        @Override
        public Ballot promisedByAccepting(@Nullable Ballot promised, Ballot accepted) {
            return promised == null ? new Ballot(0, accepted.proposer()) : promised;
        }
    }

    /** P02: an acceptor loses its promise and its accepted proposal in a crash. */
    private static final class Forgets extends PaxosRules {
        @Override
        public boolean remembers() {
            return false;
        }
    }

    /** P03: a proposer ignores an accepted value, which may already be chosen. */
    private static final class KeepsItsOwnValue extends PaxosRules {
        @Override
        public Object valueToPropose(@Nullable Proposal highestAccepted, Object own) {
            return own;
        }
    }

    /** P11: two proposers issue different proposals with the same number. */
    private static final class SharesNumbers extends PaxosRules {
        private static final NodeId SHARED = new NodeId(0, "anybody");

        @Override
        public Ballot ballot(long round, NodeId proposer) {
            return new Ballot(round, SHARED);
        }
    }

    /** P14: an acceptor whose disk was replaced votes as if it had never promised anything. */
    private static final class VotesWithoutItsDisk extends PaxosRules {
        @Override
        public boolean votesAfterLosingItsDisk() {
            return true;
        }
    }
}
