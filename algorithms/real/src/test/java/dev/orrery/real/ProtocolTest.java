package dev.orrery.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ProtocolTest {
    private final Input input = new Input();

    private void add(String text) {
        input.add(text.getBytes(StandardCharsets.ISO_8859_1), text.length());
    }

    @Test
    void responseIsCompleteOnlyWithItsLastByte() {
        for (char each : "*3\r\n$4\r\na\r\nb\r\n$-1\r\n:7\r\n".toCharArray()) {
            assertNull(input.next(Resp::parse));
            add(String.valueOf(each));
        }
        assertEquals(
                List.of(
                        new Resp('$', "a\r\nb", List.of()),
                        new Resp('$', null, List.of()),
                        new Resp(':', "7", List.of())),
                Objects.requireNonNull(input.next(Resp::parse)).items());
    }

    @Test
    void anotherProtocolIsRejected() {
        add("HTTP/1.1 400 Bad Request\r\n");
        assertThrows(IllegalArgumentException.class, () -> input.next(Resp::parse));
    }

    /** The values are the responses of Redis 7.0 to CLUSTER KEYSLOT. */
    @Test
    void keysHaveTheSlotsOfRedis() {
        assertEquals(12_739, RedisConnection.slot("123456789"));
        assertEquals(12_182, RedisConnection.slot("foo"));
        assertEquals(12_182, RedisConnection.slot("a{foo}{bar}"));
    }
}
