package dev.orrery.scenarios.campaign;

import dev.orrery.algorithms.dynamo.DynamoMutants;
import dev.orrery.algorithms.file.FileMutants;
import dev.orrery.algorithms.lock.LockMutants;
import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.algorithms.paxos.PaxosMutants;
import dev.orrery.algorithms.raft.mutant.RaftMutants;
import dev.orrery.algorithms.transaction.db.DbMutants;
import dev.orrery.algorithms.transaction.timestamp.TimestampMutants;
import dev.orrery.scenarios.library.Library;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A family of algorithms with planted bugs, and the scenarios of its campaign. */
@SuppressWarnings("ImmutableEnumChecker") // A provider has no state.
public enum MutantFamily {
    /** Raft. */
    RAFT("campaign/raft-", "Raft", new RaftMutants()),
    /** Paxos. */
    PAXOS("campaign/paxos-", "Paxos and Multi-Paxos", new PaxosMutants()),
    /** Locks. */
    LOCK("campaign/lock-", "Locks", new LockMutants()),
    /** The key-value store with consistent hashing. */
    STORAGE("campaign/storage-", "Dynamo", new DynamoMutants()),
    /** The database on locks. */
    LOCK_DB("campaign/db-", "Database on locks", new DbMutants()),
    /** Transactions on consensus, ordered by timestamps. */
    RAFT_TXN("campaign/txn-", "Transactions on consensus", new TimestampMutants()),
    /** The distributed file system. */
    FILE("campaign/file-", "File system", new FileMutants());

    private final String prefix;
    private final String title;
    private final MutantProvider provider;

    MutantFamily(String prefix, String title, MutantProvider provider) {
        this.prefix = prefix;
        this.title = title;
        this.provider = provider;
    }

    /** Returns the name for headings. */
    String title() {
        return title;
    }

    /** Returns the planted bugs, in order. */
    public List<? extends Mutant<?>> mutants() {
        return provider.mutants().all();
    }

    /** Returns the codes of the planted bugs, such as {@code R01}. */
    public List<String> codes() {
        return mutants().stream().<String>map(Mutant::code).toList();
    }

    /** Returns the names of the scenarios in the library, in the order of execution. */
    public List<String> scenarios() {
        return Library.names().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    /** Returns the codes of the planted bugs of all families. */
    public static List<String> allCodes() {
        return Stream.of(values()).flatMap(family -> family.codes().stream()).toList();
    }

    /** Returns the name for the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
