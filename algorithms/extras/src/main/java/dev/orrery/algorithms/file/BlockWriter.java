package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.FileMessage.Outcome;
import dev.orrery.algorithms.file.FileMessage.Store;
import dev.orrery.algorithms.file.FileMessage.Stored;
import dev.orrery.algorithms.file.MetadataClient.Pending;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import java.util.List;

/** The part of a client that writes: it stores new blocks first, and then makes them part of a file with one command. */
final class BlockWriter {
    private final Host host;
    private final MetadataClient names;
    private final FileOptions options;

    BlockWriter(Host host, MetadataClient names, FileOptions options) {
        this.host = host;
        this.names = names;
        this.options = options;
    }

    /** New data of a file. */
    interface Change {
        /** Returns its blocks. Called for each attempt, and each time they have identifiers that were never used. */
        List<Block> blocks();

        /** Returns the name of the command that makes the blocks part of the file. */
        String f();

        /**
         * Returns the argument of this command.
         *
         * @param epoch the epoch of the view whose servers have the blocks
         */
        List<Object> command(long epoch);

        /** Called when the command has taken effect, before the operation is completed. */
        default void applied() {}
    }

    void write(Pending operation, Change change) {
        names.withRing(operation, () -> new Attempt(operation, change).store());
    }

    /** An attempt to write. If it fails, the next one stores all blocks again. */
    private final class Attempt {
        private final Pending operation;
        private final Change change;
        private final BlockRing ring = names.ring();
        private final long end;
        private int missing;
        private boolean isOver;

        Attempt(Pending operation, Change change) {
            this.operation = operation;
            this.change = change;
            long attempt = host.clock().monotonic() + FileOptions.WRITE_TIMEOUTS * options.blockTimeout();
            this.end = Math.min(operation.deadline(), attempt);
        }

        void store() {
            List<BlockCopies> blocks = change.blocks().stream()
                    .map(block -> new BlockCopies(this, block))
                    .toList();
            missing = blocks.size();
            if (missing == 0) {
                commit();
            }
            blocks.forEach(BlockCopies::store);
        }

        void stored() {
            if (--missing == 0 && !isOver) {
                commit();
            }
        }

        private void commit() {
            isOver = true;
            names.ask(operation, change.f(), change.command(ring.view().epoch()), answer -> {
                if (Namespace.RETRY.equals(answer)) {
                    host.sometimes("the ring changes during a write");
                    names.forgetRing();
                    restart();
                } else if (answer instanceof Long epoch) {
                    names.learn(epoch);
                    change.applied();
                    operation.completion().ok(null);
                } else {
                    operation.completion().ok(MetadataClient.result(answer));
                }
            });
        }

        /** Begins again, unless disks are full or the time of the operation is over. The file has not changed. */
        void failed(boolean isFull, String why) {
            if (isOver) {
                return;
            }
            isOver = true;
            // Other servers may have joined, and only the metadata servers can report that.
            names.forgetRing();
            if (isFull) {
                operation.completion().fail("no space left on the disks");
            } else if (names.isLate(operation)) {
                operation.completion().fail(why);
            } else {
                restart();
            }
        }

        private void restart() {
            names.again(operation, () -> new Attempt(operation, change).store());
        }
    }

    /** The copies of one block. A server that refuses or is silent is replaced by the next one on the ring. */
    private final class BlockCopies {
        private final Attempt attempt;
        private final Block block;
        private int next;
        private int pending;
        private int durable;
        private int full;

        BlockCopies(Attempt attempt, Block block) {
            this.attempt = attempt;
            this.block = block;
        }

        void store() {
            while (durable + pending < options.copies()
                    && next < attempt.ring.view().members().size()) {
                pending++;
                NodeId server = attempt.ring.candidate(block.id(), next++);
                host.request(server, new Store(block), names.timeout(attempt.operation), new Response() {
                    @Override
                    public void answered(Message answer) {
                        ended(answer instanceof Stored stored ? stored.outcome() : Outcome.FAILED);
                    }

                    @Override
                    public void failed(Failure failure) {
                        ended(Outcome.FAILED);
                    }
                });
            }
        }

        private void ended(Outcome outcome) {
            pending--;
            if (outcome == Outcome.DURABLE && ++durable == options.writeQuorum()) {
                attempt.stored();
            }
            full += outcome == Outcome.FULL ? 1 : 0;
            if (host.clock().monotonic() < attempt.end) {
                store();
            }
            if (pending == 0 && durable < options.writeQuorum()) {
                attempt.failed(full > 0, "too few servers stored " + block.id());
            }
        }
    }
}
