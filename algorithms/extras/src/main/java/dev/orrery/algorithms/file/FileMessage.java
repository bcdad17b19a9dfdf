package dev.orrery.algorithms.file;

import dev.orrery.sim.node.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of block servers, besides those of the Raft group and its clients. */
sealed interface FileMessage extends Message {
    /** The size of a message without its lists, in bytes. */
    int HEADER_BYTES = 64;

    /** A request to store a block. */
    record Store(Block block) implements FileMessage {
        @Override
        public int size() {
            return HEADER_BYTES + (int) Math.min(block.size(), Integer.MAX_VALUE / 2);
        }
    }

    /** The answer to a {@link Store}. */
    record Stored(Outcome outcome) implements FileMessage {}

    /** The outcome of a request to store a block. */
    enum Outcome {
        /** The block is durable. */
        DURABLE,
        /** The disk is full. */
        FULL,
        /** The disk has failed, or the server does not accept blocks now. */
        FAILED
    }

    /** A request for a block. */
    record Fetch(BlockId id) implements FileMessage {}

    /** The answer to a {@link Fetch}; without a block if the server does not have it, or cannot read it at the moment. */
    record Fetched(@Nullable Block block) implements FileMessage {
        @Override
        public int size() {
            return HEADER_BYTES + (block == null ? 0 : (int) Math.min(block.size(), Integer.MAX_VALUE / 2));
        }
    }

    /** A sign of life of a block server to the metadata servers, with the epoch of its view, 0 for none. */
    record Heartbeat(long epoch) implements FileMessage {}

    /** A newer view, from the leader of the metadata servers. */
    record NewView(View view) implements FileMessage {}

    /** A sign of life of a client to the metadata servers, with the fencing tokens of the files that it has open for writing. */
    record Renewal(List<Long> tokens) implements FileMessage {}

    /** Digests of the blocks that both servers should have, to find out whether they do. */
    record Compare(long epoch, List<Long> digests) implements FileMessage {
        @Override
        public int size() {
            return HEADER_BYTES + Long.BYTES * digests.size();
        }
    }

    /** The answer to a {@link Compare}: the digests that differ, by their index. */
    record Differences(long epoch, List<Integer> buckets) implements FileMessage {}

    /** A list of blocks that the sender has, and the receiver should have. */
    record Offer(long epoch, List<BlockId> ids) implements FileMessage {
        @Override
        public int size() {
            return HEADER_BYTES + 2 * Long.BYTES * ids.size();
        }
    }

    /** A list of blocks that no file has, and none ever will. */
    record Unused(List<BlockId> ids) implements FileMessage {
        @Override
        public int size() {
            return HEADER_BYTES + 2 * Long.BYTES * ids.size();
        }
    }

    /**
     * The answer to an {@link Offer}.
     *
     * @param epoch the epoch of the answering server
     * @param held the offered blocks that it has; it copies the others
     * @param isFull whether it has no space for the others
     */
    record Held(long epoch, List<BlockId> held, boolean isFull) implements FileMessage {
        @Override
        public int size() {
            return HEADER_BYTES + 2 * Long.BYTES * held.size();
        }
    }
}
