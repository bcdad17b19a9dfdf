package dev.orrery.algorithms.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.file.tree.Contents;
import dev.orrery.algorithms.file.tree.Part;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class LayoutTest {
    private static final long BLOCK_BYTES = 8;

    private final Map<BlockId, Block> blocks = new LinkedHashMap<>();

    /** Returns the origin of each byte: the piece that wrote it, and its place there. */
    private List<String> bytes(Layout layout) {
        List<String> bytes = new ArrayList<>();
        for (Extent extent : layout.extents()) {
            long left = extent.bytes();
            for (BlockId id : extent.blocks()) {
                Block block = Objects.requireNonNull(blocks.get(id));
                long skipped = left == extent.bytes() ? extent.skipped() : 0;
                for (long i = skipped; i < block.size() && left > 0; i++, left--) {
                    bytes.add(block.piece() + "/" + (block.offset() + i));
                }
            }
            for (; left > 0; left--) {
                bytes.add("hole");
            }
        }
        return bytes;
    }

    private static List<String> bytes(Contents contents) {
        List<String> bytes = new ArrayList<>();
        for (Part part : contents.range(0, contents.length())) {
            for (long i = 0; i < part.bytes(); i++) {
                bytes.add(part.piece() == null ? "hole" : part.piece() + "/" + (part.from() + i));
            }
        }
        return bytes;
    }

    @Test
    void randomWritesAndTruncationsLeaveTheBytesOfTheModel() {
        RandomStream random = new RandomStream(1);
        BlockNumbers numbers = new BlockNumbers(7, BLOCK_BYTES);
        Layout layout = new Layout(List.of(), BLOCK_BYTES, new FileRules());
        Contents contents = Contents.EMPTY;
        for (long piece = 1; piece <= 2_000; piece++) {
            long place = random.below(50);
            if (random.below(4) == 0) {
                layout.truncate(place);
                contents = contents.truncate(place);
            } else {
                long size = 1L + random.below(20);
                List<Block> written = numbers.blocks(piece, size);
                written.forEach(block -> blocks.put(block.id(), block));
                layout.write(place, numbers.extent(written));
                contents = contents.write(place, piece, size);
            }
            assertEquals(bytes(contents), bytes(layout), "after piece " + piece);
            layout = new Layout(layout.extents(), BLOCK_BYTES, new FileRules());
        }
    }
}
