package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.ring.PartitionTable.Walk;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Ring;
import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.algorithms.mutant.Mutants;
import java.util.ArrayList;
import java.util.List;

/** The planted bugs of the store. */
public final class DynamoMutants implements MutantProvider {
    private static final String LOST = "no-lost-writes";
    private static final String COPIES = "replicas-durable";

    /** All planted bugs, ordered by code. */
    public static final Mutants<DynamoRules> ALL = new Mutants<>(
            DynamoRules::new,
            List.of(
                    new Mutant<>(
                            "S01",
                            "writes use sloppy quorums, but reads use only the owners",
                            "Riak: pw and pr",
                            LOST,
                            WritesElsewhere::new),
                    new Mutant<>(
                            "S02",
                            "of several siblings, only the one with the latest wall-clock time is kept",
                            "Jepsen: Cassandra, 2013",
                            LOST,
                            LastWriteWins::new),
                    new Mutant<>(
                            "S03",
                            "hints are kept in memory only",
                            "Riak: Bitcask's memory backend",
                            COPIES,
                            ForgetsHints::new),
                    new Mutant<>(
                            "S04",
                            "tombstones are dropped while an owner may still have the value",
                            "Cassandra: gc_grace_seconds",
                            "no-resurrection",
                            ForgetsDeletions::new),
                    new Mutant<>(
                            "S05",
                            "read repair replaces the newer version with the older one",
                            "Cassandra: CASSANDRA-2494",
                            LOST,
                            RepairsWithTheOlder::new),
                    new Mutant<>(
                            "S06",
                            "a coordinator gives all its writes the same number",
                            "Dynamo §4.4",
                            LOST,
                            DoesNotCount::new),
                    new Mutant<>(
                            "S07",
                            "a new owner serves requests before it has received the keys",
                            "Cassandra: CASSANDRA-833",
                            LOST,
                            ServesAtOnce::new),
                    new Mutant<>(
                            "S08",
                            "a preference list counts the virtual nodes of one server as different servers",
                            "Dynamo §4.3",
                            COPIES,
                            CountsVirtualNodes::new),
                    new Mutant<>(
                            "S09",
                            "replicas respond to servers that have a different view of the ring",
                            "Cassandra: CEP-21",
                            LOST,
                            AnswersOtherViews::new)));

    @Override
    public Mutants<?> mutants() {
        return ALL;
    }

    /** S01: other servers store an acknowledged write in place of the owners, and no read reaches them. */
    private static final class WritesElsewhere extends DynamoRules {
        @Override
        public boolean writesElsewhere(boolean sloppy) {
            return true;
        }
    }

    /** S02: of two concurrent writes, that of the coordinator with the slower clock is lost. */
    private static final class LastWriteWins extends DynamoRules {
        @Override
        public Siblings merge(Siblings one, Siblings other) {
            return one.latest(other);
        }
    }

    /** S03: a server loses the hints that it has acknowledged when it crashes. */
    private static final class ForgetsHints extends DynamoRules {
        @Override
        public boolean remembersHints() {
            return false;
        }
    }

    /** S04: the value reappears from an owner that missed the deletion. */
    private static final class ForgetsDeletions extends DynamoRules {
        @Override
        public boolean forgetsDeletion(boolean graceIsOver, boolean allKnow) {
            return true;
        }
    }

    /** S05: the owners with the newer version drop it. */
    private static final class RepairsWithTheOlder extends DynamoRules {
        @Override
        public Siblings repaired(Siblings merged, List<Siblings> found) {
            return found.stream()
                    .filter(siblings -> !siblings.equals(merged))
                    .findFirst()
                    .map(older -> new Siblings(merged.seen(), older.versions()))
                    .orElse(merged);
        }
    }

    /** S06: other replicas take a coordinator's next write for one that they have already seen. */
    private static final class DoesNotCount extends DynamoRules {
        @Override
        public long nextCounter(long last) {
            return last;
        }
    }

    /** S07: a read may reach a new owner without keys and another one that missed the write. */
    private static final class ServesAtOnce extends DynamoRules {
        @Override
        public boolean servesBeforeFetching() {
            return true;
        }
    }

    /** S08: the N replicas of a key are on fewer than N servers. */
    private static final class CountsVirtualNodes extends DynamoRules {
        @Override
        public Walk walk(Members servers, int vnodes) {
            List<Member> points = new ArrayList<>();
            for (Member server : servers) {
                for (int point = 0; point < vnodes; point++) {
                    points.add(new Member(server.name() + "#" + point, 1, server.zone()));
                }
            }
            Ring ring = Ring.of(Members.of(servers.epoch(), points), 1);
            return (hash, count) -> ring.replicasAcrossZones(hash, count).stream()
                    .map(point -> point.name().substring(0, point.name().indexOf('#')))
                    .toList();
        }
    }

    /** S09: quorums of two different preference lists may not overlap. */
    private static final class AnswersOtherViews extends DynamoRules {
        @Override
        public boolean answersOtherViews() {
            return true;
        }
    }
}
