package dev.orrery.algorithms.file.check;

import dev.orrery.sim.check.Check;
import java.util.List;

/** The guarantees of the file system as scenarios name them. */
public final class FileChecks {
    private FileChecks() {}

    /** Returns all checks. */
    public static List<Check> all() {
        return List.of(
                new Check.OnNodes(
                        NoLostFile.NAME,
                        "Every block of every file is on a disk, even if that disk's server is down. This holds if"
                                + " fewer than write-quorum disks are lost simultaneously. A violation reports the"
                                + " file, the block's offset, and how each server lost its replica.",
                        NoLostFile::new),
                new Check.OnNodes(
                        CopiesKept.NAME,
                        "After a server frees a replica of a block that belongs to a file, at least write-quorum"
                                + " replicas remain. This holds if fewer than write-quorum disks are lost"
                                + " simultaneously. A violation reports the server and its reason, and means that"
                                + " further losses may destroy the file.",
                        CopiesKept::new),
                new Check.OnNodes(
                        TreeShape.NAME,
                        "Every name points to a file or a directory, every file and directory has exactly one name,"
                                + " and no directory is its own ancestor. A violation means that a namespace change"
                                + " was incomplete.",
                        TreeShape::new),
                new Check.OnNodes(
                        NoOrphans.NAME,
                        "After the heal, block servers free blocks that belong to no file within 'heal:"
                                + " converge-within', or within 80 block timeouts if that is longer. A violation"
                                + " means that disks fill up with unused data.",
                        NoOrphans::new),
                new Check.OnNodes(
                        CopiesRestored.NAME,
                        "Within 'heal: converge-within' of the heal, every block of a file is on as many running"
                                + " servers as the copies option specifies. Servers with full disks do not count. A"
                                + " violation means that lost replicas are not replaced.",
                        CopiesRestored::new),
                new Check.OnNodes(
                        BalancedLoad.NAME,
                        "At the end of the run, all block servers store about the same amount of data. With"
                                + " consistent hashing (Karger et al., 1997), one ring in a million exceeds the"
                                + " accepted range. Servers in zones are not compared, because zones may differ in"
                                + " size. A violation means that the ring does not spread blocks evenly.",
                        BalancedLoad::new));
    }
}
