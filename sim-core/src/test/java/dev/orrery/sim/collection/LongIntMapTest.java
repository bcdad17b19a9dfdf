package dev.orrery.sim.collection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The map compared with a LinkedHashMap, and its memory. */
final class LongIntMapTest {
    private static final int ENTRIES = 5_000;

    @Test
    void mapAgreesWithLinkedHashMap() {
        Random random = new Random(1);
        LongIntMap table = new LongIntMap();
        Map<Long, Integer> plain = new LinkedHashMap<>();
        while (plain.size() < ENTRIES) {
            long key = (long) random.nextInt(300) << 32 | random.nextInt(300);
            assertEquals(plain.getOrDefault(key, LongIntMap.NONE), table.get(key));
            if (plain.putIfAbsent(key, plain.size()) == null) {
                table.put(key, plain.size() - 1);
            }
        }
        plain.forEach((key, value) -> assertEquals(value, table.get(key)));
    }

    @Test
    void entryTakesAtMost24Bytes() {
        LongIntMap table = new LongIntMap();
        for (int size = 1; size <= ENTRIES; size++) {
            table.put(size, size);
            assertTrue(size < 64 || table.bytes() <= 24L * size, table.bytes() + " bytes for " + size + " entries");
        }
    }

    @Test
    void anyKeyCanBeStoredAndReplaced() {
        LongIntMap table = new LongIntMap();
        long[] keys = {0, -1, Long.MIN_VALUE, Long.MAX_VALUE};
        for (long key : keys) {
            assertEquals(LongIntMap.NONE, table.get(key));
            table.put(key, 0);
            table.put(key, -1);
            assertEquals(-1, table.get(key));
        }
        assertEquals(keys.length, table.size());
    }
}
