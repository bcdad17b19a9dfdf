package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.FileMessage.Fetch;
import dev.orrery.algorithms.file.FileMessage.Fetched;
import dev.orrery.algorithms.file.MetadataClient.Pending;
import dev.orrery.algorithms.file.tree.Part;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The part of a client that reads: it fetches the blocks of a file. */
final class BlockReader {
    private final Host host;
    private final MetadataClient names;
    private final FileOptions options;

    BlockReader(Host host, MetadataClient names, FileOptions options) {
        this.host = host;
        this.names = names;
        this.options = options;
    }

    /**
     * Fetches the data of some extents. If no server can read a block, the file may have changed in the meantime.
     *
     * @param own the blocks that only this client has
     * @param again begins the read again, with the present extents
     */
    void read(
            Pending operation,
            List<Extent> extents,
            Map<BlockId, Block> own,
            Runnable again,
            Consumer<List<Part>> then) {
        new Fetching(operation, extents, again, then).start(own);
    }

    /** The blocks of a read that are being fetched. */
    private final class Fetching {
        private final Pending operation;
        private final List<Extent> extents;
        private final Runnable again;
        private final Consumer<List<Part>> then;
        private final List<BlockId> ids = new ArrayList<>();
        private final @Nullable Block[] blocks;
        private int missing;
        private boolean isOver;

        Fetching(Pending operation, List<Extent> extents, Runnable again, Consumer<List<Part>> then) {
            this.operation = operation;
            this.extents = extents;
            this.again = again;
            this.then = then;
            extents.forEach(extent -> ids.addAll(extent.blocks()));
            this.blocks = new @Nullable Block[ids.size()];
            this.missing = ids.size();
        }

        void start(Map<BlockId, Block> own) {
            if (ids.isEmpty()) {
                then.accept(parts());
                return;
            }
            BlockRing ring = names.ring();
            for (int i = 0; i < blocks.length; i++) {
                Block block = own.get(ids.get(i));
                if (block != null) {
                    fetched(i, block);
                    continue;
                }

                BlockId id = ids.get(i);
                // Each owner answers its share of the reads.
                int owners = Math.min(options.copies(), ring.candidates());
                int turn = host.random().below(owners);
                IntFunction<NodeId> candidate =
                        rank -> ring.candidate(id, rank < owners ? Math.floorMod(rank - turn, owners) : rank);
                fetch(
                        i,
                        IntStream.range(0, ring.candidates())
                                .mapToObj(candidate)
                                .iterator());
            }
        }

        private void fetch(int i, Iterator<NodeId> candidates) {
            if (isOver) {
                return;
            }
            if (!candidates.hasNext() || host.clock().monotonic() >= operation.deadline()) {
                isOver = true;
                askAgain(ids.get(i));
                return;
            }
            host.request(candidates.next(), new Fetch(ids.get(i)), names.timeout(operation), new Response() {
                @Override
                public void answered(Message answer) {
                    Block block = answer instanceof Fetched fetched ? fetched.block() : null;
                    if (block != null && block.isWhole()) {
                        fetched(i, block);
                    } else {
                        fetch(i, candidates);
                    }
                }

                @Override
                public void failed(Failure failure) {
                    fetch(i, candidates);
                }
            });
        }

        private void askAgain(BlockId id) {
            // The block may have moved, and a read of an open file sends no command that would reveal a new ring.
            names.forgetRing();
            if (names.isLate(operation)) {
                operation.completion().fail("no server could read block " + id);
            } else {
                names.again(operation, again);
            }
        }

        private void fetched(int i, Block block) {
            blocks[i] = block;
            if (--missing == 0 && !isOver) {
                isOver = true;
                then.accept(parts());
            }
        }

        /** Returns the data in order. What the same operation has written, byte after byte, is one part. */
        private List<Part> parts() {
            List<Part> parts = new ArrayList<>();
            int i = 0;
            for (Extent extent : extents) {
                if (extent.isHole()) {
                    Part.add(new Part(null, 0, extent.bytes()), parts);
                }
                long left = extent.bytes();
                long skipped = extent.skipped();
                for (long count = extent.count(); count > 0; count--) {
                    Block block = blocks[i++];
                    if (block != null) {
                        long stored = block.size() - skipped;
                        long size = count == 1 ? Math.min(stored, left) : stored;
                        Part.add(new Part(block.piece(), block.offset() + skipped, size), parts);
                        left -= size;
                        skipped = 0;
                    }
                }
            }
            return parts;
        }
    }
}
