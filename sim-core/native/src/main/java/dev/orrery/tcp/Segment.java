package dev.orrery.tcp;

import dev.orrery.sim.trace.PlainValues;
import dev.orrery.sim.trace.TransportMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A part of a stream between two sockets.
 *
 * @param fromPort port of the sender
 * @param toPort port of the receiver
 * @param kind what it does
 * @param number its place among the numbered segments of the sender, from 0
 * @param acknowledged the number of segments that the sender has received in order
 * @param window the number of bytes that the sender can take
 * @param data the bytes of the stream, never written to
 * @param checksum the CRC32 of all fields before it
 */
// Segments are never compared, so an array does no harm.
@SuppressWarnings("ArrayRecordComponent")
public record Segment(
        int fromPort, int toPort, Kind kind, long number, long acknowledged, int window, byte[] data, int checksum)
        implements TransportMessage {
    /** The header of TCP and IP. */
    private static final int HEADER_BYTES = 40;

    private static final int MAX_CHECKED_BYTES = 64;
    private static final int MAX_SHOWN_BYTES = 1024;
    private static final Pattern BINARY = Pattern.compile("[\\p{Cc}\\u2028-\\u202E\\uFFFD]+");
    private static final Pattern WORD = Pattern.compile("\\p{Alpha}{4}");

    /** The purposes of segments. */
    public enum Kind {
        /** Asks for a connection. */
        CONNECT,
        /** Grants it. */
        ACCEPT,
        /** Carries bytes. */
        DATA,
        /** Ends the stream in this direction. */
        END,
        /** Only acknowledges; not numbered itself. */
        ACKNOWLEDGE,
        /** Asks for an acknowledgement, to keep the connection alive; not numbered itself. */
        PROBE,

        /** Breaks the connection, or says that there is none; not numbered itself. */
        RESET;

        boolean isNumbered() {
            return this != ACKNOWLEDGE && this != PROBE && this != RESET;
        }
    }

    static Segment of(int fromPort, int toPort, Kind kind, long number, long acknowledged, int window, byte[] data) {
        return new Segment(
                fromPort,
                toPort,
                kind,
                number,
                acknowledged,
                window,
                data,
                checksum(fromPort, toPort, kind, number, acknowledged, window, data));
    }

    private static int checksum(
            int fromPort, int toPort, Kind kind, long number, long acknowledged, int window, byte[] data) {
        CRC32 crc = new CRC32();
        ByteBuffer header = ByteBuffer.allocate(MAX_CHECKED_BYTES);
        header.putInt(fromPort)
                .putInt(toPort)
                .putInt(kind.name().hashCode())
                .putLong(number)
                .putLong(acknowledged)
                .putInt(window);
        crc.update(header.flip());
        crc.update(data);
        return (int) crc.getValue();
    }

    boolean isIntact() {
        return checksum == checksum(fromPort, toPort, kind, number, acknowledged, window, data);
    }

    @Override
    public int size() {
        return HEADER_BYTES + data.length;
    }

    @Override
    public boolean isAcknowledgement() {
        return kind == Kind.ACKNOWLEDGE;
    }

    @Override
    public String payload(PlainValues values) {
        String text = text();
        return kind != Kind.DATA ? kind.name() : text == null ? values.text(data) : '"' + text + '"';
    }

    @Override
    public @Nullable String text() {
        // Protocols such as PostgreSQL's have text between binary headers.
        String text = new String(data, 0, Math.min(data.length, MAX_SHOWN_BYTES), StandardCharsets.UTF_8)
                .replaceAll("\\r?\\n|\\t", " ");
        int readable = BINARY.matcher(text).replaceAll("").length();
        boolean isText = 2 * readable > text.length()
                && (readable == text.length() || WORD.matcher(text).find());
        return isText
                ? BINARY.matcher(text).replaceAll("·").strip() + (data.length > MAX_SHOWN_BYTES ? "…" : "")
                : null;
    }
}
