package dev.orrery.algorithms.file;

import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.mutant.RaftMutants;
import java.util.List;

/** The planted bugs of the file system. */
public final class FileMutants implements MutantProvider {
    private static final String LINEARIZABLE = "linearizable";
    private static final String NO_LOST_FILE = "no-lost-file";

    /** All of them. */
    public static final Mutants<FileRules> ALL = new Mutants<>(
            FileRules::new,
            List.of(
                    new Mutant<>(
                            "F01",
                            "A server acknowledges a block before it is durable.",
                            "ACCUMULO-1364",
                            NO_LOST_FILE,
                            () -> new FileRules() {
                                @Override
                                boolean syncsBlocks() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F02",
                            "The garbage collector treats the first page of the list of used blocks as the whole"
                                    + " list.",
                            "JuiceFS #6479",
                            NO_LOST_FILE,
                            () -> new FileRules() {
                                @Override
                                boolean readsAllReferences() {
                                    return false;
                                }

                                @Override
                                boolean invalidatesLateAppends() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F04",
                            "A rename is two log entries: one adds the new name, and the other removes the old name.",
                            "GlusterFS #2568",
                            LINEARIZABLE,
                            () -> new FileRules() {
                                @Override
                                boolean renamesInOneStep() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F05",
                            "A namespace change is applied again if its client retries it.",
                            "CubeFS #2256",
                            LINEARIZABLE,
                            () -> new FileRules() {
                                @Override
                                RaftRules raft() {
                                    // Raft's own bug of applying a retried command again.
                                    return RaftMutants.ALL.rules("R66");
                                }
                            }),
                    new Mutant<>(
                            "F06",
                            "A client reports a create that got no response as failed, although the file may exist.",
                            "CubeFS #402",
                            LINEARIZABLE,
                            () -> new FileRules() {
                                @Override
                                boolean givesUpCreates() {
                                    return true;
                                }
                            }),
                    new Mutant<>(
                            "F07",
                            "A directory can be moved into its own subtree.",
                            "POSIX, rename",
                            "tree-shape",
                            () -> new FileRules() {
                                @Override
                                boolean movesBelowItself() {
                                    return true;
                                }
                            }),
                    new Mutant<>(
                            "F09",
                            "A writer whose lease was revoked can still change the file, because tokens are compared"
                                    + " with greater-or-equal.",
                            "HDFS-17850",
                            LINEARIZABLE,
                            () -> new FileRules() {
                                @Override
                                boolean refusesRevokedToken() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F10",
                            "A server frees a surplus replica although the block's owners have changed since they"
                                    + " acknowledged their replicas.",
                            "GlusterFS #4148",
                            NO_LOST_FILE,
                            () -> new FileRules() {
                                @Override
                                boolean countsOnlyCurrentView() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F11",
                            "A server frees a surplus replica although an owner has lost its replica since"
                                    + " acknowledging it.",
                            "HDFS-17218",
                            NO_LOST_FILE,
                            () -> new FileRules() {
                                @Override
                                boolean countsOnlyThisRound() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F13",
                            "A server forgets a block that is temporarily unreadable.",
                            "HDFS-16985",
                            NO_LOST_FILE,
                            () -> new FileRules() {
                                @Override
                                boolean keepsUnreadable() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F15",
                            "A server that finds a corrupt block after a restart wipes its disk.",
                            "MooseFS #207",
                            NO_LOST_FILE,
                            () -> new FileRules() {
                                @Override
                                boolean keepsOthersOfDamaged() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F18",
                            "A corrupt block is sent with a new checksum.",
                            "Ghemawat et al., 2003, §5.2",
                            LINEARIZABLE,
                            () -> new FileRules() {
                                @Override
                                boolean verifiesCopies() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F20",
                            "An fsync makes data durable, but the file length only changes on close.",
                            "Mohan et al., 2018",
                            "fsynced-data-durable",
                            () -> new FileRules() {
                                @Override
                                boolean syncsLength() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F21",
                            "The blocks of a file that was overwritten, replaced or removed are never freed.",
                            "JuiceFS #113",
                            "no-orphans",
                            () -> new FileRules() {
                                @Override
                                boolean releasesBlocks() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F23",
                            "A file that was truncated and then extended shows its old bytes instead of a hole.",
                            "fsx",
                            LINEARIZABLE,
                            () -> new FileRules() {
                                @Override
                                boolean dropsCutBytes() {
                                    return false;
                                }
                            }),
                    new Mutant<>(
                            "F24",
                            "The garbage collector frees the blocks of a slow append, and the append still succeeds.",
                            "TiKV #7364",
                            NO_LOST_FILE,
                            () -> new FileRules() {
                                @Override
                                boolean invalidatesLateAppends() {
                                    return false;
                                }
                            })));

    @Override
    public Mutants<?> mutants() {
        return ALL;
    }
}
