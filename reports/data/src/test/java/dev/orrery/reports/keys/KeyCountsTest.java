package dev.orrery.reports.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.reports.input.InvalidLineException;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class KeyCountsTest {

    @Test
    void rowsOfTheSameKeyAddUp() throws Exception {
        KeyCounts counts = KeyCounts.read(open("key,count,bytes\na,2,10\nb,7,1\na,3,20\n"));
        assertEquals(
                List.of("a 5 30", "b 7 1"),
                IntStream.range(0, counts.size())
                        .mapToObj(key -> counts.text(key) + " " + counts.requests(key) + " " + counts.bytes(key))
                        .toList());
    }

    @Test
    void hottestKeysAreOrderedByRequestsAndThenByAppearance() throws Exception {
        assertArrayEquals(
                new int[] {2, 1, 3},
                KeyCounts.read(open("a\nb\nc\nd\ne\nc\nc\nb\nd\ne\n")).hottest(3));
    }

    @Test
    void keysStayDistinctWhileTheTableGrows() throws Exception {
        String keys = String.join(
                "", IntStream.range(0, 5000).mapToObj(key -> "k" + key + "\n").toList());
        KeyCounts counts = KeyCounts.read(open(keys + keys));
        assertArrayEquals(
                new long[] {2},
                IntStream.range(0, 5000).mapToLong(counts::requests).distinct().toArray());
    }

    @Test
    void firstKeyPastTheLimitIsRejected() throws Exception {
        assertEquals(2, KeyCounts.read(open("a\nb\na\n"), 2).size());
        assertEquals(
                4,
                assertThrows(InvalidLineException.class, () -> KeyCounts.read(open("a\nb\na\nc\n"), 2))
                        .line());
    }

    @Test
    void emptyFileIsRejected() {
        assertThrows(InvalidLineException.class, () -> KeyCounts.read(open("\n")));
    }

    @Test
    void keysPastTheMemoryBudgetAreReadBackFromDisk() throws Exception {
        List<String> keys = IntStream.range(0, 2000)
                .mapToObj(key -> "k".repeat(key % 300) + key)
                .toList();
        KeyStore store = new KeyStore(50_000);
        for (String key : keys) {
            store.add(key.getBytes(UTF_8));
        }
        List<String> read = new ArrayList<>();
        store.forEach((key, index) -> read.add(new String(key, UTF_8)));
        assertEquals(keys, read);
        assertEquals(keys.get(1500), new String(store.get(1500), UTF_8));
    }

    private static KeyReader open(String file) throws Exception {
        return KeyReader.open(new ByteArrayInputStream(file.getBytes(UTF_8)), KeyFields.of(null));
    }
}
