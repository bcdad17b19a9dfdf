package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.BlockWriter.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A file that a client has open for writing, as this client sees it: other clients see its changes after the next sync. */
final class OpenFile {
    private final long id;
    private final long token;
    private final Layout layout;
    private final BlockNumbers numbers;
    /** The blocks that no server has yet. */
    private final Map<BlockId, Block> unsynced = new LinkedHashMap<>();

    /**
     * @param id the number of the file
     * @param token the fencing token of this writer
     */
    OpenFile(long id, long token, Layout layout, BlockNumbers numbers) {
        this.id = id;
        this.token = token;
        this.layout = layout;
        this.numbers = numbers;
    }

    Layout layout() {
        return layout;
    }

    Map<BlockId, Block> unsynced() {
        return unsynced;
    }

    void write(long offset, long piece, long size) {
        List<Block> blocks = numbers.blocks(piece, size);
        blocks.forEach(block -> unsynced.put(block.id(), block));
        layout.write(offset, numbers.extent(blocks));
    }

    /** The changes since the last sync. */
    final class Sync implements Change {
        private final boolean closes;
        private boolean isRepeated;

        /** @param closes whether the client does not need the file any more */
        Sync(boolean closes) {
            this.closes = closes;
        }

        @Override
        public List<Block> blocks() {
            if (isRepeated) {
                renumber();
            }
            isRepeated = true;
            Set<Block> blocks = new LinkedHashSet<>();
            for (Extent extent : layout.extents()) {
                for (BlockId block : extent.blocks()) {
                    Block own = unsynced.get(block);
                    if (own != null) {
                        blocks.add(own);
                    }
                }
            }
            return List.copyOf(blocks);
        }

        @Override
        public String f() {
            return "sync";
        }

        @Override
        public List<Object> command(long epoch) {
            List<Object> command = new ArrayList<>(List.of(id, token, epoch, closes));
            layout.extents().forEach(extent -> extent.addTo(command));
            return command;
        }

        @Override
        public void applied() {
            unsynced.clear();
        }
    }

    /** Gives new identifiers to all blocks that no file has yet, in the same order. */
    private void renumber() {
        if (unsynced.isEmpty()) {
            return;
        }
        long first = unsynced.keySet().iterator().next().number();
        long shift = numbers.skip(first);
        layout.replaceAll(extent ->
                unsynced.containsKey(new BlockId(extent.writer(), extent.first())) ? extent.shifted(shift) : extent);
        List<Block> blocks = List.copyOf(unsynced.values());
        unsynced.clear();
        for (Block block : blocks) {
            BlockId id = new BlockId(block.id().writer(), block.id().number() + shift);
            unsynced.put(id, Block.of(id, block.piece(), block.offset(), block.size()));
        }
    }
}
