package dev.orrery.algorithms.file;

/**
 * The options of the file system. All times are in nanoseconds.
 *
 * @param metadataServers the number of servers that keep the names
 * @param copies the number of servers that should store a block
 * @param writeQuorum the number of servers that must store a block before it becomes part of a file
 * @param blockBytes the maximum size of a block
 * @param vnodes the number of points of each server on the ring
 * @param acrossZones whether the copies of a block are in as many zones as possible
 * @param blockTimeout the time after which a silent server is passed over
 * @param heartbeatEvery the interval between the heartbeats of a block server
 * @param deadAfter the time without a heartbeat after which the blocks of a server are copied from others
 * @param repairEvery the interval at which servers compare their copies
 * @param lease the time without a sign of life after which a client loses the files that it has open for writing
 */
public record FileOptions(
        int metadataServers,
        int copies,
        int writeQuorum,
        long blockBytes,
        int vnodes,
        boolean acrossZones,
        long blockTimeout,
        long heartbeatEvery,
        long deadAfter,
        long repairEvery,
        long lease) {
    /** The number of block timeouts after which a client begins to store its blocks again. */
    static final int WRITE_TIMEOUTS = 10;

    /**
     * Returns the time for which a block without a file is kept: twice the time that a client needs at most to store its blocks, since they are
     * stored before they become part of the file.
     */
    public long grace() {
        return 2 * WRITE_TIMEOUTS * blockTimeout;
    }

    /** Returns the time in which a server with so many blocks looks for unused ones once: a pause, and a timeout for each page of them. */
    public long collectingRound(long blocks) {
        return grace() + blocks / Namespace.PAGE * blockTimeout;
    }
}
