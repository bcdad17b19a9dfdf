/**
 * A distributed file system on consistent hashing. One Raft group keeps the names and, for each file, the list of its blocks; the blocks are on
 * the hash ring of all other servers. A block is written once, under an identifier that is never used again, so any copy of it is right, and no
 * protocol for changes is needed.
 *
 * <p>An append stores its blocks first, and then adds them to the file in one entry of the log; a rename is one entry, too. A client can also open a
 * file and write at offsets: its next fsync or close replaces the list of blocks, again in one entry, so others see all changes at once. {@link
 * dev.orrery.algorithms.file.Namespace} is the replicated state, {@link dev.orrery.algorithms.file.BlockServer} keeps blocks, {@link
 * dev.orrery.algorithms.file.CopyKeeper} restores missing copies, and {@link dev.orrery.algorithms.file.Collector} frees blocks that no file has.
 *
 * <p>Sources: Ghemawat, Gobioff and Leung, <i>The Google File System</i>, SOSP 2003, for a metadata server apart from the data; Karger et al.,
 * <i>Consistent Hashing and Random Trees</i>, STOC 1997, for the ring; DeCandia et al., <i>Dynamo</i>, SOSP 2007, §4.7, for the comparison of
 * copies by digests.
 *
 * <h2>Open files</h2>
 *
 * <p>After {@code open}, a client writes at offsets, truncates or extends the file in its own memory ({@code OpenFiles}). {@code fsync} and
 * {@code close} store the new blocks and replace the file's block list with one log entry, so other clients see the changes atomically. This
 * is stronger than NFS close-to-open consistency, where writes can become visible earlier and individually.
 *
 * <p>A file has one writer, which holds a lease and a fencing token ({@code Writers}). If the writer is unresponsive for longer than
 * {@code lease}, its token is revoked. Other clients can then open the file, and the old writer gets {@code :estale}.
 *
 * <p>If a client crashes, it loses only what it has written since the last {@code fsync}. An {@code fsync} that did not return takes effect
 * entirely or not at all.
 *
 * <h2>Replication and garbage collection</h2>
 *
 * <p>Servers that own the same blocks periodically compare digests and fetch missing blocks ({@code CopyKeeper}). When the ring changes, a
 * former owner keeps a block until all owners have confirmed their replicas, in one round and under the same view.
 *
 * <p>To free space, a server first lists its blocks, and then asks which are in use ({@code Collector}). Before a block is freed, a log entry
 * ensures that no append can add it to a file. An append or {@code fsync} that arrives too late starts over. Clock errors and delays therefore
 * cannot cause data loss.
 *
 * <p>Files survive any number of crashes and power failures. They survive lost disks and corrupt blocks as long as fewer than
 * {@code write-quorum} disks are affected simultaneously.
 *
 * <h2>Reference models</h2>
 *
 * <p>{@code FilesModel} checks recorded histories, and tests compare it with histories from ext4. {@code ring-fs} runs are checked against
 * {@code CloseToOpenModel}, in which changes made through a descriptor take effect at the next {@code fsync} or {@code close}. Simulated disks
 * and links account for a file's bytes, but do not store them.
 */
@NullMarked
package dev.orrery.algorithms.file;

import org.jspecify.annotations.NullMarked;
