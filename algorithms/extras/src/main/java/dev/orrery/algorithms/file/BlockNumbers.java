package dev.orrery.algorithms.file;

import java.util.ArrayList;
import java.util.List;

/** The numbers of the blocks that one client incarnation writes. None is used twice. */
final class BlockNumbers {
    private final long writer;
    private final long blockBytes;
    private long last;

    /** @param writer the random number of the incarnation */
    BlockNumbers(long writer, long blockBytes) {
        this.writer = writer;
        this.blockBytes = blockBytes;
    }

    /** Returns new blocks for the data of an operation. */
    List<Block> blocks(long piece, long size) {
        List<Block> blocks = new ArrayList<>();
        for (long offset = 0; offset < size; offset += blockBytes) {
            BlockId id = new BlockId(writer, ++last);
            blocks.add(Block.of(id, piece, offset, Math.min(blockBytes, size - offset)));
        }
        return blocks;
    }

    /** Returns the extent of blocks that {@link #blocks} returned. */
    Extent extent(List<Block> blocks) {
        long size = blocks.stream().mapToLong(Block::size).sum();
        return new Extent(writer, blocks.get(0).id().number(), blocks.size(), size);
    }

    /** Reserves new numbers for all blocks from a number on; returns the difference between the new numbers and the old ones. */
    long skip(long first) {
        long shift = last + 1 - first;
        last += shift;
        return shift;
    }
}
