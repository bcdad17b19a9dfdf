package dev.orrery.algorithms.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class OpenFileTest {
    private static final long WRITER = 7;

    private final OpenFile file = new OpenFile(
            1, 1, new Layout(List.of(new Extent(WRITER, 1, 1, 8)), 8, new FileRules()), new BlockNumbers(WRITER, 8));

    private static List<Long> numbers(OpenFile.Sync sync) {
        return sync.blocks().stream().map(block -> block.id().number()).toList();
    }

    @Test
    void syncStoresOnlyBlocksThatTheFileStillNeeds() {
        file.write(8, 100, 16);
        file.write(16, 200, 8);
        assertEquals(List.of(1L, 3L), numbers(file.new Sync(false)));
    }

    @Test
    void repeatedSyncGivesNewNumbersToNewBlocksAndKeepsTheOthers() {
        BlockNumbers numbers = new BlockNumbers(WRITER + 1, 8);
        OpenFile other =
                new OpenFile(1, 1, new Layout(List.of(new Extent(WRITER, 1, 1, 8)), 8, new FileRules()), numbers);
        other.write(4, 100, 10);
        OpenFile.Sync sync = other.new Sync(true);
        assertEquals(List.of(1L, 2L), numbers(sync));
        assertEquals(List.of(3L, 4L), numbers(sync));
        assertEquals(
                List.of(1L, 1L, 9L, true, WRITER, 1L, 1L, 4L, WRITER + 1, 3L, 2L, 10L),
                sync.command(9),
                "the first four bytes are still in the old block");
    }
}
