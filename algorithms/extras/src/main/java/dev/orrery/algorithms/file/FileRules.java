package dev.orrery.algorithms.file;

import dev.orrery.algorithms.raft.RaftRules;

/** The decisions of the file system that safety or liveness depends on. Each planted bug changes one of them. */
public class FileRules {
    /** Returns the rules of the metadata servers' Raft group. */
    RaftRules raft() {
        return new RaftRules();
    }

    /** Returns whether one command of a rename both adds the new name and removes the old one. */
    boolean renamesInOneStep() {
        return true;
    }

    /** Returns whether a directory may be moved below itself. */
    boolean movesBelowItself() {
        return false;
    }

    /** Returns whether the blocks of a file that was overwritten, replaced or removed count as unused. */
    boolean releasesBlocks() {
        return true;
    }

    /** Returns whether a writer whose lease was revoked is refused, even if no other one has opened the file since. */
    boolean refusesRevokedToken() {
        return true;
    }

    /** Returns whether an fsync makes the new length of a file durable, and not only its data. */
    boolean syncsLength() {
        return true;
    }

    /** Returns whether the bytes behind a cut are gone if the file is made longer again. */
    boolean dropsCutBytes() {
        return true;
    }

    /** Returns whether a client may report a create without an answer as failed. */
    boolean givesUpCreates() {
        return false;
    }

    /** Returns whether a server acknowledges a block only when it is durable. */
    boolean syncsBlocks() {
        return true;
    }

    /** Returns whether a server keeps a block that it cannot read at the moment. */
    boolean keepsUnreadable() {
        return true;
    }

    /** Returns whether a server that finds damaged blocks after a restart keeps the others. */
    boolean keepsOthersOfDamaged() {
        return true;
    }

    /** Returns whether a block is compared with its checksum before another server copies it. */
    boolean verifiesCopies() {
        return true;
    }

    /** Returns whether only confirmations under the present view of the ring allow a server to free a surplus copy. */
    boolean countsOnlyCurrentView() {
        return true;
    }

    /** Returns whether all confirmations that allow a server to free a surplus copy must come from one round. */
    boolean countsOnlyThisRound() {
        return true;
    }

    /** Returns whether a collector asks again until it knows of each of its blocks whether a file has it. */
    boolean readsAllReferences() {
        return true;
    }

    /** Returns whether a collector makes sure that an unused block cannot become part of a file later, before it frees the block. */
    boolean invalidatesLateAppends() {
        return true;
    }
}
